package dev.vedette.sentinel.serve;

import dev.vedette.net.AcceptPause;
import dev.vedette.sentinel.acl.AclUser;
import dev.vedette.sentinel.acl.AclUsers;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sentinel's RESP server: accepts clients, executes their commands and delivers events to subscribers. */
public final class SentinelServer {

    private static final Set<String> ALLOWED_WHILE_SUBSCRIBED =
            Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ping");

    private static final Set<String> NOT_FOR_CONSOLE =
            Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "quit");

    private final Vertx vertx;
    private final SentinelAccess access;
    private final @Nullable Encryption encryption;
    private final Logger log;
    private final ServerContext context;
    private final CommandTable table;
    private final AclUsers users;
    private final ServerFamily server;
    private final ServerContext.Counters counters;
    private final List<NetServer> servers = new ArrayList<>();
    /** Connections accepted before {@link #serve}; paused until then. */
    private final List<NetSocket> waiting = new ArrayList<>();

    private long lastClientId;
    private boolean serving;
    private boolean closed;

    /**
     * Creates the server without opening its ports.
     *
     * @param encryption the TLS setup for {@code tls-port}, or null if TLS is off
     */
    public SentinelServer(
            Vertx vertx,
            SentinelAccess access,
            String executable,
            String configFile,
            String version,
            @Nullable Encryption encryption,
            Logger log) {
        this.encryption = encryption;
        this.vertx = vertx;
        this.access = access;
        this.log = log;
        this.table = new CommandTable(access.config().renamedCommands());
        this.users = new AclUsers(table, access.config().newUsersUseAllChannels());
        this.context =
                new ServerContext(table, users, new AclLog(access.config().aclLogMaxLen()));
        this.counters = context.counters();
        this.server = new ServerFamily(
                context,
                access,
                new ServerFamily.Facts(executable, configFile, version, ServerFamily.newRunId(), access.nowMs()),
                encryption);
        table.declare(server.commands());
        table.declare(new ConnectionFamily(context, access).commands());
        table.declare(new PubSubFamily(context, access).commands());
        table.declare(new AclFamily(context, access, log).commands());
        table.declare(new SentinelFamily(access).commands());
    }

    public AclUsers users() {
        return users;
    }

    /**
     * Listens on every {@code bind} address. Fails if a required address cannot be bound. Accepted connections stay
     * paused until {@link #serve}.
     */
    public Future<Void> open() {
        vertx.setPeriodic(1000, timer -> closeIdleClients());
        return open(access.config().port(), "TCP", null)
                .compose(plain -> open(access.config().tlsPort(), "TLS", encryption));
    }

    private Future<Void> open(int port, String kind, @Nullable Encryption with) {
        if (port == 0) {
            return Future.succeededFuture();
        }
        String failed = "Failed listening on port " + port + " (" + kind + "), aborting.";
        int before = servers.size();
        Future<Void> opened = Future.succeededFuture();
        for (String bind : access.config().bind()) {
            opened = opened.compose(last -> listen(bind, port, with, failed));
        }
        return opened.compose(all -> servers.size() == before ? Future.failedFuture(failed) : Future.succeededFuture());
    }

    /** Starts processing commands. Called once the sentinel has saved and logged its run ID. */
    public void serve() {
        serving = true;
        waiting.forEach(NetSocket::resume);
        waiting.clear();
    }

    private Future<Void> listen(String bind, int port, @Nullable Encryption with, String failed) {
        boolean optional = bind.startsWith("-");
        String named = optional ? bind.substring(1) : bind;
        // As in Redis, the IPv4 and IPv6 wildcards use separate sockets.
        String host = named.equals("*") ? "0.0.0.0" : named.equals("::*") ? "::" : named;
        NetServer server = vertx.createNetServer(new NetServerOptions()
                .setAcceptBacklog(access.config().tcpBacklog())
                .setTcpNoDelay(true)
                .setTcpKeepAlive(access.config().tcpKeepaliveSeconds() > 0)
                .setReuseAddress(true));
        server.connectHandler(socket -> accept(socket, with));
        server.exceptionHandler(failure -> log.log(Level.DEBUG, "Accepting client connection: {0}", failure));
        return server.listen(port, host)
                .map(listening -> {
                    servers.add(listening);
                    return (Void) null;
                })
                .recover(failure -> {
                    String warning = "Could not create server TCP listening socket " + named + ":" + port + ": "
                            + reason(failure);
                    if (optional) {
                        log.log(Level.DEBUG, warning);
                        return Future.succeededFuture();
                    }
                    log.log(Level.WARNING, "Warning: " + warning);
                    return Future.failedFuture(failed);
                });
    }

    private static String reason(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        for (String known : List.of("Address already in use", "Cannot assign requested address", "Permission denied")) {
            if (message.contains(known)) {
                return "bind: " + known;
            }
        }
        return message;
    }

    /** Stops listening and closes all clients. */
    public Future<Void> close() {
        closed = true;
        context.clients().forEach(Client::close);
        List<Future<Void>> closing = new ArrayList<>();
        servers.forEach(server -> closing.add(server.close()));
        return Future.join(closing).mapEmpty();
    }

    private void accept(NetSocket socket, @Nullable Encryption with) {
        AcceptPause.watch(socket, log);
        if (with != null) {
            SocketAddress peer = socket.remoteAddress();
            with.accept(((NetSocketInternal) socket).channelHandlerContext().channel())
                    .addListener(handshake -> {
                        if (!handshake.isSuccess()) {
                            // A port probe closes without a handshake, which is not worth a warning.
                            log.log(
                                    handshake.cause() instanceof ClosedChannelException ? Level.DEBUG : Level.WARNING,
                                    "Error accepting a client connection: " + Encryption.reason(handshake.cause())
                                            + " (addr=" + peer + ")");
                            SocketOutlet.abort(socket);
                        }
                    });
        }
        counters.connections++;
        AclUser user = users.named(AclUsers.DEFAULT).orElseThrow(); // the default user always exists
        Client client =
                new Client(++lastClientId, new SocketOutlet(socket, log), user, users.defaultIsOpen(), access.nowMs());
        if (closed || context.clients().size() >= access.config().maxClients()) {
            counters.rejectedConnections++;
            client.push(new Reply.Error("ERR max number of clients reached"));
            client.close();
            return;
        }
        if (access.config().protectedMode() && users.defaultIsOpen() && !isLoopback(socket)) {
            counters.rejectedConnections++;
            client.push(new Reply.Error("DENIED This sentinel is in protected mode and has no password: it accepts"
                    + " only loopback connections. Set requirepass, or set protected-mode to no."));
            client.close();
            return;
        }
        context.add(client);
        CommandDecoder decoder = new CommandDecoder(access.config().maxBulkBytes());
        long maxQueryBytes = access.config().maxQueryBytes();
        RequestSize request = new RequestSize();
        socket.handler(bytes -> {
            counters.bytesIn += bytes.length();
            client.beginBatch();
            try {
                decoder.feed(bytes);
                request.bytes += bytes.length();
                while (!client.closing()) {
                    decoder.authenticationMissing(!client.authenticated());
                    byte @Nullable [][] words = decoder.next();
                    if (words == null) {
                        break;
                    }
                    request.bytes = 0;
                    run(client, texts(words));
                }
                if (request.bytes > maxQueryBytes) {
                    log.log(Level.WARNING, "Closing client that reached max query buffer length: " + client.address());
                    SocketOutlet.abort(socket);
                }
            } catch (RespFormatException broken) {
                client.push(new Reply.Error(String.valueOf(broken.getMessage())));
                client.closeAfterAnswers();
            } finally {
                client.endBatch();
            }
        });
        socket.exceptionHandler(failure -> log.log(Level.DEBUG, "Client closed connection: {0}", failure));
        socket.closeHandler(gone -> context.remove(client));
        if (!serving) {
            socket.pause();
            waiting.add(socket);
        }
    }

    /** The bytes that a client has sent in the reads since its last complete command. */
    private static final class RequestSize {
        long bytes;
    }

    private static List<String> texts(byte[][] words) {
        List<String> texts = new ArrayList<>(words.length);
        for (byte[] word : words) {
            texts.add(ByteText.of(word));
        }
        return texts;
    }

    private static boolean isLoopback(NetSocket socket) {
        @Nullable String host = socket.remoteAddress().hostAddress();
        return host == null || host.startsWith("127.") || host.equals("::1") || host.equals("0:0:0:0:0:0:0:1");
    }

    private void run(Client client, List<String> words) {
        counters.commands++;
        Call call = Call.by(client, words);
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        if (name.equals("quit")) {
            call.answer(Replies.OK);
            client.closeAfterAnswers();
            return;
        }
        switch (table.lookup(words)) {
            case CommandTable.Lookup.Wrong wrong -> {
                counters.errorReplies++;
                call.answer(wrong.answer());
            }
            case CommandTable.Lookup.Found found -> run(client, call, found.command());
        }
    }

    private void run(Client client, Call call, Command command) {
        client.recordCommand(command.name(), access.nowMs());
        @Nullable Reply refused = refuse(client, command);
        if (refused != null) {
            counters.errorReplies++;
            call.answer(refused);
            return;
        }
        try {
            command.handler().run(call);
        } catch (RuntimeException bug) {
            log.log(
                    Level.ERROR,
                    "Closing client " + client.address() + " after an internal error in " + command.name(),
                    bug);
            client.close();
        }
    }

    private @Nullable Reply refuse(Client client, Command command) {
        boolean open = command.flags().contains("no_auth");
        if (!client.authenticated() && !open) {
            return new Reply.Error("NOAUTH Authentication required.");
        }
        if (!open
                && !users.named(client.userName())
                        .map(user -> user.mayRun(command.name()))
                        .orElse(false)) {
            context.aclLog().add("command", command.name(), client, access.nowMs());
            return new Reply.Error("NOPERM this user has no permissions to run the '" + command.name() + "' command");
        }
        if (client.onlySubscribes() && !ALLOWED_WHILE_SUBSCRIBED.contains(command.name())) {
            return Replies.error("Can't execute '" + command.name()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
        }
        return null;
    }

    /** Delivers an event to all matching subscribers. */
    public void publish(String channel, String message) {
        for (Client client : context.clients()) {
            if (client.channels().contains(channel)) {
                client.push(
                        new Reply.Push(List.of(Replies.text("message"), Replies.text(channel), Replies.text(message))));
            }
            for (String pattern : List.copyOf(client.patterns())) {
                if (Glob.matches(pattern, channel, false)) {
                    client.push(new Reply.Push(List.of(
                            Replies.text("pmessage"),
                            Replies.text(pattern),
                            Replies.text(channel),
                            Replies.text(message))));
                }
            }
        }
    }

    /** Returns the output of {@code INFO everything}. */
    public String info() {
        return server.wholeInfo();
    }

    /**
     * Loads the configured users: requirepass, then the user lines or the ACL file. Call before {@link #open}.
     *
     * @return an error message, or empty on success
     */
    public Optional<String> loadUsers(SentinelConfig config) {
        config.requirepass().ifPresent(users::requirePassword);
        if (config.aclFile().isPresent()) {
            return config.users().isEmpty()
                    ? AclFamily.readFile(config.aclFile().get(), users)
                    : Optional.of("The configuration has both 'user' lines and an 'aclfile' directive."
                            + " Define the users in only one of the two places.");
        }
        List<List<String>> included = new ArrayList<>();
        if (config.included().contains("requirepass")) {
            config.requirepass()
                    .ifPresent(password ->
                            included.add(List.of(AclUsers.DEFAULT, "on", "~*", "&*", "+@all", ">" + password)));
        }
        included.addAll(config.includedUsers());
        return users.noteIncluded(included).or(() -> users.declare(config.users()));
    }

    /** Executes a console command with a temporary client, and passes the raw RESP reply to {@code answer} once. */
    public void answerConsole(NodeCommand command, Consumer<Buffer> answer) {
        ConsoleOutlet outlet = new ConsoleOutlet(answer);
        AclUser user = users.named(AclUsers.DEFAULT).orElseThrow(); // the default user always exists
        Client client = new Client(++lastClientId, outlet, user, users.defaultIsOpen(), access.nowMs());
        if (!command.password().isEmpty()) {
            String name = command.user().isEmpty() ? AclUsers.DEFAULT : command.user();
            Optional<AclUser> known = users.authenticate(ByteText.encode(name), ByteText.encode(command.password()));
            if (known.isEmpty()) {
                client.push(new Reply.Error("WRONGPASS invalid username-password pair or user is disabled."));
                return;
            }
            client.authenticateAs(known.get());
        }
        if (command.arguments().isEmpty()) {
            client.push(new Reply.Error("ERR empty command"));
        } else if (NOT_FOR_CONSOLE.contains(command.arguments().getFirst().toLowerCase(Locale.ROOT))) {
            client.push(
                    new Reply.Error("ERR this command needs a direct connection and cannot be run from the console"));
        } else {
            run(client, command.arguments());
        }
    }

    /** Delivers the first reply to the console and discards any others. */
    private static final class ConsoleOutlet implements Client.Outlet {
        private final Consumer<Buffer> reply;
        private boolean replied;

        ConsoleOutlet(Consumer<Buffer> reply) {
            this.reply = reply;
        }

        @Override
        public void write(Buffer bytes, long maxUnsentBytes) {
            if (!replied) {
                replied = true;
                reply.accept(bytes);
            }
        }

        @Override
        public void close() {
            // There is no connection to close.
        }

        @Override
        public String address() {
            return "console:0";
        }

        @Override
        public String localAddress() {
            return "console:0";
        }
    }

    private void closeIdleClients() {
        long limitMs = access.config().idleTimeoutSeconds() * 1000L;
        if (limitMs == 0) {
            return;
        }
        for (Client client : context.clients()) {
            if (client.subscriptions() == 0 && client.idleMs(access.nowMs()) > limitMs) {
                client.close();
            }
        }
    }
}
