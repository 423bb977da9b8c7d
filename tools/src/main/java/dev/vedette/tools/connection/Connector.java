package dev.vedette.tools.connection;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.client.ReplyLimits;
import dev.vedette.client.ShardedGroups;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ToolProcess;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens an authenticated connection to the server that the options select, directly or through Sentinel. */
public final class Connector implements AutoCloseable {

    private static final int CONNECT_MILLIS = 10_000;
    private static final int SIGN_MILLIS = 3000;
    private static final ReplyLimits LIMITS = new ReplyLimits(ReplyLimits.DEFAULT.bulkBytes(), 4_000_000);
    /** A sentinel replies at once, so an unresponsive one is skipped sooner than the timeout allows. */
    private static final int SENTINEL_MILLIS_MAX = 10_000;

    private final ConnectionOptions options;
    private final Transport transport;
    private final Set<RawConnection> streams = ConcurrentHashMap.newKeySet();
    private final Map<Endpoint, ReadBudget> budgets = new ConcurrentHashMap<>();

    // Created on first use, because a backup needs neither.
    private @Nullable Vertx vertx;
    private @Nullable Client client;

    /** Creates a connector for {@link #open(Endpoint)}. It leaves the process's log as it is. */
    public Connector(CredentialOptions access) throws ToolException {
        this(new ConnectionOptions(access), false);
    }

    /** The options must have been resolved. */
    public Connector(ConnectionOptions options, boolean ownsLog) throws ToolException {
        options.access.validate();
        if (ownsLog) {
            logOnlyWarnings();
        }
        this.options = options;
        this.transport = Transport.of(options.access);
    }

    /** Installs a process log that drops the libraries' informational lines, and returns it. */
    public static System.Logger logOnlyWarnings() {
        return ToolProcess.get().installLog("backup", "warning");
    }

    public CredentialOptions access() {
        return options.access;
    }

    /** Connects and authenticates. Thread-safe. */
    public BlockingConnection open(Endpoint server) throws ToolException {
        return open(server, Long.MAX_VALUE);
    }

    /** Like {@link #open(Endpoint)}, with an upper bound on the configured timeout. */
    public BlockingConnection open(Endpoint server, long timeoutMillisMax) throws ToolException {
        return open(server, options.access.serverLogin(), timeoutMillisMax);
    }

    /** Connects to the first of these sentinels that accepts. */
    public BlockingConnection openSentinel(List<Endpoint> sentinels) throws ToolException {
        Login own = options.ownSentinelLogin();
        Login servers = options.access.serverLogin();
        return openAny(sentinels, own.equals(Login.NONE) ? servers : options.sentinelLogin(servers));
    }

    /** Returns the first of these servers that accepts a connection. A single one is not tried. */
    public Endpoint reachable(List<Endpoint> servers) throws ToolException {
        if (servers.size() == 1) {
            return servers.getFirst();
        }
        try (BlockingConnection connection = openAny(servers, options.access.serverLogin())) {
            return connection.endpoint();
        }
    }

    private BlockingConnection openAny(List<Endpoint> servers, Login login) throws ToolException {
        try {
            return open(servers.getFirst(), login, Long.MAX_VALUE);
        } catch (ToolException first) {
            if (servers.size() == 1) {
                throw first;
            }
            try {
                return openAny(servers.subList(1, servers.size()), login);
            } catch (ToolException rest) {
                throw rest.withMessage(first.getMessage() + "; " + rest.getMessage());
            }
        }
    }

    private BlockingConnection open(Endpoint server, Login login, long timeoutMillisMax) throws ToolException {
        try {
            return BlockingConnection.open(client(), server, login, Math.min(timeoutMillis(), timeoutMillisMax));
        } catch (IOException failure) {
            String message = "cannot connect to " + failure.getMessage();
            throw failure.getCause() instanceof ExecutionException wrapper
                            && wrapper.getCause() instanceof Login.RejectedException rejected
                    ? loginFailure(message, rejected)
                    : ToolException.failed(message);
        }
    }

    /** Like {@link #open(Endpoint)}, for PSYNC and SYNC, whose transfer and stream are not replies. */
    public RawConnection openForSync(Endpoint server) throws ToolException {
        return openRaw(server, Long.MAX_VALUE);
    }

