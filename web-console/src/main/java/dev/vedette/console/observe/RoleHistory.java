package dev.vedette.console.observe;

import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
import java.util.stream.Stream;

/** When a server changed its role, and how it fared as a master. Times are on the console's clock, and 0 means never. */
final class RoleHistory {

    /** A link that drops again within this time is flapping, which no failover explains. */
    private static final long FLAPPING_MILLIS = 30_000;

    /** Role changes that are at most this far apart form a series. */
    private static final long SERIES_GAP_MILLIS = 10_000;

    /** No failover explains a longer series. */
    private static final int SERIES_CHANGES_MAX = 4;

    private long changedMillis;
    private int changesInSeries;
    private long promotedMillis;
    private long unlinkedMillis;

    private long lostMillis;
    private int unwritableReports;
    private boolean hasServed;
    private boolean hasRestarted;

    /** Compares a report with the previous one. */
    void reported(InfoFields before, InfoFields after, boolean writable, long nowMillis) {
        boolean master = after.text("role").equals("master");
        String runId = before.text("run_id");
        hasRestarted |= !runId.isEmpty() && !runId.equals(after.text("run_id"));
        if (!before.text("role").isEmpty()
                && Stream.of("role", "master_host", "master_port")
                        .anyMatch(field -> !before.text(field).equals(after.text(field)))) {
            changesInSeries = nowMillis - changedMillis > SERIES_GAP_MILLIS ? 1 : changesInSeries + 1;
            changedMillis = nowMillis;
            if (master) {
                promotedMillis = nowMillis;

                lostMillis = 0;
                unwritableReports = 0;
            }
        }
        if (before.text("master_link_status").equals("up")
                && after.text("master_link_status").equals("down")
                && nowMillis - unlinkedMillis > FLAPPING_MILLIS) {
            unlinkedMillis = nowMillis;
        }
        if (writable) {

            lostMillis = 0;
            unwritableReports = 0;
        } else if (master) {
            unwritableReports++;
        }
    }

    /** Records a failed poll or overdue reports. */
    void lost(long nowMillis) {
        lostMillis = lostMillis == 0 ? nowMillis : lostMillis;
    }

    /** Records that the server's cluster or write quorum is complete and works. */
    void served() {
        hasServed = true;
    }

    long promotedMillis() {
        return promotedMillis;
    }

    /** Returns when contact was first lost after the server last accepted writes. */
    long lostMillis() {
        return lostMillis;
    }

    /** Returns whether the server's last reports as a master show rejected writes. A planned failover can cause one such report. */
    boolean wasUnwritable() {
        return unwritableReports > 1;
    }

    NodeView.Changes view() {
        return new NodeView.Changes(
                changedMillis, unlinkedMillis, hasServed, hasRestarted, changesInSeries > SERIES_CHANGES_MAX);
    }
}
