package dev.vedette.topology.quorum;

/**
 * How much a master has sent, or a replica has acknowledged.
 *
 * @param offset the position in the replication stream
 * @param confirmation the number of a request that confirms the master's role for reads, 0 before the first one, or {@link #UNSUPPORTED}
 */
public record Mark(long offset, long confirmation) {
    /** The confirmation of a replica that runs a version without them. */
    public static final long UNSUPPORTED = -1;

    static final Mark NONE = new Mark(-1, 0);

    public boolean confirms() {
        return confirmation != UNSUPPORTED;
    }

    /** Returns whether a replica at this mark has replied to every request up to the master's mark that it can reply to. */
    boolean reaches(Mark sent) {
        return offset >= sent.offset && (!confirms() || confirmation >= sent.confirmation);
    }

    /** Adds an acknowledgement. It may come from a new link, which has received fewer requests. */
    Mark plus(Mark next) {
        return new Mark(
                Math.max(offset, next.offset),
                next.confirms() ? Math.max(confirmation, next.confirmation) : UNSUPPORTED);
    }
}
