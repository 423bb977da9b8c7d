package dev.vedette.console.observe;

import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Distinguishes failed nodes from a console that is itself isolated by a network partition. */
final class Reachability {

    private static final long LOOKUP_MILLIS = 60_000;

    private final long silentAfterMillis;
    private final long startedMillis;
    private final Predicate<String> lookUpOwnHost;

    /** Recent results of that lookup, which lists the network interfaces. */
    private final Map<String, Boolean> ownHosts = new HashMap<>();

    private long lookedUpMillis;

    /** Time of the latest contact with a node on another host. */
    private long elsewhereMillis;

    /** Time at which contact with other hosts resumed after a gap. */
    private long contactMillis;

    Reachability(long silentAfterMillis, long startedMillis, Predicate<String> isOwnHost) {
        this.silentAfterMillis = silentAfterMillis;
        this.startedMillis = startedMillis;
        this.lookUpOwnHost = isOwnHost;
    }

    private boolean isOnOwnHost(String id, long nowMillis) {
        if (Math.abs(nowMillis - lookedUpMillis) > LOOKUP_MILLIS) {
            lookedUpMillis = nowMillis;
            ownHosts.clear();
        }
        return ownHosts.computeIfAbsent(id, _ -> lookUpOwnHost.test(NodeId.host(id)));
    }

    void recordContact(String id, long nowMillis) {
        if (!isOnOwnHost(id, nowMillis)) {
            if (nowMillis - elsewhereMillis > silentAfterMillis) {
                contactMillis = nowMillis;
            }
            elsewhereMillis = nowMillis;
        }
    }

    DeploymentView.Reach reach(List<TrackedNode> nodes, long nowMillis) {
        List<TrackedNode> elsewhere =
                nodes.stream().filter(node -> !isOnOwnHost(node.id, nowMillis)).toList();
        long hosts =
                elsewhere.stream().map(node -> NodeId.host(node.id)).distinct().count();
        // With only one remote host, its failure looks the same as our own isolation. Assume that it failed if there
        // are local nodes.
        boolean telling = hosts > 1 || hosts == 1 && elsewhere.size() == nodes.size();
        List<TrackedNode> asked = telling ? elsewhere : nodes;
        if (!asked.isEmpty()
                && asked.stream().allMatch(node -> node.seenMillis == 0 && !NodeView.isRefusal(node.problem))) {
            return DeploymentView.Reach.NEVER_CONNECTED;
        }
        if (telling
                && nowMillis - elsewhereMillis > DeploymentState.ASK_AFTER_MILLIS
                && elsewhere.stream().allMatch(node -> node.silent)) {
            return DeploymentView.Reach.PARTITIONED;
        }
        if (telling && nowMillis - elsewhereMillis > DeploymentState.ASK_AFTER_MILLIS) {
            return DeploymentView.Reach.PROBING;
        }
        return nowMillis - Math.max(startedMillis, contactMillis) < DeploymentState.SETTLE_MILLIS
                ? DeploymentView.Reach.SETTLING
                : DeploymentView.Reach.CONNECTED;
    }
}
