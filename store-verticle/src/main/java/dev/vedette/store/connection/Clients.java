package dev.vedette.store.connection;

import dev.vedette.bus.local.ReplicaSocket;
import dev.vedette.commands.CommandTable;
import dev.vedette.net.AcceptPause;
import dev.vedette.net.HostPort;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.feed.Lookahead;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.tls.Encryption;
import io.netty.channel.Channel;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the store's client connections and holds the resources that they share.
 *
 * <p>Output written outside a client's own command, such as pub/sub messages and replies to unblocked clients, is
 * flushed together at the end of the event-loop iteration. Thread: the store's event loop.
 */
final class Clients {

    private static final int SCRATCH_BYTES = 128 * 1024;
    private static final int REPLY_BYTES = 128 * 1024;
    private static final long IDLE_MILLIS = 2000;

    private static final byte[] TOO_MANY = "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PROTECTED = ("-DENIED Redis is running in protected mode because protected mode is"
                    + " enabled and no password is set for the default user. In this mode connections are only"
                    + " accepted from the loopback interface. To connect from elsewhere, set a password for the"
                    + " default user, bind to specific addresses, or set 'protected-mode no' (CONFIG SET works from"
                    + " this machine), but only if no untrusted host can reach the port.\r\n")
            .getBytes(StandardCharsets.US_ASCII);

    final Instance instance;
    final Dataset dataset;
    final ClientRegistry registry;
    final MemoryState memory;
    final ServerStats stats;
    final CommandTable<Command> commands;
    final Dispatcher dispatcher;
    private final Executor loop;
    private final Executor afterIo;
    final Users users;
    final IoThreads ioThreads;
    final DirectBuffers writeBuffers = new DirectBuffers(DirectPath.BUFFER_BYTES);
    final DirectBuffers readBuffers = new DirectBuffers(ReadSizes.LARGE_BYTES);
    final InputArrays inputArrays = new InputArrays();

    /** The array in which all connections parse their input. */
    final byte[] scratch = new byte[SCRATCH_BYTES];

    private byte @Nullable [] replyArray;
    private @Nullable Lookahead lookahead = new Lookahead();

    /** The connections whose input has ended, oldest first. They still have commands to run or replies to send. */
    private final SequencedSet<ClientConnection> halfClosed = new LinkedHashSet<>();

    private boolean stopping;

    private List<ClientOutput> toFlush = new ArrayList<>();
    private List<ClientOutput> flushing = new ArrayList<>();
    private final Runnable flushAll = this::flushAll;

    /**
     * @param loop schedules a task on the event loop
     * @param afterIo schedules a task for after the loop has polled its sockets
     */
    Clients(
            Instance instance,
            Dataset dataset,
            ClientRegistry registry,
            MemoryState memory,
            ServerStats stats,
            CommandTable<Command> commands,
            Dispatcher dispatcher,
            Users users,
            IoThreads ioThreads,
            Executor loop,
            Executor afterIo) {
        this.instance = instance;
        this.dataset = dataset;
        this.registry = registry;
        this.memory = memory;
        this.stats = stats;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.loop = loop;
        this.afterIo = afterIo;
        this.users = users;
        this.ioThreads = ioThreads;
    }

    /** Lends out the reply buffer that all connections share. The caller must give it back. */
    byte[] borrowReplyArray() {
        byte[] free = replyArray;
        replyArray = null;
        return free == null ? new byte[REPLY_BYTES] : free;
    }

    void giveBack(byte[] borrowedReplyArray) {
        if (borrowedReplyArray.length == REPLY_BYTES) {
            replyArray = borrowedReplyArray;
        }
    }

    /** Lends out the lookahead that all connections share. The caller must give it back. */
    Lookahead borrowLookahead() {
        Lookahead free = lookahead;
        lookahead = null;
        return free == null ? new Lookahead() : free;
    }

    void giveBack(Lookahead borrowed) {
        lookahead = borrowed;
    }

    void later(Runnable task) {
        loop.execute(task);
    }

    void afterIo(Runnable task) {
        afterIo.execute(task);
    }

    void log(Level level, String text) {
        instance.log.log(level, text);
    }

    // ------------------------------------------------------------------ connecting and disconnecting

    /**
     * Sets up a newly accepted connection.
     *
     * @param encryption null for a plaintext connection
     */
    void accept(NetSocket socket, boolean unixSocket, @Nullable Encryption encryption) {
        AcceptPause.watch(socket, instance.log);
        if (!unixSocket && socket.remoteAddress() == null) {
            // The peer reset the connection while it waited to be accepted.
            socket.exceptionHandler(reset -> {});
            socket.close();
            return;
        }
        String remote = unixSocket
                ? instance.config.getString("unixsocket") + ":0"
                : HostPort.of(socket.remoteAddress()).bracketed();
        String local = unixSocket
                ? instance.config.getString("unixsocket") + ":0"
                : HostPort.of(socket.localAddress()).bracketed();
        Channel channel = VertxInternals.channel(socket);
        ClientLimit.counted(registry.count());
        byte[] refusal = refusal(socket, unixSocket);
        if (refusal.length > 0) {
            stats.increment(Counter.REJECTED_CONNECTIONS);
            if (encryption != null) {
                socket.close(); // sending the error would require a TLS handshake
                return;
            }
            socket.write(io.vertx.core.buffer.Buffer.buffer(refusal)).onComplete(sent -> socket.close());
            return;
        }
        if (!unixSocket) {
            KeepAlive.set(channel, instance.config.getInt("tcp-keepalive"));
        }
        ClientConnection connection = ClientConnection.open(this, socket, remote, local);
        Session session = connection.session();
        if (unixSocket) {
            session.markUnixSocket();
        }
        users.resetToDefaultUser(session);
        registry.add(session);
        stats.increment(Counter.CONNECTIONS_RECEIVED);
        if (encryption == null) {
            connection.sizeReads(channel.config()); // TLS would hold a large buffer for each incomplete record
        }
        if (unixSocket) {
            UnixHalfClosure.install(channel);
        }
        channel.pipeline().addFirst("resp", connection);
        socket.shutdownHandler(elsewhere -> {}); // keep the client when its listening socket closes
        log(Level.DEBUG, "Accepted " + remote);
        if (encryption != null) {
            encryption.accept(channel).addListener(handshake -> {
                if (handshake.cause() instanceof NotSslRecordException) {
                    ReplicaSocket.hangUp(socket); // a plaintext client would otherwise wait for a reply
                }
                if (handshake.isSuccess()) {
                    users.loginByCertificate(session, channel);
                } else {
                    notEncrypted(remote, handshake.cause());
                }
            });
        }
    }

    private void notEncrypted(String remote, Throwable failure) {
        log(
                Encryption.isAbandoned(failure) ? Level.DEBUG : Level.WARNING,
                "Error accepting a client connection: " + Encryption.reason(failure) + " (addr=" + remote + ")");
    }

    private byte[] refusal(NetSocket socket, boolean unixSocket) {
        if (registry.count() >= instance.settings().maxClients && !closeOldestHalfClosed()) {
            return TOO_MANY;
        }
        if (!unixSocket
                && instance.config.getBool("protected-mode")
                && users.isDefaultOpen()
                && !isLoopback(socket.remoteAddress())) {
            return PROTECTED;
        }
        return new byte[0];
    }

    /** Clients that time out and reconnect during a long pause must not lock everyone out. Returns true if a slot is free. */
    private boolean closeOldestHalfClosed() {
        while (!halfClosed.isEmpty() && registry.count() >= instance.settings().maxClients) {
            ClientConnection oldest = halfClosed.removeFirst();
            if (!oldest.session().isClosing()) {
                log(
                        Level.WARNING,
                        "Discarding the pending commands of the disconnected client id="
                                + oldest.session().id() + " addr=" + oldest.remoteAddress() + " cmd="
                                + oldest.session().lastCommand() + ", because maxclients is reached");
            }
            oldest.closeNow();
        }
        return registry.count() < instance.settings().maxClients;
    }

    private static boolean isLoopback(SocketAddress address) {
        return address.hostAddress() == null || HostPort.of(address).isLoopback();
    }

    void halfClosed(ClientConnection connection) {
        halfClosed.add(connection);
    }

    /** Called before the listening sockets close for good, which also closes their connections. */
    void stop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    void gone(ClientConnection connection) {
        halfClosed.remove(connection);
        log(
                Level.DEBUG,
                "Client closed connection id=" + connection.session().id() + " addr=" + connection.remoteAddress());
        dispatcher.discard(connection.session()); // free the MULTI queue; the session may outlive its socket
        dispatcher.forget(connection.session());
    }

    // ------------------------------------------------------------------ flushing at the end of an iteration

    void flushLater(ClientOutput output) {
        if (toFlush.isEmpty()) {
            loop.execute(flushAll);
        }
        toFlush.add(output);
    }

    private void flushAll() {
        stats.increment(Counter.ITERATIONS);
        List<ClientOutput> now = toFlush;
        toFlush = flushing;
        flushing = now;
        for (int i = 0; i < now.size(); i++) {
            now.get(i).flush();
        }
        now.clear();
    }

    // ------------------------------------------------------------------ periodic work

    /** Closes the client if it has timed out or exceeded a soft output limit, and frees its buffers if it is idle. */
    void check(Session session) {
        if (!(session.connection() instanceof ClientConnection connection)
                || connection.isHandedOver()
                || connection.isRunning()) {
            return;
        }
        long now = instance.clock.nowMillis();
        long timeoutSeconds = instance.settings().timeoutSeconds;
        // Like Redis, compare whole seconds of the clock.
        if (timeoutSeconds > 0
                && now / 1000 - session.lastInteractionMillis() / 1000 > timeoutSeconds
                && !connection.isWaiting()
                && !session.isSubscribed()
                && session.kind() == Session.Kind.NORMAL) {
            log(Level.DEBUG, "Closing idle client");
            connection.closeNow();
            return;
        }
        if (now - session.lastInteractionMillis() > IDLE_MILLIS) {
            connection.releaseBuffers();
        }
        connection.checkOutputLimits();
    }

    /** Frees unused shared buffers. Call once per second. */
    void everySecond() {
        writeBuffers.freeUnused();
        readBuffers.freeUnused();
        inputArrays.dropUnused();
    }
}
