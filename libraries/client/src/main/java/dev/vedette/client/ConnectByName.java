package dev.vedette.client;

import dev.vedette.net.HostNames;
import dev.vedette.net.VertxInternals;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.EOFException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * One attempt to connect to a host name. It starts at the last known addresses, reports the outcome to the resolver, and starts over once
 * if the name has moved. Runs on one context, and never blocks.
 */
final class ConnectByName {

    /** An address that was given up often drops packets. An attempt that takes this long counts as a failure for the resolver. */
    private static final long SLOW_MILLIS = 1000;

    private final Context context;
    private final NetClient client;
    private final HostNames names;
    private final String host;
    private final int port;
    private final Promise<NetSocket> result = Promise.promise();
    private long timer = -1;
    private boolean decided;

    ConnectByName(Context context, NetClient client, HostNames names, String host, int port) {
        this.context = context;
        this.client = client;
        this.names = names;
        this.host = host;
        this.port = port;
    }

    /** Connects to the first address that accepts. The socket's remote address keeps the host name. */
    Future<NetSocket> start() {
        return onContext(names.beforeConnect(host, port)).compose(addresses -> {
            Future<NetSocket> first = connectToAny(addresses);
            timer = context.owner()
                    .setPeriodic(
                            SLOW_MILLIS,
                            _ -> report(false).onSuccess(latest -> {
                                if (!addresses.containsAll(latest)) {
                                    startOver(first, latest);
                                }
                            }));
            first.onComplete(outcome -> {
                context.owner().cancelTimer(timer);
                if (!decided) {
                    report(outcome.succeeded()).otherwise(addresses).onSuccess(latest -> {
                        if (hasMoved(outcome, addresses, latest)) {
                            startOver(first, latest);
                        } else if (!decided) {
                            decided = true;
                            result.handle(unlessClosed(outcome));
                        }
                    });
                }
            });
            return result.future();
        });
    }

    private static boolean hasMoved(AsyncResult<?> outcome, List<InetAddress> tried, List<InetAddress> latest) {
        return outcome.succeeded() ? Collections.disjoint(tried, latest) : !tried.containsAll(latest);
    }

    /** A socket that has closed during the lookup would never notify the handlers that the caller is about to set. */
    private static AsyncResult<NetSocket> unlessClosed(AsyncResult<NetSocket> outcome) {
        return outcome.succeeded() && !VertxInternals.channel(outcome.result()).isActive()
                ? Future.failedFuture(new EOFException("the server closed the connection"))
                : outcome;
    }

    private void startOver(Future<NetSocket> first, List<InetAddress> latest) {
        if (!decided) {
            decided = true;
            context.owner().cancelTimer(timer);
            first.onSuccess(NetSocket::close);
            connectToAny(latest).onComplete(result);
        }
    }

    private Future<List<InetAddress>> report(boolean connected) {
        return onContext(names.afterConnect(host, port, connected));
    }

    private Future<List<InetAddress>> onContext(CompletableFuture<List<InetAddress>> addresses) {
        return Future.fromCompletionStage(addresses, context)
                .recover(failure ->
                        Future.failedFuture(failure instanceof CompletionException ? failure.getCause() : failure));
    }

    /** Reports the failure of the first address if all fail: the resolver lists the preferred address first. */
    private Future<NetSocket> connectToAny(List<InetAddress> addresses) {
        // Inside compose, a closed client fails the future instead of throwing.
        Future<NetSocket> first = Future.succeededFuture(addresses.getFirst())
                .compose(ip -> client.connect(SocketAddress.inetSocketAddress(new InetSocketAddress(ip, port))));
        return addresses.size() == 1
                ? first
                : first.recover(failure -> connectToAny(addresses.subList(1, addresses.size()))
                        .recover(_ -> Future.failedFuture(failure)));
    }
}
