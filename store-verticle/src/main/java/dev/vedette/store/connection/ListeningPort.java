package dev.vedette.store.connection;

import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The listening sockets of {@code port} or of {@code tls-port}: one at each address of {@code bind}. */
final class ListeningPort {

    /** A socket that was closed a moment ago may still hold its port. */
    private static final int TRIES = 100;

    private static final long TRY_MILLIS = 10;

    private final String directive;
    private final Vertx vertx;
    private final ServerConfig config;
    private final System.Logger log;
    private final Function<SocketAddress, Future<NetServer>> opener;
    private final Set<Integer> left;
    private final List<NetServer> open = new ArrayList<>();
    /** Where {@link #open} are, or will be after the moves under way. */
    private int port;

    private List<String> boundTo = List.of();
    /** The last move; the next one begins when it is over. */
    private Future<?> moved = Future.succeededFuture();

    /**
     * @param directive port or tls-port
     * @param opener begins to listen at an address
     * @param left ports that this server has listened at, shared with its other ones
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

    /** Begins to listen; fails when no address, or one that is not optional, can be bound. */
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
                        if (bind.optional() && !isTaken(failure)) {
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
                    done.failed() ? done.cause() : new IOException("no address of 'bind' can be used"));
        });
    }

    private Future<NetServer> open(SocketAddress address, int tries) {
        return opener.apply(address).recover(failure -> {
            if (tries == 0 || !isTaken(failure) || !left.contains(address.port())) {
                return Future.failedFuture(failure);
            }
            return vertx.timer(TRY_MILLIS, TimeUnit.MILLISECONDS).compose(later -> open(address, tries - 1));
        });
    }

    private static boolean isTaken(Throwable failure) {
        return reason(failure).contains("in use");
    }

    private static String reason(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("in use") ? "Address already in use" : message;
    }

    /**
     * CONFIG SET: listens where the directives say now. Clients stay. A new port is tried before the old one is left; other
     * addresses of the same port can only be bound afterwards.
     */
    @Nullable
    String move() {
        int wanted = config.getInt(directive);
        boolean samePort = port == wanted;
        if (samePort && (wanted == 0 || config.bindAddresses().equals(boundTo))) {
            return null; // back to what is still so, since another directive could not be applied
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

    /** Completes when it listens where the last {@link #move} asked for. */
    Future<?> moved() {
        return moved;
    }

    /** With port 0 this tells whether the addresses are this host's. */
    private boolean canBind(List<String> addresses, int at) {
        boolean any = addresses.isEmpty();
        for (Bind bind : Bind.of(addresses)) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(bind.host(), at));
                any = true;
            } catch (IOException failure) {
                if (!bind.optional() || isTaken(failure)) {
                    log.log(
                            Level.WARNING,
                            "Could not create server TCP listening socket " + bind.shown() + ": " + reason(failure));
                    return false;
                }
            }
        }
        return any;
    }

    /** Listens no more, while its clients go on. Vert.x tells only when the last of them has left, hence the timer. */
    private Future<Void> leave() {
        open.forEach(listening -> listening.shutdown(Integer.MAX_VALUE, TimeUnit.SECONDS));
        open.clear();
        return vertx.timer(TRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Listens no more, and hangs up. */
    Future<Void> close() {
        List<Future<Void>> closing = new ArrayList<>();
        open.forEach(listening -> closing.add(listening.shutdown(0, TimeUnit.SECONDS)));
        open.clear();
        return Future.join(closing).mapEmpty();
    }

    /** An address of {@code bind}. */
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
            return withoutDoubles(binds);
        }

        /** One socket for both families serves {@code * ::*} where the system's IPv6 sockets take IPv4, too. */
        private static List<Bind> withoutDoubles(List<Bind> binds) {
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
