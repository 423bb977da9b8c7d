package dev.vedette.console.operate;

import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.util.Map;

/** Builds the plans for all operations except failover. Each plan applies to {@link Situation#target}. */
final class RoutinePlans {

    private static final long LINK_MILLIS = 15_000;

    private RoutinePlans() {}

    static OperationPlan save(Situation family) {
        Situation.Server server = family.target();
        OperationPlan plan = new OperationPlan();
        if (server.info().text("rdb_bgsave_in_progress").equals("1")) {
            plan.stop("Persistence", Message.of("check.saving"));
        } else if (server.info().text("rdb_last_bgsave_status").equals("err")) {
            plan.warn("Persistence", Message.of("check.save-failed"));
        }
        plan.then(Step.send(server.id(), "BGSAVE", "SCHEDULE"));
        plan.effect(Message.of("effect.save"));
        return plan;
    }

    static OperationPlan rewriteAppendOnlyFile(Situation family) {
        Situation.Server server = family.target();
        OperationPlan plan = new OperationPlan();
        if (server.info().text("aof_rewrite_in_progress").equals("1")) {
            plan.stop("Persistence", Message.of("check.rewriting"));
        } else if (!server.info().text("aof_enabled").equals("1")) {
            plan.warn("Persistence", Message.of("check.aof-off"));
        }
        plan.then(Step.send(server.id(), "BGREWRITEAOF"));
        plan.effect(Message.of("effect.rewrite"));
        return plan;
    }

    static OperationPlan rewriteConfig(Situation family) {
        Situation.Server server = family.target();
        OperationPlan plan = new OperationPlan();
        if (!server.hasConfigFile()) {
            plan.stop("Configuration", Message.of("check.no-config-file", "node", server));
        }
        plan.then(Step.send(server.id(), "CONFIG", "REWRITE"));
        plan.effect(Message.of("effect.config", "file", server.info().text("config_file")));
        return plan;
    }

    static OperationPlan pause(Situation family, long seconds) {
        Situation.Server server = family.target();
        OperationPlan plan = new OperationPlan();
        if (!server.isMaster()) {
            plan.stop("Role", Message.of("check.not-master", "node", server));
        }
        checkVersion(plan, server);
        // A paused Redis blocks a sentinel's hello PUBLISH, and with it the PINGs queued behind it. Vedette does not.
        family.sentinels().stream()
                .filter(sentinel -> !server.isVedette())
                .mapToLong(sentinel -> sentinel.master().number("down-after-milliseconds"))
                .filter(downAfterMillis -> (seconds + 1) * 1000 > downAfterMillis)
                .min()
                .ifPresent(downAfterMillis ->
                        plan.warn("Sentinels", Message.of("check.pause-sentinels", "millis", downAfterMillis)));
        plan.then(Step.send(server.id(), "CLIENT", "PAUSE", Long.toString(seconds * 1000), "WRITE"));
        plan.effect(Message.of("effect.pause", "seconds", seconds));
        return plan;
    }

    static OperationPlan resume(Situation family) {
        OperationPlan plan = new OperationPlan();
        plan.then(Step.send(family.target().id(), "CLIENT", "UNPAUSE"));
        // A pause stays on its server through a failover. A deposed master that would accept writes stays paused.
        family.replicas().stream()
                .filter(other -> !other.id().equals(family.target().id()))
                .filter(other -> other.isReplica() || other.writeQuorum().isActive())
                .forEach(other -> plan.then(Step.attempt(other.id(), "CLIENT", "UNPAUSE")));
        plan.effect(Message.of("effect.resume"));
        return plan;
    }

    static OperationPlan takeOut(Situation family) {
        OperationPlan plan = announce(family.target(), "no", 0);
        long left = family.siblings().stream()
                .filter(other -> other.isLinked()
                        && other.priority() > 0
                        && family.master().serves(other))
                .count();
        if (left == 0) {
            plan.warn("Replicas", Message.of("check.last-replica"));
        } else {
            plan.ok("Replicas", Message.of("check.other-replicas", "count", left));
        }
        plan.effect(Message.of(family.target().isClusterNode() ? "effect.exclude.cluster" : "effect.exclude"));
        plan.effect(
                Message.of("effect.old-priority", "priority", family.target().priority()));
        return plan;
    }

    static OperationPlan putBack(Situation family, long priority) {
        OperationPlan plan = announce(family.target(), "yes", priority);
        if (!family.target().isLinked()) {
            plan.warn("Lag", Message.of("check.link-down", "node", family.target()));
        }
        plan.effect(Message.of(family.target().isClusterNode() ? "effect.include.cluster" : "effect.include"));
        return plan;
    }

