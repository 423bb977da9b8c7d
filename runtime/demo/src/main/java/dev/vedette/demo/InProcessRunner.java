package dev.vedette.demo;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.ConsoleVerticle;
import dev.vedette.demo.DemoPlan.Kind;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.MemberKeys;
import dev.vedette.membership.Membership;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.NodeProcess;
import dev.vedette.net.NodeProcess.Program;
import dev.vedette.process.Installation;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.server.HostedSentinel;
import dev.vedette.server.HostedServer;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole deployment inside this JVM, for {@code vedette demo --in-process}. The nodes use the same
 * configuration files as separate processes would. Each has its own event loop, and all share one Hazelcast member
 * if there are sentinels or a console. Libraries log through the application's own logging.
 *
 * <p>Methods block and must not be called on an event loop. Not thread-safe.
 */
public final class InProcessRunner implements NodeRunner {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final long STOP_SECONDS = 15;

    private final DemoPlan plan;
    private final ServerLog log;
    private final Map<Node, NodeProcess> nodes = new ConcurrentHashMap<>();
    private final Promise<HazelcastMember> member = Promise.promise();
    private final @Nullable Membership membership;

    /** Creates the deployment without starting any node. The plan's files must already exist. */
    InProcessRunner(DemoPlan plan) throws IOException {
        this.plan = plan;
        this.log = logOf(plan);
        boolean clustered = plan.sentinels() > 0 || plan.consolePort() != 0;
        this.membership = !clustered
                ? null
                : Membership.begin(
                        HazelcastFile.read(plan.clusterConfig()).with(MemberKeys.read(Map.of(), System.getenv())),
                        ProcessVertx.options(1),
                        "",
                        log,
                        member::complete);
    }

    /**
     * Writes the plan's files, starts all nodes and waits up to a minute until they have discovered each other.
     *
     * @throws IOException if the files cannot be written or a node cannot start; the message gives the reason
     */
    public static InProcessRunner start(DemoPlan plan) throws IOException, InterruptedException, TimeoutException {
        new DemoFiles(plan).prepare(false);
        InProcessRunner runner = new InProcessRunner(plan);
        try {
            new DemoStart(runner, plan, ReplicationMode.PLAIN, DemoStart.SILENT, START_TIMEOUT, new CountDownLatch(1))
                    .run();
            return runner;
        } catch (IOException | InterruptedException | TimeoutException | RuntimeException e) {
            runner.close();
            throw e;
        }
    }

    /** Returns the plan with the nodes' ports and directories. */
    public DemoPlan plan() {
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
        NodeProcess process = new NodeProcess(new ThreadGroup("vedette-" + node.port()));
        ServerLog nodeLog = new ServerLog(node.name());
        Function<Vertx, Program> main = switch (node.kind()) {
            case SERVER -> server(node, nodeLog, process);
            case SENTINEL -> sentinel(node, nodeLog, process);
            case CONSOLE -> _ -> console(node, nodeLog, process);
        };
        nodeLog.writeTo(node.log());
        nodes.put(node, process);
        process.start(() -> ProcessVertx.start(1, nodeLog), main);
    }

    /** Stops a node gracefully. The other nodes only see its connections close, as they would after a crash. */
    public void stop(Node node) {
        stopAll(List.of(node));
    }

    private void stopAll(List<Node> stopping) {
        List<Node> listening = stopping.stream().filter(this::isRunning).toList();
        await(stopping.stream().map(node -> terminate(nodes.remove(node))).toList());
        listening.forEach(node -> LocalPorts.awaitRelease("127.0.0.1", node.port()));
    }

    /** Returns true if the node was started and has not stopped. */
    public boolean isRunning(Node node) {
        NodeProcess process = nodes.get(node);
        return process != null && !process.hasExited();
    }

    private Function<Vertx, Program> server(Node node, ServerLog nodeLog, NodeProcess process) throws IOException {
        ServerConfig config;
        try {
            config = ServerConfig.parse(node.config(), "", node.directory(), false);
        } catch (FatalConfigException e) {
            throw new IOException(e.text(), e);
        }
        nodeLog.setLevel(config.getString("loglevel"));
        return vertx -> {
            HostedServer server = HostedServer.of(vertx, config, nodeLog, process::exit);
            process.started().onSuccess(_ -> whenJoined(process, server::joined));
            return new Program(server.start(), () -> server.shutdown(""));
        };
    }

    private Function<Vertx, Program> sentinel(Node node, ServerLog nodeLog, NodeProcess process) throws IOException {
        SentinelConfig config = SentinelConfigReader.load(node.config(), "", node.directory());
        nodeLog.setLevel(config.logLevel());
        return vertx -> {
            HostedSentinel sentinel = new HostedSentinel(vertx, config, node.config(), nodeLog, process::exit);
            process.started().onSuccess(_ -> whenJoined(process, sentinel::joined));
            return new Program(sentinel.start(), sentinel::shutdown);
        };
    }

    /** The console runs on the Hazelcast member's Vert.x instance. */
    private Program console(Node node, ServerLog nodeLog, NodeProcess process) {
        nodeLog.setRole('W');
        ConsoleVerticle console = new ConsoleVerticle(new ConsoleOptions().withPort(node.port()), nodeLog);
        Promise<String> deployed = Promise.promise();
        whenJoined(process, joined -> joined.vertx().deployVerticle(console).onComplete(deployed));
        Future<String> id = deployed.future();
        return new Program(
                id,
                () -> id.succeeded()
                        ? member.future().result().vertx().undeploy(id.result())
                        : Future.succeededFuture());
    }

    /** Passes the Hazelcast member to a node, unless the node has stopped by the time that the member has joined. */
    private void whenJoined(NodeProcess process, Consumer<HazelcastMember> use) {
        if (membership == null) {
            return; // A promise that never completes would retain the node after it stops.
        }
        member.future().onSuccess(joined -> {
            if (nodes.containsValue(process) && !process.hasExited()) {
                use.accept(joined);
            }
        });
    }

    /** Returns the log for messages that belong to no single node. */
    static ServerLog logOf(DemoPlan plan) {
        ServerLog demoLog = new ServerLog("demo");
        demoLog.writeTo(plan.directory().resolve("log"));
        return demoLog;
    }

    @Override
    public Optional<String> end(Node node) {
        NodeProcess process = nodes.get(node);
        if (process == null || !process.hasExited()) {
            return Optional.empty();
        }
        Throwable failure = process.started().cause();
        return Optional.of(
                failure == null
                        ? "The " + node + " exited with status " + process.exitStatus() + "."
                        : "The " + node + " cannot start: " + failure.getMessage() + "\nIts log is " + node.log());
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
        return ProcessRunner.startCommand(Installation.home(), plan, node);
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

    private static Future<Void> terminate(@Nullable NodeProcess process) {
        if (process == null || process.hasExited()) {
            return Future.succeededFuture();
        }
        return process.shutdown().onComplete(_ -> process.exit(0)).eventually(process::closed);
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
