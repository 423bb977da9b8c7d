package dev.vedette.sentinel.serve;

import dev.vedette.acl.Acl;
import dev.vedette.acl.AclCommands;
import dev.vedette.acl.AclException;
import dev.vedette.acl.Denial;
import dev.vedette.acl.Login;
import dev.vedette.acl.UserLine;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.commands.ReplyValues;
import dev.vedette.net.AcceptPause;
import dev.vedette.net.HostPort;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.VertxInternals;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.syntax.RandomId;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.PeerNames;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private final CommandTable<SentinelCommand> table;
    private final Acl acl;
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
        this.context = new ServerContext(access.config(), log);
        this.table = context.table();
        this.acl = context.acl();
        this.counters = context.counters();
        this.server = new ServerFamily(
                context,
                access,
                new ServerFamily.Facts(executable, configFile, version, RandomId.next(), access.nowMs()),
                encryption);
        table.add(List.of(
                server.commands(),
                new ConnectionFamily(context, access.config().show("availability-zone")).commands(),
                new PubSubFamily(access).commands(),
                List.of(SentinelCommand.of(new AclCommands(acl).command(), SentinelCall::client)),
                new SentinelFamily(vertx, access).commands()));
    }

    public Acl acl() {
        return acl;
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
        String host = LocalPorts.bindHost(bind);
        NetServer server = vertx.createNetServer(new NetServerOptions()
                .setAcceptBacklog(access.config().tcpBacklog())
                .setTcpNoDelay(true)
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
        // Only the prefix depends on the transport. The rest is the system's text, which may be translated.
        return "bind: " + String.valueOf(failure.getMessage()).replaceFirst("^\\w+\\(.*: ", "");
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
        KeepAlive.set(VertxInternals.channel(socket), access.config().tcpKeepaliveSeconds());
        Client client = new Client(++lastClientId, new SocketOutlet(socket, log), acl.defaultUser(), access::nowMs);
        if (with != null) {
            SocketAddress peer = socket.remoteAddress();
            Channel channel = VertxInternals.channel(socket);
            with.accept(channel).addListener(handshake -> {
                if (handshake.isSuccess()) {
                    acl.loginByCertificate(
                            client, PeerNames.of(channel, access.config().show("tls-auth-clients-user")));
                } else {
                    log.log(
                            Encryption.isAbandoned(handshake.cause()) ? Level.DEBUG : Level.WARNING,
                            "Error accepting a client connection: " + Encryption.reason(handshake.cause()) + " (addr="
                                    + peer + ")");
                    SocketOutlet.abort(socket);
                }
            });
        }
        counters.connections++;
        if (closed || context.clientCount() >= access.config().maxClients()) {
            counters.rejectedConnections++;
            client.push(new Reply.Error("ERR max number of clients reached"));
            client.close();
            return;
        }
        if (access.config().protectedMode() && !acl.defaultUser().requiresLogin() && !isLoopback(socket)) {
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
        EndOfInput.deliverTo(socket);
        socket.handler(bytes -> {
            if (bytes.length() == 0) {
                client.closeAfterAnswers();
                return;
            }
            counters.bytesIn += bytes.length();
            client.beginBatch();
            try {
                decoder.feed(bytes);
                request.bytes += bytes.length();
                while (!client.closing()) {
                    decoder.authenticationMissing(!client.isAuthenticated());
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
        return socket.remoteAddress().hostAddress() == null
                || HostPort.of(socket.remoteAddress()).isLoopback();
    }

    private void run(Client client, List<String> words) {
        counters.commands++;
        SentinelCall call = SentinelCall.by(client, words);
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        if (name.equals("quit")) {
            call.answer(ReplyValues.OK);
            client.closeAfterAnswers();
            return;
        }
        Args args = call.args();
        SentinelCommand command = table.resolve(args);
        if (command == null) {
            SentinelCommand container = table.find(args);
            reject(call, container == null ? Errors.unknownCommand(args) : Errors.unknownSubcommand(args, container));
            return;
        }
        client.recordCommand(command.fullName(), access.nowMs());
        Consumer<SentinelCall> handler = command.handler();
        if (handler == null || !command.takes(args.count())) {
            reject(call, Errors.arity(command.fullName()));
            return;
        }
        String refusal = refusal(client, command, args);
        if (refusal != null) {
            reject(call, refusal);
            return;
        }
        try {
            handler.accept(call);
        } catch (RuntimeException bug) {
            log.log(Level.ERROR, "Closing client " + client.address() + " after an internal error in " + command, bug);
            client.close();
        }
    }

    private void reject(SentinelCall call, String error) {
        counters.errorReplies++;
        call.answer(ReplyValues.errorWithCode(error));
    }

    private @Nullable String refusal(Client client, SentinelCommand command, Args args) {
        if (!client.isAuthenticated() && !command.has(CommandFlag.NO_AUTH)) {
            return Errors.NOAUTH;
        }
        Denial denial = client.user().check(command, args, client.database());
        if (denial != null) {
            return acl.deny(client, denial, Denial.Origin.CLIENT);
        }
        if (client.onlySubscribes() && !ALLOWED_WHILE_SUBSCRIBED.contains(command.fullName())) {
            return "ERR Can't execute '" + command.fullName()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
        }
        return null;
    }

    /** Delivers an event to all matching subscribers. */
    public void publish(String channel, String message) {
        for (Client client : context.clients()) {
            if (client.channels().contains(channel)) {
                client.push(new Reply.Push(
                        List.of(ReplyValues.text("message"), ReplyValues.text(channel), ReplyValues.text(message))));
            }
            for (String pattern : List.copyOf(client.patterns())) {
                if (Glob.matches(pattern, channel, false)) {
                    client.push(new Reply.Push(List.of(
                            ReplyValues.text("pmessage"),
                            ReplyValues.text(pattern),
                            ReplyValues.text(channel),
                            ReplyValues.text(message))));
                }
            }
        }
    }

    /** Returns the sections of INFO that describe the monitored masters. A server's INFO has none of their fields. */
    public String mastersInfo() {
        return server.info(Set.of("sentinel", "masters"));
    }

    /** Returns the output of {@code INFO everything}. */
    public String info() {
        return server.wholeInfo();
    }

    /**
     * Applies rename-command and loads the configured users. Call before {@link #open}.
     *
     * @return an error message, or empty on success
     */
    public Optional<String> configure(SentinelConfig config) {
        // Disable commands first, because another command may take over the name. Ignore the store's commands.
        for (Map.Entry<String, String> rename : config.renamedCommands().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .toList()) {
            String refusal =
                    table.declared(rename.getKey()) == null ? null : table.rename(rename.getKey(), rename.getValue());
            if (refusal != null) {
                return Optional.of("rename-command " + rename.getKey() + ": " + refusal);
            }
        }
        List<UserLine> lines = new ArrayList<>();
        config.includedUsers().forEach(words -> lines.add(new UserLine(words, true)));
        config.users().stream()
                .filter(words -> !config.includedUsers().contains(words))
                .forEach(words -> lines.add(new UserLine(words, false)));
        try {
            acl.load(lines, config.included().contains("requirepass"));
            return acl.manage(access.host().users()).stream().findFirst();
        } catch (AclException invalid) {
            return Optional.of(invalid.text());
        }
    }

    /** Executes a console command with a temporary client, and passes the raw RESP reply to {@code answer} once. */
    public void answerConsole(NodeCommand command, Consumer<Buffer> answer) {
        ConsoleOutlet outlet = new ConsoleOutlet(answer);
        Client client = new Client(++lastClientId, outlet, acl.defaultUser(), access::nowMs);
        String name = command.user().isEmpty() ? Acl.DEFAULT : ByteText.encode(command.user());
        if (!command.password().isEmpty()
                && !acl.login(client, "auth", name, command.password().getBytes(StandardCharsets.UTF_8))) {
            client.push(new Reply.Error(Login.WRONG_PASSWORD));
            return;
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
