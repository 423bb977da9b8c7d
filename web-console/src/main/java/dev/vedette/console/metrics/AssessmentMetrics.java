package dev.vedette.console.metrics;

import dev.vedette.health.Assessment;
import dev.vedette.health.ShardHealth;
import dev.vedette.metrics.Samples;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.stream.Collectors;

/** Presents an {@link Assessment} as metrics. */
final class AssessmentMetrics {

    private AssessmentMetrics() {}

    static void add(Assessment assessment, Samples into) {
        Assessment.Health health = assessment.health();
        for (Assessment.Health state : Assessment.Health.values()) {
            into.gauge(
                    "vedette_health",
                    "1 for the state that vedette status prints.",
                    Labels.of("state", state.label()),
                    state == health ? 1 : 0);
        }
        for (ShardHealth shard : assessment.shards()) {
            if (shard.writes() != ShardHealth.Writes.UNKNOWN) {
                Labels name = Labels.of("master_name", shard.group().name());
                boolean writable = shard.writes() == ShardHealth.Writes.YES;
                into.gauge(
                        "vedette_shard_writable",
                        "Whether the master accepts writes; absent while that is unknown.",
                        name,
                        writable ? 1 : 0);
                into.gauge(
                        "vedette_shard_survives_host_loss",
                        "Whether writes would continue after the loss of any one host.",
                        name,
                        writable && shard.criticalHosts().isEmpty() ? 1 : 0);
            }
        }
        assessment.conditions().stream()
                .collect(Collectors.groupingBy(
                        condition -> Labels.of(
                                "code",
                                condition.code(),
                                "level",
                                condition.severity().level()),
                        Collectors.counting()))
                .forEach((labels, count) ->
                        into.gauge("vedette_problems", "Current problems and notices.", labels, count.doubleValue()));
        assessment.view().nodes().stream()
                .filter(node -> assessment.shards().stream()
                        .anyMatch(shard -> shard.group().has(node.id())))
                .forEach(node -> into.gauge(
                        "vedette_member_up",
                        "Whether a server or sentinel is known to be running.",
                        Labels.of("member", node.id()),
                        node.isKnownAlive() ? 1 : 0));
    }
}
