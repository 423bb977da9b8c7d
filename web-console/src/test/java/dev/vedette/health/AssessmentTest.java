package dev.vedette.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the assessment of three nodes on 10.0.0.1 to 10.0.0.3, as the first one sees them, and of a cluster. */
class AssessmentTest {

    private long nowMillis = 1_000_000;
    private final DeploymentState state = new DeploymentState(3500, 0, "10.0.0.1"::equals);
    private final Set<Integer> running = new TreeSet<>(List.of(1, 2, 3));
    private List<Integer> listed = List.of(1, 2, 3);
    private List<Integer> inSync = List.of(1, 2, 3);
    private int master = 1;
    private boolean refuses;
    private String zoneWarning = "";
    private String failure = "no connection";

    private static String server(int host) {
        return "10.0.0." + host + ":6379";
    }

    private static String sentinel(int host) {
        return "10.0.0." + host + ":26379";
    }

    private void report(String node, String info) {
        String kind = node.endsWith(":26379") ? NodeStatus.SENTINEL : NodeStatus.SERVER;
        state.reported(new NodeStatus(node, kind, 0, info.replace("|", "\r\n")), NodeView.Via.BUS, nowMillis);
    }

    private void reportNode(int host) {
        String quorum = "|quorum_min_in_sync:2|quorum_in_sync:"
                + inSync.stream().map(AssessmentTest::server).collect(Collectors.joining(" "));
        report(
                server(host),
                host == master
                        ? "role:master|quorum_status:ok|slave0:state=online,lag=0" + quorum
                        : "role:slave|quorum_status:replica|master_link_status:up|master_port:6379|master_host:10.0.0."
                                + master + quorum + "|quorum_in_sync_self:" + (inSync.contains(host) ? 1 : 0));
        report(
                sentinel(host),
                "# Sentinel|node_run_id:x|master0:name=m,status=ok,slaves=2,sentinels=3,address=" + server(master)
                        + "|quorum0:name=m,role=follower,voters=3,majority=" + running.size() / 2);
    }

