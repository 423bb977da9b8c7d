package dev.vedette.sentinel.cluster;

import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A voter's observation of one node: its link, its last report, and since when it has been unresponsive or gone. */
final class NodeWatch {

    private static final long NEVER = Long.MAX_VALUE;

    /** How long a link may fail before the node's other known address is tried. */
    private static final long TRY_ADDRESS_MS = 2_500;

    private final String clusterId;
    private final BiFunction<String, Runnable, NodeLink> links;
    private final Consumer<NodeWatch> changed;
    private Node node;
    private String address;
    private NodeLink link;
    private long linkedMs = Timing.nowMs();
    private long repliedMs = Timing.nowMs();
    private long goneSinceMs = NEVER;
    private boolean seen;

    /** The refusal that was logged last. */
    @Nullable
    String loggedRefusal;

    /**
     * Starts polling.
     *
     * @param links opens a link to an address, with a listener
     * @param changed called after each report and each failed poll
     */
    NodeWatch(String clusterId, Node node, BiFunction<String, Runnable, NodeLink> links, Consumer<NodeWatch> changed) {
        this.clusterId = clusterId;
        this.node = node;
        this.links = links;
        this.changed = changed;
        this.address = Peers.addressOf(node);
        this.link = links.apply(address, this::polled);
    }

    Node node() {
        return node;
    }

    @Nullable
    String refusal() {
        return link.refusal();
    }

    private void polled() {
        if (report() != null) {
            seen = true;
            repliedMs = Timing.nowMs();
            goneSinceMs = NEVER;
        } else if (seen
                && (link.report() != null || String.valueOf(link.error()).contains("Connection refused"))) {
            goneSinceMs = Math.min(goneSinceMs, Timing.nowMs());
        } else {
            goneSinceMs = NEVER;
        }
        changed.accept(this);
    }

    /** Returns the last report, or null if the last poll failed or another node replied. */
    @Nullable
    NodeReport report() {
        NodeReport report = link.report();
        return report != null
                        && report.nodeId().equals(node.id())
                        && report.clusterId().equals(clusterId)
                ? report
                : null;
    }

    /** Returns the report if the node is responsive. */
    @Nullable
    NodeReport currentReport(Timing timing, long nowMs) {
        return overdueMs(timing, nowMs) > timing.lateMs() ? null : report();
    }

    private long overdueMs(Timing timing, long nowMs) {
        return nowMs - repliedMs - timing.pollMs();
    }

    Health health(Timing timing, long nowMs) {
        if (overdueMs(timing, nowMs) > timing.nodeTimeoutMs()) {
            return Health.DOWN;
        }
        return goneSinceMs != NEVER && nowMs - goneSinceMs > timing.goneMs() ? Health.GONE : Health.UP;
    }

    /** Discounts a pause of this process, during which no reply could be read. */
    void paused(long durationMs) {
        repliedMs = Math.min(Timing.nowMs(), repliedMs + durationMs);
    }

    /** Takes the node's entry from a new map. */
    void update(Node entry) {
        boolean moved = !entry.endpoint().equals(node.endpoint())
                && !Peers.addressOf(entry).equals(address);
        node = entry;
        if (moved) {
            connect(Peers.addressOf(entry));
        }
    }

    /** While the node does not reply, alternates between its address in the map and the one it was last seen at. */
    void tryAddress(@Nullable String hint, long nowMs) {
        if (report() == null && nowMs - linkedMs > TRY_ADDRESS_MS) {
            String other = hint == null || hint.equals(address) ? Peers.addressOf(node) : hint;
            if (!other.equals(address)) {
                connect(other);
            }
        }
    }

    private void connect(String to) {
        link.close();
        address = to;
        linkedMs = Timing.nowMs();
        link = links.apply(to, this::polled);
    }

    /** Sends the map unless the node has it. A lone node that has been admitted learns of that this way. */
    void deliver(ClusterMap map) {
        NodeReport last = link.report();
        boolean joining = !seen && last != null && last.nodeId().equals(node.id()) && link.refusal() == null;
        link.deliver(report() != null || joining ? map : null);
    }

    void close() {
        link.close();
    }
}
