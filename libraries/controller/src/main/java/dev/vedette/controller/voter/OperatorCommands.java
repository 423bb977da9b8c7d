package dev.vedette.controller.voter;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** RECOVER-VOTERS, RECOVER-SHARD and RAISE-FEATURE-LEVEL. Each returns its outcome after the commit, or fails with the text of its error. */
public final class OperatorCommands {
    /** Generations advance by a random step, so that recoveries on both sides of a partition rarely pick the same. */
    private static final int GENERATION_STEP_MAX = 100;

    /** The other processes, as this one reaches them whether or not it votes. */
    public interface Members {
        /** Returns the reports of the responsive nodes, each with its number of keys. */
        Future<Map<NodeReport, Long>> survey(ClusterMap map);

        /** Makes a node refuse the maps of earlier generations. Returns its map, unless that is no newer than the given one. */
        Future<Optional<ClusterMap>> fence(ClusterMap map, NodeReport node, long generation);

        Future<Boolean> haveLeader(ClusterMap map);

        Future<Verdict> propose(MapChange change);
    }

    private final Platform platform;
    private final Log log;
    private final Members members;
    private Future<String> recovery = Future.succeededFuture("");

    public OperatorCommands(Platform platform, Log log, Members members) {
        this.platform = platform;
        this.log = log;
        this.members = members;
    }

    private static void refuse(@Nullable String reason) {
        if (reason != null) {
            throw new IllegalStateException(reason);
        }
    }

    /** Commits a change, and logs and returns the outcome. */
    public Future<String> commit(MapChange change, String outcome) {
        return members.propose(change).map(verdict -> {
            refuse(verdict.refusal());
            platform.warn(outcome);
            return outcome;
        });
    }

    /** Runs CLUSTER RECOVER-SHARD. */
    public Future<String> recoverShard(ClusterMap map, Shard shard, ToVoter.RecoverShard request) {
        Predicate<NodeReport> choice = request.host() == null ? null : copy -> isNamed(copy.endpoint(), request);
        return request.dryRun()
                ? previewRecovery(map, shard, choice, request.force())
                : recoverShard(map, shard, choice, request.force());
    }

    private static boolean isNamed(Endpoint server, ToVoter.RecoverShard request) {
        return (server.host().equals(request.host()) || server.hostname().equals(request.host()))
                && (server.port() == request.port() || server.tlsPort() == request.port());
    }

    /** Promotes the chosen node, or else the best remaining copy. */
    public Future<String> recoverShard(
            ClusterMap map, Shard shard, @Nullable Predicate<NodeReport> choice, boolean force) {
        return plan(map, shard, choice, force)
                .compose(plan -> {
                    refuse(plan.refusal);
                    NodeReport chosen = Objects.requireNonNull(plan.chosen);
                    return commit(
                            plan.rules.promotion(chosen, false, true),
                            "Promoted " + RecoveryRules.describe(plan.rules, chosen));
                })
                .onFailure(refusal -> platform.warn("RECOVER-SHARD failed: " + refusal.getMessage()));
    }

    /** Describes the outcome that {@link #recoverShard} would have, and changes nothing. */
    public Future<String> previewRecovery(
            ClusterMap map, Shard shard, @Nullable Predicate<NodeReport> choice, boolean force) {
        return plan(map, shard, choice, force).map(RecoveryPlan::preview);
    }

    private Future<RecoveryPlan> plan(
            ClusterMap map, Shard shard, @Nullable Predicate<NodeReport> choice, boolean force) {
        return members.survey(map).map(keys -> {
            PromotionRules rules = PromotionRules.ofShards(map, keys.keySet()).stream()
                    .filter(each -> each.shard().equals(shard))
                    .findAny()
                    .orElseThrow();
            return new RecoveryPlan(rules, keys, choice, force);
        });
    }

