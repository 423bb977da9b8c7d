package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.bus.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard whose master A has the replica B. */
class ShardFailoversTest {

    private static final String A = "127.0.0.1:1";
    private static final String B = "127.0.0.1:2";

    private long nowMillis = 1_000_000;
    private long epoch;
    private final DeploymentState state = new DeploymentState(3500, 0, host -> true);

    @BeforeEach
    void start() {
        master(A);
        replica(B, 1);
        mapOf(A, shard(A, B));
        nowMillis += 1000;
    }

    private void report(String node, String info) {
        state.reported(
                new NodeStatus(node, NodeStatus.SERVER, 0, ("cluster_enabled:1|" + info).replace("|", "\r\n")),
                NodeView.Via.POLL,
                nowMillis);
    }

    private void master(String node) {
        report(node, "role:master");
    }

    private void replica(String node, int masterPort) {
        report(node, "role:slave|master_host:127.0.0.1|master_link_status:up|master_port:" + masterPort);
    }

    private static ShardMap.Shard shard(String... members) {
        return new ShardMap.Shard(
                SlotSet.of(0, 16383),
                Stream.of(members)
                        .map(id -> new ShardMap.Member(id, id, id.equals(members[0]), "online"))
                        .toList());
    }

    private void mapOf(String node, ShardMap.Shard... shards) {
        state.probed(
                node,
                new Probed(Map.of(), "ok", new ShardMap(List.of(shards)), List.of(), ClusterVoters.UNKNOWN, ++epoch));
        state.tick(nowMillis);
    }

    private List<String> history() {
        state.tick(nowMillis);
        return state.view(nowMillis).failovers().stream()
                .map(failover -> failover.newMaster() + " " + failover.cause())
                .toList();
    }

    private List<String> problems() {
        return Assessment.of(state.view(nowMillis)).conditions().stream()
                .filter(condition -> condition.severity() != Condition.Severity.INFO)
                .map(Condition::code)
                .toList();
    }

    /** Redis 7.0 lists a failed master as a shard of its own. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashIsRecordedWithItsOutage(boolean listedApart) {
        state.unreachable(A, "Connection refused", nowMillis);
        nowMillis += 4000;
        replica(B, 1);
        assertEquals(List.of(), history());
        assertEquals(List.of("master-silent"), problems());
        master(B);
        if (listedApart) {
            mapOf(B, shard(B), new ShardMap.Shard(SlotSet.EMPTY, List.of(new ShardMap.Member(A, A, true, "fail"))));
        } else {
            mapOf(B, shard(B, A));
        }
        assertEquals(List.of(B + " the master was unreachable (Connection refused)"), history());
        assertEquals(listedApart ? List.of("node-silent") : List.of("no-spare", "node-silent"), problems());
        FailoverRecord failover = state.view(nowMillis).failovers().getFirst();
        assertEquals(4000, failover.durationMillis());

        assertEquals(failover, FailoverJson.read(FailoverJson.of(failover)));
    }

    @Test
    void plannedFailoversAreRecordedWhicheverReportComesFirst() {
        state.failoverRequested(A, "ann", nowMillis);
        mapOf(A, shard(B, A));
        replica(A, 2);
        assertEquals(List.of(), history());
        assertEquals(List.of("roles-changing"), problems());
        master(B);
        assertEquals(List.of(B + " manual failover by ann"), history());

        nowMillis += 1000;
        master(A);
        mapOf(A, shard(A, B));
        assertEquals(List.of(), problems());
        replica(B, 1);
        assertEquals(List.of(A + " cause unknown", B + " manual failover by ann"), history());

        nowMillis += 5000;
        replica(B, 1);
        state.tick(nowMillis);
        assertEquals(List.of("master-silent"), problems(), "its earlier failover does not excuse it");
    }

    @Test
    void aPartitionedMasterNeitherHidesNorRevertsItsFailover() {
        master(B);
        mapOf(B, shard(B, A));
        nowMillis += 3000;
        master(B);
        report(A, "role:master|quorum_status:blocked");
        assertEquals(List.of(B + " the master was unreachable"), history());
        assertEquals(List.of("master-replaced"), problems());
    }

    @Test
    void aReplicaThatIsResetHasNotBeenPromoted() {
        master(B);
        mapOf(B, new ShardMap.Shard(SlotSet.EMPTY, List.of(new ShardMap.Member(B, B, true, "online"))));
        nowMillis += 3000;
        master(A);
        mapOf(A, shard(A));
        assertEquals(List.of(), history());
    }
}
