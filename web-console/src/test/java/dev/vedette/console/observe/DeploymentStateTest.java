package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.health.Assessment;
import dev.vedette.health.Headline;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeploymentStateTest {

    private static final long NEWS_MILLIS = 60_000;
    private static final String REPLID = "418e39999e908c633bf8103c2c4a6c8a5940274e";

    private long nowMillis = 1_000_000;
    private final DeploymentState state =
            new DeploymentState(3500, nowMillis - DeploymentState.SETTLE_MILLIS, host -> host.startsWith("127."));

    private Headline headline() {
        return Headline.of(Assessment.of(state.view(nowMillis)));
    }

    /** Fails the poll of every node that has stopped reporting on the event bus. */
    private void askInVain() {
        state.silentOnBus(nowMillis).forEach(address -> state.unreachable(address, "no answer", nowMillis));
    }

    private void server(String node, String... lines) {
        state.reported(
                new NodeStatus(
                        node,
                        NodeStatus.SERVER,
                        0,
                        "# Replication\r\n" + String.join("\r\n", lines) + "\r\nmaster_replid:" + REPLID + "\r\n"),
                NodeView.Via.BUS,
                nowMillis);
    }

    private NodeView node(String id) {
        return state.view(nowMillis).nodes().stream()
                .filter(n -> n.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node " + id));
    }

    private void family() {
        server(
                "127.0.0.1:6379",
                "role:master",
                "connected_slaves:1",
                "slave0:ip=127.0.0.1,port=6380,state=online,offset=900,lag=1",
                "master_repl_offset:1000");
        server(
                "127.0.0.1:6380",
                "role:slave",
                "master_host:localhost",
                "master_port:6379",
                "master_link_status:up",
                "slave_repl_offset:950",
                "connected_slaves:0");
    }

    @Test
    void knowsWhoFollowsWhomAndHowFarBehind() {
        family();

        NodeView replica = node("127.0.0.1:6380");
        assertEquals("replica", replica.role());
        assertEquals("127.0.0.1:6379", replica.following().master());
        assertEquals("up", replica.following().link());
        assertEquals(100, replica.following().lagBytes(), "by the master's own account, taken at one moment");
        assertEquals(0, replica.following().lagSeconds());
        nowMillis += 4000;
        family();
        assertEquals(4, replicaLagSeconds(), "the age of what it lacks, not of its last acknowledgement");
        assertEquals("master", node("127.0.0.1:6379").role());
    }

    private long replicaLagSeconds() {
        return node("127.0.0.1:6380").following().lagSeconds();
    }

    @Test
    void saysOfWhomItOnlyHears() {
        server(
                "127.0.0.1:6379",
                "role:master",
                "connected_slaves:1",
                "slave0:ip=127.0.0.1,port=7000,state=online,offset=1000,lag=0",
                "master_repl_offset:1000");

        assertEquals("Healthy", headline().title().text());
        assertEquals("1 master, 1 replica, 0 sentinels", headline().detail().text());
        assertEquals(
                "The console knows 127.0.0.1:7000 only from other nodes.",
                headline().others().getFirst().detail().text());
    }

    @Test
    void saysWhoCannotSave() {
        family();
        assertEquals("Healthy", headline().title().text());
        state.reported(
                new NodeStatus(
                        "127.0.0.1:26379",
                        NodeStatus.SENTINEL,
                        nowMillis,
                        "# Sentinel\r\nsentinel_last_save_status:err\r\n"),
                NodeView.Via.BUS,
                nowMillis);
        assertEquals("A node cannot save", headline().title().text());
        server(
                "127.0.0.1:6381",
                "role:slave",
                "master_host:localhost",
                "master_port:6379",
                "master_link_status:up",
                "rdb_last_bgsave_status:err");
        assertEquals("2 nodes cannot save", headline().title().text());
    }

    @Test
    void aVoterThatCannotUseItsFilesCannotSave() {
        family();
        for (int mapVersion : List.of(0, 7)) {
            String info = "# Sentinel\r\nquorum0:name=mymaster,state=error,map_version=" + mapVersion + "\r\n";
            state.reported(
                    new NodeStatus("127.0.0.1:26379", NodeStatus.SENTINEL, nowMillis, info),
                    NodeView.Via.BUS,
                    nowMillis);
            assertEquals(
                    mapVersion == 0 ? "Healthy" : "A node cannot save",
                    headline().title().text());
        }
    }

    @Test
    void showsNodesThatOnlyOthersName() {
        server(
                "127.0.0.1:6379",
                "role:master",
                "connected_slaves:1",
                "slave0:ip=127.0.0.1,port=7000,state=online,offset=900,lag=0",
                "master_repl_offset:1000");
        server("127.0.0.1:6381", "role:slave", "master_host:10.0.0.9", "master_port:7777", "master_link_status:down");

        assertEquals(NodeView.Via.MENTION, node("127.0.0.1:7000").via());
        assertEquals("127.0.0.1:6379", node("127.0.0.1:7000").following().master());
        assertEquals(100, node("127.0.0.1:7000").following().lagBytes());
        assertEquals("master", node("10.0.0.9:7777").role());
    }

    @Test
    void recognisesAMasterUnderAnotherNameByPortAndHistory() {
        server("redis-a.internal:6379", "role:master", "master_repl_offset:1000");
        server("10.0.0.2:6380", "role:slave", "master_host:10.0.0.1", "master_port:6379", "master_link_status:up");

        assertEquals("redis-a.internal:6379", node("10.0.0.2:6380").following().master());
        assertEquals(2, state.view(nowMillis).nodes().size());
    }

    @Test
    void aNodeThatSaysNothingFallsSilentAndComesBack() {
        family();
        nowMillis += 3500;
        state.tick(nowMillis);
        assertFalse(node("127.0.0.1:6379").silent());
        nowMillis += 1;
        state.tick(nowMillis);
        assertFalse(node("127.0.0.1:6379").silent(), "it has not been asked yet");
        askInVain();
        state.tick(nowMillis);
        assertTrue(node("127.0.0.1:6379").silent());
        assertEquals("master", node("127.0.0.1:6379").role(), "what it said last");
        assertEquals(1_000_000, node("127.0.0.1:6379").seenMillis());
        nowMillis += 10_000;
        family();
        assertFalse(node("127.0.0.1:6379").silent());

        assertEquals(
                List.of("silent", "silent", "back", "back"),
                state.view(nowMillis).events().stream().map(SeenEvent::type).toList());
    }

    @Test
    void anOldSilentNodeIsForgotten() {
        family();
        nowMillis += DeploymentState.FORGET_MILLIS + 1;
        state.tick(nowMillis);

        assertEquals(List.of(), state.view(nowMillis).nodes());
    }

    @Test
    void tellsOfChangesThatNoSentinelReports() {
        family();
        server("127.0.0.1:6380", "role:master", "master_repl_offset:1000");
        server(
                "127.0.0.1:6380",
                "role:slave",
                "master_host:127.0.0.1",
                "master_port:6381",
                "master_link_status:down",
                "master_sync_in_progress:1");
        server("127.0.0.1:6380", "role:slave", "master_host:127.0.0.1", "master_port:6381", "master_link_status:up");

        assertEquals(
                List.of("role", "role", "sync", "link-up"),
                state.view(nowMillis).events().stream().map(SeenEvent::type).toList());
    }

    @Test
    void readsWhatASentinelBelievesAndHowItVoted() {
        state.reported(
                new NodeStatus(
                        "127.0.0.1:26379",
                        NodeStatus.SENTINEL,
                        0,
                        "# Sentinel\r\nmaster0:name=mymaster,status=odown,address=127.0.0.1:6379,slaves=2,sentinels=3\r\n"),
                NodeView.Via.BUS,
                nowMillis);
        state.recordEvent(new SentinelEvent("127.0.0.1:26380", "b".repeat(40), 0, "#", "+new-epoch", "7"), nowMillis);
        state.recordEvent(
                new SentinelEvent("127.0.0.1:26379", "a".repeat(40), 0, "#", "+vote-for-leader", "b".repeat(40) + " 7"),
                nowMillis);

        NodeView sentinel = node("127.0.0.1:26379");
        assertEquals(
                List.of(new NodeView.SentinelView("mymaster", "127.0.0.1:6379", "odown", 2, 3, nowMillis)),
                sentinel.sentinelViews());
        assertEquals("127.0.0.1:26380 (epoch 7)", sentinel.vote());
        assertEquals("master", node("127.0.0.1:6379").role(), "named by the sentinel, though it never reported");
    }

    @Test
    void headlineFollowsTheStory() {
        assertEquals("No node has reported yet", headline().title().text());
        family();
        assertEquals("ok", headline().level());
        state.recordEvent(new SentinelEvent("s:1", "a", 0, "#", "+sdown", "master mymaster 127.0.0.1 6379"), nowMillis);
        assertEquals("Sentinels cannot reach the master", headline().title().text());
        state.recordEvent(
                new SentinelEvent("s:1", "a", 0, "#", "+odown", "master mymaster 127.0.0.1 6379 #quorum 1/1"),
                nowMillis);
        assertEquals("Master is down", headline().title().text());
        state.recordEvent(
                new SentinelEvent("s:1", "a", 0, "#", "+switch-master", "mymaster 127.0.0.1 6379 127.0.0.1 6380"),
                nowMillis);
        assertEquals("Failover complete", headline().title().text());
        nowMillis += NEWS_MILLIS;
        family();
        assertEquals("Replica is lagging", headline().title().text());
        assertTrue(headline().detail().text().contains("127.0.0.1:6380 is 60 s (100 B) behind"));
    }

    private void sentinelNames(String address) {
        state.reported(
                new NodeStatus(
                        "127.0.0.1:26379",
                        NodeStatus.SENTINEL,
                        0,
                        "# Sentinel\r\nmaster0:name=mymaster,status=ok,address=" + address
                                + ",slaves=1,sentinels=1\r\n"),
                NodeView.Via.BUS,
                nowMillis);
    }

    @Test
    void aMasterThatWasReplacedAndDoesNotKnowIsNotWell() {
        family();
        state.recordEvent(
                new SentinelEvent("s:1", "a", 0, "#", "+switch-master", "mymaster 127.0.0.1 6379 127.0.0.1 6380"),
                nowMillis);
        nowMillis += NEWS_MILLIS;
        server("127.0.0.1:6379", "role:master");
        server("127.0.0.1:6380", "role:master");
        sentinelNames("127.0.0.1:6380");
        assertEquals("A replaced master is back", headline().title().text());

        assertEquals("127.0.0.1:6380", node("127.0.0.1:6379").replacedBy());
        assertEquals("", node("127.0.0.1:6380").replacedBy());
        server("127.0.0.1:6379", "role:slave", "master_host:127.0.0.1", "master_port:6380", "master_link_status:up");
        state.recordMemberList(
                new MemberList(
                        "mymaster",
                        "127.0.0.1:6380",
                        1,
                        1,
                        "",
                        List.of(new MemberList.Entry("127.0.0.1:6379", true)),
                        List.of()),
                nowMillis);
        assertEquals("Healthy", headline().title().text());
    }

    /** The sentinels keep reporting the old master until they learn of the change. */
    @Test
    void aPlannedChangeOfRolesMakesNoReplacedMaster() {
        family();
        sentinelNames("127.0.0.1:6379");
        server("127.0.0.1:6379", "role:slave", "master_host:127.0.0.1", "master_port:6380", "master_link_status:up");
        server("127.0.0.1:6380", "role:master");

        assertEquals("", node("127.0.0.1:6380").replacedBy());
        assertEquals("Roles are changing", headline().title().text());
        nowMillis += 3000;
        assertEquals("The sentinels' master is a replica", headline().title().text());
    }

    @Test
    void whatANodeSaysItselfOutranksWhatIsPolled() {
        family();
        state.reported(
                new NodeStatus("127.0.0.1:6379", NodeStatus.SERVER, 0, "# Replication\r\nrole:slave\r\n"),
                NodeView.Via.POLL,
                nowMillis);

        assertEquals("master", node("127.0.0.1:6379").role());
    }

    private void onThreeHosts(NodeView.Via via, int... hosts) {
        for (int host : hosts) {
            String role = host == 1
                    ? "role:master\r\n"
                    : "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\n" + "master_link_status:up\r\n";
            String node = host == 3 ? "127.0.0.1:6379" : "10.0.0." + host + ":6379";
            state.reported(new NodeStatus(node, NodeStatus.SERVER, 0, "# Replication\r\n" + role), via, nowMillis);
        }
    }

    @Test
    void aMemberThatIsSilentOnTheBusIsAskedAndCountsAsThere() {
        onThreeHosts(NodeView.Via.BUS, 1, 2, 3);
        nowMillis += DeploymentState.ASK_AFTER_MILLIS;
        assertEquals(List.of(), state.silentOnBus(nowMillis));
        nowMillis += 1;
        onThreeHosts(NodeView.Via.BUS, 3);
        assertEquals(List.of("10.0.0.1:6379", "10.0.0.2:6379"), state.silentOnBus(nowMillis));
        for (int second = 0; second < 10; second++) {
            nowMillis += 1000;
            onThreeHosts(NodeView.Via.BUS, 3);
            onThreeHosts(NodeView.Via.POLL, 1, 2);
            state.tick(nowMillis);
        }

        assertEquals(List.of("10.0.0.1:6379", "10.0.0.2:6379"), state.silentOnBus(nowMillis), "still to be asked");
        assertEquals(List.of(), state.view(nowMillis).events());
        assertEquals("Healthy", headline().title().text());
        assertTrue(headline()
                .others()
                .getFirst()
                .detail()
                .text()
                .contains("polls 10.0.0.1:6379 and 10.0.0.2:6379 instead"));
        onThreeHosts(NodeView.Via.BUS, 1, 2, 3);
        assertEquals(NodeView.Via.BUS, node("10.0.0.1:6379").via());
        assertEquals("ok", headline().level());
    }

    @Test
    void aConsoleThatIsCutOffSaysSo() {
        onThreeHosts(NodeView.Via.BUS, 1, 2, 3);
        nowMillis += 3501;
        onThreeHosts(NodeView.Via.BUS, 3);
        askInVain();
        state.tick(nowMillis);
        state.recordEvent(
                new SentinelEvent("127.0.0.1:26379", "a", 0, "#", "+sdown", "master m 10.0.0.1 6379"), nowMillis);

        assertEquals("The console is isolated", headline().title().text());
        onThreeHosts(NodeView.Via.POLL, 2);
        assertEquals("Checking", headline().title().text(), "the master has not been asked again yet");
    }

    @Test
    void oneOtherHostThatIsGoneMayBeItsOwnFault() {
        onThreeHosts(NodeView.Via.BUS, 1, 3);
        nowMillis += DeploymentState.SETTLE_MILLIS;
        onThreeHosts(NodeView.Via.BUS, 3);
        askInVain();
        state.tick(nowMillis);

        assertEquals("Master unreachable", headline().title().text());
        assertTrue(headline().detail().text().contains("Last error: no answer"));
        assertTrue(headline().detail().text().contains("unless only the console has lost its connection"));
    }

    @Test
    void aConsoleThatHasReachedNobodyDoesNotCallAMasterGone() {
        state.expect("10.0.0.1:6379", nowMillis);
        state.expect("10.0.0.2:6379", nowMillis);

        assertEquals("No node reached yet", headline().title().text());
    }

    @Test
    void anExpectedNodeIsShownWithItsProblem() {
        state.expect("127.0.0.1:7001", nowMillis);
        state.unreachable("127.0.0.1:7001", "Connection refused", nowMillis);

        assertTrue(node("127.0.0.1:7001").silent());
        assertEquals("Connection refused", node("127.0.0.1:7001").problem());
    }

    @Test
    void keepsTenMinutesOfSamples() {
        MetricSamples history = new MetricSamples();
        for (int i = 0; i < 1000; i++) {
            history.add(new MetricSamples.Sample(i * 1000L, i, 0, 0));
            history.add(new MetricSamples.Sample(i * 1000L + 200, -1, 0, 0));
        }

        assertEquals(1000, history.count());
        assertEquals(400, history.get(history.first()).opsPerSecond());
        assertEquals(999, history.get(history.count() - 1).opsPerSecond());
    }
}
