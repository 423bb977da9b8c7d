package dev.vedette.console.operate;

import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Replies;
import dev.vedette.info.InfoFields;
import java.util.Map;

/** Builds the plans for all operations except failover. Each plan applies to {@link Situation#target}. */
final class RoutinePlans {

    private static final long LINK_MILLIS = 15_000;

    private RoutinePlans() {}

    static Plan save(Situation family) {
        Situation.Server server = family.target();
        Plan plan = new Plan();
        if (server.info().text("rdb_bgsave_in_progress").equals("1")) {
            plan.stop("Persistence", "A snapshot is being saved already.");
        } else if (server.info().text("rdb_last_bgsave_status").equals("err")) {
            plan.warn("Persistence", "The last save failed. The node's log says why.");
        }
        plan.then(Step.send(server.id(), "BGSAVE", "SCHEDULE"));
        plan.effect("A snapshot is written in the background. The Persistence tab shows how it ends.");
        return plan;
    }

    static Plan rewriteAppendOnlyFile(Situation family) {
        Situation.Server server = family.target();
        Plan plan = new Plan();
        if (server.info().text("aof_rewrite_in_progress").equals("1")) {
            plan.stop("Persistence", "The append-only file is being rewritten already.");
        } else if (!server.info().text("aof_enabled").equals("1")) {
            plan.warn("Persistence", "appendonly is off: the file is written once and not kept up to date.");
        }
        plan.then(Step.send(server.id(), "BGREWRITEAOF"));
        plan.effect("The append-only file is compacted in the background. The Persistence tab shows how it ends.");
        return plan;
    }

    static Plan rewriteConfig(Situation family) {
        Situation.Server server = family.target();
        Plan plan = new Plan();
        if (!server.hasConfigFile()) {
            plan.stop("Configuration", "%s was started without a configuration file.".formatted(server));
        }
        plan.then(Step.send(server.id(), "CONFIG", "REWRITE"));
        plan.effect("The running configuration is written to %s."
                .formatted(server.info().text("config_file")));
        return plan;
    }

    static Plan pause(Situation family, long seconds) {
        Situation.Server server = family.target();
        Plan plan = new Plan();
        if (!server.isMaster()) {
            plan.stop("Role", "%s is not a master.".formatted(server));
        }
        checkVersion(plan, server);
        // A paused Redis blocks a sentinel's hello PUBLISH, and with it the PINGs queued behind it. Vedette does not.
        family.sentinels().stream()
                .filter(sentinel -> !server.isVedette())
                .mapToLong(sentinel -> Replies.number(sentinel.master().get("down-after-milliseconds")))
                .filter(downAfterMillis -> (seconds + 1) * 1000 > downAfterMillis)
                .min()
                .ifPresent(downAfterMillis -> plan.warn(
                        "Sentinels",
                        "The pause also holds up the sentinels. After %s ms they may fail over, and the waiting writes would be lost."
                                .formatted(downAfterMillis)));
        plan.then(Step.send(server.id(), "CLIENT", "PAUSE", Long.toString(seconds * 1000), "WRITE"));
        plan.effect("Writes wait for %s s, or until you resume them. Reads go on.".formatted(seconds));
        return plan;
    }

    static Plan resume(Situation family) {
        Plan plan = new Plan();
        plan.then(Step.send(family.target().id(), "CLIENT", "UNPAUSE"));
        plan.effect("Writes that are waiting go on at once.");
        return plan;
    }

    static Plan takeOut(Situation family) {
        Plan plan = announce(family.target(), "no", 0);
        long left = family.siblings().stream()
                .filter(other -> other.isLinked()
                        && other.priority() > 0
                        && family.master().serves(other))
                .count();
        if (left == 0) {
            plan.warn("Replicas", "No other replica could take over if the master failed.");
        } else {
            plan.ok("Replicas", "Other replicas that can take over: %s.".formatted(left));
        }
        plan.effect(
                "Within ten seconds the sentinels stop naming it to clients and will not promote it. It keeps replicating.");
        plan.effect("Its priority until now is %s.".formatted(family.target().priority()));
        return plan;
    }

