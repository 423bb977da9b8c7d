package dev.vedette.console.operate;

import dev.vedette.health.view.QuorumFields;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks whether the target replica can replace the master: link, lag, priority, versions, quorum, persistence, memory
 * and password.
 */
final class FailoverChecks {

    private static final long LAG_BYTES_WARN = 1 << 20;

    private final Situation family;
    private final Situation.Server master;
    private final Situation.Server target;
    private final OperationPlan plan;

    FailoverChecks(Situation family, OperationPlan plan) {
        this.family = family;
        this.master = family.master();
        this.target = family.target();
        this.plan = plan;
    }

    void run() {
        if (!master.answers()) {
            plan.stop("Master", master.problem());
        } else if (!target.isReplica()) {
            plan.stop("Role", Message.of("check.not-replica", "node", target));
        } else if (isFailoverInProgress()) {
            plan.stop("Master", Message.of("check.in-progress"));
        } else {
            lag();
            priority();
            versions();
            if (!target.isClusterNode()) {
                quorum();
            }
            inSyncSet();
            fitness();
        }
    }

    private boolean isFailoverInProgress() {
        return !master.isMaster()
                || !master.info().text("master_failover_state").matches("(no-failover)?")
                || family.sentinels().stream()
                        .map(Situation.Sentinel::master)
                        .anyMatch(seen -> !master.is(seen) || seen.isFailingOver());
    }

    private void lag() {
        long bytes = Math.max(
                0, master.info().number("master_repl_offset", 0) - target.info().number("slave_repl_offset", 0));
        if (!target.isLinked()) {
            plan.stop("Lag", Message.of("check.link-down", "node", target));
        } else if (!master.serves(target)) {
            plan.stop("Lag", Message.of("check.not-direct", "master", master, "node", target));
        } else if (bytes > LAG_BYTES_WARN) {
            plan.warn("Lag", Message.of("check.far-behind", "bytes", bytes));
        } else {
            plan.ok("Lag", Message.of("check.behind", "bytes", bytes));
        }
    }

    private void priority() {
        if (target.priority() == 0 || target.info().text("replica_announced").equals("0")) {
            plan.stop("Priority", Message.of("check.excluded"));
        } else if (family.siblings().stream()
                .anyMatch(other -> other.priority() > 0 && other.priority() < target.priority())) {
            plan.warn("Priority", Message.of("check.not-preferred", "priority", target.priority()));
        } else {
            plan.ok("Priority", Message.of("check.preferred", "priority", target.priority()));
        }
    }

    private void versions() {
        List<String> all = Stream.concat(Stream.of(master), family.replicas().stream())
                .filter(Situation.Server::answers)
                .map(Situation.Server::software)
                .distinct()
                .toList();
        if (!master.isAtLeast62() || !target.isAtLeast62()) {
            plan.stop("Versions", Message.of("check.too-old"));
        } else if (all.size() > 1) {
            plan.warn(
                    "Versions",
                    Message.of(
                            "check.versions-differ", "versions", String.join(", ", all), "version", target.software()));
        } else {
            plan.ok("Versions", Message.of("check.same-version", "version", target.software()));
        }
    }

    private void quorum() {
        List<Situation.Sentinel> able = family.sentinels().stream()
                .filter(Situation.Sentinel::hasQuorum)
                .toList();
        if (!family.guarded()) {
            plan.warn("Quorum", Message.of("check.no-sentinels"));
        } else if (family.sentinels().isEmpty()) {
            plan.stop("Quorum", Message.of("check.sentinels-unreachable"));
        } else if (able.isEmpty()) {
            Situation.Sentinel asked = family.sentinels().getFirst();
            plan.stop("Quorum", Message.of("node.replied", "node", asked.id(), "reply", asked.quorum()));
        } else if (!able.stream().allMatch(sentinel -> sentinel.seesHealthy(target))) {
            plan.stop("Quorum", Message.of("check.not-listed", "node", target));
        } else {
            plan.ok(
                    "Quorum",
                    Message.of(
                            "check.quorum", "quorum", able.getFirst().master().text("quorum"), "count", able.size()));
        }
    }

    private void inSyncSet() {
        QuorumFields mode = master.writeQuorum();
        if (mode.status().equals("activating")) {
            plan.stop("Quorum", Message.of("check.activating"));
        } else if (mode.isActive() && !family.guarded() && !target.isClusterNode()) {
            plan.stop("Quorum", Message.of("check.no-voters"));
        } else if (mode.excludes(target.id(), target.info())) {
            plan.stop("Quorum", Message.of("check.not-in-sync", "node", target));
        } else if (mode.isActive()) {
            plan.ok("Quorum", Message.of("check.in-sync", "node", target));
        }
    }

    private void fitness() {
        if (target.info().text("rdb_last_bgsave_status").equals("err")
                || target.info().text("aof_last_write_status").equals("err")) {
            plan.warn("Persistence", Message.of("check.disk", "node", target));
        } else if (master.info().number("aof_enabled", 0) > target.info().number("aof_enabled", 0)) {
            plan.warn("Persistence", Message.of("check.no-aof", "node", target));
        }
        long limit = target.info().number("maxmemory", 0);
        if (limit > 0 && limit < target.info().number("used_memory", 0)) {
            plan.warn("Memory", Message.of("check.memory", "node", target));
        }
        RoutinePlans.checkPassword(plan, master, target);
        family.siblings().stream()
                .filter(other -> !other.answers())
                .forEach(other -> plan.warn("Replicas", other.problem()));
    }
}
