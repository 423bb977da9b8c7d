package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The health of a deployment. {@code vedette status}, the console, its alerts, the metrics and {@code /health/writes} only present it.
 *
 * @param conditions the most severe first
 * @param shards the replication groups that hold data, which excludes a cluster's spare servers and masters without slots
 */
public record Assessment(DeploymentView view, List<Condition> conditions, List<ShardHealth> shards) {

    public enum Health {
        HEALTHY,
        /** Writes succeed, but something needs an operator. */
        DEGRADED,
        /** The deployment is starting or changing, or the nodes do not reveal enough. */
        UNKNOWN,
        /** Writes to at least one shard fail. */
        UNAVAILABLE;

        /** Returns the name in JSON and in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Assessment of(DeploymentView view) {
        Members members = Members.of(view);
        List<Condition> conditions = Conditions.of(members);
        return new Assessment(
                view,
                conditions,
                members.shards().stream()
                        .map(group -> ShardHealth.of(members, group, conditions))
                        .toList());
    }

    /** Adds conditions that do not affect writes. */
    public Assessment with(List<Condition> more) {
        return new Assessment(
                view,
                Stream.concat(conditions.stream(), more.stream())
                        .sorted(Comparator.comparing(Condition::severity))
                        .toList(),
                shards);
    }

    public Health health() {
        if (writesObstacle().isPresent()) {
            return Health.UNAVAILABLE;
        } else if (has(Severity.UNKNOWN)
                || shards.stream().noneMatch(shard -> shard.writes() == ShardHealth.Writes.YES)
                || shards.stream()
                        .anyMatch(shard -> shard.writes() == ShardHealth.Writes.UNKNOWN && shard.isRunning())) {
            return Health.UNKNOWN;
        }
        return has(Severity.ALERT) || has(Severity.WARN) ? Health.DEGRADED : Health.HEALTHY;
    }

    private boolean has(Severity severity) {
        return conditions.stream().anyMatch(condition -> condition.severity() == severity);
    }

    /** Returns the most severe condition that makes writes fail. */
    public Optional<Condition> writesObstacle() {
        return conditions.stream()
                .filter(condition -> condition.stopsWrites(view))
                .findFirst();
    }

    /** Returns whether every shard accepts writes; empty if that is unknown. */
    public Optional<Boolean> acceptsWrites() {
        return Optional.of(health())
                .filter(health -> health != Health.UNKNOWN)
                .map(health -> health != Health.UNAVAILABLE);
    }

    /** Returns whether writes would continue after the loss of any one host; empty if that is unknown. */
    public Optional<Boolean> survivesHostLoss() {
        return acceptsWrites().map(writes -> writes && criticalHosts().isEmpty());
    }

    /** Returns the hosts whose loss would stop the writes of some shard, sorted. */
    public List<String> criticalHosts() {
        return shards.stream()
                .flatMap(shard -> shard.criticalHosts().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether the deployment is a standby group. It refuses its clients' writes, even if it can commit those of the active group. */
    public boolean isStandby() {
        return view().nodes().stream()
                .anyMatch(node -> node.role().equals("master") && node.isReporting() && OffsiteRules.isStandby(node));
    }
}
