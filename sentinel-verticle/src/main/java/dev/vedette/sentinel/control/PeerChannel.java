package dev.vedette.sentinel.control;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.controller.Transport;
import dev.vedette.net.FailureClock;
import dev.vedette.net.HostPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other voters over two carriers, either of which suffices: the clustered event bus, and {@code
 * SENTINEL VOTER} on a direct connection.
 *
 * <p>A request takes the bus while the bus works, and is repeated on the direct link if its reply is late. A receiver
 * may therefore get a request twice.
 */
public final class PeerChannel {

    private static final long TIMEOUT_MS = 3000;

    /** How long a request waits for the bus before it also takes the direct link. */
    private static final long HEDGE_MS = 50;

    /** How often a bus that does not work is tried again. */
    private static final long PROBE_MS = 500;

    /** A bus without a reply for this long is not worth waiting for. */
    private static final long BUS_SILENCE_MS = 1500;

    private static final long UNUSED_MS = 60_000;
    /** Short, so that a link recovers soon after a network partition and does not wait for TCP's back-off. */
    private static final int CONNECT_TIMEOUT_MS = 1000;

    /** Handles the requests of other voters. */
    @FunctionalInterface
    public interface Receiver {
        /** Returns the reply. The message of a failure is sent to the peer. */
        Future<Buffer> receive(String topic, Buffer body);
    }

    /** The direct link to a peer, and the recent behaviour of the bus towards it. */
    private static final class Route {
        final CommandPool direct;
        long usedMs;
        long busProbedMs = Long.MIN_VALUE / 2;
        long busRepliedMs = Long.MIN_VALUE / 2;
        boolean busIsPrompt;

        /** When the bus got its first request after its last reply. */
        long busAwaitedMs = Long.MIN_VALUE / 2;

        Route(CommandPool direct) {
            this.direct = direct;
        }
    }

    private final Vertx vertx;
    private final Client client;
    private final Client plainClient;

    private final Supplier<List<List<String>>> handshake;

    private final Map<HostPort, Route> routes = new HashMap<>();
    private @Nullable BusCarrier bus;
    private boolean closed;

    /**
     * Creates a channel that uses only direct links until {@link #use} is called.
     *
     * @param encryption returns the TLS setup for a new connection, or null for plain TCP
     * @param handshake returns the commands that log in on a direct connection
     */
    public PeerChannel(
            Vertx vertx,
            Optional<String> bindSourceAddress,
            Supplier<@Nullable Encryption> encryption,
            Supplier<List<List<String>>> handshake) {
        this.vertx = vertx;
        ClientOptions plain =
                ClientOptions.connectingWithin(CONNECT_TIMEOUT_MS).withSourceAddress(bindSourceAddress.orElse(null));
        this.client = new Client(vertx, plain.withEncryption(encryption));
        this.plainClient = new Client(vertx, plain);
        this.handshake = handshake;
    }

    /** Returns a new pool of connections to a voter or a data node. */
    CommandPool poolTo(HostPort to, Supplier<List<List<String>>> login) {
        return new CommandPool(vertx, () -> client.connect(Endpoint.of(to.host(), to.port())), login);
    }

    /** Opens and closes a TCP connection, without a TLS handshake. */
    Future<Void> probePort(HostPort to) {
        return plainClient
                .connect(Endpoint.of(to.host(), to.port()))
                .onSuccess(Connection::close)
                .mapEmpty();
    }

    /** Adds the event bus as a carrier, and closes the one used so far. */
    public void use(BusCarrier carrier) {
        if (bus != null) {
            bus.close();
        }
        bus = carrier;
    }

    /**
     * Sends a request and returns the first reply.
     *
     * @param busName the peer's name on the bus, or null if it is unknown
     */
    public Future<Buffer> request(HostPort peer, @Nullable String busName, String topic, Buffer body) {
        if (closed) {
            return Future.failedFuture("the channel is closed");
        }
        Route route = routeTo(peer);
        BusCarrier carrier = bus;
        if (carrier == null || busName == null || !carrier.isUsable()) {
            return direct(route, topic, body);
        }
        long nowMs = FailureClock.SYSTEM.nowMs();
        boolean busWorks = nowMs - route.busRepliedMs <= BUS_SILENCE_MS;
        if (!busWorks && nowMs - route.busProbedMs < PROBE_MS) {
            return direct(route, topic, body);
        }
        route.busProbedMs = nowMs;
        route.busAwaitedMs = Math.min(route.busAwaitedMs, nowMs);
        Promise<Buffer> first = Promise.promise();
        Future<Buffer> onBus = carrier.request(busName, topic, body, TIMEOUT_MS).andThen(result -> {
            if (isReply(result)) {
                route.busRepliedMs = FailureClock.SYSTEM.nowMs();
                route.busAwaitedMs = Long.MAX_VALUE;
                route.busIsPrompt = route.busRepliedMs - nowMs <= HEDGE_MS;
                settle(first, result);
            }
        });
        Runnable hedge = () -> direct(route, topic, body).onComplete(result -> {
            if (isReply(result)) {
                settle(first, result);
            } else {
                onBus.onComplete(over -> settle(first, result));
            }
        });
        if (busWorks && route.busIsPrompt) {
            long timer = vertx.setTimer(HEDGE_MS, late -> {
                route.busIsPrompt = false;
                hedge.run();
            });
            first.future().onComplete(done -> vertx.cancelTimer(timer));
        } else {
            hedge.run();
        }
        return first.future();
    }

    /** Returns true if the peer has replied on the event bus, and no later request is overdue there. */
    public boolean isOnBus(HostPort peer) {
        Route route = routes.get(peer);
        return route != null && route.busAwaitedMs >= FailureClock.SYSTEM.nowMs() - BUS_SILENCE_MS;
    }

    private static boolean isReply(AsyncResult<Buffer> result) {
        return result.succeeded() || result.cause() instanceof Transport.Refused;
    }

    private static void settle(Promise<Buffer> first, AsyncResult<Buffer> result) {
        if (result.succeeded()) {
            first.tryComplete(result.result());
        } else {
            first.tryFail(result.cause());
        }
    }

    private static Future<Buffer> direct(Route route, String topic, Buffer body) {
        return route.direct
                .call(List.of("SENTINEL", "VOTER", topic, ByteText.of(body.getBytes())), TIMEOUT_MS)
                .compose(reply -> {
                    if (reply instanceof Reply.Bulk bulk) {
                        return Future.succeededFuture(Buffer.buffer(bulk.bytes()));
                    }
                    // A failed login concerns only this carrier, so it must not end the wait for the bus.
                    String error = String.valueOf(reply.text());
                    return error.startsWith("ERR ")
                            ? Future.failedFuture(new Transport.Refused(error.substring("ERR ".length())))
                            : Future.failedFuture(error);
                });
    }

    private Route routeTo(HostPort peer) {
        long nowMs = FailureClock.SYSTEM.nowMs();
        Route route = routes.get(peer);
        if (route == null) {
            routes.values().stream()
                    .filter(old -> nowMs - old.usedMs > UNUSED_MS)
                    .forEach(old -> old.direct.close());
            routes.values().removeIf(old -> nowMs - old.usedMs > UNUSED_MS);
            route = new Route(poolTo(peer, handshake));
            routes.put(peer, route);
        }
        route.usedMs = nowMs;
        return route;
    }

    /** Closes both carriers and all connections. */
    public void close() {
        closed = true;
        List.copyOf(routes.values()).forEach(route -> route.direct.close());
        client.close();
        plainClient.close();
        if (bus != null) {
            bus.close();
        }
    }
}
