package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.MemoryClient;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client sends INCR to a replica that is catching up for its promotion. */
class PromotionTest {

    private static final String REPLID = "a".repeat(40);
    private static final String INCR = "*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n";

    private final List<Consumer<List<Reply>>> requests = new ArrayList<>();
    private ClusterNode node;
    private ClusterMap promotion;
    private MemoryClient client;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = new ClusterNode(directory);
        node.server.otherServers = (_, _, _, _, replies) -> requests.add(replies);
        node.join("b", 7001, SlotSet.of(0, 16383));
        node.commit(new MapChange.Replicate(node.id(), "b"));
        node.server.store.roles.loaded(REPLID, 100, false);
        promotion = promote(node.map(), node.server.store.control.state().self());
        client = node.server.client();
        assertNull(client.command("INCR", "k"));
        assertEquals("PONG", ClusterNode.show(node.server.client().command("PING")));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private ClusterMap promote(ClusterMap map, Leader leader) {
        Shard shard = Objects.requireNonNull(map.shardOf("b"));
        ClusterMap next = MapRules.apply(
                        map, new MapChange.Promote("b", shard.version(), leader, 100, List.of(), false))
                .map();
        node.server.store.control.put(next, error -> assertNull(error));
        return next;
    }

    private void reply(Reply reply) {
        requests.removeFirst().accept(List.of(reply));
    }

    private void reportLongerStream() {
        reply(new Reply.Array(List.of(
                new Reply.Int(promotion.currentEpoch()),
                Reply.Bulk.of(REPLID),
                new Reply.Int(121),
                Reply.Bulk.of(""),
                new Reply.Int(-1))));
    }

    private void assertReply(String expected) {
        node.server.advance(1);
        assertEquals(expected, ClusterNode.show(client.next()));
    }

    @Test
    void theCommandRunsAfterTheFetchedWrites() {
        reportLongerStream();
        reply(Reply.Bulk.of(INCR));
        assertReply("2");
    }

    @Test
    void aTailWithOtherCommandsThanWritesIsDropped() {
        reportLongerStream();
        reply(Reply.Bulk.of(INCR + "*1\r\n$4\r\nSAVE\r\n"));
        assertReply("1");
    }

    @Test
    void anOlderVersionCausesNoDelay() {
        while (!requests.isEmpty()) {
            reply(new Reply.Error("ERR Unrecognized REPLCONF option: position"));
        }
        assertReply("1");
    }

    @Test
    void aLaterPromotionEndsTheCatchUp() {
        reportLongerStream();
        promote(promotion, new Leader("b", "start", "copy"));
        reply(Reply.Bulk.of(INCR));
        assertReply("MOVED 7629 10.0.0.2:7001");
        assertEquals(100, node.server.store.control.store().offset());
    }
}
