package dev.vedette.tools.backup;

import dev.vedette.net.HostNames;
import dev.vedette.tools.backup.CredentialOptions.Login;
import dev.vedette.tools.host.ToolProcess;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens an authenticated connection to the server that the options select, directly or through Sentinel. */
public final class Connector implements AutoCloseable {

    static final int DEFAULT_PORT = 6379;
    private static final int DEFAULT_SENTINEL_PORT = 26379;
    /** Matches HOST or [IPv6] as group 1, and the optional port as group 2. */
    public static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+)(?::(\\d{1,5}))?");

    private static final int CONNECT_MILLIS = 10_000;
    /** A sentinel replies at once, so an unresponsive one is skipped sooner than the timeout allows. */
    private static final int SENTINEL_SECONDS_MAX = 10;

    private final ConnectionOptions options;
    private final @Nullable Encryption encryption;
    private final Vertx vertx;
    private final Context context;
    private final NetClient client;

    /** Creates a connector for {@link #open(String, int)}. It leaves the process's log as it is. */
    public Connector(CredentialOptions access) throws ToolException {
        this(ConnectionOptions.of("127.0.0.1", access), false);
    }

    Connector(ConnectionOptions options) throws ToolException {
        this(options, true);
    }

    private Connector(ConnectionOptions options, boolean ownsLog) throws ToolException {
        if (ownsLog) {
            logOnlyWarnings();
        }
        this.options = options;
        this.encryption = options.access.encryption();
        this.vertx = Vertx.vertx(ToolProcess.get().vertxOptions());
        this.context = vertx.getOrCreateContext();
        this.client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_MILLIS));
    }

    /** Installs a process log that drops the libraries' informational lines, and returns it. */
    public static System.Logger logOnlyWarnings() {
        return ToolProcess.get().installLog("backup", "warning");
    }

    /** Connects and authenticates. The exception's message starts with the address. Thread-safe. */
    public ServerConnection open(String host, int port) throws IOException, ToolException {
        return open(host, port, options.access.serverLogin(), options.access.timeoutSeconds);
    }

    /** Returns a future that completes after the delay. */
    public Future<Void> timer(long delayMillis) {
        return vertx.timer(delayMillis);
    }

    ServerConnection open() throws ToolException {
        Login login = options.access.serverLogin();
        String masterName = options.masterName;
        if (masterName != null) {
            return querySentinels(masterName, sentinel -> openReportedMaster(sentinel, masterName, login));
        }
        Path socket = options.socket;
        try {
            if (socket != null) {
                SocketAddress address = SocketAddress.domainSocketAddress(socket.toString());
                return open(socket.toString(), () -> client.connect(address), login, options.access.timeoutSeconds);
            }
            return open(
                    Objects.requireNonNullElse(options.host, "127.0.0.1"),
                    Objects.requireNonNullElse(options.port, DEFAULT_PORT),
                    login,
                    options.access.timeoutSeconds);
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect", failure);
        }
    }

    /** Returns the fields of each replica that a sentinel knows, or nothing if the master is not selected through sentinels. */
    public List<Reply> monitoredReplicas() throws ToolException {
        String name = options.masterName;
        return name == null
                ? List.of()
                : querySentinels(
                        name,
                        sentinel -> call(sentinel, "SENTINEL", "REPLICAS", name).elements());
    }

    @FunctionalInterface
    private interface SentinelQuery<T> {
        T run(ServerConnection sentinel) throws IOException;
    }

    /** Returns the result from the first sentinel on which the query succeeds. */
    private <T> T querySentinels(String name, SentinelQuery<T> query) throws ToolException {
        Login sentinelLogin = options.sentinelLogin();
        List<String> failures = new ArrayList<>();
        for (String sentinel : options.sentinels) {
            Matcher address = HOST_AND_PORT.matcher(sentinel);
            if (!address.matches()) {
                throw ToolException.usage("invalid sentinel address '" + sentinel + "': use HOST:PORT or [IPv6]:PORT");
            }
            try (ServerConnection connection = open(
                    address.group(1).replaceAll("[\\[\\]]", ""),
                    address.group(2) == null ? DEFAULT_SENTINEL_PORT : Integer.parseInt(address.group(2)),
                    sentinelLogin,
                    Math.min(options.access.timeoutSeconds, SENTINEL_SECONDS_MAX))) {
                return query.run(connection);
            } catch (IOException failure) {
                failures.add(failure.getMessage());
            }
        }
        throw ToolException.failed("cannot find the master '" + name + "': " + String.join("; ", failures));
    }

    private ServerConnection openReportedMaster(ServerConnection sentinel, String name, Login login)
            throws IOException {
        Reply reply = call(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
        if (!(reply instanceof Reply.Array(List<Reply> address))
                || address.size() != 2
                || !String.valueOf(address.get(1).text()).matches("\\d{1,5}")) {
            throw new IOException(sentinel.address() + ": "
                    + (reply instanceof Reply.Error error ? error.value() : "no master of that name is monitored"));
        }
        ServerConnection master = open(
                String.valueOf(address.get(0).text()),
                Integer.parseInt(String.valueOf(address.get(1).text())),
                login,
                options.access.timeoutSeconds);
        // A sentinel's view can be outdated. An ACL user without ROLE gets an error here, which is ignored.
        if (call(master, "ROLE") instanceof Reply.Array(List<Reply> role)
                && !role.isEmpty()
                && !"master".equals(role.getFirst().text())) {
            master.close();
            throw new IOException(sentinel.address() + ": it reports " + master.address() + ", which is not a master");
        }
        return master;
    }

    private ServerConnection open(String host, int port, Login login, int timeoutSeconds) throws IOException {
        Supplier<Future<NetSocket>> connect = () ->
                HostNames.connect(client, host, port).compose(opened -> Encryption.secure(encryption, opened, host));
        return open((host.contains(":") ? "[" + host + "]" : host) + ":" + port, connect, login, timeoutSeconds);
    }

    private ServerConnection open(String address, Supplier<Future<NetSocket>> connect, Login login, int timeoutSeconds)
            throws IOException {
        CompletableFuture<ServerConnection> opened = new CompletableFuture<>();
        context.runOnContext(start -> Future.succeededFuture()
                .compose(ready -> connect.get())
                .map(socket -> ServerConnection.over(socket, address, timeoutSeconds))
                .onComplete(opened::complete, opened::completeExceptionally));
        ServerConnection connection;
        try {
            connection = opened.orTimeout(timeoutSeconds, TimeUnit.SECONDS).join();
        } catch (CompletionException failure) {
            String reason = failure.getCause() instanceof TimeoutException ? "timed out" : Encryption.reason(failure);
            throw new IOException(address + ": " + reason, failure);
        }
        if (login.user() != null || login.password() != null) {
            String password = Objects.requireNonNullElse(login.password(), "");
            Reply reply = login.user() == null
                    ? call(connection, "AUTH", password)
                    : call(connection, "AUTH", login.user(), password);
            if (reply instanceof Reply.Error error) {
                connection.close();
                throw new IOException(address + ": authentication failed: " + error.value());
            }
        }
        return connection;
    }

    private static Reply call(ServerConnection connection, String... command) throws IOException {
        try {
            return connection.call(command);
        } catch (IOException failure) {
            throw new IOException(connection.address() + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        vertx.close();
    }
}
