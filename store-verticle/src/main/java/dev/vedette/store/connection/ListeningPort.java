package dev.vedette.store.connection;

import dev.vedette.net.LocalPorts;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The listening sockets for {@code port} or {@code tls-port}, one per {@code bind} address. */
final class ListeningPort {

    /** The number of bind retries. A socket that was just closed may still hold its port. */
    private static final int TRIES = 100;

    private static final long TRY_MILLIS = 10;

    private final String directive;
    private final Vertx vertx;
    private final ServerConfig config;
    private final System.Logger log;
    private final Function<SocketAddress, Future<NetServer>> opener;
    private final Set<Integer> left;
    private final List<NetServer> open = new ArrayList<>();
    /** The port and addresses of {@link #open} once all pending moves have finished. */
    private int port;

    private List<String> boundTo = List.of();
    /** The most recent move. The next one starts when it completes. */
    private Future<?> moved = Future.succeededFuture();

    /**
     * @param directive {@code port} or {@code tls-port}
     * @param opener starts listening on an address
     * @param left the ports that this server used to listen on, shared between the plain and TLS instances
     */
    ListeningPort(
            String directive,
            Vertx vertx,
            ServerConfig config,
            System.Logger log,
            Function<SocketAddress, Future<NetServer>> opener,
            Set<Integer> left) {
        this.directive = directive;
        this.vertx = vertx;
        this.config = config;
        this.log = log;
        this.opener = opener;
        this.left = left;
    }

    /** Starts listening. Fails if a mandatory address cannot be bound, or if no address can. */
    Future<Void> listen() {
        port = config.getInt(directive);
        boundTo = config.bindAddresses();
        return listen(port, boundTo);
    }

    private Future<Void> listen(int asked, List<String> addresses) {
        if (asked == 0 || addresses.isEmpty()) {
            return Future.succeededFuture();
        }
        List<NetServer> opened = new ArrayList<>();
        Future<Void> all = Future.succeededFuture();
        for (Bind bind : Bind.of(addresses)) {
            all = all.compose(before -> open(SocketAddress.inetSocketAddress(asked, bind.host()), TRIES)
                    .<Void>map(listening -> {
                        opened.add(listening);
                        return null;
                    })
                    .recover(failure -> {
                        if (bind.optional() && !isLocal(bind.host())) {
                            return Future.succeededFuture();
                        }
                        return Future.failedFuture(new IOException(
                                "Could not create server TCP listening socket " + bind.shown() + ":" + asked
                                        + ": bind: " + reason(failure),
                                failure));
                    }));
        }
        return all.transform(done -> {
            if (done.succeeded() && !opened.isEmpty()) {
                open.addAll(opened);
                return Future.<Void>succeededFuture();
            }
            opened.forEach(NetServer::close);
            return Future.failedFuture(
                    done.failed() ? done.cause() : new IOException("none of the 'bind' addresses is available"));
        });
    }

    private Future<NetServer> open(SocketAddress address, int tries) {
        return opener.apply(address).recover(failure -> {
            if (tries == 0 || !left.contains(address.port()) || !isLocal(address.host())) {
                return Future.failedFuture(failure);
            }
            return vertx.timer(TRY_MILLIS, TimeUnit.MILLISECONDS).compose(later -> open(address, tries - 1));
        });
    }

    /** Returns whether the host can be bound with any port. If so, a failure to bind it is due to the port. */
    private static boolean isLocal(String host) {
        return LocalPorts.isFree(host, 0);
    }

    private static String reason(Throwable failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("^\\w+\\(.*: ", "");
    }

    /**
     * Rebinds after CONFIG SET, keeping existing clients. Returns an error message or null. A new port is tested before
     * the old one is closed; new addresses on the same port can be bound only afterwards.
     */
    @Nullable
    String move() {
        int wanted = config.getInt(directive);
        boolean samePort = port == wanted;
        if (samePort && (wanted == 0 || config.bindAddresses().equals(boundTo))) {
            return null; // unchanged, as when CONFIG SET rolls back after another directive failed
        }
        List<String> addresses = config.bindAddresses();
        if (wanted != 0 && !canBind(addresses, 0)) {
            return "Failed to bind to specified addresses.";
        }
        if (!samePort && wanted != 0 && !left.contains(wanted) && !canBind(addresses, wanted)) {
            return "Unable to listen on this port. Check server logs.";
        }
        left.add(port);
        port = wanted;
        boundTo = addresses;
        moved = moved.transform(before -> leave())
                .compose(closed -> listen(wanted, addresses))
                .onFailure(failure -> log.log(Level.WARNING, "Unable to listen on this port: " + failure.getMessage()));
        return null;
    }

    /** Returns a future that completes when the last {@link #move} has finished. */
    Future<?> moved() {
        return moved;
    }

    /** Tests whether the addresses can be bound. With port 0, this checks only that they belong to this host. */
    private boolean canBind(List<String> addresses, int at) {
        boolean any = addresses.isEmpty();
        for (Bind bind : Bind.of(addresses)) {
            try {
                LocalPorts.probe(new InetSocketAddress(bind.host(), at));
                any = true;
            } catch (IOException failure) {
                if (!bind.optional() || isLocal(bind.host())) {
                    log.log(
                            Level.WARNING,
                            "Could not create server TCP listening socket " + bind.shown() + ": " + reason(failure));
                    return false;
                }
            }
        }
        return any;
    }

    /**
     * Stops listening but keeps existing clients. Waits on a timer, because Vert.x's future completes only after the
     * last client disconnects.
     */
    private Future<Void> leave() {
        open.forEach(listening -> listening.shutdown(Integer.MAX_VALUE, TimeUnit.SECONDS));
        open.clear();
        return vertx.timer(TRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Stops listening and closes the accepted connections. */
    Future<Void> close() {
        List<Future<Void>> closing = new ArrayList<>();
        open.forEach(listening -> closing.add(listening.shutdown(0, TimeUnit.SECONDS)));
        open.clear();
        return Future.join(closing).mapEmpty();
    }

    /** One {@code bind} address. */
    private record Bind(String shown, String host, boolean optional) {

        static List<Bind> of(List<String> addresses) {
            List<Bind> binds = new ArrayList<>();
            for (String address : addresses) {
                boolean optional = address.startsWith("-");
                String bare = optional ? address.substring(1) : address;
                if (bare.equals("*")) {
                    binds.add(new Bind(bare, "0.0.0.0", optional));
                } else if (bare.equals("::*")) {
                    binds.add(new Bind(bare, "::", optional || !hasIpv6()));
                } else {
                    binds.add(new Bind(bare, bare, optional));
                }
            }
            return withoutDuplicates(binds);
        }

        /**
         * Replaces {@code * ::*} with a single socket: a dual-stack one if IPv6 is available, otherwise an IPv4 one.
         */
        private static List<Bind> withoutDuplicates(List<Bind> binds) {
            boolean any6 = binds.stream().anyMatch(bind -> bind.host.equals("::"));
            boolean any4 = binds.stream().anyMatch(bind -> bind.host.equals("0.0.0.0"));
            if (!any4 || !any6) {
                return binds;
            }
            return binds.stream()
                    .filter(bind -> !bind.host.equals(hasIpv6() ? "0.0.0.0" : "::"))
                    .toList();
        }

        private static boolean hasIpv6() {
            try {
                return !Files.readString(Path.of("/proc/net/if_inet6")).isEmpty();
            } catch (IOException none) {
                return false;
            }
        }
    }
}
