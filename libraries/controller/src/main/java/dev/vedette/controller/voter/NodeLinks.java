package dev.vedette.controller.voter;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A voter's links to the data nodes, by address. Each long-polls its node's report and delivers maps. */
public final class NodeLinks {
    private static final long RECONNECT_MS = 100;

    /** The first attempts come sooner, because a refused one shows that the process has exited. */
    private static final long FIRST_RECONNECT_MS = 5;

    private static final long REPEAT_PUT_MS = 250;

    /** The retry interval for a node that replies with an error, as Redis does. */
    private static final long REFUSED_RETRY_MS = 1000;

    /** How late a reply may be before the node's last report is no longer used. */
    private static final long LATE_MS = 1000;

    /** A node reports each change at once, so during a rest it holds a poll this many times as long. */
    private static final long REST_POLL_FACTOR = 8;

    private static final long FOLLOWER_PAUSE_MS = 250;
    private static final int KEPT_MAPS = 64;

    private final Controller controller;
    private final Transport transport;
    private final Mode mode;
    private final Map<String, Link> links = new LinkedHashMap<>();

    /** The last maps of a cluster by version, as bases for deltas. */
    private final TreeMap<Long, ClusterMap> history = new TreeMap<>();

    NodeLinks(Controller controller, Transport transport, Mode mode) {
        this.controller = controller;
        this.transport = transport;
        this.mode = mode;
    }

    /** Polls exactly these addresses, and sends each node the map that it lacks. */
    void watch(Set<String> addresses) {
        ClusterMap map = mode.map();
        if (map == null) {
            history.clear();
        } else if (map.sharded() && history.put(map.version(), map) == null && history.size() > KEPT_MAPS) {
            history.pollFirstEntry();
        }
        for (Link link : List.copyOf(links.values())) {
            if (addresses.contains(link.address)) {
                link.endRest();
                link.deliver();
            } else {
                links.remove(link.address);
                link.closed = true;
                link.channel.close();
            }
        }
        for (String address : addresses) {
            if (!links.containsKey(address)) {
                links.computeIfAbsent(address, Link::new).poll();
            }
        }
    }

    /**
     * Returns the pause between two requests to a node. While slots move key by key, commits follow each other closely. The leader relays
     * and delivers each, and the followers would only repeat its requests.
     */
    private long pauseMs() {
        ClusterMap map = mode.map();
        return map != null && !map.marks().isEmpty() && controller.hasMajority() && !controller.isLeading()
                ? Math.min(FOLLOWER_PAUSE_MS, mode.pollMs())
                : 0;
    }

    boolean isEmpty() {
        return links.isEmpty();
    }

    /** Returns whether every node is responsive and untroubled. One that refuses polls, as Redis does, is ignored. */
    boolean areHealthy() {
        for (Link link : links.values()) {
            NodeReport report = link.report();
            if (report == null ? !(link.pollFailure instanceof Transport.Refused) : report.isTroubled()) {
                return false;
            }
        }
        return true;
    }

    public @Nullable Link link(@Nullable String address) {
        return links.get(address);
    }

    /** Returns the report from an address, or null unless that node is responsive. */
    public @Nullable NodeReport report(@Nullable String address) {
        Link link = links.get(address);
        return link == null ? null : link.report();
    }

    /** Returns one report for each responsive process, even if it is polled at two addresses. */
    public List<NodeReport> reports() {
        Map<String, NodeReport> byStart = new LinkedHashMap<>();
        forEachResponsive((_, report) -> byStart.put(report.startId(), report));
        return List.copyOf(byStart.values());
    }

    /** Returns true if a node has been fenced against this map's generation, by a recovery that has not finished. */
    public boolean anyFenced(ClusterMap map) {
        return reports().stream().anyMatch(report -> report.belongsTo(map) && report.isFencedAgainst(map));
    }

    public void forEachResponsive(BiConsumer<Link, NodeReport> action) {
        for (Link link : links.values()) {
            NodeReport report = link.report();
            if (report != null) {
                action.accept(link, report);
            }
        }
    }

    /** The link to one address. */
    public final class Link {
        public final String address;
        public final Transport.NodeChannel channel;

        private final Platform platform = controller.platform;
        private @Nullable NodeReport last;
        private @Nullable Throwable pollFailure;
        private @Nullable String refusal;
        private long repliedMs;
        private long reconnectMs = RECONNECT_MS;

        /** How long the node may hold the poll in progress. */
        private long holdMs;

        /** Counts the polls. Only the newest is continued. */
        private long polls;

        private boolean inRestingPoll;
        private boolean hasReplied;
        private boolean putting;
        private boolean closed;

