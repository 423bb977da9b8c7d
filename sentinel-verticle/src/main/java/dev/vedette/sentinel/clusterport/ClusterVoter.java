package dev.vedette.sentinel.clusterport;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.bus.remote.MemberBus;
import dev.vedette.consensus.Carrier;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.controller.sharding.ShardedMode;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.control.BusCarrier;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.control.RespTransport;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.System.Logger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects a cluster-mode server's controller to its cluster port, Ratis and the event buses. Its public methods are thread-safe. */
public final class ClusterVoter implements RespTransport.Routes {
    private static final String RAFT = "raft";

    private final ClusterNode node;
    private final EventLoop loop;

    private final PeerChannel channel;
    private final RespTransport transport;
    private final ConsensusMember member;
    private final ShardedMode mode;
    private final ControlRelay relay;
    private final ClusterPort port;
    private final MessageConsumer<ToVoter> consumer;
    private final Future<Void> opened;
    private @Nullable Hazelcast hazelcast;
    private String busName = "";

    private record Hazelcast(MemberBus bus, Context context) {}

    private ClusterVoter(ClusterNode node, NodeAddresses addresses, Logger log) {
        this.node = node;
        Context context = node.context();

        loop = new EventLoop(context);
        Optional<String> source = Optional.of(node.settings().bindSource()).filter(address -> !address.isEmpty());
        channel = new PeerChannel(context.owner(), source, node::encryption, this::login);
        transport = new RespTransport(channel, this);
        // A voter's name on the clustered event bus is its address.
        Carrier carrier = (to, request) -> channel.request(HostPort.parse(to.address()), to.address(), RAFT, request);
        member = new ConsensusMember(
                context, node.raftDirectory(), node.settings().electionTimeoutMs(), carrier);
        mode = new ShardedMode(
                loop.platform(log::log),
                member,
                transport,
                node.agent(),
                () -> node.settings().mode());
        relay = new ControlRelay(node.agent(), () -> {
            mode.votersReached();
            node.votersReached();
        });
        port = new ClusterPort(node, this::execute, log);
        opened = member.open(mode.controller::schedule);
        consumer = context.owner().eventBus().localConsumer(addresses.voter());
        consumer.handler(message -> opened.compose(_ -> mode.execute(message.body()))
                .onComplete(message::reply, failure -> message.fail(0, String.valueOf(failure.getMessage()))));
        node.agent().onMap(_ -> followAddress());
    }

    /** Opens the Raft directory and the cluster port. Fails with a {@link ClusterPortException} if the port cannot be opened. */
    public static Future<ClusterVoter> start(ClusterNode node, NodeAddresses addresses, Logger log) {
        return on(node.context(), () -> {
            ClusterVoter voter = new ClusterVoter(node, addresses, log);
            return voter.opened
                    .compose(_ -> voter.port.open())
                    .recover(failure -> voter.stop().transform(_ -> Future.failedFuture(failure)))
                    .map(voter);
        });
    }

    private static <T> Future<T> on(Context context, Supplier<Future<T>> action) {
        return Future.future(result -> context.runOnContext(
                _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)));
    }

    private List<List<String>> login() {
        List<String> login = node.settings().login();
        return login.isEmpty() ? List.of() : List.of(login);
    }

    @Override
    public List<List<String>> login(HostPort other) {
        return login();
    }

    @Override
    public String controlCommand(HostPort other, boolean hasLeader) {
        return hasLeader ? ControlRelay.CONTROL : ControlRelay.OBSERVE;
    }

    @Override
    public @Nullable String busName(String address) {
        return null;
    }

    private Future<Buffer> execute(List<String> words, String peerHost) {
        String name = words.getFirst();
        if (name.equals(ControlRelay.CONTROL) || name.equals(ControlRelay.OBSERVE)) {
            return relay.execute(words);
        }
        if (words.size() == 4 && name.equals("SENTINEL") && words.get(1).equals("VOTER")) {
            Buffer body = Buffer.buffer(ByteText.bytes(words.get(3)));
            return words.get(2).equals(RAFT) ? member.receive(body) : transport.receive(words.get(2), body, peerHost);
        }
        return Future.failedFuture("this is the cluster port, which serves only other nodes; use the client port");
    }

    /** Keeps the voter's name on the clustered event bus equal to the node's address. */
    private void followAddress() {
        String address = node.agent().state().endpoint().clusterAddress();
        if (hazelcast != null && !address.equals(busName) && !address.startsWith(":")) {
            busName = address;
            channel.use(new BusCarrier(
                    hazelcast.bus(),
                    hazelcast.context(),
                    node.context(),
                    address,
                    () -> node.encryption() != null || node.refusal(List.of(), true) != null,
                    (topic, body) ->
                            topic.equals(RAFT) ? member.receive(body) : Future.failedFuture("not a Raft message")));
        }
    }

    /**
     * Adds the clustered event bus as a second carrier of Raft messages, and Hazelcast as a source of addresses.
     *
     * @param busContext a context of the clustered Vert.x instance
     * @param servers returns the {@code host:port} of each server in the Hazelcast cluster, without blocking
     */
    public void join(MemberBus bus, Context busContext, Supplier<List<String>> servers) {
        node.context().runOnContext(_ -> {
            hazelcast = new Hazelcast(bus, busContext);
            mode.discoverWith(servers);
            followAddress();
        });
    }

    /** Closes the port and all connections, and ends the Raft threads. */
    public Future<Void> stop() {
        return on(node.context(), () -> {
            loop.stop();
            Future<Void> raft = mode.controller.close();
            channel.close();

            return Future.join(raft, port.close(), consumer.unregister()).mapEmpty();
        });
    }
}
