package dev.vedette.store.sharding;

import static dev.vedette.store.sharding.ClusterNode.show;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This node has the lower half of the slots, with "b" (3300) and "c" (7365). Node "other" has "a" (15495). */
class RoutingTest {

    private static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";
    private static final String TRY_AGAIN = "TRYAGAIN Multiple keys request during rehashing of slot";
    private static final String DOWN = "CLUSTERDOWN The cluster is down";
    private static final String MOVED_A = "MOVED 15495 10.0.0.2:7001";
    private static final String MOVED_B = "MOVED 3300 10.0.0.2:7001";

    private final ClusterNode node;
    private final MemoryClient client;

    RoutingTest(@TempDir Path directory) {
        node = new ClusterNode(directory, "cluster-allow-replica-migration no");
        client = node.server.client();
        expect("CLUSTER ADDSLOTSRANGE 0 8191", "OK");
        expect("GET a", "CLUSTERDOWN Hash slot not served");
        expect("GET b", DOWN);
        expect("CLUSTERSCAN 0-{b}-0", DOWN);
        node.join("other", 7001, SlotSet.of(8192, 16383));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private void expect(String command, String reply) {
        assertEquals(reply, node.run(client, command), command);
    }

    private String eval(String script, String... keys) {
        String[] words = new String[3 + keys.length];
        words[0] = "EVAL";
        words[1] = script;
        words[2] = Integer.toString(keys.length);
        System.arraycopy(keys, 0, words, 3, keys.length);
        return show(client.command(words));
    }

    @Test
    void everyFormOfKeyArgumentIsRouted() {
        expect("SET b 1", "OK");
        expect("MSET {b}1 a {b}2 c", "OK");
        for (String command : new String[] {
            "GET a",
            "MGET a {a}2",
            "OBJECT ENCODING a",
            "BLPOP a 1",
            "ZUNION 1 a",
            "XREAD STREAMS a 0",
            "WATCH a",
            "EVAL return 1 a",
            "SSUBSCRIBE a",
            "SPUBLISH a x",
            "MIGRATE 127.0.0.1 1 a 0 1"
        }) {
            expect(command, MOVED_A);
        }
        for (String command : new String[] {
            "MSET b 1 c 2", "RENAME b c", "SORT b STORE c", "ZUNIONSTORE b 1 c", "SSUBSCRIBE b c", "DEL a b"
        }) {
            expect(command, CROSS_SLOT);
        }
    }

    @Test
    void slotStatisticsCountTheKeysOfOwnSlots() {
        expect("MSET b 1 {b}2 2", "OK");
        expect("SET c 1", "OK");
        expect("CLUSTER SLOT-STATS ORDERBY KEY-COUNT LIMIT 2", "[[3300 [key-count 2]] [7365 [key-count 1]]]");
        expect("CLUSTER SLOT-STATS ORDERBY KEY-COUNT ASC LIMIT 1", "[[0 [key-count 0]]]");
        expect("CLUSTER SLOT-STATS SLOTSRANGE 8191 9000", "[[8191 [key-count 0]]]");
        expect("CLUSTER SLOT-STATS ORDERBY CPU-USEC", "ERR Unrecognized sort metric for ORDERBY.");
    }

    @Test
    void aClusterScanVisitsOwnSlotsOnceAndThenLeadsToTheNextShard() {
        List<String> keys = IntStream.range(0, 600)
                .mapToObj(i -> (i % 2 == 0 ? "{b}" : "{c}") + i)
                .sorted()
                .toList();
        keys.forEach(key -> expect("SET " + key + " 1", "OK"));
        expect("CLUSTERSCAN 0", "MOVED 13907 10.0.0.2:7001");
        List<String> found = new ArrayList<>();
        String cursor = "0-{06S}-0";
        for (Reply step = Objects.requireNonNull(client.command("CLUSTERSCAN", cursor));
                !step.isError();
                step = Objects.requireNonNull(client.command("CLUSTERSCAN", cursor))) {
            cursor = String.valueOf(step.elements().getFirst().text());
            step.elements().getLast().elements().forEach(key -> found.add(key.text()));
        }
        assertEquals(keys, found.stream().sorted().toList());
        expect("CLUSTERSCAN " + cursor, "MOVED 8192 10.0.0.2:7001");
        expect("CLUSTERSCAN other-{b}-99999 COUNT 999 SLOT 3300 MATCH {b}0 TYPE string", "[0 [{b}0]]");
        expect("CLUSTERSCAN 0-{b}-0 SLOT 1", "ERR Cursor slot mismatch with SLOT argument");
        expect("CLUSTERSCAN 0-{b}-x", "ERR Invalid cursor");
        expect("CLUSTERSCAN 0-{b}-0 COUNT 999 SLOT 3300 TYPE ZSet", "[0 []]");
        expect("CLUSTERSCAN 0-{b}-0 TYPE strng", "ERR unknown type name 'strng'");
    }

    @Test
    void flushingASlotIsPropagatedAsDeletions() {
        expect("SET b 1", "OK");
        expect("SET c 1", "OK");
        node.server.takeChanges();
        expect("CLUSTER FLUSHSLOT 3300 ASYNC", "OK");
        assertEquals("*2\r\n$3\r\nDEL\r\n$1\r\nb\r\n", ByteText.of(node.server.takeChanges()));
        expect("KEYS *", "[c]");
        expect("CLUSTER FLUSHSLOT 16384", "ERR Invalid or out of range slot");
    }

    @Test
    void aTransactionIsRoutedAsAWhole() {
        expect("MULTI", "OK");
        expect("SET b 1", "QUEUED");
        expect("SET c 1", "QUEUED");
        expect("EXEC", CROSS_SLOT);
        expect("EXEC", "ERR EXEC without MULTI");

        expect("MULTI", "OK");
        expect("SET a 1", MOVED_A);
        expect("EXEC", "EXECABORT Transaction discarded because of previous errors.");

        expect("MULTI", "OK");
        expect("SET b 1", "QUEUED");
        node.commit(new MapChange.AssignSlot(3300, "other"));
        expect("EXEC", MOVED_B);
        expect("DBSIZE", "0");
    }

    @Test
    void scriptsStayOnTheirNodeAndByDefaultInTheirSlot() {
        assertTrue(eval("return redis.call('get', 'a')").startsWith("ERR Script attempted to access a non local key"));
        assertEquals("nil", eval("return redis.call('get', 'c')", "b"));
        assertTrue(eval("#!lua\nreturn redis.call('get', 'c')", "b").contains("do not hash to the same slot"));
        assertEquals("nil", eval("#!lua flags=allow-cross-slot-keys\nreturn redis.call('get', 'c')", "b"));
        assertTrue(eval("#!lua flags=no-cluster\nreturn 1").contains("'no-cluster' flag is set"));
    }

    @Test
    void otherDatabasesAndSlotsAreOutOfReach() {
        expect("SELECT 0", "OK");
        expect("SELECT 1", "ERR SELECT is not allowed in cluster mode");
        expect("MOVE b 1", "ERR MOVE is not allowed in cluster mode");
        expect("SWAPDB 0 0", "ERR SWAPDB is not allowed in cluster mode");
        expect("COPY b {b}2 DB 1", "ERR Copying to another database is not allowed in cluster mode");
        expect("RPUSH b x y", "2");
        expect("MSET {b}x 2 {b}y 1", "OK");
        expect("SORT b BY {b}* GET # GET {b}*", "[y 1 x 2]");
        for (String options : new String[] {"BY w*", "BY {c}*", "GET {b*}", "GET *{b}"}) {
            assertTrue(node.run(client, "SORT b " + options).contains("denied in Cluster mode"), options);
        }
    }

    @Test
    void aMigratingSlotServesTheKeysThatAreStillHere() {
        expect("SET b 1", "OK");
        expect("SET {b}soon 1 PX 5", "OK");
        expect("CLUSTER SETSLOT 3300 MIGRATING other", "OK");
        node.server.advance(10);
        expect("GET b", "1");
        expect("SET {b}new 1", "ASK 3300 10.0.0.2:7001");
        expect("GET {b}soon", "ASK 3300 10.0.0.2:7001");
        expect("MGET b {b}new", TRY_AGAIN);
        expect("SPUBLISH {b}channel x", "0");
        assertTrue(node.run(client, "CLUSTER NODES").contains(" 0-8191 [3300->-other]\n"));
        assertTrue(node.run(client, "CLUSTER SETSLOT 3300 NODE other").contains("I still hold keys"));
        expect("CLUSTER SETSLOT 3300 STABLE", "OK");
        expect("GET {b}new", "nil");
    }

    @Test
    void askingLastsForOneCommandOrTransaction() {
        node.commit(new MapChange.MarkSlot(new SlotMark(15495, node.shardId(), true, "other")));
        expect("SET a 1", MOVED_A);
        expect("ASKING", "OK");
        expect("SET a 1", "OK");
        expect("GET a", MOVED_A);
        expect("ASKING", "OK");
        expect("MGET a {a}missing", TRY_AGAIN);
        expect("ASKING", "OK");
        expect("MULTI", "OK");
        expect("INCR a", "QUEUED");
        expect("INCR a", "QUEUED");
        expect("EXEC", "[2 3]");
        expect("GET a", MOVED_A);
        expect("RESTORE-ASKING {a}2 0 junk", "ERR DUMP payload version or checksum are wrong");
    }

    @Test
    void theTargetServesASlotAsSoonAsItClaimsIt() {
        node.commit(new MapChange.MarkSlot(new SlotMark(15495, node.shardId(), true, "other")));
        assertNull(node.server.client().command("CLUSTER", "SETSLOT", "15495", "NODE", node.id()));
        expect("GET a", "nil");
        node.server.advance(200);
        node.vote();
        node.commit(new MapChange.AssignSlot(15495, "other"));
        node.commit(new MapChange.MarkSlot(new SlotMark(15495, node.shardId(), true, "other")));
        expect("GET a", MOVED_A);
    }

    @Test
    void aRestartedMasterServesNoKeysButCanBeFlushedAndReset(@TempDir Path home) {
        ClusterNode before = new ClusterNode(home);
        before.run(before.server.client(), "CLUSTER ADDSLOTSRANGE 0 16383");
        before.join("other", 7001, SlotSet.EMPTY);
        before.awaitSaved();

        ClusterNode restarted = new ClusterNode(home, "save \"\"");
        MemoryClient operator = restarted.server.client();
        assertEquals("CLUSTERDOWN The cluster is down", restarted.run(operator, "KEYS *"));
        assertEquals("0", restarted.run(operator, "DBSIZE"));
        assertEquals("OK", restarted.run(operator, "FLUSHALL"));
        assertEquals("OK", restarted.run(operator, "CLUSTER RESET"));
        assertEquals("0", restarted.run(operator, "DBSIZE"));
        restarted.awaitSaved();
    }

    @Test
    void waitingClientsAreReleasedWhenTheirSlotMoves() {
        MemoryClient blocked = node.server.client();
        MemoryClient staying = node.server.client();
        assertNull(blocked.command("BLPOP", "b", "0"));
        assertNull(staying.command("BLPOP", "c", "0"));
        expect("SSUBSCRIBE b", "[ssubscribe b 1]");
        node.commit(new MapChange.AssignSlot(3300, "other"));
        assertEquals(MOVED_B, show(blocked.next()));
        assertEquals("[sunsubscribe b 0]", show(client.next()));
        assertNull(staying.next());

        node.commit(new MapChange.SetFailed("other", true));
        assertEquals(DOWN, show(staying.next()));
    }

    @Test
    void theDirectivesDecideWhatIsServedWhileAMasterHasFailed() {
        node.commit(new MapChange.SetFailed("other", true));
        expect("GET b", DOWN);
        expect("SPUBLISH b x", "0");
        assertTrue(node.run(client, "CLUSTER INFO").contains("cluster_slots_fail:8192\r\n"));
        expect("CONFIG SET cluster-allow-reads-when-down yes cluster-allow-pubsubshard-when-down no", "OK");
        expect("GET b", "nil");
        expect("SET b 1", "CLUSTERDOWN The cluster is down and only accepts read commands");
        expect("SPUBLISH b x", DOWN);
        expect("CONFIG SET cluster-require-full-coverage no", "OK");
        expect("SET b 1", "OK");
    }

    @Test
    void anIsolatedMasterStopsAfterTheNodeTimeout() {
        ClusterState state = Objects.requireNonNull(node.server.store.cluster).state;
        state.voterHeard();
        node.server.advance(14_900);
        expect("SET b 1", "OK");
        node.server.advance(300);
        expect("SET b 1", DOWN);
        state.voterHeard();
        expect("SET b 1", "OK");
    }

    @Test
    void aReplicaServesReadsOnlyAfterReadonly() {
        expect("CLUSTER FLUSHSLOTS", "OK");
        node.commit(new MapChange.AddSlots("other", SlotSet.of(0, 8191)));
        expect("CLUSTER REPLICATE other", "OK");
        expect("GET b", MOVED_B);
        expect("SPUBLISH b x", "0");
        expect("READONLY", "OK");
        expect("GET b", "nil");
        expect("SET b 1", MOVED_B);
        expect("READWRITE", "OK");
        expect("GET b", MOVED_B);
        expect("CLUSTER SLOTS", "[[0 16383 [10.0.0.2 7001 other []] [10.0.0.1 7000 " + node.id() + " []]]]");
    }

    @Test
    void redirectionsFollowThePreferredEndpointType() {
        expect("CONFIG SET cluster-preferred-endpoint-type hostname", "OK");
        expect("GET a", "MOVED 15495 ?:7001");
        expect("CONFIG SET cluster-preferred-endpoint-type unknown-endpoint", "OK");
        expect("GET a", "MOVED 15495 :7001");
    }
}
