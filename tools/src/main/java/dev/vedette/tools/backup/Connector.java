package dev.vedette.tools.backup;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.client.ReplyLimits;
import dev.vedette.client.SentinelLookup;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.host.ToolProcess;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
    private static final ReplyLimits LIMITS = new ReplyLimits(ReplyLimits.DEFAULT.bulkBytes(), 4_000_000);
    /** A sentinel replies at once, so an unresponsive one is skipped sooner than the timeout allows. */
    private static final int SENTINEL_MILLIS_MAX = 10_000;

    private final ConnectionOptions options;
    private final @Nullable Encryption encryption;
    private final Set<RawConnection> streams = ConcurrentHashMap.newKeySet();

    // Created on first use, because a backup needs neither.
    private @Nullable Vertx vertx;
    private @Nullable Client client;

    /** Creates a connector for {@link #open(Endpoint)}. It leaves the process's log as it is. */
    public Connector(CredentialOptions access) throws ToolException {
        this(ConnectionOptions.of("127.0.0.1", access), false);
    }

    public Connector(ConnectionOptions options) throws ToolException {
        this(options, true);
    }

    public Connector(ConnectionOptions options, boolean ownsLog) throws ToolException {
        options.validate();
        if (ownsLog) {
            logOnlyWarnings();
        }
        this.options = options;
        this.encryption = options.access.encryption();
    }

    /** Installs a process log that drops the libraries' informational lines, and returns it. */
    public static System.Logger logOnlyWarnings() {
        return ToolProcess.get().installLog("backup", "warning");
    }

    public CredentialOptions access() {
        return options.access;
    }

    /** Connects and authenticates. The exception's message starts with the address. Thread-safe. */
    public BlockingConnection open(Endpoint server) throws IOException, ToolException {
        return open(server, Long.MAX_VALUE);
    }

    /** Like {@link #open(Endpoint)}, with an upper bound on the configured timeout. */
    public BlockingConnection open(Endpoint server, long timeoutMillisMax) throws IOException, ToolException {
        return BlockingConnection.open(
                client(), server, options.access.serverLogin(), Math.min(timeoutMillis(), timeoutMillisMax));
    }

    /** Like {@link #open(Endpoint)}, for PSYNC and SYNC, whose transfer and stream are not replies. */
    public RawConnection openForSync(Endpoint server) throws IOException, ToolException {
        Login login = options.access.serverLogin();
        try {
            RawConnection stream = connectRaw(server);
            streams.removeIf(earlier -> !earlier.channel().isOpen());
            streams.add(stream);
            stream.setTimeout(Duration.ofMillis(timeoutMillis()));
            stream.limitReplies(LIMITS.lineBytes());
            stream.login(login.user(), login.password());
            return stream;
        } catch (IOException failure) {
            throw new IOException(server + ": " + failure.getMessage(), failure);
        }
    }

    private RawConnection connectRaw(Endpoint server) throws IOException {
        Duration timeout = Duration.ofMillis(Math.min(timeoutMillis(), CONNECT_MILLIS));
        RawConnection.Tls tls = encryption == null ? null : BlockingTls.of(encryption)::handshake;
        try {
            return switch (server) {
                case Endpoint.Unix unix -> RawConnection.unix(unix.path(), timeout);
                case Endpoint.Tcp tcp -> RawConnection.open(tcp.host(), tcp.port(), tls, timeout);
            };
        } catch (SocketTimeoutException late) {
            throw new IOException("timed out", late);
        }
    }

    /** Waits between two polls. Throws {@link CancellationException} if the thread is interrupted, and keeps its flag. */
    public void pause(long millis) {
        CountDownLatch elapsed = new CountDownLatch(1);
        vertx().timer(millis).onComplete(_ -> elapsed.countDown());
        try {
            elapsed.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    /** Connects to the selected server, or to the master that the sentinels report. */
    public BlockingConnection open() throws ToolException {
        String name = options.masterName;
        if (name != null) {
            Login login = options.access.serverLogin();
            return querySentinels(
                    name, sentinel -> SentinelLookup.openMaster(client(), sentinel, name, login, timeoutMillis()));
        }
        try {
            return open(options.endpoint());
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect", failure);
        }
    }

    /** Like {@link #open()}, for PSYNC and SYNC. */
    RawConnection openForSync() throws ToolException {
        Endpoint server = options.endpoint();
        if (options.masterName != null) {
            try (BlockingConnection master = open()) {
                server = master.endpoint();
            }
        }
        try {
            return openForSync(server);
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect", failure);
        }
    }

    /** Returns a watch for a snapshot from this server. Thread-safe. */
    public SaveWatch saveWatch(Endpoint server, PrintWriter out) {
        return new SaveWatch(() -> openForSync(server), options.access.timeoutSeconds, out);
    }

    /** Returns a watch for a snapshot from the selected server. */
    SaveWatch saveWatch(PrintWriter out) {
        return new SaveWatch(this::openForSync, options.access.timeoutSeconds, out);
    }

    /** Returns the fields of each replica that a sentinel knows, or nothing if the master is not selected through sentinels. */
    public List<Reply> monitoredReplicas() throws ToolException {
        String name = options.masterName;
        return name == null ? List.of() : querySentinels(name, sentinel -> replicas(sentinel, name));
    }

    @FunctionalInterface
    private interface SentinelQuery<T> {
        T run(BlockingConnection sentinel) throws IOException;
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
            try (BlockingConnection connection = BlockingConnection.open(
                    client(),
                    Endpoint.of(
                            address.group(1).replaceAll("[\\[\\]]", ""),
                            address.group(2) == null ? DEFAULT_SENTINEL_PORT : Integer.parseInt(address.group(2))),
                    sentinelLogin,
                    Math.min(timeoutMillis(), SENTINEL_MILLIS_MAX))) {
                return query.run(connection);
            } catch (IOException failure) {
                failures.add(failure.getMessage());
            }
        }
        throw ToolException.failed("cannot find the master '" + name + "': " + String.join("; ", failures));
    }

    private static List<Reply> replicas(BlockingConnection sentinel, String name) throws IOException {
        try {
            return sentinel.call("SENTINEL", "REPLICAS", name).elements();
        } catch (IOException failure) {
            throw new IOException(sentinel.address() + ": " + failure.getMessage(), failure);
        }
    }

    private long timeoutMillis() {
        return TimeUnit.SECONDS.toMillis(options.access.timeoutSeconds);
    }

    private synchronized Vertx vertx() {
        if (vertx == null) {
            vertx = Vertx.vertx(ToolProcess.get().vertxOptions());
        }
        return vertx;
    }

    private synchronized Client client() {
        if (client == null) {
            client = new Client(
                    vertx(),
                    ClientOptions.connectingWithin(CONNECT_MILLIS)
                            .withEncryption(() -> encryption)
                            .withLimits(LIMITS));
        }
        return client;
    }

    /** Closes all connections. */
    @Override
    public synchronized void close() {
        streams.forEach(RawConnection::close);
        if (vertx != null) {
            // An exiting JVM waits for event loops that are still polling.
            vertx.close()
                    .otherwiseEmpty()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                    .join();
        }
    }
}
