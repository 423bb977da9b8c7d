package dev.vedette.keyspace;

/** Receives the entries of a snapshot, one segment at a time. */
@FunctionalInterface
public interface SegmentVisitor {

    /**
     * Receives a segment's entries. Called once for each non-empty segment that existed at the snapshot point, either
     * by the scan or just before the segment is modified.
     *
     * @param database the index of the entries' database at the snapshot point
     * @param entries the entries, which the visitor must release. Any thread may read them until the visit is finished
     *     or the snapshot ends. Only the LRU/LFU data of packed entries can change in that time.
     */
    void visit(int database, HeldEntries entries);

    /**
     * Returns how many visits, counted from the first, are finished, so that their packed entries may be overwritten.
     * The value must never decrease. Called on the event loop before each such write.
     */
    default long finishedVisits() {
        return 0;
    }

    /** See {@link Keyspace#abortSnapshots}. The visitor ends its snapshot later, not during this call. */
    default void abort() {}
}