    private static OperationPlan announce(Situation.Server replica, String announced, long priority) {
        OperationPlan plan = new OperationPlan();
        if (!replica.isReplica()) {
            plan.stop("Role", Message.of("check.not-replica", "node", replica));
        }
        checkVersion(plan, replica);
        plan.then(Step.send(replica.id(), "CONFIG", "SET", "replica-priority", Long.toString(priority)));
        plan.then(Step.send(replica.id(), "CONFIG", "SET", "replica-announced", announced));
        if (replica.isClusterNode()) {
            // A Redis or Valkey cluster ignores the priority.
            plan.then(Step.send(
                    replica.id(), "CONFIG", "SET", "cluster-replica-no-failover", priority == 0 ? "yes" : "no"));
        }
        plan.thenRewriteConfig(replica);
        return plan;
    }

    /**
     * Makes {@code newcomer} a replica of the target. {@code guardedElsewhere} is true if sentinels already monitor it.
     */
    static OperationPlan add(Situation family, Situation.Server newcomer, boolean guardedElsewhere) {
        Situation.Server master = family.target();
        OperationPlan plan = new OperationPlan();
        if (!master.isMaster()) {
            plan.stop("Role", Message.of("check.not-master", "node", master));
        } else if (!newcomer.answers()) {
            plan.stop("Node", newcomer.problem());
        } else if (master.isClusterNode() || newcomer.isClusterNode()) {
            plan.stop("Role", Message.of("check.cluster-replica"));
        } else if (newcomer.writeQuorum().isActive()) {
            plan.stop("Role", Message.of("check.quorum-replica", "node", newcomer));
        } else if (guardedElsewhere
                || !newcomer.isMaster()
                || newcomer.info().number("connected_slaves", 0) > 0
                || newcomer.info().text("run_id").equals(master.info().text("run_id"))) {
            plan.stop("Role", Message.of("check.not-standalone", "node", newcomer));
        } else {
            checkNewcomer(plan, newcomer, master);
            plan.then(Step.send(newcomer.id(), "REPLICAOF", master.host(), master.port()));
            plan.then(new Step.Await(
                    newcomer.id(),
                    Message.of("wait.syncing"),
                    LINK_MILLIS,
                    nodes -> nodes.withAny(newcomer.id(), NodeSession::info)
                            .map(info -> info.text("master_link_status").equals("up")
                                    || info.text("master_sync_in_progress").equals("1"))));
            plan.thenRewriteConfig(newcomer);
            plan.effect(Message.of("effect.add", "node", newcomer, "master", master));
        }
        return plan;
    }

    private static void checkNewcomer(OperationPlan plan, Situation.Server newcomer, Situation.Server master) {
        long keys = newcomer.info().sections().getOrDefault("Keyspace", Map.of()).values().stream()
                .mapToLong(database ->
                        ReplyFields.number(InfoFields.parts(database).get("keys")))
                .sum();
        if (keys > 0) {
            plan.warn("Data", Message.of("check.keys-lost", "node", newcomer, "count", keys));
        } else {
            plan.ok("Data", Message.of("check.empty", "node", newcomer));
        }
        if (!newcomer.software().equals(master.software())) {
            plan.warn(
                    "Versions",
                    Message.of("check.other-version", "version", newcomer.software(), "master", master.software()));
        }
        if (master.host().startsWith("127.") && !newcomer.host().matches("127\\..*|localhost|::1")) {
            plan.warn("Master", Message.of("check.loopback", "master", master));
        }
        if (master.writeQuorum().isActive() && !newcomer.isVedette()) {
            plan.warn("Quorum", Message.of("check.never-in-sync", "node", newcomer));
        }
        checkPassword(plan, newcomer, master);
    }

    /** Stops the plan if {@code follower} has no password for its future master, which requires one. */
    static void checkPassword(OperationPlan plan, Situation.Server follower, Situation.Server master) {
        String password = master.setting("requirepass");
        if (!password.isEmpty()
                && !follower.config().isEmpty()
                && follower.setting("masterauth").isEmpty()) {
            plan.stop("Password", Message.of("check.masterauth", "node", follower, "master", master));
        }
    }

    private static void checkVersion(OperationPlan plan, Situation.Server server) {
        if (!server.isAtLeast62()) {
            plan.stop("Versions", Message.of("check.too-old"));
        }
    }
}
