package dev.vedette.sentinel.decide;

/**
 * A node's persistence status, taken from INFO.
 *
 * @param loading true while the node is loading its dataset and rejects commands
 * @param failing true if its last snapshot or its last AOF write failed
 * @param lastSave the time of its last successful snapshot, in seconds on its own clock; 0 if INFO omits it
 * @param loadingIndexes true, for a bounded time after a load, while it builds its search indexes
 * @param diskless true if it is known to have no AOF and no save points, and has never saved. Its data then ends with its process
 */
public record Persistence(boolean loading, boolean failing, long lastSave, boolean loadingIndexes, boolean diskless) {

    /** The value before the node's first INFO reply. */
    public static final Persistence UNKNOWN = new Persistence(false, false, 0, false, false);

    /** Returns true if a snapshot has succeeded since the same process reported {@code before}. */
    boolean savedSince(Persistence before) {
        return !failing && before.lastSave > 0 && lastSave > before.lastSave;
    }
}
