package dev.vedette.store.sharding;

import dev.vedette.store.state.client.PubSub;
import dev.vedette.store.state.gate.HeldReplies;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.session.Session;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Carries published messages to the subscribers of other nodes, as CLUSTER RELAY commands.
 *
 * <p>The publisher's node sends each message directly to every receiving node. So no delivery depends on a third node,
 * and a failover cannot reorder or repeat messages.
 * Messages do not enter the change stream, so they also reach a replica that is still synchronizing.
 */
public final class MessageRelay {

    /** What the receiving node does with a message. */
    public enum Kind {
        /** Deliver it to the subscribers of a channel. */
        CHANNEL,
        /** Deliver it to the subscribers of a shard channel. */
        SHARD
    }

    private final ClusterState state;
    private final PubSub pubSub;
    private final ReplyGate gate;
    private final MessageLinks links;
    private final Executor betweenCommands;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long sent;
    private long received;

    MessageRelay(ClusterState state, PubSub pubSub, ReplyGate gate, MessageLinks links, Executor betweenCommands) {
        this.state = state;
        this.pubSub = pubSub;
        this.gate = gate;
        this.links = links;
        this.betweenCommands = betweenCommands;
    }

    /** Sends a client's message to the other nodes, once the writes before it have passed the reply gate. */
    public void publish(Session publisher, boolean sharded, byte[] channel, byte[] message) {
        if (state.layout().map().nodes().size() == 1) {
            return;
        }
        Batch batch = batches.peekLast();
        if (batch == null || batch.submitted || batch.publisher != publisher) {
            batch = new Batch(publisher);
            batches.add(batch);
            betweenCommands.execute(batch::submit);
        }
        batch.held.joinRound();
        batch.sends.add(() -> {
            if (sharded) {
                sendToOwnShard(channel, message);
            } else {
                sendToAll(channel, message);
            }
        });
    }

    /** Handles a message from another node. */
    public void receive(Kind kind, byte[] channel, byte[] message) {
        received++;
        pubSub.publishRelayed(kind == Kind.SHARD, channel, message);
    }

    private void sendToOwnShard(byte[] channel, byte[] message) {
        SlotLayout layout = state.layout();
        Shard own = layout.shard();
        if (own != null && !layout.replicasOf(own).isEmpty()) {
            byte[] command = encode(Kind.SHARD, channel, message);
            send(layout.map().masterOf(own), command);
            layout.replicasOf(own).forEach(replica -> send(replica, command));
        }
    }

    private void sendToAll(byte[] channel, byte[] message) {
        SlotLayout layout = state.layout();
        if (layout.shard() != null) {
            byte[] command = encode(Kind.CHANNEL, channel, message);
            layout.map().nodes().values().forEach(node -> send(node, command));
        }
    }

    private void send(Node to, byte[] command) {
        if (!to.failed() && !to.id().equals(state.layout().nodeId())) {
            sent++;
            links.send(to, command);
        }
    }

    private byte[] encode(Kind kind, byte[] channel, byte[] message) {
        byte[] clusterId = ByteText.bytes(state.layout().map().clusterId());
        return RespEncoder.commandBytes(
                ByteText.bytes("CLUSTER"),
                ByteText.bytes("RELAY"),
                clusterId,
                ByteText.bytes(kind.name()),
                channel,
                message);
    }

    public MessageLinks links() {
        return links;
    }

    public long sent() {
        return sent;
    }

    public long received() {
        return received;
    }

    /** One client's messages of one event-loop iteration. They wait at the gate like the replies to that client. */
    private final class Batch implements HeldReplies.Outlet {

        private final List<Runnable> sends = new ArrayList<>();
        private final Session publisher;
        private final HeldReplies held;
        private boolean submitted;
        private boolean released;

        Batch(Session publisher) {
            this.publisher = publisher;
            held = new HeldReplies(gate, publisher, this);
            held.begin();
        }

        void submit() {
            submitted = true;
            if (held.submit(false)) {
                released();
            }
        }

        @Override
        public void passed(ByteBuf piece) {
            throw new IllegalStateException("a batch holds no bytes");
        }

        @Override
        public void released() {
            released = true;
            while (!batches.isEmpty() && batches.getFirst().released) {
                batches.remove().sends.forEach(Runnable::run);
            }
        }

        @Override
        public void discarded() {
            sends.clear();
            released();
        }
    }
}
