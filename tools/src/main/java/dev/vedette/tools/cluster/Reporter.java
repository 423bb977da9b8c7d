package dev.vedette.tools.cluster;

import java.util.List;

/** Receives a command's plan and progress, on the command's thread. */
interface Reporter {

    void plan(List<PlannedTransfer> transfers);

    default void dryRunEnded() {}

    /** {@code done} and {@code total} count the {@code unit}, such as slots. The total is positive. */
    void progress(long done, long total, String unit);

    default void progressEnded() {}
}
