package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.sentinel.control.Dialer;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Typed requests between the servers of a cluster. A request and its reply are records, sent as JSON. */
final class Peers {

    /** A kind of request. */
    record Topic<Q, R>(String name, Class<Q> request, Class<R> reply) {}

    /** A request or reply without content. */
    record Empty() {}

    static final Empty EMPTY = new Empty();

    static final String RAFT = "raft";

    final Dialer dialer;
    final PeerChannel channel;
    private final ClusterNode node;
    private final Map<String, BiFunction<Buffer, String, Future<Buffer>>> handlers = new HashMap<>();

    Peers(ClusterNode node) {
        this.node = node;
        this.dialer = new Dialer(
                node.context().owner(),
                Optional.of(node.settings().bindSource()).filter(address -> !address.isEmpty()),
                node::encryption);
        this.channel = new PeerChannel(dialer, this::login, Timing::nowMs);
    }

    /** Returns the address of a node's cluster port. */
    static String addressOf(Node node) {
        return addressOf(node.endpoint());
    }

    static String addressOf(Endpoint endpoint) {
        return endpoint.host() + ":" + endpoint.clusterPort();
    }

    /** Returns true if the peer replied with an error or rejected the login, so that a retry is pointless. */
    static boolean isRefusal(Throwable failure) {
        return failure instanceof PeerChannel.Refused
                || String.valueOf(failure.getMessage()).matches("(NOAUTH|WRONGPASS|NOPERM|DENIED) .*");
    }

    static Buffer encode(Object record) {
        return Buffer.buffer(MapJson.write(record));
    }

    /** Returns the commands that start a connection to another node. */
    List<List<String>> login() {
        List<String> login = node.settings().login();
        return login.isEmpty() ? List.of() : List.of(login);
    }

    /** Registers a topic's handler, which also receives the sender's IP address. */
    <Q, R> void serve(Topic<Q, R> topic, BiFunction<Q, String, Future<R>> handler) {
        handlers.put(
                topic.name(),
                (body, host) -> handler.apply(MapJson.read(body.toString(), topic.request()), host)
                        .map(Peers::encode));
    }

    void serveRaft(Function<Buffer, Future<Buffer>> handler) {
        handlers.put(RAFT, (body, host) -> handler.apply(body));
    }

    /** Sends a request on a direct connection. An error reply fails the future with {@link PeerChannel.Refused}. */
    <Q, R> Future<R> ask(String address, Topic<Q, R> topic, Q request) {
        return channel.request(HostPort.parse(address), null, topic.name(), encode(request))
                .map(reply -> MapJson.read(reply.toString(), topic.reply()));
    }

    /** Sends a Raft message, on the clustered event bus if there is one. A voter's name on it is its address. */
    Future<Buffer> sendRaft(String address, Buffer message) {
        return channel.request(HostPort.parse(address), address, RAFT, message);
    }

    Future<Buffer> receive(String topic, Buffer body, String peerHost) {
        BiFunction<Buffer, String, Future<Buffer>> handler = handlers.get(topic);
        return handler == null
                ? Future.failedFuture("unknown request '" + topic + "'")
                : Future.succeededFuture().compose(v -> handler.apply(body, peerHost));
    }

    void close() {
        channel.close();
        dialer.close();
    }
}
