package dev.vedette.client.forward;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.net.AcceptPause;
import dev.vedette.net.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Forwards TCP connections to the current master, without parsing their bytes. The public methods are thread-safe. */
public final class Forwarder {

    private static final long POLL_MILLIS = 100;
    private static final long CLOSE_MILLIS = 2000;
    private static final String NO_SENTINEL = "no sentinel has named a master";

    private final Vertx vertx;
    private final Context loop;
    private final ForwarderOptions options;
    private final System.Logger log;
    private final Client queries;
    private final Client sockets;
    private final MasterWatch watch;
    private final List<NetServer> listeners = new ArrayList<>();
    private final Set<Relay> relays = ConcurrentHashMap.newKeySet();

    /** The relays without a master. */
    private final Set<Relay> waiting = ConcurrentHashMap.newKeySet();

    /** The waiting relays that no check or connection attempt is handling. */
    private final Set<Relay> queue = new LinkedHashSet<>();

    /** Bounds the bytes that wait for slow sockets to a quarter of the JVM's limit. */
    private final Semaphore stalls =
            new Semaphore((int) (Runtime.getRuntime().maxMemory() / 4 / (2 * RelayEnd.BUFFER_BYTES)));

    private final LongAdder accepted = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private volatile @Nullable RoleCheck master;
    private String obstacle = NO_SENTINEL;
    private boolean closing;

    /** Starts polling the sentinels. */
    public Forwarder(Vertx vertx, ForwarderOptions options, System.Logger log) {
        this.vertx = vertx;
        this.options = options;
        this.log = log;
        loop = VertxInternals.eventLoopContext(vertx);
        ClientOptions plain =
                ClientOptions.connectingWithin(QueryLink.TIMEOUT_MILLIS).withKeepAlive();
        sockets = new Client(vertx, plain);
        queries = new Client(vertx, plain.withEncryption(options::encryption));
        watch = new MasterWatch(queries, options, log, this::switchTo);
        loop.runOnContext(_ -> tick());
    }

    /** Accepts clients at one more address, and returns its port. */
    public Future<Integer> listen(String host, int port) {
        return onLoop(() -> vertx.createNetServer(new NetServerOptions().setTcpKeepAlive(true))
                .connectHandler(this::accept)
                .listen(port, host)
                .onSuccess(listeners::add)
                .map(NetServer::actualPort));
    }

    /** Returns the master that the sentinels name, or null before they have named one. */
    public @Nullable Endpoint master() {
        RoleCheck current = master;
        return current == null ? null : current.endpoint();
    }

    /** Returns the statistics as lines of INFO. */
    public String info() {
        return "forwarder_master:" + Objects.toString(master(), "")
                + "\r\nforwarder_connected_clients:" + relays.size()
                + "\r\nforwarder_waiting_clients:" + waiting.size()
                + "\r\nforwarder_maxclients:" + options.maxClients()
                + "\r\nforwarder_connections_received:" + accepted
                + "\r\nforwarder_rejected_connections:" + rejected + "\r\n";
    }

    /** Closes the connections after their last replies, for which it waits a short time, and then the ports. */
    public Future<Void> close() {
        return onLoop(() -> {
            closing = true;
            List.copyOf(waiting).forEach(relay -> reject(relay, "MASTERDOWN The forwarder is shutting down"));
            relays.forEach(Relay::retire);
            return Future.join(relays.stream().map(Relay::closed).toList())
                    .timeout(CLOSE_MILLIS, TimeUnit.MILLISECONDS)
                    .transform(_ ->
                            Future.join(listeners.stream().map(NetServer::close).toList()))
                    .transform(_ -> Future.join(queries.close(), sockets.close()))
                    .mapEmpty();
        });
    }

    private <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(result -> loop.runOnContext(
                _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)));
    }

    private void tick() {
        if (closing) {
            return;
        }
        vertx.setTimer(POLL_MILLIS, _ -> tick());
        watch.poll();
        for (Relay relay : waiting) {
            if (relay.ageMillis() > options.waitMillis()) {
                reject(relay, "MASTERDOWN No master was available for " + options.waitMillis() + " ms: " + obstacle);
            } else if (relay.ageMillis() > QueryLink.TIMEOUT_MILLIS / 4) {
                relay.delay();
            }
        }
        admit();
    }

    private void accept(NetSocket socket) {
        AcceptPause.watch(socket, log);
        accepted.increment();
        if (closing || relays.size() >= options.maxClients()) {
            rejected.increment();
            socket.end(Buffer.buffer(closing ? "" : "-ERR max number of clients reached\r\n"));
            return;
        }
        Relay relay = new Relay(socket, stalls);
        List<Set<Relay>> sets = List.of(relays, waiting, queue);
        sets.forEach(set -> set.add(relay));
        relay.closed().onComplete(_ -> sets.forEach(set -> set.remove(relay)));
        admit();
    }

    private void switchTo(Endpoint address) {
        log.log(Level.INFO, "Forwarding to the master " + address);
        Optional.ofNullable(master).ifPresent(RoleCheck::close);
        master = new RoleCheck(new QueryLink(queries, address, options.serverLogin()), log);
        obstacle = "the master has not replied";
        relays.forEach(Relay::retire);
        queue.addAll(waiting);
        admit();
    }

    /** One check serves all clients that have arrived before it starts. */
    private void admit() {
        RoleCheck target = master;
        if (target == null || target.isRunning() || queue.isEmpty()) {
            return;
        }
        List<Relay> batch = List.copyOf(queue);
        queue.clear();
        target.run().onSuccess(problem -> {
            if (problem.isEmpty()) {
                batch.forEach(relay -> connect(relay, target));
                admit();
            } else {
                batch.forEach(relay -> retry(relay, target, problem));
            }
        });
    }

    private void connect(Relay relay, RoleCheck target) {
        sockets.openSocket(target.endpoint())
                .onFailure(_ -> retry(relay, target, "the master accepts no connection"))
                .onSuccess(socket -> {
                    if (target != master || !waiting.remove(relay)) {
                        socket.close();
                    } else if (relay.wouldBecomeLocal(socket)) {
                        socket.close();
                        reject(relay, "DENIED The master has a loopback address, so only local clients are forwarded");
                    } else {
                        relay.connect(socket);
                    }
                });
    }

    private void retry(Relay relay, RoleCheck target, String problem) {
        if (target == master && waiting.contains(relay)) {
            obstacle = problem;
            queue.add(relay);
            relay.delay();
        }
    }

    private void reject(Relay relay, String error) {
        waiting.remove(relay);
        queue.remove(relay);
        rejected.increment();
        relay.refuse(error);
    }
}
