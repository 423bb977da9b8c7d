package dev.vedette.console.operate;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.MasterClaim;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.console.client.NodeSession;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans a failover to a chosen replica. It loses no acknowledged write.
 *
 * <p>Without sentinels, or if the master, the replica and all sentinels are Vedette, the plan uses FAILOVER TO. Redis
 * Sentinel would revert that, so otherwise the plan uses SENTINEL FAILOVER. If the sentinel's command cannot name a
 * replica, as in Redis, the chosen one temporarily gets the best priority. No priority is ever set to 0, so the group can still fail over if the
 * console crashes halfway.
 *
 * <p>In quorum mode only the voters may promote, so the plan always uses SENTINEL FAILOVER. In cluster mode it uses CLUSTER FAILOVER.
 */
final class FailoverPlan {

    private static final long CATCH_UP_MILLIS = 5000;
    private static final long PROMOTION_MILLIS = 15_000;
    private static final long INDEXES_MILLIS = 60_000;

    /** Longer than the two waits during the pause. The pause expires if the console fails to end it. */
    private static final long PAUSE_MILLIS = CATCH_UP_MILLIS + PROMOTION_MILLIS + 10_000;

    /** Sentinels read INFO every ten seconds. */
    private static final long SENTINEL_MILLIS = 30_000;

    private final Situation family;
    private final Situation.Server master;
    private final Situation.Server target;
    private final String name;
    private final OperationPlan plan = new OperationPlan();

    private FailoverPlan(Situation family) {
        this.family = family;
        this.master = family.master();
        this.target = family.target();
        this.name = ByteText.encode(family.name());
    }

    static OperationPlan of(Situation family) {
        return new FailoverPlan(family).make();
    }

    private OperationPlan make() {
        new FailoverChecks(family, plan).run();
        if (plan.isStopped()) {
            return plan;
        }
        plan.effect(Message.of("effect.catch-up", "node", target));
        plan.effect(Message.of("effect.promotion", "node", target, "master", master));
        if (target.info().number("loading_indexes", 0) == 1) {
            plan.then(new Step.Await(
                    target.id(),
                    Message.of("wait.indexes"),
                    INDEXES_MILLIS,
                    nodes -> nodes.with(target.id(), NodeSession::info)
                            .map(info -> info.number("loading_indexes", 0) == 0)));
        }
        if (target.isClusterNode()) {
            plan.then(Step.send(target.id(), "CLUSTER", "FAILOVER"));
            awaitPromotion();
        } else if (family.guarded()) {
            withSentinels();
        } else {
            withoutSentinels();
        }
        return plan;
    }

    private void withoutSentinels() {
        sendFailoverTo();
        for (Situation.Server other : family.siblings()) {
            if (other.answers() && master.serves(other)) {
                plan.then(Step.attempt(other.id(), "REPLICAOF", target.host(), target.port()));
                plan.thenRewriteConfig(other);
            }
        }
    }