    RawConnection openRaw(Endpoint server, long timeoutMillisMax) throws ToolException {
        Login login = options.access.serverLogin();
        long timeoutMillis = Math.min(timeoutMillis(), timeoutMillisMax);
        try {
            RawConnection stream = connectRaw(server, Duration.ofMillis(Math.min(timeoutMillis, CONNECT_MILLIS)));
            streams.removeIf(earlier -> !earlier.channel().isOpen());
            streams.add(stream);
            stream.setTimeout(Duration.ofMillis(timeoutMillis));
            stream.limitReplies(LIMITS.lineBytes());
            stream.login(login.user(), login.password());
            return stream;
        } catch (RawConnection.LoginException rejected) {
            throw loginFailure("cannot connect to " + server + ": " + login.explain(rejected.getMessage()), rejected);
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect to " + server + ": " + failure.getMessage());
        }
    }

    /** Returns the advice to append if this server closes connections without a reply. */
    String explainEarlyEnd(Endpoint server) {
        return transport.encryption() == null && server instanceof Endpoint.Tcp
                ? transport.flag().missing()
                : " (check the port and the TLS options)";
    }

    /** A server with too many clients also replies to AUTH with an error. */
    private static ToolException loginFailure(String message, IOException rejection) {
        return ErrorKind.mayPass(String.valueOf(rejection.getMessage()))
                ? ToolException.failed(message)
                : ToolException.permanent(message);
    }

    /** Returns the budget for reading this server. Its evictions are counted from its first observation. Thread-safe. */
    public ReadBudget budget(Endpoint server) {
        return budgets.computeIfAbsent(server, _ -> new ReadBudget(this, server));
    }

    /** Queries the servers that were read, and returns a sentence for each that has evicted keys meanwhile, or may have. */
    public List<String> evictions() {
        return budgets.values().stream()
                .flatMap(budget -> budget.describeEvictions().stream())
                .sorted()
                .toList();
    }

    /** Prints the {@link #evictions} as warnings. A command calls this after a failure too. */
    public void reportEvictions(PrintWriter out) {
        evictions().forEach(sentence -> out.println("Warning: " + sentence));
    }

    private RawConnection connectRaw(Endpoint server, Duration timeout) throws IOException {
        try {
            return transport.open(server, timeout);
        } catch (IOException failure) {
            throw failure instanceof SocketTimeoutException ? new IOException("timed out", failure) : failure;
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

    /** Returns the server that the master port of a sharded group names, or else this address. A failure is left to the caller's own request. */
    public Endpoint behindMasterPort(Endpoint address) {
        String reply;
        try (CliConnection connection =
                new CliConnection(address, transport, Duration.ofMillis(Math.min(timeoutMillis(), SIGN_MILLIS)))) {
            connection.login(options.access.serverLogin());
            reply = connection.call(List.of("HELLO", "2")).text();
        } catch (IOException | ToolException failure) {
            reply = failure.getMessage();
        }
        String seed = ShardedGroups.seedIn(reply);
        return seed == null ? address : SentinelLookup.endpointOf(seed);
    }

    /** Returns the selected server, or the master that the sentinels report. In a sharded group, that is any of its servers. */
    public Endpoint locate() throws ToolException {
        if (options.sentinels.isEmpty()) {
            return behindMasterPort(options.endpoint());
        }
        try (CliConnection master =
                lookup().openMaster(options.access.serverLogin(), Duration.ofMillis(timeoutMillis()))) {
            return master.endpoint();
        } catch (IOException failure) {
            throw ToolException.failed(String.valueOf(failure.getMessage()));
        }
    }

    /** Returns a watch for a snapshot from this server. Thread-safe. */
    public SaveWatch saveWatch(Endpoint server, PrintWriter out) {
        return new SaveWatch(() -> openForSync(server), options.access.timeoutSeconds, out);
    }

    /** Returns the replicas that the sentinels know, or nothing if the master is not selected through sentinels. */
    public List<SentinelEntry> monitoredReplicas() throws ToolException {
        try {
            return options.sentinels.isEmpty() ? List.of() : lookup().view().replicas();
        } catch (IOException failure) {
            throw ToolException.failed(String.valueOf(failure.getMessage()));
        }
    }

    private SentinelLookup lookup() throws ToolException {
        Duration timeout = Duration.ofMillis(Math.min(timeoutMillis(), SENTINEL_MILLIS_MAX));
        return SentinelLookup.of(options, options.access.serverLogin(), transport, timeout);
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
                            .withEncryption(transport::encryption)
                            .withTlsOption(transport.flag())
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