    /**
     * Founds the next generation of the group with this process as its only voter; others then join. The nodes are fenced before their maps are read,
     * so none of them obeys voters of the lost group that return. Without {@code force}, the {@link RefoundingRules} must hold.
     */
    public Future<String> recoverVoters(ClusterMap map, boolean force) {
        if (!recovery.isComplete()) {
            return Future.failedFuture("The voters are being recovered already");
        }
        recovery = members.survey(map)
                .compose(survey -> members.haveLeader(map).compose(haveLeader -> {
                    List<NodeReport> reached = survey.keySet().stream()
                            .filter(node -> node.belongsTo(map) || map.nodes().containsKey(node.nodeId()))
                            .toList();
                    // A leader is of no use if an interrupted recovery has fenced a node against it.
                    if (haveLeader && reached.stream().noneMatch(node -> node.isFencedAgainst(map))) {
                        refuse("The voters have a majority, so no recovery is needed");
                    }
                    // Check before fencing, which would disable the old voters even if they return.
                    refuse(force ? null : RefoundingRules.objection(map, reached));
                    return fence(map, reached, force);
                }));
        return recovery;
    }

    private Future<String> fence(ClusterMap map, List<NodeReport> reached, boolean force) {
        long highest = reached.stream()
                .mapToLong(node -> Math.max(node.fence(), node.mapVersion() / ClusterMap.VERSIONS_PER_GENERATION))
                .reduce(Math.max(map.generation(), log.identity().generation()), Math::max);
        long generation = highest + platform.random().nextInt(1, GENERATION_STEP_MAX);
        List<NodeReport> fenced = new ArrayList<>();
        List<ClusterMap> maps = new ArrayList<>(List.of(map));
        List<Future<Boolean>> replies = new ArrayList<>();
        for (NodeReport node : reached) {
            replies.add(members.fence(map, node, generation).map(stored -> {
                stored.filter(its -> its.clusterId().equals(map.clusterId())).ifPresent(maps::add);
                return fenced.add(node);
            }));
        }
        return Future.join(replies)
                .transform(_ -> refound(
                        Collections.max(maps, Comparator.comparingLong(ClusterMap::version)),
                        fenced,
                        generation,
                        force));
    }

    private Future<String> refound(ClusterMap newest, List<NodeReport> fenced, long generation, boolean force) {
        if (newest.released() || newest.generation() >= generation) {
            refuse("The voters have changed in the meantime. Check their status");
        }
        refuse(fenced.isEmpty() ? "No server could store the fence. Start one, and repeat the command" : null);
        String risk = RefoundingRules.objection(newest, fenced);
        refuse(force || risk == null ? null : risk + ". Another recovery may be in progress; if not, repeat this one");
        String outcome = "Founded generation " + generation + " from map version " + newest.version()
                + (risk == null ? "" : ". Confirmed writes may be missing");
        String own = log.identity().clusterId();
        Future<Void> spare = own == null || own.equals(newest.clusterId()) ? Future.succeededFuture() : log.leave();
        return spare.compose(_ -> {
            Voter self = log.identity().voter();
            ClusterMap first = newest.refounded(generation).after(new MapChange.SetVoters(List.of(self.address())));
            return log.found(new Founding(Map.of(self.id(), self.address()), first))
                    .map(outcome)
                    .onSuccess(platform::warn);
        });
    }

    /** Enables the newest rules, provided that every node and every voter supports them. */
    public Future<String> raiseFeatureLevel(ClusterMap map) {
        int level = FeatureLevel.LATEST;
        if (map.featureLevel() >= level) {
            return Future.succeededFuture("OK");
        }
        List<Future<Identity>> voters = map.voters().stream().map(log::identify).toList();
        return Future.join(voters).transform(_ -> members.survey(map)).compose(survey -> {
            Map<String, Integer> levels = new HashMap<>();
            survey.keySet().forEach(node -> levels.merge(node.nodeId(), node.featureLevel(), Math::min));
            map.nodes().values().forEach(node -> requireLevel(node.endpoint(), levels.get(node.id())));
            refuse(voters.isEmpty() ? "The voters have not started yet" : null);
            for (int i = 0; i < voters.size(); i++) {
                Identity voter = voters.get(i).result();
                requireLevel(map.voters().get(i), voter == null ? null : voter.featureLevel());
            }
            return commit(new MapChange.RaiseFeatureLevel(level), "Raised the feature level to " + level)
                    .map("OK");
        });
    }

    private static void requireLevel(Object member, @Nullable Integer supported) {
        if (supported == null) {
            refuse(member + " is unreachable. Start it or forget it first");
        } else if (supported < FeatureLevel.LATEST) {
            refuse(RecoveryRules.tooOld(member, FeatureLevel.LATEST));
        }
    }
}