    private void withSentinels() {
        Situation.Sentinel leader = family.sentinels().stream()
                .filter(Situation.Sentinel::hasQuorum)
                .max(Comparator.comparing(Situation.Sentinel::namesTargets)
                        .thenComparing(Situation.Sentinel::isVedette))
                .orElseThrow();
        if (!master.writeQuorum().isActive()
                && master.isVedette()
                && target.isVedette()
                && family.sentinels().stream().allMatch(Situation.Sentinel::isVedette)) {
            sendFailoverTo();
        } else if (leader.namesTargets()) {
            Endpoint address = leader.addressOf(target).orElseThrow();
            promote(leader, "TO", address.host(), Integer.toString(address.port()));
        } else if (leader.isVedette()) {
            prefer(leader);
            promote(leader);
        } else {
            plan.always(master.id(), "CLIENT", "UNPAUSE");
            prefer(leader);
            promoteWhilePaused(leader);
        }
        plan.then(new Step.Await(
                leader.id(),
                Message.of("wait.announced"),
                SENTINEL_MILLIS,
                nodes -> nodes.with(leader.id(), node -> node.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name))
                        .map(address -> leader.addressOf(target).equals(MasterClaim.address(address)))));
        plan.effect(Message.of("effect.clients"));
    }

    private void sendFailoverTo() {
        plan.then(Step.send(
                master.id(),
                "FAILOVER",
                "TO",
                master.listedHost(target).orElseThrow(),
                target.port(),
                "TIMEOUT",
                Long.toString(CATCH_UP_MILLIS)));
        awaitPromotion();
        plan.thenRewriteConfig(target);
        plan.thenRewriteConfig(master);
    }

    private void prefer(Situation.Sentinel leader) {
        List<Situation.Server> rivals = family.siblings().stream()
                .filter(other -> !other.answers() || (other.priority() > 0 && other.priority() <= target.priority()))
                .toList();
        if (!rivals.isEmpty()) {
            overridePriority(target, 1);
            rivals.stream().filter(rival -> rival.priority() == 1).forEach(rival -> overridePriority(rival, 2));
        }
        plan.then(new Step.Await(
                leader.id(),
                Message.of("wait.preferred"),
                SENTINEL_MILLIS,
                nodes -> nodes.with(leader.id(), node -> node.ask("SENTINEL", "REPLICAS", name))
                        .map(this::isPreferred)));
    }

    private void overridePriority(Situation.Server replica, int priority) {
        plan.then(Step.send(replica.id(), "CONFIG", "SET", "replica-priority", Integer.toString(priority)));
        plan.always(replica.id(), "CONFIG", "SET", "replica-priority", Long.toString(replica.priority()));
        if (replica.hasConfigFile()) {
            plan.always(replica.id(), "CONFIG", "REWRITE"); // The failover persisted the temporary priority.
        }
    }

    private boolean isPreferred(Reply replicas) {
        Map.Entry<Long, List<SentinelEntry>> best = SentinelEntry.allIn(replicas).stream()
                .filter(SentinelEntry::isHealthy)
                .collect(Collectors.groupingBy(SentinelEntry::priority, TreeMap::new, Collectors.toList()))
                .higherEntry(0L);
        return best != null && best.getValue().stream().allMatch(target::is);
    }

    /**
     * Pauses writes on the old master until it is a replica. Redis Sentinel would let it accept writes, which would be
     * lost.
     */
    private void promoteWhilePaused(Situation.Sentinel leader) {
        plan.then(Step.send(master.id(), "CLIENT", "PAUSE", Long.toString(PAUSE_MILLIS), "WRITE"));
        plan.then(new Step.Await(
                target.id(),
                Message.of("wait.caught-up"),
                CATCH_UP_MILLIS,
                nodes -> nodes.with(master.id(), NodeSession::info)
                        .compose(ahead -> nodes.with(target.id(), NodeSession::info)
                                .map(behind -> behind.number("slave_repl_offset", -1)
                                        >= ahead.number("master_repl_offset", Long.MAX_VALUE)))));
        promote(leader);
        plan.then(Step.send(master.id(), "REPLICAOF", target.host(), target.port()));
        plan.then(Step.attempt(master.id(), "CLIENT", "KILL", "TYPE", "normal"));
        plan.then(Step.attempt(master.id(), "CLIENT", "KILL", "TYPE", "pubsub"));
        plan.then(Step.attempt(master.id(), "CLIENT", "UNPAUSE"));
        plan.thenRewriteConfig(master);
    }

    /** Without COORDINATED, a sentinel would promote the replica directly if the master does not take part. Quorum mode makes that safe. */
    private void promote(Situation.Sentinel leader, String... options) {
        List<String> command = new ArrayList<>(List.of("SENTINEL", "FAILOVER", name));
        command.addAll(List.of(options));
        if (leader.isVedette() && !master.writeQuorum().isActive()) {
            command.add("COORDINATED");
        }
        plan.then(Step.send(leader.id(), command.toArray(String[]::new)));
        awaitPromotion();
    }

    private void awaitPromotion() {
        plan.then(new Step.Await(
                target.id(),
                Message.of("wait.promoted"),
                PROMOTION_MILLIS,
                nodes -> nodes.with(target.id(), NodeSession::info)
                        .map(info -> info.text("role").equals("master"))));
    }
}
