package dev.vedette.search.index;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Shards;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A query that has not fixed its point in time yet, and so holds only its arguments. Thread: the event loop. */
final class PendingQuery {

    private final ExtensionHost host;
    private final Indexes indexes;
    private final @Nullable BitSet slots;
    private final boolean onlyStatus;
    private LiveIndex index;
    private long keysVersion;

    /** @param index the index against which the client's permissions were checked */
    PendingQuery(ExtensionHost host, Indexes indexes, LiveIndex index, @Nullable BitSet slots, boolean onlyStatus) {
        this.host = host;
        this.indexes = indexes;
        this.index = index;
        this.slots = slots;
        this.onlyStatus = onlyStatus;
        host.reportChanges();
        keysVersion = index.keysVersion();
    }

    LiveIndex index() {
        return index;
    }

    /** Fixes the point in time. Returns null if the index is not ready for that. */
    @Nullable
    LocalRowSource open(Deadline deadline, boolean onLoop) {
        followRebuild();
        host.reportChanges();
        IndexStatus estimate = null;
        String failure = index.failure();
        if (onlyStatus && index.isFarBehind()) {
            if (index.countedVersion() < keysVersion) {
                indexes.feeder().scan(index);
                return null;
            }
            estimate = index.estimatedStatus();
        } else if (failure != null) {
            throw new SearchException(failure);
        } else if (!indexes.feeder().catchUp(index)) {
            return null;
        }
        Shards shards = host.shards();
        if (slots != null && shards != null && !shards.serves(slots)) {
            throw new SearchException("TRYAGAIN This server does not serve all slots of the query now");
        }
        return new LocalRowSource(host, index, slots, deadline, estimate, onLoop);
    }

    /** The successor must cover the same keys, because permissions are not checked again. */
    private void followRebuild() {
        String name = index.definition().name();
        LiveIndex current = indexes.require(name);
        if (current == index) {
            return;
        }
        if (!Arrays.deepEquals(
                current.definition().prefixes().toArray(),
                index.definition().prefixes().toArray())) {
            throw new SearchException("TRYAGAIN Index " + name + " was replaced during the query");
        }
        index = current;
        keysVersion = 0;
    }
}
