package dev.vedette.console.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.testkit.PrometheusText;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FamilyMetricsTest {

    private static final int FAILOVERS = 30;

    private long nowMillis = 1_000_000;
    private final DeploymentState cluster = new DeploymentState(3500, nowMillis, host -> true);
    private final FailoverCounts failovers = new FailoverCounts(nowMillis);

    private void reports(String node, String info) {
        cluster.reported(new NodeStatus(node, NodeStatus.SERVER, 0, info), NodeView.Via.BUS, nowMillis);
    }

    private void says(String type, String text) {
        cluster.recordEvent(new SentinelEvent("10.0.0.9:26379", "id", 0, "#", type, text), nowMillis);
    }

    private PrometheusText scrape() {
        cluster.tick(nowMillis);
        DeploymentView view = cluster.view(nowMillis);
        return PrometheusText.parse(new FamilyMetrics(
                        view,
                        failovers.count(view.failovers(), List.of("m")),
                        cluster.silentOnBus(nowMillis).size())
                .ofConsole(List.of())
                .toString());
    }

    @Test
    void namesEachNodeAndSaysNothingOldOfASilentOne() {
        reports("10.0.0.1:6379", "# Replication\r\nrole:master\r\nused_memory:5\r\n");
        nowMillis += 10_000; // Until then it might still reply to a poll.
        reports("10.0.0.2:6379", "# Replication\r\nrole:master\r\nused_memory:6\r\n");

        PrometheusText metrics = scrape();
        assertEquals(0, metrics.value("redis_up", "instance", "10.0.0.1:6379"));
        assertEquals(1, metrics.value("redis_up", "instance", "10.0.0.2:6379"));
        assertEquals(6, metrics.value("redis_memory_used_bytes"), "of the one that answers alone");
        assertEquals(1, metrics.value("vedette_bus_members_missing"));
        assertEquals(0, metrics.value("vedette_member_up", "member", "10.0.0.1:6379"));
        assertEquals(1, metrics.value("vedette_shard_writable"));
        assertEquals(0, metrics.value("vedette_shard_survives_host_loss"));
        assertEquals(1, metrics.value("vedette_health", "state", "degraded"));
        assertEquals(1, metrics.value("vedette_problems", "code", "node-silent", "level", "warn"));
    }

    /** The console lists the latest 20 only. */
    @Test
    void countsAllFailovers() {
        assertEquals(0, scrape().value("vedette_failovers_total", "master_name", "m", "outcome", "done"));

        for (int i = 0; i < FAILOVERS; i++) {
            says("+sdown", "master m 10.0.0.1 " + i);
            assertEquals(1, scrape().value("vedette_failover_in_progress", "master_name", "m"));
            nowMillis += 2500;
            says("+switch-master", "m 10.0.0.1 " + i + " 10.0.0.1 " + (i + 1));
            assertEquals(i + 1, scrape().value("vedette_failovers_total", "master_name", "m", "outcome", "done"));
            nowMillis += 60_000;
        }
        PrometheusText metrics = scrape();
        assertEquals(0, metrics.value("vedette_failover_in_progress"));
        assertEquals(2.5, metrics.value("vedette_failover_last_duration_seconds"));
        assertEquals(0, metrics.value("vedette_failovers_total", "outcome", "aborted"));
    }

    /** The console restores them, but a counter that included them would make them look new. */
    @Test
    void doesNotCountFailoversOfAnEarlierRun() {
        cluster.restore(List.of(new FailoverRecord(
                7,
                "m",
                "a:1",
                "b:1",
                "",
                FailoverRecord.Phase.DONE,
                Map.of(),
                1000,
                2000,
                Message.NONE,
                0,
                List.of())));

        assertEquals(0, scrape().value("vedette_failovers_total", "master_name", "m", "outcome", "done"));
    }
}
