package dev.vedette.controller.group;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects a lost host within about half a second. A heartbeat is a request that the other voter holds for one period, so a process that
 * exits fails it at once. The voter has its own event loop, and replies however busy its server is.
 *
 * <p>The permitted delay adapts to the delays that were measured. It is longer for a host whose kernel still accepts connections, because
 * its JVM may only be paused.
 *
 * <p>The request and the reply each name their sender's {@link PeerStatus}, so an unchanged status needs no messages of its own.
 */
public final class Heartbeats {
    record Request(boolean resting, GroupPeers.@Nullable Version status) {}

    /** @param expectedPauseMs see {@link Monitor#expectedPauseMs} */
    record Beat(long expectedPauseMs, GroupPeers.@Nullable Version status) {}

    static final long PERIOD_MS = 250;
    static final long REST_PERIOD_MS = 1000;
    static final long MIN_DELAY_MS = 300;

    /** A host is judged only after this many heartbeats, which measure its round trip and its load. */
    static final int FIRST_BEATS = 8;

    /** The permitted delay, as a multiple of the longest recent one. */
    private static final int MARGIN = 4;

    /** Halves the longest recent delay in two minutes. */
    private static final double DECAY_PER_BEAT = 0.9986;

    /** A delay is counted in steps of this length, however late they run. A pause of this process then counts against no host. */
    private static final long STEP_MS = 50;

    /** After this delay, the host is also probed on other connections, because TCP takes 200 ms to repeat a lost packet. */
    private static final long PROBE_AFTER_MS = 100;

    private static final long FIRST_RETRY_MS = 5;
    private static final long RETRY_MS = 1000;

    private final Platform platform;
    private final Transport transport;
    private final Runnable changed;
    private final LongSupplier ownPauseMs;
    private final GroupPeers peers;
    private final Topic<Request, Beat> heartbeat;
    private final Topic<Empty, Beat> probe;
    private final Map<String, Host> hosts = new HashMap<>();
    private boolean resting;

    /** @param changed runs when a host is lost, has exited or has returned */
    public Heartbeats(
            Platform platform,
            Transport transport,
            String name,
            LongSupplier ownPauseMs,
            GroupPeers peers,
            Runnable changed) {
        this.platform = platform;
        this.transport = transport;
        this.changed = changed;
        this.ownPauseMs = ownPauseMs;
        this.peers = peers;
        heartbeat = new Topic<>("heartbeat:" + name, Request.class, Beat.class, true);
        probe = new Topic<>("probe:" + name, Empty.class, Beat.class);
        transport.serve(probe, (_, _) -> Future.succeededFuture(beat()));
        transport.serve(heartbeat, (request, _) -> {
            peers.confirm(request.status());
            return Future.future(reply -> platform.after(periodMs(request.resting), () -> reply.complete(beat())));
        });
    }

    private static long periodMs(boolean resting) {
        return resting ? REST_PERIOD_MS : PERIOD_MS;
    }

    private Beat beat() {
        return new Beat(ownPauseMs.getAsLong(), peers.ownVersion());
    }

    /** Watches exactly the voters at these addresses. A change of the period applies from the next heartbeat. */
    public void watch(Set<String> addresses, boolean groupRests) {
        resting = groupRests;
        for (Host host : List.copyOf(hosts.values())) {
            if (!addresses.contains(host.address)) {
                hosts.remove(host.address);
                host.cancelStep.run();
            }
        }
        for (String address : addresses) {
            if (!hosts.containsKey(address)) {
                hosts.computeIfAbsent(address, Host::new).request();
            }
        }
    }

    /** Returns true if every watched host has sent enough heartbeats for a verdict, and none is lost. */
    boolean areAllMeasured() {
        return hosts.values().stream().allMatch(host -> host.beats >= FIRST_BEATS && !host.lost && !host.exited);
    }

    /** Returns for how long a lost host had been unresponsive when it was declared lost, or 0 if it is not lost. */
    public long lostAfterMs(@Nullable String address) {
        Host host = hosts.get(address);
        return host != null && host.lost ? periodMs(host.slow) + host.delayMs : 0;
    }

    /** Returns the Raft term whose leader is lost or has exited, or 0. */
    public long lostTerm(VoterStatus raft) {
        Voter leader = raft.leader();
        return leader != null && (hasExited(leader.address()) || lostAfterMs(leader.address()) > 0) ? raft.term() : 0;
    }

    /** Returns true if the voter has sent heartbeats, and its port now refuses connections. */
    boolean hasExited(@Nullable String address) {
        Host host = hosts.get(address);
        return host != null && host.exited;
    }

    private final class Host {
        final String address;
        Runnable cancelStep = () -> {};
        boolean lost;
        boolean exited;

        /** How late the next heartbeat is. */
        long delayMs;

        /** Whether the awaited heartbeat has the period of a rest. */
        boolean slow;

        private long beats;
        private long receivedMs;
        private double longestDelayMs;
        private long expectedPauseMs;
        private boolean kernelReplies;

        /** Whether a heartbeat has arrived since the port last refused a connection. A firewall may refuse them all. */
        private boolean linked;

        private long retryMs = FIRST_RETRY_MS;

        Host(String address) {
            this.address = address;
        }

        private boolean isWatched() {
            return equals(hosts.get(address));
        }

        void request() {
            if (!isWatched()) {
                return;
            }
            transport
                    .request(address, heartbeat, new Request(slow, peers.ownVersion()))
                    .onComplete(result -> {
                        if (result.succeeded()) {
                            linked = true;
                            retryMs = FIRST_RETRY_MS;
                            received(result.result(), resting);
                            request();
                            return;
                        }
                        if (linked && result.cause() instanceof Transport.PortClosed) {
                            linked = false;
                            exited = true;
                            changed.run();
                        }
                        platform.after(retryMs, this::request);
                        retryMs = Math.min(2 * retryMs, RETRY_MS);
                    });
        }

        private void received(Beat beat, boolean nextIsSlow) {
            if (!isWatched()) {
                return;
            }
            peers.confirm(beat.status());
            // An outage is not a usual delay, so each delay counts only up to the permitted one.
            long measuredMs =
                    beats++ == 0 ? 0 : Math.min(platform.nowMs() - receivedMs - periodMs(slow), permittedMs());
            slow = nextIsSlow;
            longestDelayMs = Math.max(longestDelayMs * DECAY_PER_BEAT, (double) measuredMs);
            receivedMs = platform.nowMs();
            expectedPauseMs = beat.expectedPauseMs();
            delayMs = 0;
            kernelReplies = false;
            cancelStep.run();
            if (beats >= FIRST_BEATS) {
                cancelStep = platform.clock().after(periodMs(slow) + STEP_MS, this::step);
            }
            if (lost || exited) {
                lost = false;
                exited = false;
                changed.run();
            }
        }

        private long permittedMs() {
            return Math.max(MIN_DELAY_MS, Math.round(MARGIN * longestDelayMs));
        }

        private void step() {
            delayMs += STEP_MS;
            if (delayMs == PROBE_AFTER_MS) {
                transport.request(address, probe, new Empty()).onSuccess(beat -> received(beat, slow));
                if (expectedPauseMs > permittedMs()) {
                    transport.probePort(address).onSuccess(_ -> kernelReplies = delayMs > 0);
                }
            }
            if (delayMs < Math.max(permittedMs(), kernelReplies ? expectedPauseMs : 0)) {
                cancelStep = platform.clock().after(STEP_MS, this::step);
            } else {
                lost = true;
                changed.run();
            }
        }
    }
}
