package dev.vedette.controller.voter;

import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.file.Disk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Suspends a voter while its disk hangs. A commit needs the leader's own fsync, but heartbeats do not, so Raft would keep a leader that can
 * commit nothing. A disk that fails is left to the log, which sees the errors itself.
 *
 * <p>A suspension helps only if the other voters can commit without this one. Otherwise it waits much longer, because slow commits are
 * better than none.
 */
final class DiskWatch {
    /** The duration of a voter's last probe, or of the one in progress if that is longer. */
    record Latency(long millis) {}

    private static final long PERIOD_MS = 1000;
    private static final long REST_PERIOD_MS = 30_000;
    private static final long STALL_MS = 3000;
    private static final long HUNG_MS = 20_000;

    private final Platform platform;
    private final Log log;
    private final Transport transport;
    private final Topic<Empty, Latency> topic;
    private final Set<Voter> promptPeers = new HashSet<>();
    private long queriedMs;
    private long lastDurationMs;
    private Future<Void> probe = Future.succeededFuture();
    private long probedMs;
    private boolean suspended;

    DiskWatch(Platform platform, Log log, Transport transport, String topicName) {
        this.platform = platform;
        this.log = log;
        this.transport = transport;
        topic = new Topic<>(topicName, Empty.class, Latency.class);
        transport.serve(topic, (_, _) -> Future.succeededFuture(new Latency(Math.max(lastDurationMs, pendingMs()))));
    }

    private long pendingMs() {
        return probe.isComplete() ? 0 : platform.nowMs() - probedMs;
    }

    /** Returns the last write. At most one is in progress. */
    Future<Void> probe() {
        return probe;
    }

    /** @param resting true while no commit waits for the disk */
    void check(boolean resting) {
        long elapsedMs = platform.nowMs() - probedMs;
        boolean stalled = isStalled();
        if (stalled != suspended) {
            suspended = stalled;
            String reason = "A write to " + log.directory() + " has hung for " + elapsedMs
                    + " ms. This voter neither leads nor votes until its disk responds";
            log.suspend(stalled ? reason : null);
        }
        if (probe.isComplete()
                && elapsedMs >= (resting ? REST_PERIOD_MS : PERIOD_MS)
                && log.status().role() != VoterStatus.Role.SPARE) {
            Promise<Void> written = Promise.promise();
            probe = written.future();
            probedMs += elapsedMs;
            Disk disk = platform.disk();
            disk.inBackground(() -> disk.write(log.directory().resolve("probe"), "\n"), _ -> {
                lastDurationMs = pendingMs();
                written.complete();
            });
        }
    }

    private boolean isStalled() {
        // A disk that is always slow is not hung.
        if (pendingMs() <= Math.clamp(2 * lastDurationMs, STALL_MS, HUNG_MS)) {
            promptPeers.clear();
            return false;
        }
        List<Voter> voters = log.status().voters();
        if (platform.nowMs() - queriedMs >= PERIOD_MS) {
            queriedMs = platform.nowMs();
            voters.stream()
                    .filter(voter -> !voter.id().equals(log.identity().voter().id()))
                    .forEach(this::query);
        }
        return suspended || pendingMs() > HUNG_MS || 2 * promptPeers.size() > voters.size();
    }

    private void query(Voter peer) {
        transport.request(peer.address(), topic, new Empty()).onComplete(reply -> {
            if (reply.succeeded() && reply.result().millis() < PERIOD_MS) {
                promptPeers.add(peer);
            }
        });
    }
}
