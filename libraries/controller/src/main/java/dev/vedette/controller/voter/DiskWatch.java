package dev.vedette.controller.voter;

import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.VoterStatus;
import dev.vedette.file.Disk;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Suspends a voter while its disk hangs. A commit needs the leader's own fsync, but heartbeats do not, so Raft would keep a leader that can
 * commit nothing. A disk that fails is left to the log, which sees the errors itself.
 */
final class DiskWatch {
    private static final long PERIOD_MS = 1000;
    private static final long STALL_MS = 3000;

    private final Platform platform;
    private final Log log;
    private Future<Void> probe = Future.succeededFuture();
    private long probedMs;
    private boolean suspended;

    DiskWatch(Platform platform, Log log) {
        this.platform = platform;
        this.log = log;
    }

    /** Returns the last write. At most one is in progress. */
    Future<Void> probe() {
        return probe;
    }

    void check() {
        long elapsedMs = platform.nowMs() - probedMs;
        boolean stalled = !probe.isComplete() && elapsedMs > STALL_MS;
        if (stalled != suspended) {
            suspended = stalled;
            String reason = "A write to " + log.directory() + " has hung for " + STALL_MS
                    + " ms. This voter neither leads nor votes until its disk responds";
            log.suspend(stalled ? reason : null);
        }
        if (probe.isComplete() && elapsedMs >= PERIOD_MS && log.status().role() != VoterStatus.Role.SPARE) {
            Promise<Void> written = Promise.promise();
            probe = written.future();
            probedMs += elapsedMs;
            Disk disk = platform.disk();
            disk.inBackground(() -> disk.write(log.directory().resolve("probe"), "\n"), _ -> written.complete());
        }
    }
}
