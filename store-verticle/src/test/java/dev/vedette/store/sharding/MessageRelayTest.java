package dev.vedette.store.sharding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.StoreServer;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.SlotSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageRelayTest implements MessageLinks {

    private static final byte[] TEXT = "text".getBytes(US_ASCII);

    private final ClusterNode node;
    private final MessageRelay relay;
    private final Session publisher;
    private final List<String> sent = new ArrayList<>();
    private ReplyGate.Verdict verdict = ReplyGate.Verdict.PASS;

    MessageRelayTest(@TempDir Path directory) {
        node = new ClusterNode(directory);
        node.join("own-replica", 7001, SlotSet.EMPTY);
        node.join("master", 7002, SlotSet.EMPTY);
        node.join("replica", 7003, SlotSet.EMPTY);
        node.commit(new MapChange.Replicate("own-replica", node.id()));
        node.commit(new MapChange.Replicate("replica", "master"));
        StoreServer store = node.server.store;
        store.dataset.gate.addReader(position -> verdict);
        relay = new MessageRelay(
                Objects.requireNonNull(store.cluster).state,
                store.clients.pubSub,
                store.dataset.gate,
                this,
                task -> store.instance.clock.after(1, task));
        publisher = node.server.client().session();
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private List<String> publish(boolean sharded) {
        sent.clear();
        relay.publish(publisher, sharded, TEXT, TEXT);
        node.server.advance(1);
        return sent.stream().sorted().toList();
    }

    @Test
    void eachNodeIsReachedOnce() {
        assertEquals(List.of("own-replica SHARD"), publish(true));
        assertEquals(List.of("master CHANNEL", "own-replica CHANNEL", "replica CHANNEL"), publish(false));
        node.commit(new MapChange.SetFailed("master", true));
        assertEquals(List.of("own-replica CHANNEL", "replica CHANNEL"), publish(false));

        sent.clear();
        relay.receive(MessageRelay.Kind.CHANNEL, TEXT, TEXT);
        assertEquals(List.of(), sent);
    }

    @Test
    void messagesWaitForTheReplyGateAndAreDiscardedWithTheReplies() {
        ReplyGate gate = node.server.store.dataset.gate;
        verdict = ReplyGate.Verdict.HOLD;
        assertEquals(List.of(), publish(true));
        verdict = ReplyGate.Verdict.PASS;
        gate.advance();
        assertEquals(List.of("own-replica SHARD"), sent);

        verdict = ReplyGate.Verdict.HOLD;
        publish(true);
        gate.newEpoch();
        verdict = ReplyGate.Verdict.PASS;
        gate.advance();
        assertEquals(List.of(), sent);
        assertEquals(List.of("own-replica SHARD"), publish(true));
    }

    @Test
    void aMessageFromAnotherClusterIsRefused() {
        assertEquals(
                "ERR This node belongs to cluster " + node.map().clusterId(),
                node.run(node.server.client(), "CLUSTER RELAY foreign CHANNEL news text"));
    }

    @Override
    public void send(Node to, byte[] command) {
        sent.add(to.id() + " " + new String(command, US_ASCII).lines().toList().get(8));
    }

    @Override
    public void retain(Set<String> nodeIds) {}

    @Override
    public List<Status> status() {
        return List.of();
    }

    @Override
    public long overflows() {
        return 0;
    }
}