    private Assessment afterSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1000;
            running.forEach(this::reportNode);
            for (String address : state.silentOnBus(nowMillis)) {
                state.unreachable(address, failure, nowMillis);
                if (refuses) {
                    state.refused(address, nowMillis);
                }
            }
            state.recordMemberList(
                    new MemberList(
                            "m",
                            server(master),
                            master,
                            2,
                            "",
                            listed.stream()
                                    .filter(host -> host != master)
                                    .map(host -> new MemberList.Entry(server(host), running.contains(host)))
                                    .toList(),
                            listed.stream()
                                    .map(host -> new MemberList.Entry(sentinel(host), running.contains(host)))
                                    .toList(),
                            zoneWarning),
                    nowMillis);
            state.tick(nowMillis);
        }
        return Assessment.of(state.view(nowMillis));
    }

    private static List<String> titles(Assessment assessment) {
        return assessment.conditions().stream()
                .map(condition -> condition.title().text())
                .toList();
    }

    private void startNodes() {
        Assessment healthy = afterSeconds(10);
        assertEquals(Optional.of(true), healthy.survivesHostLoss());
        assertEquals(
                "3 hosts: 1 master, 2 replicas, 3 sentinels",
                Headline.of(healthy).detail().text());
    }

    /** The voters take a stopped replica out of the in-sync set only after a while. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterTheLossOfOneHostTheNextLossStopsWrites(boolean takenOut) {
        startNodes();
        running.remove(3);
        inSync = takenOut ? List.of(1, 2) : inSync;
        Assessment assessment = afterSeconds(6);

        assertEquals(List.of("The next loss stops writes", "Host unreachable"), titles(assessment));
        assertEquals(Assessment.Health.DEGRADED, assessment.health());
        assertEquals(List.of("10.0.0.1", "10.0.0.2"), assessment.criticalHosts());
        assertTrue(assessment.conditions().getFirst().advice().text().startsWith("Start 10.0.0.3."));
        assertTrue(assessment.conditions().getLast().advice().text().endsWith("'vedette group remove 10.0.0.3'."));

        running.add(3);
        inSync = List.of(1, 2, 3);
        assertEquals(List.of(), titles(afterSeconds(1)));
    }

    @Test
    void aPartitionedReplicaIsNoSpareAlthoughItBelievesSo() {
        startNodes();
        inSync = List.of(1, 2);
        afterSeconds(1);
        report(
                server(3),
                "role:slave|quorum_status:replica|master_link_status:up|master_port:6379|master_host:10.0.0.1|quorum_in_sync_self:1|quorum_in_sync:"
                        + server(1) + " " + server(2) + " " + server(3));

        assertEquals(List.of("The next loss stops writes"), titles(Assessment.of(state.view(nowMillis))));
    }

    @ParameterizedTest
    @CsvSource({"true, Writes are down and no failover can happen", "false, The console is isolated"})
    void twoStoppedNodesAreAnOutage(boolean hostsAreUp, String title) {
        startNodes();
        master = 2;
        afterSeconds(20);
        refuses = hostsAreUp;
        running.retainAll(List.of(1));
        afterSeconds(12);
        report(
                sentinel(1),
                "# Sentinel|node_run_id:x|master0:name=m,status=sdown,slaves=2,sentinels=3,address=" + server(2));
        Assessment assessment = Assessment.of(state.view(nowMillis));

        assertEquals(title, titles(assessment).getFirst());
        assertEquals(Assessment.Health.UNAVAILABLE, assessment.health());
        assertEquals(ShardHealth.Writes.NO, assessment.shards().getFirst().writes());
    }

    @Test
    void aMemberThatTheSentinelsNoLongerListIsForgotten() {
        startNodes();
        running.remove(3);
        assertEquals(6, afterSeconds(600).view().nodes().size());
        listed = List.of(1, 2);
        assertEquals(4, afterSeconds(7).view().nodes().size());
    }

    @Test
    void aRejectedCertificateIsNoLostHost() {
        startNodes();
        running.remove(3);
        failure = "TLS: the certificate 'CN=other' is for other.example, not for 10.0.0.3";
        Assessment assessment = afterSeconds(6);

        assertEquals(List.of("Certificate rejected"), titles(assessment));
        assertTrue(assessment.conditions().getFirst().detail().text().endsWith(failure));
    }

    @Test
    void aLostMajorityCannotBeRemoved() {
        startNodes();
        refuses = true;
        running.retainAll(List.of(1));
        String advice = afterSeconds(12).conditions().stream()
                .filter(condition -> condition.code().equals("node-silent"))
                .map(condition -> condition.advice().text())
                .collect(Collectors.joining());

        assertTrue(advice.contains("Two nodes have lost their disks") && !advice.contains("group remove"), advice);
    }

    @Test
    void aPausedReplicaIsReportedWithoutAHistoryOfItsLag() {
        startNodes();
        inSync = List.of(1, 2);
        state.holdsWrites(server(3), true);
        Assessment assessment = afterSeconds(1);

        assertEquals(List.of("The next loss stops writes", "Replica is paused"), titles(assessment));
        assertTrue(assessment.conditions().getFirst().advice().text().startsWith("10.0.0.3 is running"));
    }

    @Test
    void aRestartDuringAnOutageIsNoFounding() {
        running.clear();
        afterSeconds(10);
        report(server(1), "role:master|uptime_in_seconds:14|quorum_status:waiting|quorum_blocked_reason:no_map");
        report(
                sentinel(1),
                "# Sentinel|node_run_id:x|master0:name=m,status=ok,slaves=2,sentinels=3,address=" + server(1));
        state.unreachable(server(2), failure, nowMillis);
        state.unreachable(server(3), failure, nowMillis);

        assertEquals(
                Assessment.Health.UNAVAILABLE,
                Assessment.of(state.view(nowMillis)).health());
    }

    @Test
    void aZoneWarningIsOnlyANotice() {
        startNodes();
        zoneWarning = "Losing zone east would prevent failovers";
        Assessment assessment = afterSeconds(1);

        assertEquals(List.of("May not survive the loss of a zone"), titles(assessment));
        assertEquals(Assessment.Health.HEALTHY, assessment.health());
    }

    @Test
    void aFailoverIsNoNewsOnceAnotherServerIsTheMaster() {
        startNodes();
        state.recordEvent(
                new SentinelEvent(sentinel(1), "a", 0, "#", "+switch-master", "m 10.0.0.2 6379 10.0.0.1 6379"),
                nowMillis);
        assertEquals("Failover complete", Headline.of(afterSeconds(5)).title().text());

        master = 3;
        assertEquals("Healthy", Headline.of(afterSeconds(5)).title().text());
    }

    @Test
    void aLostEventLeavesNoFailoverInProgress() {
        startNodes();
        state.recordEvent(
                new SentinelEvent(sentinel(1), "a", 0, "#", "+try-failover", "master m 10.0.0.1 6379"), nowMillis);
        assertEquals(Assessment.Health.UNAVAILABLE, afterSeconds(1).health());
        assertEquals(Assessment.Health.HEALTHY, afterSeconds(10).health());
    }

    private static ShardMap.Shard shard(SlotSet slots, int... hosts) {
        return new ShardMap.Shard(
                slots,
                IntStream.of(hosts)
                        .mapToObj(host -> new ShardMap.Member(server(host), "id" + host, host == hosts[0], "online"))
                        .toList());
    }

    private void clusterNode(int host, String info, String clusterState, ShardMap.Shard... shards) {
        report(server(host), "cluster_enabled:1|" + info);
        state.probed(server(host), new Probed(Map.of(), clusterState, new ShardMap(List.of(shards)), List.of()));
    }

    private void remainingShard() {
        ShardMap.Shard all = shard(SlotSet.of(0, 16383), 3, 4);
        clusterNode(3, "role:master", "ok", all);
        clusterNode(4, "role:slave|master_host:10.0.0.3|master_port:6379|master_link_status:up", "", all);
    }

    @Test
    void theServersOfARemovedShardAreSparesAndMayStop() {
        for (int second = 0; second < 10; second++) {
            nowMillis += 1000;
            remainingShard();
            clusterNode(2, "role:master|cluster_joined:0", "fail", shard(SlotSet.EMPTY, 2));
            clusterNode(
                    1,
                    "role:slave|cluster_joined:0|master_host:10.0.0.2|master_port:6379|master_link_status:down",
                    "",
                    shard(SlotSet.of(0, 99), 2, 1),
                    shard(SlotSet.of(100, 16383), 3, 4));
        }
        Assessment assessment = Assessment.of(state.view(nowMillis));
        assertEquals(List.of("Removed node", "Spare node"), titles(assessment));
        assertEquals(Assessment.Health.HEALTHY, assessment.health());
        assertEquals(List.of("10.0.0.3"), assessment.criticalHosts(), "its only master is its only voter");

        for (int second = 0; second < 10; second++) {
            nowMillis += 1000;
            remainingShard();
            state.tick(nowMillis);
        }
        assertEquals(List.of(), titles(Assessment.of(state.view(nowMillis))));
    }

    @Test
    void eachShardHasItsOwnAnswer() {
        ShardMap.Shard[] shards = {
            shard(SlotSet.of(0, 99), 1), shard(SlotSet.of(100, 16383), 2), shard(SlotSet.EMPTY, 3)
        };
        clusterNode(1, "role:master|quorum_status:blocked", "fail", shards);
        clusterNode(2, "role:master|quorum_status:ok", "fail", shards);
        clusterNode(3, "role:master|quorum_status:blocked", "fail", shards);

        assertEquals(
                List.of(ShardHealth.Writes.NO, ShardHealth.Writes.YES),
                Assessment.of(state.view(nowMillis)).shards().stream()
                        .map(ShardHealth::writes)
                        .toList());
    }
}
