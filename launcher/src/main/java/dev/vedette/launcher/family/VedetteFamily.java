package dev.vedette.launcher.family;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.ConsoleVerticle;
import dev.vedette.launcher.family.FamilyPlan.Kind;
import dev.vedette.launcher.family.FamilyPlan.Node;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.membership.ClusterFile;
import dev.vedette.launcher.membership.ClusterKeys;
import dev.vedette.launcher.membership.ClusterMember;
import dev.vedette.launcher.membership.Membership;
import dev.vedette.launcher.node.Installation;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.SentinelNode;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.net.LocalPorts;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole deployment inside this JVM, for tests and for {@code vedette demo --in-process}. The nodes use the same
 * configuration files as separate processes would. Each has its own event loop, and all share one Hazelcast member
 * if there are sentinels or a console. Libraries log through the application's own logging.
 *
 * <p>New tests should use {@code dev.vedette:vedette-embedded}, which is isolated from the application's libraries.
 *
 * <pre>{@code
 * try (VedetteFamily family = VedetteFamily.start(FamilyPlan.onFreePorts(directory, 2, 3))) {
 *     // The master serves at family.master().port(), monitored by the sentinels.
 *     family.stop(family.master());
 *     // After the failover, family.master() returns another node.
 * }
 * }</pre>
 *
 * <p>Methods block and must not be called on an event loop. Not thread-safe.
 */
public final class VedetteFamily implements Family {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final long STOP_SECONDS = 15;

    private final FamilyPlan plan;
    private final NodeLog log;
    private final Map<Node, Running> nodes = new ConcurrentHashMap<>();
    private final Promise<ClusterMember> member = Promise.promise();
    private final @Nullable Membership membership;

    /** A started node. {@code shutdown} stops it and releases its event loop. */
    private static final class Running {
        final Supplier<Future<Void>> shutdown;
        volatile @Nullable String end;
        volatile boolean stopping;

        Running(Supplier<Future<Void>> shutdown) {
            this.shutdown = shutdown;
        }
    }

    /** Creates the deployment without starting any node. The plan's files must already exist. */
    VedetteFamily(FamilyPlan plan) throws IOException {
        this.plan = plan;
        this.log = logOf(plan);
        boolean clustered = plan.sentinels() > 0 || plan.consolePort() != 0;
        this.membership = !clustered
                ? null
                : Membership.begin(
                        ClusterFile.read(plan.clusterConfig()).with(ClusterKeys.read(Map.of(), System.getenv())),
                        NodeVertx.options(1),
                        "",
                        log,
                        member::complete);
    }

    /**
     * Writes the plan's files, starts all nodes and waits up to a minute until they have discovered each other.
     *
     * @throws IOException if the files cannot be written or a node cannot start; the message gives the reason
     */
    public static VedetteFamily start(FamilyPlan plan) throws IOException, InterruptedException, TimeoutException {
        new FamilyFiles(plan).prepare(false);
        VedetteFamily family = new VedetteFamily(plan);
        try {
            new FamilyStart(
                            family,
                            plan,
                            ReplicationMode.PLAIN,
                            FamilyStart.SILENT,
                            START_TIMEOUT,
                            new CountDownLatch(1))
                    .run();
            return family;
        } catch (IOException | InterruptedException | TimeoutException | RuntimeException e) {
            family.close();
            throw e;
        }
    }

    /** Returns the plan with the nodes' ports and directories. */
    public FamilyPlan plan() {
        return plan;
    }

    /**
     * Returns the current master according to the first sentinel that replies. If the plan has no sentinels, queries
     * the servers.
     *
     * @throws NoSuchElementException if no master is reported
     */
    public Node master() {
        Readiness readiness = new Readiness(plan, ReplicationMode.PLAIN);
        return plan.sentinels() == 0
                ? readiness.master().orElseThrow()
                : readiness.masterOfSentinels().orElseThrow();
    }

    /** Starts a node that is not running, without waiting for it. Clients may need to retry until it is ready. */
    @Override
    public void start(Node node) throws IOException {
        if (isRunning(node)) {
            throw new IllegalStateException(node + " is already running");
        }
        nodes.put(
                node,
                switch (node.kind()) {
                    case SERVER -> startServer(node);
                    case SENTINEL -> startSentinel(node);
                    case CONSOLE -> startConsole(node);
                });
    }

    /** Stops a node gracefully. The other nodes only see its connections close, as they would after a crash. */
    public void stop(Node node) {
        stopAll(List.of(node));
    }

    private void stopAll(List<Node> stopping) {
        List<Node> listening = stopping.stream().filter(this::isRunning).toList();
        await(stopping.stream().map(node -> end(nodes.remove(node))).toList());
        listening.forEach(node -> LocalPorts.awaitRelease("127.0.0.1", node.port()));
    }

    /** Returns true if the node was started and has not stopped. */
    public boolean isRunning(Node node) {
        Running running = nodes.get(node);
        return running != null && running.end == null;
    }