        private Link(String address) {
            this.address = address;
            this.channel = transport.connect(address);
        }

        /** Returns the newest report, or null if the last poll failed or is overdue. */
        public @Nullable NodeReport report() {
            return platform.nowMs() - repliedMs > Math.max(holdMs, mode.pollMs()) + Math.min(LATE_MS, 2 * mode.pollMs())
                    ? null
                    : last;
        }

        public long repliedMs() {
            return repliedMs;
        }

        /** Returns true if no process listens at the address. */
        public boolean isPortClosed() {
            return pollFailure instanceof Transport.PortClosed;
        }

        /** Returns true if a process has replied at the address, and none listens there now. */
        public boolean hasExited() {
            return hasReplied && isPortClosed();
        }

        /** Returns why the node accepts no poll or no map, or null. */
        public @Nullable String refusal() {
            return refusal;
        }

        private void refused(@Nullable String reason) {
            ClusterMap map = mode.map();
            // A replication group may include Redis replicas, which refuse every poll.
            if (reason != null && !reason.equals(refusal) && map != null && (map.sharded() || last != null)) {
                platform.warn("The node at " + address + " refuses this voter: " + reason);
            }
            refusal = reason;
        }

        private void poll() {
            if (closed) {
                return;
            }
            long sequence = last == null ? -1 : last.sequence();
            holdMs = mode.pollMs() * (mode.isResting() ? REST_POLL_FACTOR : 1);
            poll(sequence);
        }

        /** Replaces a long poll by one that returns at once. The last report stays in use until that is overdue. */
        private void endRest() {
            if (inRestingPoll && !mode.isResting()) {
                holdMs = 0;
                repliedMs = Math.max(repliedMs, platform.nowMs() - mode.pollMs());
                poll(-1);
            }
        }

        private void poll(long sequence) {
            long number = ++polls;
            inRestingPoll = mode.isResting();
            channel.poll(sequence, holdMs, controller.hasMajority()).onComplete(result -> {
                if (number != polls) {
                    return;
                }
                inRestingPoll = false;
                if (result.succeeded()) {
                    refusal = pollFailure == null ? refusal : null;
                    received(result.result());
                    long pauseMs = pauseMs();
                    if (pauseMs > 0) {
                        platform.after(pauseMs, this::poll);
                    } else {
                        poll();
                    }
                } else {
                    if (reconnectMs < RECONNECT_MS) {
                        controller.schedule();
                    }
                    last = null;
                    refused(result.cause() instanceof Transport.Refused refused ? refused.getMessage() : null);
                    platform.after(refusal == null ? reconnectMs : REFUSED_RETRY_MS, this::poll);
                    reconnectMs = Math.min(2 * reconnectMs, RECONNECT_MS);
                }
                pollFailure = result.cause();
            });
        }

        private void received(NodeReport fresh) {
            // Replies to a poll and to a delivery can overtake each other.
            long order =
                    last == null || !last.startId().equals(fresh.startId()) ? 1 : fresh.sequence() - last.sequence();
            if (last == null || order > 0 || (order == 0 && fresh.mapVersion() >= last.mapVersion())) {
                last = fresh;
            }
            repliedMs = platform.nowMs();
            hasReplied = true;
            reconnectMs = FIRST_RECONNECT_MS;
            if (order > 0) {
                controller.schedule();
            }
        }

        private void deliver() {
            NodeReport report = last;
            ClusterMap map = closed || putting || report == null ? null : mode.mapFor(report);
            if (report == null || map == null) {
                return;
            }
            if (report.featureLevel() < map.featureLevel()) {
                refused(RecoveryRules.tooOld(address, map.featureLevel()));
            } else if (has(report, map)) {
                refusal = null;
            } else {
                put(map, report);
            }
        }

        private void put(ClusterMap map, NodeReport report) {
            putting = true;
            ClusterMap base = history.get(report.mapVersion());
            boolean usable = base != null
                    && base.clusterId().equals(report.clusterId())
                    && base.clusterId().equals(map.clusterId());
            channel.put(map, usable ? base : null).onSuccess(this::received).onComplete(result -> {
                refused(result.cause() instanceof Transport.Refused refused ? refused.getMessage() : null);
                long delayMs = result.succeeded() && has(result.result(), map) ? pauseMs() : REPEAT_PUT_MS;
                platform.after(refusal == null ? delayMs : REFUSED_RETRY_MS, () -> {
                    putting = false;
                    deliver();
                });
            });
        }

        private static boolean has(NodeReport report, ClusterMap map) {
            return report.belongsTo(map) && (report.mapVersion() >= map.version() || report.isFencedAgainst(map));
        }
    }
}
