package dev.vedette.store.persistence.aof;

import dev.vedette.net.HostPort;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.change.ReplicationState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives the {@link AofHistory} to store in the manifest from the server's replication state. Runs on the event loop. */
final class HistoryTracker {

    /** A disconnected replica stays listed until everything that it received has long been fsynced. */
    private static final long DEPARTED_MILLIS = 10_000;

    private final ReplicationState replication;
    private final ChangeStream changes;
    private @Nullable AofHistory last;
    private List<HostPort> replicas = List.of();
    private long allPresentMillis;

    HistoryTracker(ReplicationState replication, ChangeStream changes) {
        this.replication = replication;
        this.changes = changes;
    }

    /** Returns the current history, or null if the server takes no part in replication. */
    @Nullable
    AofHistory current() {
        if (!replication.isStreamKept()) {
            return null;
        }
        if (replication.isReplica()) {
            replicas = List.of(); // what they have beyond a demoted master's AOF is not its own tail
        }
        AofHistory known = last;
        if (known == null
                || !known.replid().equals(replication.replid())
                || known.localWrites() != changes.hasLocalWrites()
                || !known.replicas().equals(replicas)) {
            known = new AofHistory(replication.replid(), changes.hasLocalWrites(), replicas);
            last = known;
        }
        return known;
    }

    /** @param wanted whether to list replicas at all ({@code aof-recover-tail}) */
    void updateReplicas(boolean wanted, long nowMillis) {
        if (!wanted) {
            replicas = List.of();
            return;
        }
        List<HostPort> present = replication.replicas().values().stream()
                .map(replica -> new HostPort(replica.host(), replica.port()))
                .distinct()
                .toList();
        if (present.containsAll(replicas)) {
            allPresentMillis = nowMillis;
        }
        if (!replicas.containsAll(present) || nowMillis - allPresentMillis >= DEPARTED_MILLIS) {
            replicas = present;
            allPresentMillis = nowMillis;
        }
    }
}