    private Running startServer(Node node) throws IOException {
        ServerConfig config;
        try {
            config = ServerConfig.parse(node.config(), "", node.directory(), false);
        } catch (FatalConfigException e) {
            throw new IOException(e.text(), e);
        }
        NodeLog nodeLog = logOf(node, config.getString("loglevel"));
        Vertx vertx = NodeVertx.start(1, nodeLog);
        ServerNode server = ServerNode.of(vertx, config, nodeLog, status -> ended(node, status, vertx));
        Running running = new Running(() -> thenClose(server.shutdown(""), vertx));
        server.start()
                .onSuccess(serves -> whenJoined(running, server::joined))
                .onFailure(cause -> running.end = failed(node, cause));
        return running;
    }

    private Running startSentinel(Node node) throws IOException {
        SentinelConfig config =
                switch (SentinelConfigReader.read(new ConfigFile(node.config()).read(), "", node.directory())) {
                    case SentinelConfigReader.Outcome.Read read -> read.config();
                    case SentinelConfigReader.Outcome.Refused refused ->
                        throw new IOException(refused.error().message());
                };
        NodeLog nodeLog = logOf(node, config.logLevel());
        Vertx vertx = NodeVertx.start(1, nodeLog);
        SentinelNode sentinel =
                new SentinelNode(vertx, config, node.config(), nodeLog, status -> ended(node, status, vertx));
        Running running = new Running(() -> thenClose(sentinel.shutdown(), vertx));
        sentinel.start()
                .onSuccess(watches -> whenJoined(running, sentinel::joined))
                .onFailure(cause -> running.end = failed(node, cause));
        return running;
    }

    /** Passes the Hazelcast member to a node, unless the node has stopped by the time that the member has joined. */
    private void whenJoined(Running running, Consumer<ClusterMember> use) {
        if (membership == null) {
            return; // A promise that never completes would retain the node after it stops.
        }
        member.future().onSuccess(joined -> {
            if (!running.stopping && running.end == null) {
                use.accept(joined);
            }
        });
    }

    /** Closes Vert.x after the shutdown. {@code eventually} would deliver its result on the closed event loop. */
    private static Future<Void> thenClose(Future<Void> shutdown, Vertx vertx) {
        Promise<Void> closed = Promise.promise();
        shutdown.onComplete(stopped -> vertx.close().onComplete(done -> closed.handle(stopped)));
        return closed.future();
    }

    private Running startConsole(Node node) {
        NodeLog nodeLog = logOf(node, "notice");
        nodeLog.setRole('W');
        Promise<Supplier<Future<Void>>> undeploy = Promise.promise();
        Running running = new Running(() ->
                undeploy.future().isComplete() ? undeploy.future().result().get() : Future.succeededFuture());
        whenJoined(running, joined -> {
            Vertx vertx = joined.vertx();
            vertx.deployVerticle(new ConsoleVerticle(new ConsoleOptions().withPort(node.port()), nodeLog))
                    .onSuccess(id -> undeploy.complete(() -> vertx.undeploy(id)))
                    .onFailure(cause -> running.end = failed(node, cause));
        });
        return running;
    }

    /** Returns the log for messages that belong to no single node. */
    static NodeLog logOf(FamilyPlan plan) {
        NodeLog familyLog = new NodeLog("family");
        familyLog.writeTo(plan.directory().resolve("log"));
        return familyLog;
    }

    private static NodeLog logOf(Node node, String level) {
        NodeLog nodeLog = new NodeLog(node.name());
        nodeLog.setLevel(level);
        nodeLog.writeTo(node.log());
        return nodeLog;
    }

    private static String failed(Node node, Throwable cause) {
        return "The " + node + " cannot start: " + cause.getMessage() + "\nIts log is " + node.log();
    }

    private void ended(Node node, int status, Vertx vertx) {
        Running running = nodes.get(node);
        if (running != null) {
            running.end = "The " + node + " exited with status " + status + ".";
        }
        vertx.close();
    }

    @Override
    public Optional<String> end(Node node) {
        Running running = nodes.get(node);
        return running == null ? Optional.empty() : Optional.ofNullable(running.end);
    }

    @Override
    public String whereabouts(Node node) {
        return node.kind() == Kind.CONSOLE ? "http://localhost:" + node.port() + "/" : "log " + node.log();
    }

    @Override
    public String killCommand(Node node) {
        return ClientProgram.command() + " -p " + node.port() + " shutdown nosave";
    }

    @Override
    public String startCommand(Node node) {
        return ProcessFamily.startCommand(Installation.home(), plan, node);
    }

    /** Stops all nodes gracefully. Sentinels stop first, so that they do not start a failover. */
    @Override
    public void close() {
        for (List<Node> kind : List.of(plan.sentinelNodes(), plan.consoles(), plan.servers())) {
            stopAll(kind);
        }
        if (membership != null) {
            await(List.of(membership.end()));
        }
    }

    private static Future<Void> end(@Nullable Running running) {
        if (running == null || running.end != null) {
            return Future.succeededFuture();
        }
        running.stopping = true;
        return running.shutdown.get();
    }

    private void await(List<Future<Void>> ends) {
        try {
            Future.join(ends).toCompletionStage().toCompletableFuture().get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.log(Level.WARNING, "A node did not stop cleanly", e);
        }
    }
}
