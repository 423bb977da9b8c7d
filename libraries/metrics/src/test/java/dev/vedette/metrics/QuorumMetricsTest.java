package dev.vedette.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.PrometheusText;
import org.junit.jupiter.api.Test;

class QuorumMetricsTest {

    private static PrometheusText metrics(String... lines) {
        return PrometheusText.parse(
                InfoMetrics.text(String.join("\r\n", lines), 0).toString());
    }

    @Test
    void aBlockedMasterExportsTheReason() {
        PrometheusText master = metrics(
                "# Replication",
                "role:master",
                "quorum_status:blocked",
                "quorum_blocked_reason:too_few_copies",
                "quorum_epoch:4",
                "quorum_in_sync_count:2",
                "quorum_committed_offset:900");

        assertEquals(1, master.value("vedette_quorum_status", "status", "blocked", "reason", "too_few_copies"));
        assertEquals(1, master.value("vedette_quorum_writes_blocked"));
        assertEquals(4, master.value("vedette_quorum_epoch"));
        assertEquals(2, master.value("vedette_quorum_in_sync_count"));
        assertEquals(900, master.value("vedette_quorum_committed_offset"));
    }

    @Test
    void onlyMastersReportWhetherWritesAreBlocked() {
        assertEquals(
                0, metrics("# Replication", "role:master", "quorum_status:ok").value("vedette_quorum_writes_blocked"));
        assertFalse(metrics("# Replication", "role:slave", "quorum_status:waiting")
                .metrics()
                .contains("vedette_quorum_writes_blocked"));
    }

    @Test
    void aSentinelExportsEachGroup() {
        PrometheusText sentinel = metrics(
                "# Sentinel",
                "quorum0:name=a,state=ok,role=leader,leader=h:1,voters=3,voters_reachable=3,majority=1,epoch=2,map_version=9",
                "quorum1:name=b,state=no-majority,role=follower,leader=,voters=5,voters_reachable=2,majority=0,epoch=1,map_version=4");

        assertEquals(1, sentinel.value("vedette_voter_status", "master_name", "a", "role", "leader"));
        assertEquals(9, sentinel.value("vedette_voter_map_version", "master_name", "a"));
        assertEquals(0, sentinel.value("vedette_voter_majority", "master_name", "b"));
        assertEquals(2, sentinel.value("vedette_voter_group_reachable", "master_name", "b"));
    }

    @Test
    void theClusterStateIsANumber() {
        assertEquals(1, metrics("# Cluster", "cluster_state:ok").value("redis_cluster_state"));
        assertEquals(0, metrics("# Cluster", "cluster_state:fail").value("redis_cluster_state"));
    }

    @Test
    void nothingIsExportedWhenTheModeIsOff() {
        assertTrue(metrics("# Replication", "role:master").metrics().stream()
                .noneMatch(name -> name.contains("quorum") || name.contains("voter")));
    }
}