    static Plan putBack(Situation family, long priority) {
        Plan plan = announce(family.target(), "yes", priority);
        if (!family.target().isLinked()) {
            plan.warn("Lag", "%s has no working link to its master.".formatted(family.target()));
        }
        plan.effect("Within ten seconds the sentinels name it to clients again and may promote it.");
        return plan;
    }

    private static Plan announce(Situation.Server replica, String announced, long priority) {
        Plan plan = new Plan();
        if (!replica.isReplica()) {
            plan.stop("Role", "%s is not a replica.".formatted(replica));
        }
        checkVersion(plan, replica);
        plan.then(Step.send(replica.id(), "CONFIG", "SET", "replica-priority", Long.toString(priority)));
        plan.then(Step.send(replica.id(), "CONFIG", "SET", "replica-announced", announced));
        plan.thenRewriteConfig(replica);
        return plan;
    }

    /**
     * Makes {@code newcomer} a replica of the target. {@code guardedElsewhere} is true if sentinels already monitor it.
     */
    static Plan add(Situation family, Situation.Server newcomer, boolean guardedElsewhere) {
        Situation.Server master = family.target();
        Plan plan = new Plan();
        if (!master.isMaster()) {
            plan.stop("Role", "%s is not a master.".formatted(master));
        } else if (!newcomer.answers()) {
            plan.stop("Node", newcomer.problem());
        } else if (guardedElsewhere
                || !newcomer.isMaster()
                || newcomer.info().number("connected_slaves", 0) > 0
                || newcomer.info().text("run_id").equals(master.info().text("run_id"))) {
            plan.stop(
                    "Role",
                    "%s belongs to a family already. Only a stand-alone server can be added.".formatted(newcomer));
        } else {
            checkNewcomer(plan, newcomer, master);
            plan.then(Step.send(newcomer.id(), "REPLICAOF", master.host(), master.port()));
            plan.then(new Step.Await(
                    newcomer.id(),
                    "Wait until it receives the master's data.",
                    LINK_MILLIS,
                    nodes -> nodes.withAny(newcomer.id(), NodeSession::info)
                            .map(info -> info.text("master_link_status").equals("up")
                                    || info.text("master_sync_in_progress").equals("1"))));
            plan.thenRewriteConfig(newcomer);
            plan.effect("%s drops its own data, copies that of %s and follows it.".formatted(newcomer, master));
        }
        return plan;
    }

    private static void checkNewcomer(Plan plan, Situation.Server newcomer, Situation.Server master) {
        long keys = newcomer.info().sections().getOrDefault("Keyspace", Map.of()).values().stream()
                .mapToLong(database -> Replies.number(InfoFields.parts(database).get("keys")))
                .sum();
        if (keys > 0) {
            plan.warn("Data", "Keys on %s that will be lost: %s.".formatted(newcomer, keys));
        } else {
            plan.ok("Data", "%s is empty.".formatted(newcomer));
        }
        if (!newcomer.software().equals(master.software())) {
            plan.warn("Versions", "It runs %s; the master runs %s.".formatted(newcomer.software(), master.software()));
        }
        if (master.host().startsWith("127.") && !newcomer.host().matches("127\\..*|localhost|::1")) {
            plan.warn(
                    "Master", "The console knows the master as %s, which another host cannot reach.".formatted(master));
        }
        checkPassword(plan, newcomer, master);
    }

    /** Stops the plan if {@code follower} has no password for its future master, which requires one. */
    static void checkPassword(Plan plan, Situation.Server follower, Situation.Server master) {
        String password = master.setting("requirepass");
        if (!password.isEmpty()
                && !follower.config().isEmpty()
                && follower.setting("masterauth").isEmpty()) {
            plan.stop("Password", "%s has no masterauth and could not log in to %s.".formatted(follower, master));
        }
    }

    private static void checkVersion(Plan plan, Situation.Server server) {
        if (!server.isAtLeast62()) {
            plan.stop("Versions", "This needs Redis 6.2 or later.");
        }
    }
}
