package dev.vedette.sentinel.decide;

/**
 * A restart of the master that may have lost its dataset. See {@link LostData}.
 *
 * @param before the master's dataset according to its last INFO before the restart
 * @param stage the current result of the data-loss check
 * @param sinceMs when the master was first seen empty; while it is loading, when the restart was detected
 */
public record MasterRestart(DatasetSummary before, Stage stage, long sinceMs) {

    /** The stages of the data-loss check. */
    public enum Stage {
        /** The master is still loading, so its key count is unknown. */
        LOADING,
        /** The master started empty. The replicas are being queried to find out whether it lost data. */
        EMPTY,
        /** A promotable replica has the lost data, so the master is treated as down. */
        LOST,
        /** The keys had been deleted before the restart. The check is over, and {@code before} is the replica that showed this. */
        DELETED
    }

    MasterRestart to(Stage next) {
        return new MasterRestart(before, next, sinceMs);
    }
}
