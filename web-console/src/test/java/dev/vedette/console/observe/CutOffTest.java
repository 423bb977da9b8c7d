package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.health.Assessment;
import dev.vedette.health.Headline;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the console's status at each moment after its host, one of three, is partitioned. Each node reports once a
 * second, with its own phase. After the partition, some nodes return on the event bus sooner than others. The console
 * polls the rest, which takes two seconds to fail.
 */
class CutOffTest {

    private static final int CONNECT_MILLIS = 2000;
    private static final String MASTER = "10.0.0.1:6379";
    private static final String REPLICA = "10.0.0.2:6379";
    private static final String OWN = "10.0.0.3:6379";

    private long nowMillis = 1_000_000;
    private final DeploymentState state = new DeploymentState(3500, nowMillis, host -> host.equals("10.0.0.3"));
    private final Map<String, Long> asking = new HashMap<>();
    private final Map<String, String> masterOf = new HashMap<>(Map.of(MASTER, "", REPLICA, MASTER, OWN, MASTER));
    private final Map<String, String> believes = new HashMap<>();
    private final Set<String> titles = new LinkedHashSet<>();

    private void server(String node, NodeView.Via via) {
        String master = masterOf.getOrDefault(node, "");
        String role = master.isEmpty()
                ? "role:master\r\n"
                : "role:slave\r\nmaster_host:" + master.replace(":", "\r\nmaster_port:")
                        + "\r\nmaster_link_status:up\r\n";
        state.reported(
                new NodeStatus(node, NodeStatus.SERVER, 0, "# Replication\r\n" + role + "master_replid:abc\r\n"),
                via,
                nowMillis);
    }

    private void sentinel(String server, NodeView.Via via) {
        state.reported(
                new NodeStatus(
                        server.replace("6379", "26379"),
                        NodeStatus.SENTINEL,
                        0,
                        "# Sentinel\r\nmaster0:name=m,status=ok,address=" + believes.getOrDefault(server, MASTER)
                                + ",slaves=2,sentinels=3\r\n"),
                via,
                nowMillis);
    }

    private void report(String host, NodeView.Via via) {
        server(host, via);
        sentinel(host, via);
    }

    /** Advances the clock in steps of 100 ms. */
    private void pass(long millis, boolean plugged, Map<String, Integer> phases, Set<String> onBus) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += 100) {
            phases.forEach((host, phase) -> {
                if (nowMillis % 1000 == phase * 100L && (host.equals(OWN) || plugged && onBus.contains(host))) {
                    report(host, NodeView.Via.BUS);
                }
            });
            if (nowMillis % 1000 == 0) {
                state.tick(nowMillis);
                ask(plugged);
            }
            titles.add(Headline.of(Assessment.of(state.view(nowMillis))).title().text());
        }
    }

    private void ask(boolean plugged) {
        for (String address : state.silentOnBus(nowMillis)) {
            long since = asking.getOrDefault(address, 0L);
            if (plugged && since == 0) {
                String host = address.replace("26379", "6379");
                if (address.equals(host)) {
                    server(host, NodeView.Via.POLL);
                } else {
                    sentinel(host, NodeView.Via.POLL);
                }
            } else if (since == 0) {
                asking.put(address, nowMillis);
            } else if (nowMillis - since >= CONNECT_MILLIS) {
                asking.remove(address);
                state.unreachable(address, "connection timed out", nowMillis);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void neverSaysThatThereIsNoMaster(int seed) {
        Random random = new Random(seed);
        Map<String, Integer> phases =
                Map.of(MASTER, random.nextInt(10), REPLICA, random.nextInt(10), OWN, random.nextInt(10));
        Set<String> all = Set.of(MASTER, REPLICA);
        state.recordMemberList(
                new MemberList(
                        "m",
                        MASTER,
                        0,
                        2,
                        "",
                        List.of(new MemberList.Entry(REPLICA, true), new MemberList.Entry(OWN, true)),
                        List.of()),
                nowMillis);
        pass(20_000, true, phases, all);
        assertEquals("Healthy", titles.stream().toList().getLast());

        titles.clear();
        pass(1000L * random.nextInt(7, 40) + 100L * random.nextInt(10), false, phases, all);
        assertEquals("The console is isolated", titles.stream().toList().getLast());
        pass(100L * random.nextInt(50), true, phases, Set.of(random.nextBoolean() ? REPLICA : MASTER));
        pass(12_000, true, phases, all);

        assertEquals(
                "Healthy",
                Headline.of(Assessment.of(state.view(nowMillis))).title().text());
        titles.removeAll(List.of("Healthy", "Checking", "The console is isolated"));
        assertEquals(Set.of(), titles, "seed " + seed);
    }

    /** During the console's partition, the master was replaced and has not learned of it either. */
    @Test
    void ofTwoMastersItBelievesTheOneThatTheSentinelsName() {
        Map<String, Integer> phases = Map.of(MASTER, 1, REPLICA, 4, OWN, 7);
        Set<String> all = Set.of(MASTER, REPLICA);
        pass(20_000, true, phases, all);
        pass(20_000, false, phases, all);
        masterOf.put(REPLICA, "");
        believes.putAll(Map.of(MASTER, REPLICA, REPLICA, REPLICA));
        pass(2000, true, phases, all);

        DeploymentView view = state.view(nowMillis);
        assertEquals(
                List.of(REPLICA),
                view.families().stream().map(DeploymentView.Family::master).toList());
        assertEquals(
                "A replaced master is back",
                Headline.of(Assessment.of(view)).title().text());
        assertTrue(Headline.of(Assessment.of(view)).detail().text().startsWith(MASTER + " still accepts writes"));
        assertEquals(
                List.of(REPLICA),
                view.nodes().stream()
                        .filter(node -> node.role().equals("master")
                                && node.replacedBy().isEmpty())
                        .map(NodeView::id)
                        .toList());
    }

    @Test
    void theLaterConfigurationCountsAgainstMoreSentinelsThatHaveNotHeardOfIt() {
        Map<String, Integer> phases = Map.of(MASTER, 1, REPLICA, 4, OWN, 7);
        pass(20_000, true, phases, Set.of(MASTER, REPLICA));
        masterOf.put(REPLICA, "");
        state.switched(new MasterSwitched("m", 7, "id", "10.0.0.2", 6379), nowMillis);
        state.switched(new MasterSwitched("m", 6, "id", "10.0.0.1", 6379), nowMillis);
        believes.put(REPLICA, REPLICA);
        pass(8000, true, phases, Set.of(MASTER, REPLICA));

        assertEquals(
                List.of(REPLICA),
                state.view(nowMillis).families().stream()
                        .map(DeploymentView.Family::master)
                        .toList());
        believes.remove(REPLICA);
        pass(2000, true, phases, Set.of(MASTER, REPLICA));
        assertEquals(
                List.of(MASTER),
                state.view(nowMillis).families().stream()
                        .map(DeploymentView.Family::master)
                        .toList(),
                "no sentinel stands by it any longer");
        assertFalse(state.view(nowMillis).families().isEmpty());
    }
}
