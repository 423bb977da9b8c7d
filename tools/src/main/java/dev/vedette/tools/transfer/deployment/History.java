package dev.vedette.tools.transfer.deployment;

import dev.vedette.info.InfoFields;

/**
 * A position in the replication history of one server process.
 *
 * @param counted false if the server had no backlog. Its offset then does not count its writes.
 */
public record History(String runId, String replicationId, long offset, boolean counted) {

    /** The result of {@link #sharedBy} for a master that has no provable part of this history. */
    public static final long UNRELATED = -1;

    public static History of(InfoFields info) {
        return of(info.text("run_id"), info);
    }

    /** For an INFO that has only the replication section. */
    public static History of(String runId, InfoFields info) {
        return new History(
                runId,
                info.text("master_replid"),
                info.number("master_repl_offset", 0),
                info.number("repl_backlog_active", 0) == 1);
    }

    public History at(long otherOffset) {
        return new History(runId, replicationId, otherOffset, counted);
    }

    /** Returns whether the master provably has every write up to this position. */
    public boolean isContinuedBy(InfoFields master) {
        return sharedBy(master) >= offset;
    }

    /** Returns the offset up to which the master has this history, or {@link #UNRELATED}. */
    public long sharedBy(InfoFields master) {
        boolean sameId = master.text("master_replid").equals(replicationId);
        String previousId = master.text("master_replid2");
        // A master takes a new ID when it creates or frees its backlog. Only a promotion sets the previous ID.
        boolean renewed = previousId.matches("0*") && !master.text("role").equals("slave");
        if (master.text("run_id").equals(runId) && (sameId || renewed)) {
            return Long.MAX_VALUE;
        }
        if (counted && sameId) {
            return master.number("master_repl_offset", UNRELATED);
        }
        return counted && previousId.equals(replicationId) ? master.number("second_repl_offset", 0) - 1 : UNRELATED;
    }
}
