package dev.vedette.probabilistic.sketch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Errors;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Memory limits, and their effect on replication. */
class SketchLimitsTest {

    private static final Reply OOM = new Reply.Error(Errors.OOM);

    private final SketchServer master = new SketchServer("maxmemory 4mb");
    private final SketchServer replica = new SketchServer("maxmemory 1mb", "cf-max-expansions 1");

    private void applyOnReplica(byte[] changes) {
        replica.run("REPLICAOF 127.0.0.1 7000");
        replica.server.store.master.apply(Buffer.buffer(changes));
        assertEquals(0, replica.server.store.stats.get(Counter.UNEXPECTED_ERROR_REPLIES));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BF.RESERVE k 0.01 5000000",
                "CF.RESERVE k 4000000",
                "CMS.INITBYDIM k 500000 2",
                "TOPK.RESERVE k 200000"
            })
    void aValueBeyondMaxmemoryIsRefused(String create) {
        assertEquals(OOM, master.run(create));
        SketchServer unlimited = new SketchServer();
        assertEquals(SketchServer.OK, unlimited.run(create));
        assertEquals(OOM, master.run("RESTORE k 0", unlimited.dump("k")));
        assertEquals(0, master.integer("DBSIZE"));
        applyOnReplica(unlimited.server.takeChanges());
        assertEquals(unlimited.digest("k"), replica.digest("k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF.RESERVE k 0.01 100 EXPANSION 32768", "CF.RESERVE k 128 EXPANSION 32768"})
    void refusedGrowthReplicatesOnlyTheAcceptedItems(String create) {
        master.run(create);
        List<Reply> replies = master.run(create.substring(0, 2) + ".INSERT k ITEMS" + SketchServer.items(0, 300))
                .elements();
        assertEquals(OOM, replies.getLast());
        assertTrue(replies.size() > 50 && replies.size() < 150);
        applyOnReplica(master.server.takeChanges());
        assertEquals(master.digest("k"), replica.digest("k"));
    }

    @Test
    void growthIsTracked() {
        master.run("BF.RESERVE k 0.01 100 EXPANSION 10000");
        master.run("BF.MADD k" + SketchServer.items(0, 150));
        assertTrue(master.server.store.dataset.keyspace.dataBytes() > 1_500_000);
    }

    /** Redis replicates these commands as typed, although it applies only a part of each. */
    @Test
    void aReplicaFollowsPartialFailuresOfRedis() {
        StringBuilder stream = new StringBuilder();
        for (String command : List.of(
                "BF.RESERVE b 0.001 1 NONSCALING",
                "BF.MADD b x y",
                "BF.ADD b z",
                "CMS.INITBYDIM c 1 1",
                "CMS.INCRBY c x 5000000000",
                "TOPK.RESERVE t 1",
                "TOPK.INCRBY t x 2 x 100001 x 1")) {
            String[] words = command.split(" ", -1);
            stream.append('*').append(words.length).append("\r\n");
            Stream.of(words)
                    .forEach(word -> stream.append('$')
                            .append(word.length())
                            .append("\r\n")
                            .append(word)
                            .append("\r\n"));
        }
        applyOnReplica(ByteText.bytes(stream.toString()));
        assertEquals(1, replica.integer("BF.CARD b"));
        assertEquals(SketchValue.COUNTER_MAX, replica.integer("CMS.QUERY c x"));
        assertEquals(2, replica.integer("TOPK.COUNT t x"));
    }

    /** An earlier version accepted such items, so they occur in its AOF and in its replication stream. */
    @Test
    void aReplicaAddsItemsBeyondItsOwnLimitOfSubFilters() {
        master.run("CF.RESERVE k 4");
        for (int item = 0; item < 20; item++) {
            master.run("CF.ADD k " + item);
        }
        applyOnReplica(master.server.takeChanges());
        assertEquals(20, replica.ones("CF.MEXISTS k" + SketchServer.items(0, 20)));
    }

    @Test
    void aRoundedCapacityIsReplicatedWithinTheRangeOfRedis() {
        SketchServer unlimited = new SketchServer();
        assertEquals(SketchServer.OK, unlimited.run("CF.RESERVE k 700000000 BUCKETSIZE 5"));
        byte[] changes = unlimited.server.takeChanges();
        assertTrue(ByteText.of(changes).contains("\n1073741824\r"));
        applyOnReplica(changes);
        assertEquals(unlimited.run("CF.INFO k"), replica.run("CF.INFO k"));
    }

    /** Redis refuses a header chunk for an existing filter. */
    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF"})
    void aReplacedFilterIsDeletedOnReplicasFirst(String family) {
        master.run(family + ".ADD k x");
        byte[] header =
                ((Reply.Bulk) master.run(family + ".SCANDUMP k 0").elements().getLast()).bytes();
        assertEquals(SketchServer.OK, master.run(family + ".LOADCHUNK k 1", header));
        byte[] changes = master.server.takeChanges();
        assertTrue(ByteText.of(changes).contains("DEL\r\n$1\r\nk\r\n*4\r\n$12\r\n" + family + ".LOADCHUNK"));
        applyOnReplica(changes);
        assertEquals(master.digest("k"), replica.digest("k"));
    }
}
