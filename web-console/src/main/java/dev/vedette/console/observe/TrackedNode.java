package dev.vedette.console.observe;

import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.bus.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The latest report of one server or sentinel, and the state derived from earlier reports. */
final class TrackedNode {

    /** How long a rejected write counts as evidence, where the settings that would explain it are unreadable. */
    static final long REFUSING_MILLIS = 20_000;

    /** Error codes with which a master temporarily rejects writes. */
    private static final List<String> REFUSALS = List.of("MISCONF", "OOM", "NOREPLICAS");

    final String id;
    String address;
    String kind;
    NodeView.Via via;
    long seenMillis;
    /** Time of the latest report on the event bus, or of the last tick within its pause; 0 if the node has never reported there. */
    long busMillis;

    /** The end of the pause that the latest report has announced. Until then, the node counts as reporting on the event bus. */
    long pausedReportsUntilMillis;

    /** Whether this sentinel has just ended such a pause. */
    boolean wokeUp;

    /** Time of the latest failed poll. */
    long failedMillis;

    /** When a sentinel or a cluster's map last listed the node; 0 if none has. */
    long listedMillis;

    boolean silent;
    String problem = "";
    private String refusal = "";
    long refusedMillis;
    long pausedUntilMillis;

    /** Whether the latest pause probe is blocked. */
    boolean holdsWrites;

    boolean commitsStalled;

    Probed probed = Probed.NOTHING;
    private final Map<String, NodeView.SentinelView> sentinelViews = new HashMap<>();
    InfoFields info = InfoFields.EMPTY;
    final MetricSamples history = new MetricSamples();
    final RoleHistory roles = new RoleHistory();

    TrackedNode(String id, String address, String kind, NodeView.Via via) {
        this.id = id;
        this.address = address;
        this.kind = kind;
        this.via = via;
    }

    /** Returns the time of the latest report, or of the latest failed poll if the node has never reported. */
    long lastSignMillis() {
        return seenMillis > 0 ? seenMillis : failedMillis;
    }

    long currentMillis() {
        return Math.max(seenMillis, busMillis);
    }

    String recentRefusal(long nowMillis) {
        return nowMillis - refusedMillis <= REFUSING_MILLIS ? refusal : "";
    }

    boolean isSentinel() {
        return kind.equals(NodeStatus.SENTINEL);
    }

    boolean isReplica() {
        return !isSentinel() && info.text("role").equals("slave");
    }

    /** Returns whether the latest report shows a master that accepts writes. */
    boolean isWritableMaster() {
        QuorumFields quorum = QuorumFields.of(info);
        // With a write quorum, the cluster's reason may concern another shard.
        boolean blocked =
                quorum.status().isEmpty() ? !info.text("cluster_state_reason").isEmpty() : quorum.isBlocked();
        return info.text("role").equals("master")
                && info.text("master_failover_state").matches("(no-failover)?")
                && refusedMillis != seenMillis
                && !blocked;
    }

    long offset() {
        return Math.max(0, info.number(isReplica() ? "slave_repl_offset" : "master_repl_offset", 0));
    }

    boolean isOnBus(long nowMillis) {
        return busMillis > 0 && nowMillis - busMillis <= DeploymentState.ASK_AFTER_MILLIS;
    }

    Message label() {
        return Message.of(
                isSentinel() ? "instance.sentinel" : isReplica() ? "instance.slave" : "instance.master", "node", id);
    }

    List<NodeView.SentinelView> sentinelViews() {
        return sentinelViews.values().stream()
                .sorted(Comparator.comparing(NodeView.SentinelView::master))
                .toList();
    }

    /**
     * Parses the sentinel's view of each master from its INFO. Keeps {@code sinceMillis} while the master's address is
     * unchanged.
     */
    void updateSentinelViews(long nowMillis) {
        Map<String, NodeView.SentinelView> before = Map.copyOf(sentinelViews);
        sentinelViews.clear();
        for (int i = 0; i < 100; i++) {
            String line = info.text("master" + i);
            if (line.isEmpty()) {
                break;
            }
            Map<String, String> parts = InfoFields.parts(line);
            String name = parts.getOrDefault("name", "");
            String address = NodeId.of(parts.getOrDefault("address", ""));
            NodeView.SentinelView earlier = before.get(name);
            sentinelViews.put(
                    name,
                    new NodeView.SentinelView(
                            name,
                            address,
                            parts.getOrDefault("status", ""),
                            InfoFields.whole(parts.getOrDefault("slaves", ""), 0),
                            InfoFields.whole(parts.getOrDefault("sentinels", ""), 0),
                            earlier != null && earlier.address().equals(address) ? earlier.sinceMillis() : nowMillis));
        }
    }

    /** Detects rejected writes from error counters that have increased since the previous report. */
    void noteRefusals(InfoFields before, long nowMillis) {
        if (before.sections().isEmpty() || !before.text("run_id").equals(info.text("run_id"))) {
            return;
        }
        for (String error : REFUSALS) {
            if (refusals(info, error) > refusals(before, error)) {
                refusal = error;
                refusedMillis = nowMillis;
            }
        }
    }

    /** Detects replies that wait for a commit in two consecutive reports, with no commit in between. */
    void noteCommits(InfoFields before) {
        commitsStalled = before.number("quorum_held_replies", 0) > 0
                && info.number("quorum_held_replies", 0) > 0
                && before.text("quorum_committed_offset").equals(info.text("quorum_committed_offset"));
    }

    private static long refusals(InfoFields info, String error) {
        return InfoFields.whole(
                InfoFields.parts(info.text("errorstat_" + error)).getOrDefault("count", ""), 0);
    }
}
