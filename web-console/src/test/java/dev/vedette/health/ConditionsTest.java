package dev.vedette.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the conditions of a master (6379), its replica (6380) and their sentinel (26379), with one fault in each case.
 */
class ConditionsTest {

    private static final String MASTER = "127.0.0.1:6379";
    private static final String REPLICA = "127.0.0.1:6380";
    private static final String SENTINEL = "127.0.0.1:26379";

    private long nowMillis = 1_000_000;
    private final DeploymentState state = new DeploymentState(3500, 0, host -> true);

    private void report(String node, String kind, String info) {
        state.reported(new NodeStatus(node, kind, 0, info.replace("|", "\r\n") + "\r\n"), NodeView.Via.BUS, nowMillis);
    }

    private void family(String ofMaster, String ofReplica, String ofSentinel) {
        report(
                MASTER,
                NodeStatus.SERVER,
                "# Replication|role:master|master_repl_offset:5000000|redis_version:7.0.15|" + ofMaster);
        report(
                REPLICA,
                NodeStatus.SERVER,
                "# Replication|role:slave|master_host:127.0.0.1|master_port:6379|master_link_status:up"
                        + "|slave_repl_offset:5000000|redis_version:7.0.15|" + ofReplica);
        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                "# Sentinel|master0:name=m,status=ok,address=127.0.0.1:6379,slaves=1,sentinels=1|" + ofSentinel);
        members(1, "", List.of(new MemberList.Entry(REPLICA, true)), List.of());
    }

    private void members(
            long quorum, String problem, List<MemberList.Entry> replicas, List<MemberList.Entry> sentinels) {
        state.recordMemberList(new MemberList("m", MASTER, 0, quorum, problem, replicas, sentinels), nowMillis);
    }

    private void settings(String... namesAndValues) {
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        state.probed(MASTER, new Probed(settings, "", null, List.of()));
    }

    private Headline headline() {
        return Headline.of(Assessment.of(state.view(nowMillis)));
    }

    private List<Condition> conditions() {
        return Assessment.of(state.view(nowMillis)).conditions();
    }

    private List<String> codes() {
        return conditions().stream().map(Condition::code).toList();
    }

    @Test
    void aLostMasterWithoutSentinelsIsAnAlertBesideHealthyFamilies() {
        report("h:1", NodeStatus.SERVER, "role:master");
        nowMillis += 20_000;
        family("", "", "");
        report("h:2", NodeStatus.SERVER, "role:slave|master_host:h|master_port:1|master_link_status:down");
        state.tick(nowMillis);

        assertEquals(List.of("master-silent"), codes());
    }

    @Test
    void theSentinelOfAShardedNodeIsNotIdleAndTellsOfChangesAndProblems() {
        String sharded = "# Sentinel|sentinel_masters:0|node_shards:3|node_sentinels:" + SENTINEL;
        report(SENTINEL, NodeStatus.SENTINEL, sharded);
        assertEquals(List.of("checking"), codes());

        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                sharded + "|node_change:Changing to 3 shards.|node_problem:Port 6380 is in use");
        assertEquals(List.of("server-not-started", "group-changing"), codes());
    }

    @Test
    void nothingIsWrongWithAHealthyFamily() {
        family("", "", "");

        assertEquals(List.of(), conditions());
        assertEquals(
                "Healthy",
                Headline.of(Assessment.of(state.view(nowMillis))).title().text());
    }

    @ParameterizedTest
    @CsvSource({
        "m, masterauth, Wrong replication password",
        "m, permission, Sentinels lack a permission",
        "m, psync, Replication user lacks a permission",
        "m, unchecked, Healthy",
        "other, masterauth, Healthy"
    })
    void aSentinelsFailoverCheckIsShown(String name, String kind, String title) {
        family("", "", "failover_risk0:name=" + name + ",kind=" + kind + ",node=" + MASTER + ",subject=x");

        assertEquals(title, headline().title().text());
    }

    @ParameterizedTest
    @CsvSource({
        "rdb_last_bgsave_status:err, WARN, save-failed",
        "aof_last_bgrewrite_status:err, WARN, save-failed",
        "aof_last_write_status:err, ALERT, writes-refused",
        "min_slaves_good_slaves:0, ALERT, writes-refused",
        "min_slaves_good_slaves:1, UNKNOWN, writes-unknown",
        "loading:1, ALERT, master-loading",
        "paused_actions:write, WARN, writes-paused",
        "master_failover_state:waiting-for-sync, WARN, writes-paused",
        "connected_clients:9|maxclients:9, ALERT, clients-full",
        "maxmemory:1000|maxmemory_policy:noeviction|used_memory:2800, ALERT, writes-refused",
        "maxmemory:1000|maxmemory_policy:noeviction|used_memory:2800|mem_not_counted_for_evict:2000, , ",
        "'maxmemory:1000|maxmemory_policy:volatile-lru|used_memory:2800|# Keyspace|db0:keys=5,expires=0', ALERT, writes-refused",
        "maxmemory:1000|maxmemory_policy:allkeys-lru|used_memory:2800, ALERT, writes-refused",
        "quorum_status:activating, WARN, quorum-activating",
        "maxmemory:1000|maxmemory_policy:noeviction|used_memory:950, WARN, memory-short",
        "maxmemory:1000|maxmemory_policy:noeviction|used_memory:850, , ",
        "maxmemory:1000|maxmemory_policy:allkeys-lru|used_memory:1001|# Keyspace|db0:keys=5, ,  ",
        "total_system_memory:1000|used_memory_rss:950, WARN, memory-short",
        "lost_writes:3|lost_writes_last_file:lost.resp, WARN, writes-lost",
        "replica_apply_failed:1|replica_apply_failed_command:MSETEX, ALERT, apply-failed",
        "vedette_version:9, INFO, versions-differ"
    })
    void whatTheMasterSaysOfItself(String info, String severity, String code) {
        family(info, "", "");

        assertEquals(
                code == null ? List.of() : List.of(code),
                codes().stream().limit(1).toList());
        if (code != null) {
            Condition worst = conditions().getFirst();
            assertEquals(Severity.valueOf(severity), worst.severity());
            assertFalse(worst.advice().text().isBlank(), "each says what to do");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "master_link_status:down, replica-unlinked no-candidate",
        "rdb_last_bgsave_status:err, save-failed",
        "slave_priority:0, no-candidate",
        "master_link_status:down|master_sync_in_progress:1, no-candidate replica-copying"
    })
    void whatAReplicaSaysOfItself(String info, String codes) {
        family("", info, "");
        assertEquals(List.of(codes.split(" ")), codes());
    }

    @Test
    void refusedWritesFollowTheStateRatherThanRecentErrors() {
        family("min_slaves_good_slaves:1|errorstat_NOREPLICAS:count=4", "", "");
        settings("min-replicas-to-write", "2");
        assertEquals(List.of("writes-refused"), codes(), "although no client has tried to write");
        nowMillis += 1000;
        family("min_slaves_good_slaves:1|errorstat_NOREPLICAS:count=5", "", "");
        settings("min-replicas-to-write", "1");
        assertEquals(List.of(), codes(), "although a write was refused a moment ago");
        settings();
        assertEquals(List.of("writes-refused"), codes(), "without the setting, the error is the best evidence");
        nowMillis += 21_000;
        family("min_slaves_good_slaves:1|errorstat_NOREPLICAS:count=5", "", "");
        assertEquals("unknown", headline().level());
    }

    @ParameterizedTest
    @CsvSource({"yes, 3600 1, writes-refused", "no, 3600 1, save-failed", "yes, '', save-failed"})
    void aFailedSnapshotBlocksWritesOnlyIfConfigured(String stops, String save, String code) {
        family("rdb_last_bgsave_status:err", "", "");
        settings("stop-writes-on-bgsave-error", stops, "save", save);
        assertEquals(code, codes().getFirst());
    }

    @Test
    void theWorstOutageSaysThatWritesAreDownAndNoFailoverCanHappen() {
        family("", "", "");
        nowMillis += 20_000;
        report(REPLICA, NodeStatus.SERVER, "role:slave|master_host:127.0.0.1|master_port:6379|master_link_status:down");
        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                "master0:name=m,status=sdown,address=127.0.0.1:6379,slaves=1,sentinels=3");
        state.recordEvent(new SentinelEvent(SENTINEL, "a", 0, "#", "+sdown", "master m 127.0.0.1 6379"), nowMillis);
        state.tick(nowMillis);
        List<MemberList.Entry> replicas = List.of(new MemberList.Entry(REPLICA, true));
        members(2, "", replicas, List.of(new MemberList.Entry("h:1", false), new MemberList.Entry("h:2", false)));
        assertEquals(
                "Writes are down and no failover can happen", headline().title().text());
        assertTrue(headline().detail().text().endsWith("1 of 3 sentinels can vote, and a failover needs 2."));

        members(2, "", replicas, List.of(new MemberList.Entry("h:1", true), new MemberList.Entry("h:2", true)));
        assertEquals("Master unreachable", headline().title().text());
        assertTrue(headline().detail().text().endsWith("1 of 3 sentinels reports it down; quorum is 2."));
    }

    @Test
    void failoverReadinessIsUnknownWhileNoSentinelReplies() {
        family("", "", "");
        state.memberListFailed("m");
        assertEquals(List.of("failover-unknown"), codes());
        assertEquals("unknown", headline().level());
    }

    @Test
    void aSuspicionThatBeganBeforeTheConsoleStartedIsReported() {
        family("", "", "master0:name=m,status=sdown,address=127.0.0.1:6379,slaves=1,sentinels=1");
        assertEquals(List.of("master-suspected"), codes());
    }

    @Test
    void aReplicaThatWasPromotedByHandIsNamed() {
        family("master_replid:a", "role:master|master_replid:b|master_replid2:a", "");
        assertEquals(
                "Replica promoted by hand; Sentinel will revert it",
                headline().title().text());
    }

    @Test
    void versionsAreComparedOnlyWithinAGroup() {
        family("", "", "");
        report("127.0.0.1:7000", NodeStatus.SERVER, "role:master|redis_version:7.2.4|valkey_version:9.1.0");
        assertEquals(List.of(), codes());
        family("", "valkey_version:9.1.0", "");
        assertEquals(
                "The nodes of 'm' run Redis 7.0.15 and Valkey 9.1.0.",
                conditions().getFirst().detail().text());
    }

    @ParameterizedTest
    @CsvSource({
        "ok, 127.0.0.1:6380, 1, ''",
        "ok, 127.0.0.1:6380, 0, no-quorum",
        "ok, '', 1, no-candidate",
        "blocked, 127.0.0.1:6380, 1, quorum-blocked",
        "waiting, 127.0.0.1:6380, 1, quorum-blocked"
    })
    void quorumModeNeedsAMajorityAndAnInSyncReplica(String status, String inSync, int majority, String code) {
        family(
                "quorum_status:" + status + "|quorum_in_sync:" + MASTER + " " + inSync
                        + "|quorum_blocked_reason:too_few_copies|slave0:state=online,lag=0",
                "",
                "quorum0:name=m,majority=" + majority);
        assertEquals(code, String.join(" ", codes()));
    }

    @ParameterizedTest
    @CsvSource({
        "ok, 16383, shard-unreplicated",
        "fail, 16383, cluster-down",
        "'', 16383, cluster-unknown",
        "ok, 16000, slots-unassigned"
    })
    void clusterModeNeedsEverySlotServed(String clusterState, int lastSlot, String code) {
        clusterOfOne("", clusterState, lastSlot);
        assertEquals(code, codes().getFirst());
    }

    private void clusterOfOne(String info, String clusterState, int lastSlot) {
        report(MASTER, NodeStatus.SERVER, "role:master|cluster_enabled:1|" + info);
        ShardMap.Shard shard =
                new ShardMap.Shard(SlotSet.of(0, lastSlot), List.of(new ShardMap.Member(MASTER, "a", true, "online")));
        state.probed(MASTER, new Probed(Map.of(), clusterState, new ShardMap(List.of(shard)), List.of()));
    }

    private void quorumGroup(String ofMaster) {
        family(
                "quorum_status:ok|quorum_in_sync:" + MASTER + " " + REPLICA + "|slave0:state=online,lag=1|" + ofMaster,
                "",
                "quorum0:name=m,majority=1");
    }

    private void assertUnconfirmed() {
        assertEquals("unknown", headline().level());
        assertEquals("commit-unconfirmed", codes().getFirst());
        assertEquals(List.of(MASTER), conditions().getFirst().nodes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"slave0:state=online,lag=2", "slave0:state=wait_bgsave,lag=0", "slave0:"})
    void anIdleMasterIsNotHealthyOnceAnInSyncReplicaStopsAcknowledging(String link) {
        quorumGroup("slave1:state=online,lag=9");
        assertEquals("ok", headline().level(), "a replica outside the set delays no commit");
        quorumGroup(link);
        assertUnconfirmed();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "0, true"})
    void aStoppedInSyncReplicaBlocksWritesOnlyWithoutVoters(int majority, boolean unconfirmed) {
        family(
                "quorum_status:ok|quorum_min_in_sync:2|slave0:state=online,lag=0|quorum_in_sync:" + MASTER + " "
                        + REPLICA + " h:1",
                "",
                "quorum0:name=m,majority=" + majority);
        assertEquals(unconfirmed, codes().contains("commit-unconfirmed"));
    }

    @Test
    void aMasterThatHoldsRepliesIsHealthyOnlyWhileItCommits() {
        quorumGroup("quorum_held_replies:0|quorum_committed_offset:100");
        quorumGroup("quorum_held_replies:5|quorum_committed_offset:100");
        assertEquals("ok", headline().level());
        quorumGroup("quorum_held_replies:5|quorum_committed_offset:200");
        assertEquals("ok", headline().level());
        quorumGroup("quorum_held_replies:5|quorum_committed_offset:200");
        assertUnconfirmed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShardIsNotHealthyOnceItsMastersReportIsOverdue(boolean clusterMode) {
        if (clusterMode) {
            clusterOfOne("", "ok", 16383);
        } else {
            quorumGroup("");
        }
        nowMillis += CommitRules.REPORT_AGE_MILLIS_MAX;
        assertEquals("Healthy", headline().title().text());
        nowMillis++;
        assertUnconfirmed();
    }

    @Test
    void theAdviceForABlockedShardNamesNoSentinels() {
        clusterOfOne("quorum_status:waiting|quorum_blocked_reason:not_promoted", "fail", 16383);
        assertTrue(headline().advice().text().endsWith("use CLUSTER RECOVER-SHARD."));
    }

    @ParameterizedTest
    @CsvSource({
        "quorum_status:ok, fail, Some slots are unavailable",
        "'', ok, Some slots are unavailable",
        "quorum_status:ok|cluster_slots_fail:8192, fail, Cluster is down",
        "quorum_status:blocked, fail, Cluster is down",
        "'', fail, Cluster is down"
    })
    void theClusterIsDownOnlyIfNoShardServes(String ofOther, String otherState, String title) {
        String other = "127.0.0.1:6381";
        ShardMap map = new ShardMap(List.of(
                new ShardMap.Shard(SlotSet.of(0, 8191), List.of(new ShardMap.Member(MASTER, "a", true, "online"))),
                new ShardMap.Shard(SlotSet.of(8192, 16383), List.of(new ShardMap.Member(other, "b", true, "online")))));
        report(MASTER, NodeStatus.SERVER, "role:master|cluster_enabled:1|quorum_status:blocked|cluster_state_reason:x");
        report(other, NodeStatus.SERVER, "role:master|cluster_enabled:1|" + ofOther);
        state.probed(MASTER, new Probed(Map.of(), "fail", map, List.of()));
        state.probed(other, new Probed(Map.of(), otherState, map, List.of()));

        assertEquals("alert", headline().level());
        assertEquals(
                title, conditions().get(codes().indexOf("cluster-down")).title().text());
    }

    @Test
    void aVoterThatReportsABlockedGroupIsAnAlert() {
        family("", "", "quorum0:name=other,state=blocked,majority=1");
        assertEquals("ok", headline().level());
        family("", "", "quorum0:name=m,state=blocked,majority=1");
        assertEquals("alert", headline().level());
        assertEquals(List.of("quorum-blocked"), codes());
    }

    @ParameterizedTest
    @CsvSource({
        "online, true, false, '', cluster-spare",
        "fail, true, false, '', shard-failed",
        "online, false, false, '', voters-leaderless",
        "online, true, true, '', voter-unresponsive",
        "online, true, false, disk full, voters-error"
    })
    void aClusterNeedsItsVotersButNotASpare(
            String health, boolean leader, boolean unresponsive, String error, String code) {
        report(MASTER, NodeStatus.SERVER, "role:master|cluster_enabled:1");
        report(REPLICA, NodeStatus.SERVER, "role:master|cluster_enabled:1");
        ShardMap.Shard full =
                new ShardMap.Shard(SlotSet.of(0, 16383), List.of(new ShardMap.Member(MASTER, "a", true, health)));
        ShardMap.Shard empty =
                new ShardMap.Shard(SlotSet.EMPTY, List.of(new ShardMap.Member(REPLICA, "b", true, "online")));
        ClusterVoters voters =
                new ClusterVoters(List.of(new ClusterVoters.Voter(MASTER, leader, unresponsive)), error, "");
        state.probed(MASTER, new Probed(Map.of(), "ok", new ShardMap(List.of(full)), List.of(), voters, 0));
        state.probed(REPLICA, new Probed(Map.of(), "fail", new ShardMap(List.of(empty)), List.of()));
        assertEquals(code, codes().getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {MASTER, REPLICA})
    void aResetNodeDoesNotHideTheClusterThatStillListsIt(String reset) {
        String kept = reset.equals(MASTER) ? REPLICA : MASTER;
        report(MASTER, NodeStatus.SERVER, "role:master|cluster_enabled:1");
        report(REPLICA, NodeStatus.SERVER, "role:master|cluster_enabled:1");
        ShardMap.Shard full =
                new ShardMap.Shard(SlotSet.of(0, 16383), List.of(new ShardMap.Member(kept, "a", true, "online")));
        ShardMap.Shard empty =
                new ShardMap.Shard(SlotSet.EMPTY, List.of(new ShardMap.Member(reset, "b", true, "online")));
        ShardMap cluster = new ShardMap(List.of(full, empty));
        state.probed(kept, new Probed(Map.of(), "ok", cluster, List.of()));
        state.probed(reset, new Probed(Map.of(), "fail", new ShardMap(List.of(empty)), List.of()));

        assertEquals(List.of(cluster), state.view(nowMillis).shardMaps());
    }

    @Test
    void aReplicaThatAcknowledgesEachSecondMayBeFarBehind() {
        String lag = "connected_slaves:1|slave0:ip=127.0.0.1,port=6380,state=online,offset=1300000,lag=1";
        for (int second = 0; second <= 6; second++) {
            nowMillis += 1000;
            family(lag, "", "");
        }

        assertEquals(List.of("replica-behind"), codes());
        assertEquals(
                "127.0.0.1:6380 is 6 s (3.5 MiB) behind. These writes would be lost if it were promoted.",
                conditions().getFirst().detail().text());

        state.paused("127.0.0.1:6380", 60_000, nowMillis);
        assertEquals(List.of("replica-paused"), codes());
    }

    @Test
    void newsStandBehindTrouble() {
        family("", "", "");
        state.recordEvent(
                new SentinelEvent(SENTINEL, "a", 0, "#", "+switch-master", "m 127.0.0.1 6380 127.0.0.1 6379"),
                nowMillis);
        assertEquals(
                "Failover complete",
                Headline.of(Assessment.of(state.view(nowMillis))).title().text());
        family("rdb_last_bgsave_status:err", "rdb_last_bgsave_status:err", "");

        Headline headline = Headline.of(Assessment.of(state.view(nowMillis)));
        assertEquals("2 nodes cannot save", headline.title().text());
        assertEquals("Failover complete", headline.news().orElseThrow().title().text());
    }

    @Test
    void theWorstComesFirst() {
        family(
                "vedette_version:9|aof_last_write_status:err|maxmemory:9|maxmemory_policy:noeviction|used_memory:9",
                "",
                "");

        assertEquals(List.of("writes-refused", "save-failed", "memory-short", "versions-differ"), codes());
    }

    @Test
    void whoIsOnTheSentinelsRollAndDoesNotReportIsMissing() {
        family("", "", "");
        state.recordMemberList(
                new MemberList(
                        "m",
                        MASTER,
                        1,
                        1,
                        "NOQUORUM 1 usable Sentinels",
                        List.of(new MemberList.Entry(REPLICA, true), new MemberList.Entry("127.0.0.1:6381", false)),
                        List.of(new MemberList.Entry("127.0.0.1:26380", false))),
                nowMillis);

        assertEquals(List.of("node-unheard", "no-quorum"), codes());
        assertEquals(
                List.of("127.0.0.1:6381", "127.0.0.1:26380"),
                conditions().getFirst().nodes());
    }

    @Test
    void whoRefusesTheConsolesLoginIsNotSilent() {
        state.expect(MASTER, nowMillis);
        state.unreachable(MASTER, "NOAUTH Authentication required.", nowMillis);

        assertEquals(List.of("login-refused"), codes());
        assertEquals(
                "127.0.0.1:6379 replied: NOAUTH Authentication required.",
                conditions().getFirst().detail().text());

        state.unreachable(MASTER, NodeView.UNTRUSTED, nowMillis);
        assertEquals(List.of("login-untrusted"), codes());
    }

    @Test
    void aMasterThatDiedBeforeTheConsoleBegan() {
        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                "# Sentinel|master0:name=m,status=ok,address=127.0.0.1:6379,slaves=1,sentinels=1");
        assertEquals(List.of("master-unknown", "failover-unknown"), codes(), "only the sentinel reaches it");
        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                "# Sentinel|master0:name=m,status=odown,address=127.0.0.1:6379,slaves=1,sentinels=1");

        assertEquals("master-silent", codes().getFirst());
    }

    @Test
    void aSentinelThatGoesOnNamingAnotherMaster() {
        for (int second = 0; second <= 16; second++) {
            nowMillis += 1000;
            family("", "", "");
            for (int port : List.of(26380, 26381)) {
                report(
                        "127.0.0.1:" + port,
                        NodeStatus.SENTINEL,
                        "# Sentinel|master0:name=m,status=ok,address=127.0.0.1:" + (port == 26380 ? 6379 : 6380)
                                + ",slaves=1,sentinels=3");
            }
        }

        assertEquals(List.of("sentinel-dissents"), codes());
        assertEquals(List.of("127.0.0.1:26381"), conditions().getFirst().nodes());
    }

    @Test
    void aConsoleThatHasJustStartedReportsNoProblem() {
        nowMillis = 100;
        assertEquals("unknown", headline().level());
        state.expect(MASTER, nowMillis);
        assertEquals("unknown", headline().level());
        state.unreachable(MASTER, "Connection refused", nowMillis);
        assertEquals("warn", headline().level());
    }

    @ParameterizedTest
    @CsvSource({
        "2, no_map, false, starting",
        "60, no_map, false, quorum-blocked",
        "2, not_promoted, false, quorum-blocked",
        "2, too_few_copies, true, quorum-blocked"
    })
    void onlyANewGroupHasTimeToFormItsQuorum(int uptimeSeconds, String reason, boolean hasServed, String code) {
        if (hasServed) {
            quorumGroup("");
        }
        String uptime = "uptime_in_seconds:" + uptimeSeconds;
        family(uptime + "|quorum_status:waiting|quorum_blocked_reason:" + reason, uptime, "");
        assertEquals(code, codes().getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas_unresponsive", "waiting_for_voters", "too_few_copies"})
    void aQuorumThatIsLostInTheFirstMinuteIsNoStart(String reason) {
        family("uptime_in_seconds:9|quorum_status:blocked|quorum_blocked_reason:" + reason, "uptime_in_seconds:9", "");
        assertEquals("quorum-blocked", codes().getFirst());
    }

    @Test
    void aCrashLoopIsNotAStart() {
        clusterOfOne("run_id:a|uptime_in_seconds:2", "fail", 5000);
        assertEquals("starting", codes().getFirst());
        clusterOfOne("run_id:b|uptime_in_seconds:2", "fail", 5000);
        assertEquals("slots-unassigned", codes().getFirst());
    }

    @Test
    void aFlappingRoleHidesNothing() {
        for (int round = 0; round < 3; round++) {
            family("master_replid:a", "", "");
            family("master_replid:a", "role:master|master_replid:b|master_replid2:a", "");
        }
        assertEquals("master-replaced", codes().getFirst());
    }

    @Test
    void aNewClusterHasTimeToAssignItsSlots() {
        clusterOfOne("uptime_in_seconds:59", "fail", 5000);
        assertEquals("starting", codes().getFirst());
        clusterOfOne("uptime_in_seconds:60", "fail", 5000);
        assertEquals("slots-unassigned", codes().getFirst());
    }

    @Test
    void aReplicaIsBlamedForItsLinkOnceTheMasterHasProvedAlive() {
        family("", "", "");
        family("", "master_link_status:down", "");
        assertEquals(List.of("checking"), codes());
        nowMillis += Transition.DOUBT_MILLIS;
        family("", "master_link_status:down", "");
        assertEquals("replica-unlinked", codes().getFirst());
        family("", "", "");
        family("", "master_link_status:down", "");
        assertEquals("replica-unlinked", codes().getFirst(), "a flapping link gets no second delay");
    }

    @Test
    void aPlannedFailoverIsNotTakenForAPromotionByHand() {
        family("master_replid:a", "", "");
        family("master_replid:a", "role:master|master_replid:b|master_replid2:a", "");
        assertEquals(List.of("roles-changing"), codes());
        nowMillis += Transition.ROLE_CHANGE_MILLIS;
        assertEquals("master-replaced", codes().getFirst());
    }

    @Test
    void aFailoverThatTheSentinelsHaveNotReportedYetIsNoOutage() {
        family("", "", "");
        nowMillis += 20_000;
        report(REPLICA, NodeStatus.SERVER, "role:master");
        report(
                SENTINEL,
                NodeStatus.SENTINEL,
                "master0:name=m,status=odown,address=127.0.0.1:6379,slaves=1,sentinels=1");
        state.tick(nowMillis);
        assertEquals(List.of("roles-changing"), codes());
        state.recordEvent(
                new SentinelEvent(SENTINEL, "a", 0, "#", "+switch-master", "m 127.0.0.1 6379 127.0.0.1 6380"),
                nowMillis);
        assertEquals("failover-turning", codes().getFirst());
    }
}
