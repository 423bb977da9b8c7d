package dev.vedette.store.connection;

import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Endpoints;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.ServerStats;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens the listening sockets configured by {@code bind}, {@code port}, {@code tls-port} and {@code unixsocket}, and
 * manages the connections that they accept.
 */
public final class ClientServer {

    private final Vertx vertx;
    private final Instance instance;
    private final ClientRegistry registry;
    private final Endpoints endpoints;
    private final Clients clients;
    private final ListeningPort plain;
    private final ListeningPort encrypted;
    private final List<NetServer> unix = new ArrayList<>();
    /** Futures for the listening sockets that are closing. */
    private final List<Future<Void>> closing = new ArrayList<>();

    /**
     * @param encryption the TLS configuration for {@code tls-port}
     * @param loop schedules a task on the store's event loop, on which all methods must be called
     * @param afterIo schedules a task for after that loop has polled its sockets
     */
    public ClientServer(
            Vertx vertx,
            Instance instance,
            Dataset dataset,
            ClientRegistry registry,
            MemoryState memory,
            ServerStats stats,
            CommandTable<Command> commands,
            Endpoints endpoints,
            Dispatcher dispatcher,
            Users users,
            CurrentEncryption encryption,
            Executor loop,
            Executor afterIo) {
        this.vertx = vertx;
        this.instance = instance;
        this.registry = registry;
        this.endpoints = endpoints;
        endpoints.attachTls(encryption::ifEnabled);
        IoThreads ioThreads = new IoThreads(vertx.getOrCreateContext(), instance, dataset, stats, commands);
        Clients all = new Clients(
                instance, dataset, registry, memory, stats, commands, dispatcher, users, ioThreads, loop, afterIo);
        this.clients = all;
        Set<Integer> left = new HashSet<>();
        this.plain = new ListeningPort(
                "port",
                vertx,
                instance.config,
                instance.log,
                address -> open(address, socket -> all.accept(socket, false, null)),
                left);
        this.encrypted = new ListeningPort(
                "tls-port",
                vertx,
                instance.config,
                instance.log,
                address -> open(address, socket -> all.accept(socket, false, encryption.required())),
                left);
    }

    /** Starts listening. Fails if a mandatory address cannot be bound, or if no address can. */
    public Future<Void> listen() {
        instance.config.onChange(changed -> move(plain), "port", "bind");
        instance.config.onChange(changed -> move(encrypted), "tls-port", "bind");
        clients.ioThreads.begin();
        return plain.listen()
                .compose(bound -> encrypted.listen())
                .compose(bound -> listenUnix())
                .compose(bound -> {
                    String refusal = ClientLimit.ofProcess(instance, registry).apply();
                    if (refusal != null) {
                        return Future.failedFuture(FatalConfigException.logged(refusal));
                    }
                    return Future.succeededFuture();
                });
    }

    private @Nullable String move(ListeningPort port) {
        String refusal = port.move();
        endpoints.rebinding(Future.join(plain.moved(), encrypted.moved()));
        return refusal;
    }

    private Future<NetServer> open(SocketAddress address, Handler<NetSocket> accept) {
        NetServerOptions options = new NetServerOptions()
                .setReuseAddress(true)
                .setTcpNoDelay(true)
                .setAcceptBacklog(instance.config.getInt("tcp-backlog"));
        return vertx.createNetServer(options)
                .connectHandler(accept)
                .exceptionHandler(
                        failure -> instance.log.log(Level.DEBUG, "Accepting a client failed: " + failure.getMessage()))
                .listen(address);
    }

    private Future<Void> listenUnix() {
        String path = instance.config.getString("unixsocket");
        if (path.isEmpty()) {
            return Future.succeededFuture();
        }
        Path file = instance.config.getPath("unixsocket");
        UnixSocketName name;
        try {
            Files.deleteIfExists(file);
            name = UnixSocketName.of(
                    file, instance.config.getInt("unixsocketperm"), instance.config.getString("unixsocketgroup"));
        } catch (IOException e) {
            return Future.failedFuture(new IOException("Failed opening Unix socket: " + e, e));
        }
        return open(SocketAddress.domainSocketAddress(name.text()), socket -> clients.accept(socket, true, null))
                .map(listening -> {
                    unix.add(listening);
                    settle(name);
                    return (Void) null;
                })
                .onComplete(done -> name.cleanUp())
                .recover(failure -> Future.failedFuture(
                        FatalConfigException.logged("Failed opening Unix socket: " + failure.getMessage())));
    }

    private static void settle(UnixSocketName name) {
        try {
            name.settle();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Applies the idle timeout and the output limits to a client. Call periodically. */
    public void check(Session session) {
        clients.check(session);
    }

    /** Frees unused shared buffers. Call once per second. */
    public void everySecond() {
        clients.everySecond();
    }

    /**
     * Stops accepting connections. Existing clients may still receive pending replies.
     *
     * @return a future that completes when the ports are free, including those that an earlier call began to close
     */
    public Future<Void> stopListening() {
        clients.stop();
        closing.add(plain.close());
        closing.add(encrypted.close());
        if (!unix.isEmpty()) {
            unix.forEach(listening -> closing.add(listening.shutdown(0, TimeUnit.SECONDS)));
            unix.clear();
            try {
                Files.deleteIfExists(instance.config.getPath("unixsocket"));
            } catch (IOException e) {
                instance.log.log(Level.WARNING, "Cannot remove the Unix socket: " + e.getMessage());
            }
        }
        return Future.join(List.copyOf(closing)).mapEmpty();
    }

    /** Returns whether any socket is on an I/O thread, where it may have unsent replies. */
    public boolean isUsingIoThreads() {
        return clients.ioThreads.hasSockets();
    }

    /** Stops the I/O threads. Call after {@link #hangUp}. */
    public Future<Void> stopIoThreads() {
        return clients.ioThreads.stop();
    }

    /** Closes all remaining client connections. */
    public void hangUp() {
        for (Session session : new ArrayList<>(registry.all())) {
            if (session.connection() instanceof ClientConnection connection) {
                connection.closeNow();
            }
        }
        clients.writeBuffers.close();
        clients.readBuffers.close();
    }
}
