package dev.vedette.node;

import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Removes a host. The group's settings record the removal. The host's node then stops, and each other node forgets it: see {@link
 * GroupUpkeep}. So a removal that was committed finishes even if this node fails.
 */
record HostRemoval(Vertx vertx, NodeOptions options, PeerExchange exchange, GroupChanges changes, GroupUpkeep upkeep) {

    private static final long POLL_MILLIS = 200;
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** A sentinel learns of a new replica, and that a replica has caught up, from INFO. It requests that every ten seconds. */
    private static final long DISCOVERY_NANOS = TimeUnit.SECONDS.toNanos(12);

    /** Completes when this node has forgotten the host. Idempotent. */
    Future<String> remove(String host) {
        return changes.commit(survey -> plan(host, survey), host)
                .compose(note -> awaitEnd(host, System.nanoTime()).map("Removed " + host + "." + note));
    }

    private Future<Map<String, String>> plan(String host, GroupChanges.Survey survey) {
        Map<String, String> removals = survey.settings().removals();
        Map<String, String> idsByHost =
                new TreeMap<>(Map.of(options.peers().self(), survey.group().ownId()));
        survey.group().sentinels().forEach((id, address) -> {
            String other = Peers.normalize(address.host());
            if (removals.containsKey(id) && !other.equals(host)) {
                throw new Refusal("The removal of " + other + " has not finished. Repeat it first.");
            } else if (address.port() == options.sentinelPort()) {
                idsByHost.put(other, id);
            }
        });
        String id = idsByHost.get(host);
        if (id == null ? removals.containsValue(host) : removals.containsKey(id)) {
            return Future.succeededFuture(Map.of());
        } else if (id == null) {
            throw new Refusal(
                    host + " is not a member. The members are " + String.join(", ", idsByHost.keySet()) + ".");
        } else if (survey.reports().stream().anyMatch(report -> report.host().equals(host) && !report.isNode())) {
            throw new Refusal(host + " runs a plain sentinel, which does not stop when it is removed. Stop it first.");
        }
        return rules(idsByHost.keySet(), survey, System.nanoTime()).map(rules -> {
            RemovalRules.Member leaving = rules.members().stream()
                    .filter(member -> member.host().equals(host))
                    .findAny()
                    .orElseThrow();
            String refusal = rules.refusal(leaving);
            if (refusal != null) {
                throw new Refusal("Not removing " + host + ". " + refusal);
            }
            return Map.of(GroupSettings.REMOVED + id, host, GroupSettings.LAST_REMOVAL, id);
        });
    }

    /** Waits for a limited time until the sentinel reports the server of each running node as in sync. */
    private Future<RemovalRules> rules(Set<String> hosts, GroupChanges.Survey survey, long startNanos) {
        String name = options.masterName();
        List<List<String>> commands = List.of(
                List.of("SENTINEL", "MASTER", name),
                List.of("SENTINEL", "REPLICAS", name),
                List.of("SENTINEL", "QUORUM", "STATUS", name));
        return exchange.querySentinel(options.peers().self(), commands, PeerExchange.TIMEOUT_MILLIS)
                .compose(replies -> {
                    Map<String, String> status = replies.getLast().fields();
                    int minInSync = (int) InfoFields.whole(status.getOrDefault("min-in-sync", ""), 0);
                    Map<String, RemovalRules.Server> servers = new HashMap<>();
                    for (Reply replica : replies.get(1).elements()) {
                        String host = PeerExchange.address(replica).host();
                        boolean inSync = minInSync == 0
                                ? "ok".equals(replica.fields().get("master-link-status"))
                                : hostsIn(status, "in-sync").contains(host);
                        servers.put(host, state(replica.fields(), inSync));
                    }
                    servers.put(PeerExchange.address(replies.getFirst()).host(), RemovalRules.Server.MASTER);
                    survey.reports().stream()
                            .filter(report -> report.isNode() && !report.witness())
                            .forEach(report -> servers.putIfAbsent(report.host(), RemovalRules.Server.BEHIND));
                    List<RemovalRules.Member> members = hosts.stream()
                            .map(host -> new RemovalRules.Member(
                                    host,
                                    survey.reports().stream()
                                            .anyMatch(report -> report.host().equals(host)),
                                    minInSync == 0
                                            || hostsIn(status, "voter-addresses")
                                                    .contains(host),
                                    servers.getOrDefault(host, RemovalRules.Server.NONE)))
                            .toList();
                    RemovalRules rules = new RemovalRules(members, minInSync);
                    return rules.hasRunningServerBehind() && System.nanoTime() - startNanos < DISCOVERY_NANOS
                            ? vertx.timer(POLL_MILLIS).compose(_ -> rules(hosts, survey, startNanos))
                            : Future.succeededFuture(rules);
                });
    }

    private static RemovalRules.Server state(Map<String, String> replica, boolean inSync) {
        if (!inSync || replica.getOrDefault("flags", "").matches(".*(s_down|disconnected).*")) {
            return RemovalRules.Server.BEHIND;
        }
        return "0".equals(replica.get("slave-priority")) ? RemovalRules.Server.CURRENT : RemovalRules.Server.PROMOTABLE;
    }

    private static List<String> hostsIn(Map<String, String> status, String field) {
        return PeerExchange.words(status.getOrDefault(field, "")).stream()
                .map(address -> Peers.normalize(HostPort.parse(address).host()))
                .toList();
    }

    private Future<Void> awaitEnd(String host, long startNanos) {
        return upkeep.forgetRemoved()
                .recover(obstacle -> System.nanoTime() - startNanos < LIMIT_NANOS
                        ? vertx.timer(POLL_MILLIS).compose(_ -> awaitEnd(host, startNanos))
                        : Future.failedFuture("The removal of " + host
                                + " is recorded, and finishes automatically. It is waiting: " + obstacle.getMessage()));
    }
}
