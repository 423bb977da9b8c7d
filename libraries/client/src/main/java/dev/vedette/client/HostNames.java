package dev.vedette.client;

import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Opens connections by host name, with a new lookup in the operating system's resolver for each connection. Vert.x's own
 * resolver reads {@code /etc/hosts} once, caches DNS replies and ignores {@code nsswitch.conf}. The scripts in {@code bin/}
 * also turn off the JVM's cache, with {@code security.properties}. Thread-safe.
 */
final class HostNames {

    /** Lookups in progress. Callers share them, so an unresponsive name server blocks one thread per name. */
    private static final Map<String, CompletableFuture<List<InetAddress>>> PENDING = new ConcurrentHashMap<>();

    private HostNames() {}

    /**
     * Connects to the first address of the host that accepts. Never blocks; the future completes on the caller's context.
     * The socket's remote address keeps the host name.
     */
    static Future<NetSocket> connect(NetClient client, String host, int port) {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return client.connect(port, host);
        }
        Context context = Vertx.currentContext();
        Future<List<InetAddress>> addresses = context == null
                ? Future.fromCompletionStage(lookUp(host))
                : Future.fromCompletionStage(lookUp(host), context);
        return addresses.compose(found -> connectToAny(client, found, port));
    }

    /** Reports the failure of the first address if all fail: the resolver lists the preferred address first. */
    private static Future<NetSocket> connectToAny(NetClient client, List<InetAddress> addresses, int port) {
        Future<NetSocket> first =
                client.connect(SocketAddress.inetSocketAddress(new InetSocketAddress(addresses.getFirst(), port)));
        if (addresses.size() == 1) {
            return first;
        }
        return first.recover(failure -> connectToAny(client, addresses.subList(1, addresses.size()), port)
                .recover(later -> Future.failedFuture(failure)));
    }

    /** Uses its own thread because the worker pool also writes data files. */
    private static CompletableFuture<List<InetAddress>> lookUp(String host) {
        CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> pending = PENDING.putIfAbsent(host, lookup);
        if (pending != null) {
            return pending;
        }
        Thread.ofPlatform().daemon().name("vedette-resolver").start(() -> {
            try {
                List<InetAddress> found = List.of(InetAddress.getAllByName(host));
                PENDING.remove(host);
                lookup.complete(found);
            } catch (UnknownHostException | RuntimeException failure) {
                PENDING.remove(host);
                lookup.completeExceptionally(failure);
            }
        });
        return lookup;
    }
}
