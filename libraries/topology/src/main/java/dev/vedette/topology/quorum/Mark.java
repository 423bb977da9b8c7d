package dev.vedette.topology.quorum;

/**
 * How much a master has sent, or a replica has acknowledged.
 *
 * @param offset the position in the replication stream
 * @param confirmation the number of a request that confirms the master's role for reads, or 0 before the first one
 */
public record Mark(long offset, long confirmation) {
    static final Mark NONE = new Mark(-1, 0);

    /** Returns whether a replica at this mark has replied to every request up to the master's mark. */
    boolean reaches(Mark sent) {
        return offset >= sent.offset && confirmation >= sent.confirmation;
    }

    /** Adds an acknowledgement. It may come from a new link, which has received fewer requests. */
    Mark plus(Mark next) {
        return new Mark(Math.max(offset, next.offset), Math.max(confirmation, next.confirmation));
    }
}
