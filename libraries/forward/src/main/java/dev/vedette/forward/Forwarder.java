package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Endpoint;
import dev.vedette.client.TlsOption;
import dev.vedette.net.AcceptPause;
import dev.vedette.net.FailureClock;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Forwards TCP connections to the current master, without parsing their bytes. The public methods are thread-safe. */
public final class Forwarder {

    private static final long POLL_MILLIS = 100;
    private static final long CLOSE_MILLIS = 2000;
    private static final long CHECK_MILLIS = 500;
    private static final long WARNING_MILLIS = 10_000;

    /** A server takes its role shortly after the sentinels have named it. For this long, its role is checked at a short interval. */
    private static final long PROMOTION_MILLIS = 500;

    private static final long RECHECK_MILLIS = 5;

    /** The forwarder rests once nothing has happened for this long. It then polls only in case it has missed an event. */
    private static final long ALERT_MILLIS = 3000;

    private static final long REST_POLL_MILLIS = 5000;
    private static final long REST_CHECK_MILLIS = 2500;
    private static final String ABANDONED =
            "no master was available before the client closed its side or filled the buffer";
    private static final String DENIED =
            "DENIED The master has a loopback address, so only local clients are forwarded";
    private static final String NO_REPLY = "the master has not replied";

    private final Vertx vertx;
    private final Context loop;
    private final ForwarderOptions options;
    private final System.Logger log;
    private final Client queries;
    private final Client sockets;
    private final MasterSockets masterSockets;
    private final GroupWatch watch;
    private final List<NetServer> listeners = new ArrayList<>();
    private final Set<Relay> relays = ConcurrentHashMap.newKeySet();

    /** The relays without a master. */
    private final Set<Relay> waiting = ConcurrentHashMap.newKeySet();

    /** The waiting relays that no check or connection attempt is handling. */
    private final SequencedSet<Relay> queue = new LinkedHashSet<>();

    private final Stalls stalls;
    private final PortShortage shortage;
    private final LongAdder accepted = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder evicted = new LongAdder();
    private volatile @Nullable RoleCheck master;
    private volatile String obstacle = "no sentinel has named a master";
    private @Nullable Handler<NetSocket> diversion;
    private long timer = -1;
    private boolean resting;
    private long alertMillis = nowMillis();
    private long polledMillis = alertMillis;
    private long checkedMillis = alertMillis;
    private long nextWarningMillis = nowMillis();
    private long switchedMillis;
    private boolean rechecking;
    private boolean closing;

    /** Starts polling the sentinels. */
    public Forwarder(Vertx vertx, ForwarderOptions options, System.Logger log) {
        this.vertx = vertx;
        this.options = options;
        this.log = log;
        stalls = new Stalls(options.bufferBytes(), () -> count(evicted, "the buffers for slow connections are full"));
        shortage = new PortShortage(log);
        loop = VertxInternals.eventLoopContext(vertx);
        ClientOptions plain =
                ClientOptions.connectingWithin(QueryLink.TIMEOUT_MILLIS).withKeepAlive(options.keepAliveSeconds());
        sockets = new Client(vertx, plain);
        masterSockets = new MasterSockets(loop, sockets, options.keepAliveSeconds());
        // A node's forwarder has no sentinels, and no flag for TLS.
        TlsOption flag = options.sentinels().isEmpty() ? null : TlsOption.MAIN;
        queries = new Client(vertx, plain.withEncryption(options.encryption()).withTlsOption(flag));
        watch = new GroupWatch(queries, options, log, this::switchTo, this::alert);
        loop.runOnContext(_ -> tick());
    }

