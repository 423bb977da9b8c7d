package dev.vedette.store.state.session;

import dev.vedette.keyspace.Database;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The keys that one client watches. Written only by {@code Watches}. */
public final class WatchList {

    /** Approximate bookkeeping overhead per watched key, excluding its name. */
    public static final long ENTRY_BYTES = 200;

    public final List<WatchedKey> keys = new ArrayList<>();
    /** Keys that had already expired at the time of WATCH and have not been removed since. */
    private final Set<WatchedKey> expired = new LinkedHashSet<>();

    private boolean broken;
    private long heldBytes;

    public void add(WatchedKey watched, boolean isExpired) {
        keys.add(watched);
        heldBytes += ENTRY_BYTES + watched.key().bytes().length;
        if (isExpired) {
            expired.add(watched);
        }
    }

    /** Handles a change of a key. Removing one that had already expired at the time of WATCH does not count. */
    public void touched(WatchedKey watched, Database database) {
        byte[] key = watched.key().bytes();
        if (!expired.contains(watched) || database.peekRaw(key, 0, key.length) != null) {
            broken = true;
        } else {
            expired.remove(watched);
        }
    }

    /** Handles SWAPDB or a flush, given whether the key exists before and after it. */
    public void exchanged(WatchedKey watched, boolean before, boolean after, boolean afterExpired) {
        if (expired.contains(watched)) {
            if (!after) {
                expired.remove(watched);
            } else if (!afterExpired) {
                broken = true;
            }
        } else if (!before && afterExpired) {
            expired.add(watched);
        } else {
            broken = true;
        }
    }

    /** Makes the next EXEC fail, as if a key had changed. */
    public void fail() {
        broken = true;
    }

    public boolean wasExpired(WatchedKey watched) {
        return expired.contains(watched);
    }

    public boolean isBroken() {
        return broken;
    }

    public long heldBytes() {
        return heldBytes;
    }
}
