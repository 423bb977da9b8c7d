package dev.vedette.controller.group;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.OperatorCommands;
import dev.vedette.controller.voter.RecoveryRules;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The SENTINEL QUORUM commands that change a group. Each returns the text of its status reply, or fails with the text of its error. */
public final class GroupCommands implements OperatorCommands.Members {
    public static final String NO_GROUP =
            "This sentinel knows no quorum group for that master. See SENTINEL QUORUM STATUS";

    private final GroupMode group;
    private final Controller controller;
    private final OperatorCommands shared;

    GroupCommands(GroupMode group, Controller controller) {
        this.group = group;
        this.controller = controller;
        shared = new OperatorCommands(controller.platform, controller.log, this);
    }

    private Future<String> withMajority(Function<ClusterMap, Future<String>> command) {
        ClusterMap map = group.map();
        if (map == null) {
            return Future.failedFuture(NO_GROUP);
        }
        return controller.hasMajority()
                ? command.apply(map)
                : Future.failedFuture(
                        "This sentinel is not in contact with a majority of the voters. See SENTINEL QUORUM STATUS");
    }

    /** Removes a stopped sentinel from the voters, or a stopped server from the map. */
    public Future<String> forget(Predicate<HostPort> isVoter, Predicate<Endpoint> isServer) {
        return withMajority(map -> {
            for (Voter voter : controller.log.status().voters()) {
                if (isVoter.test(HostPort.parse(voter.address()))) {
                    return forget(voter);
                }
            }
            for (Node node : map.nodes().values()) {
                if (isServer.test(node.endpoint())) {
                    return forget(node, map);
                }
            }
            return Future.failedFuture("No server or voter of this master has that address");
        });
    }

    private Future<String> forget(Voter voter) {
        if (MembershipRules.isRunning(voter, group.self(group.monitor.view()), group.peers())) {
            return Future.failedFuture(
                    "That sentinel is running and would be added again. Stop it first, or send it SENTINEL REMOVE");
        }
        Future<Void> removed = controller.log.changeVoters(null, voter.id());
        return removed.map("OK").onSuccess(_ -> controller.platform.warn("Removed the voter at " + voter.address()));
    }

    private Future<String> forget(Node node, ClusterMap map) {
        if (map.onlyShard().ledBy(node.id())) {
            return Future.failedFuture("That server is the master. Use SENTINEL FAILOVER first");
        }
        if (group.rules(map).reportOf(node.id()) != null) {
            return Future.failedFuture("That server is running and would be added again. Stop it first");
        }
        return shared.commit(new MapChange.Forget(node.id()), "Removed the server at " + node.endpoint())
                .map("OK");
    }

    /** Promotes the server at this address, or else the best copy. */
    public Future<String> recoverShard(@Nullable String address, boolean force) {
        return withMajority(map -> shared.recoverShard(map, map.onlyShard(), choice(address), force))
                .map("OK "::concat);
    }

    /** Returns the dry run of {@link #recoverShard}, in the format of INFO. */
    public Future<String> previewRecovery(@Nullable String address, boolean force) {
        return withMajority(map -> shared.previewRecovery(map, map.onlyShard(), choice(address), force));
    }

    private @Nullable Predicate<NodeReport> choice(@Nullable String address) {
        NodeReport there = controller.nodes.report(address);
        return address == null ? null : node -> there != null && node.startId().equals(there.startId());
    }

    /** Also works for a founding that did not finish. */
    public Future<String> recoverVoters(boolean force) {
        Founding accepted = group.maps().accepted();
        ClusterMap map = group.map() != null || accepted == null ? group.map() : accepted.map();
        return map == null || controller.log.identity().voter().id().isEmpty()
                ? Future.failedFuture(NO_GROUP)
                : shared.recoverVoters(map, force).map("OK "::concat);
    }

    /** A sentinel that does not vote passes maps on, so it must support the level too. */
    public Future<String> raiseFeatureLevel() {
        for (PeerStatus peer : group.peers()) {
            if (peer.featureLevel() < FeatureLevel.LATEST) {
                return Future.failedFuture(RecoveryRules.tooOld(peer.address(), FeatureLevel.LATEST));
            }
        }
        return withMajority(shared::raiseFeatureLevel);
    }

    @Override
    public Future<Map<NodeReport, Long>> survey(ClusterMap map) {
        Map<NodeReport, Long> keys = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>();
        controller.nodes.forEachResponsive((_, node) -> {
            if (seen.add(node.startId())) {
                keys.put(node, node.keys());
            }
        });
        return Future.succeededFuture(keys);
    }

    @Override
    public Future<Optional<ClusterMap>> fence(ClusterMap map, NodeReport node, long generation) {
        Map<String, Transport.NodeChannel> byStart = new HashMap<>();
        controller.nodes.forEachResponsive((link, report) -> byStart.put(report.startId(), link.channel));
        Transport.NodeChannel channel = byStart.get(node.startId());
        return channel == null ? Future.failedFuture("unreachable") : channel.fence(generation);
    }

    @Override
    public Future<Boolean> haveLeader(ClusterMap map) {
        return Future.succeededFuture(controller.hasMajority() || group.leadingPeer(map) != null);
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        return controller
                .log
                .propose(change)
                .recover(failure -> Future.failedFuture(
                        "The outcome is unknown (" + failure.getMessage() + "). See SENTINEL QUORUM STATUS"));
    }
}