    /** Accepts clients at one more address, and returns its port. */
    public Future<Integer> listen(String host, int port) {
        return onLoop(() -> vertx.createNetServer()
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

    /** Returns why new clients must wait, or an empty string. */
    public String obstacle() {
        return obstacle;
    }

    /** Returns why the forwarder cannot serve new clients now, or could not follow a failover. Otherwise returns an empty string. */
    public String notReadyReason() {
        RoleCheck current = master;
        String ofSentinels = watch.problem();
        if (current == null) {
            return ofSentinels.isEmpty() ? obstacle : obstacle + ": " + ofSentinels;
        }
        return Stream.of(
                        obstacle,
                        shortage.reason(),
                        current.refusal(),
                        ofSentinels.isEmpty() ? "" : "no sentinel names the master: " + ofSentinels)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Names the master for a forwarder without sentinels. Call it after each change of the master or its epoch. */
    public void useMaster(Endpoint address) {
        loop.runOnContext(_ -> {
            if (!closing && !address.equals(master())) {
                switchTo(address);
            }
            alert();
        });
    }

    /** Passes all further connections to this handler, because there is no single master. It runs on the forwarder's event loop. */
    public void divert(Handler<NetSocket> handler) {
        loop.runOnContext(_ -> {
            diversion = handler;
            vertx.cancelTimer(timer);
            List.copyOf(waiting).forEach(relay -> reject(relay, "the group is sharded"));
        });
    }

    /** Returns the statistics as lines of INFO. */
    public String info() {
        return "forwarder_master:" + Objects.toString(master(), "")
                + "\r\nforwarder_connected_clients:" + relays.size()
                + "\r\nforwarder_waiting_clients:" + waiting.size()
                + "\r\nforwarder_maxclients:" + options.maxClients()
                + "\r\nforwarder_connections_received:" + accepted
                + "\r\nforwarder_evicted_clients:" + evicted
                + "\r\nforwarder_rejected_connections:" + rejected + "\r\n";
    }

    /** Closes the connections after their last replies, for which it waits a short time, and then the ports. */
    public Future<Void> close() {
        return onLoop(() -> {
            closing = true;
            List.copyOf(waiting).forEach(relay -> reject(relay, "it is shutting down"));
            relays.forEach(Relay::retire);
            vertx.setTimer(CLOSE_MILLIS, _ -> relays.forEach(Relay::abort));
            return Future.join(relays.stream().map(Relay::closed).toList())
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
        long now = nowMillis();
        boolean calm =
                obstacle.isEmpty() && !shortage.exists() && watch.isSettled() && now - alertMillis >= ALERT_MILLIS;
        RoleCheck target = master;
        long checkMillis = calm && target != null && target.isInQuorumMode() ? REST_CHECK_MILLIS : CHECK_MILLIS;
        resting = calm && waiting.isEmpty();
        long checkInMillis = checkedMillis + checkMillis - now;
        long restMillis = checkInMillis <= 0 ? checkMillis : Math.max(POLL_MILLIS, checkInMillis);
        timer = vertx.setTimer(resting ? restMillis : POLL_MILLIS, _ -> tick());
        if (!calm || now - polledMillis >= REST_POLL_MILLIS) {
            polledMillis = now;
            watch.poll();
        }
        String cause = obstacle.isEmpty() ? NO_REPLY : notReadyReason();
        for (Relay relay : waiting) {
            if (relay.ageMillis() > options.waitMillis()) {
                reject(relay, "no master was available for " + options.waitMillis() + " ms: " + cause);
            }
        }
        rejectAbandoned();
        if (target != null && obstacle.isEmpty() && shortage.exists()) {
            handleShortage(target, now);
        }
        boolean due = now - checkedMillis >= checkMillis && !listeners.isEmpty();
        if (target != null && (due || !queue.isEmpty())) {
            checkedMillis = now;
            check(target);
        }
    }

    /** Closes the clients that have found no source port, and notices the end of the shortage even if no client connects. */
    private void handleShortage(RoleCheck target, long now) {
        List.copyOf(queue).stream()
                .filter(relay -> relay.isAbandoned() || relay.ageMillis() > PortShortage.WAIT_MILLIS)
                .forEach(relay -> reject(relay, shortage.reason()));
        if (shortage.startProbe(now)) {
            masterSockets.probe(target.endpoint()).onSuccess(_ -> shortage.end());
        }
    }

    private static long nowMillis() {
        return FailureClock.SYSTEM.nowMs();
    }

    /** Polls quickly for a while, because the master may be changing. */
    private void alert() {
        alertMillis = nowMillis();
        if (resting) {
            vertx.cancelTimer(timer);
            tick();
        }
    }

    /** Returns to the short ticks that waiting clients need. */
    private void wake() {
        if (resting) {
            resting = false;
            vertx.cancelTimer(timer);
            timer = vertx.setTimer(POLL_MILLIS, _ -> tick());
        }
    }

    /** A master that is merely slow still gets their commands, as it would directly. */
    private void rejectAbandoned() {
        if (!obstacle.isEmpty()) {
            waiting.stream().filter(Relay::isAbandoned).forEach(relay -> reject(relay, ABANDONED));
        }
    }

    private void accept(NetSocket socket) {
        AcceptPause.watch(socket, log);
        accepted.increment();
        if (closing || VertxInternals.channel(socket).remoteAddress() == null) {
            socket.close(); // A connection that is already reset may have no address.
            return;
        } else if (diversion != null) {
            diversion.handle(socket);
            return;
        } else if (relays.size() >= options.maxClients()) {
            count(rejected, "the limit is " + options.maxClients() + " clients");
            socket.end(Buffer.buffer("-ERR max number of clients reached\r\n"));
            return;
        }
        KeepAlive.set(VertxInternals.channel(socket), options.keepAliveSeconds().getAsInt());
        Relay relay = new Relay(socket, stalls);
        List<Set<Relay>> sets = List.of(relays, waiting, queue);
        sets.forEach(set -> set.add(relay));
        relay.closed().onComplete(_ -> sets.forEach(set -> set.remove(relay)));
        wake();
        admit();
    }

    private void switchTo(Endpoint address) {
        log.log(Level.INFO, "Forwarding to the master " + address);
        RoleCheck former = master;
        QueryLink link = new QueryLink(queries, address, Logins.ofServers(options));
        link.onEnd(() -> {
            masterSockets.forgetAddresses();
            alert();
        });
        master = new RoleCheck(link, options.isPair(), log);
        wake();
        obstacle = NO_REPLY;
        switchedMillis = nowMillis();
        shortage.end();
        relays.forEach(Relay::retire);
        queue.addAll(waiting);
        check(master);
        Optional.ofNullable(former).ifPresent(RoleCheck::close);
    }

    private void check(RoleCheck target) {
        target.run().onSuccess(problem -> {
            if (target == master) {
                rejectAbandoned();
                obstacle = problem;
                if (!problem.isEmpty()) {
                    wake();
                }
                if (!problem.isEmpty() && !rechecking && nowMillis() - switchedMillis < PROMOTION_MILLIS) {
                    rechecking = true;
                    vertx.setTimer(RECHECK_MILLIS, _ -> recheck());
                }
                if (problem.equals(RoleCheck.DEMOTED)) {
                    relays.forEach(Relay::retire);
                }
                admit();
            }
        });
    }

    private void recheck() {
        rechecking = false;
        RoleCheck target = master;
        if (target != null && !closing) {
            check(target);
        }
    }

    private void admit() {
        RoleCheck target = master;
        while (target != null && obstacle.isEmpty() && !queue.isEmpty() && shortage.startAttempt(nowMillis())) {
            Relay relay = queue.removeFirst();
            masterSockets
                    .open(target.endpoint())
                    .onFailure(cause -> notConnected(relay, target, cause))
                    .onSuccess(socket -> {
                        connect(relay, target, new RelayEnd(socket, stalls, RelayEnd::close));
                        if (shortage.connected()) {
                            admit();
                        }
                    });
        }
    }

    private void notConnected(Relay relay, RoleCheck target, Throwable cause) {
        if (target == master && ConnectFailures.lacksSourcePort(cause)) {
            shortage.failed(nowMillis());
            retry(relay, target, obstacle);
        } else {
            retry(relay, target, "the master accepts no connection: " + ConnectFailures.describe(cause));
        }
    }

    /** Checks the role after the socket is open, because a server that is demoted disconnects only the clients that it already has. */
    private void connect(Relay relay, RoleCheck target, RelayEnd server) {
        boolean denied = relay.wouldBecomeLocal(server);
        target.run().onSuccess(problem -> {
            if (!problem.isEmpty() || target != master || !waiting.remove(relay)) {
                server.close();
                retry(relay, target, problem);
            } else if (denied) {
                server.close();
                count(rejected, DENIED);
                relay.refuse(DENIED);
            } else {
                relay.connect(server);
            }
        });
    }

    private void retry(Relay relay, RoleCheck target, String problem) {
        if (target == master && waiting.contains(relay)) {
            obstacle = problem;
            queue.add(relay);
        }
    }

    private void reject(Relay relay, String cause) {
        waiting.remove(relay);
        queue.remove(relay);
        count(rejected, cause);
        relay.hangUp();
    }

    private void count(LongAdder closedClients, String cause) {
        closedClients.increment();
        if (nowMillis() >= nextWarningMillis) {
            nextWarningMillis = nowMillis() + WARNING_MILLIS;
            log.log(Level.WARNING, "The forwarder has closed a connection: " + cause);
        }
    }
}
