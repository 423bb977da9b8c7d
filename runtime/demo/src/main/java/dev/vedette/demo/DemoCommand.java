package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.process.Installation;
import dev.vedette.process.Signals;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.topology.ClusterMap;
import dev.vedette.training.aot.BackgroundBuild;
import dev.vedette.training.aot.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code vedette demo} command.
 *
 * <p>Exit status: 0 after a normal stop, 1 if the start failed. A node that exits is reported, and the others
 * keep running.
 */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs a master, its replicas, sentinels and the web console on this machine until Ctrl-C.")
public final class DemoCommand implements Callable<Integer> {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final int SHARDS_MAX = 100;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "" + DemoPlan.DEFAULT_MASTER_PORT,
            description = "Port of the master; the replicas use the following ports. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Number of replicas of each master. Default: 2, or 1 with --shards and without --quorum")
    private @Nullable Integer replicas;

    @Option(names = "--quorum", description = "Run in quorum mode, in which a failover loses no acknowledged write.")
    private boolean quorum;

    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "Run a cluster with this many masters, and without sentinels.")
    private @Nullable Integer shards;

    @Option(
            names = "--sentinel-port",
            paramLabel = "PORT",
            defaultValue = "" + DemoPlan.DEFAULT_SENTINEL_PORT,
            description = "Port of the first sentinel; the others use the following ports. Default: ${DEFAULT-VALUE}")
    private int sentinelPort;

    @Option(
            names = "--sentinels",
            paramLabel = "N",
            description = "Number of sentinels. Default: " + DemoPlan.DEFAULT_SENTINELS)
    private @Nullable Integer sentinels;

    @Option(
            names = "--console-port",
            paramLabel = "PORT",
            defaultValue = "" + DemoPlan.DEFAULT_CONSOLE_PORT,
            description = "Port of the web console. Default: ${DEFAULT-VALUE}")
    private int consolePort;

    @Option(names = "--no-console", description = "Do not start the web console.")
    private boolean noConsole;

    @Option(
            names = "--down-after",
            paramLabel = "MS",
            defaultValue = "" + DemoPlan.DEFAULT_DOWN_AFTER_MILLIS,
            description =
                    "How long the master may be unresponsive before a failover starts. Default: ${DEFAULT-VALUE} ms")
    private int downAfterMillis;

    @Option(names = "--in-process", description = "Run all nodes in a single JVM.")
    private boolean inProcess;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory for configuration, data and logs; the next demo reuses them. Default: ./demo, or a"
                            + " temporary directory if the current one is not writable; --quorum and --shards use a subdirectory of it")
    private @Nullable Path directory;

    @Option(names = "--fresh", description = "Delete the previous demo's data before starting.")
    private boolean fresh;

    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private final long beganNanos = System.nanoTime();
    private final Set<Node> reportedExits = ConcurrentHashMap.newKeySet();
    private volatile boolean ready;

    /** Instantiated by picocli. */
    public DemoCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        ReplicationMode mode = new ReplicationMode(quorum, Objects.requireNonNullElse(shards, 0));
        DemoPlan plan;
        try {
            plan = plan(mode);
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage());
            return 1;
        }
        Optional<String> taken = takenPort(plan).or(() -> takenClusterPort(plan, mode));
        if (taken.isPresent()) {
            out.println(taken.get());
            return 1;
        }
        try {
            new DemoFiles(plan, mode).prepare(fresh);
        } catch (IOException e) {
            out.println(e instanceof FileSystemException ? "Cannot write the demo's files: " + e : e.getMessage());
            return 1;
        }
        CountDownLatch stop = new CountDownLatch(1);
        Signals.handle(signal -> stop.countDown(), "INT", "TERM", "HUP");
        if (inProcess || mode.isCluster()) {
            ProcessLog.install(InProcessRunner.logOf(plan));
        }
        try (NodeRunner runner = inProcess
                        ? new InProcessRunner(plan)
                        : new ProcessRunner(plan, Installation.home(), this::ended);
                BackgroundBuild caches = new BackgroundBuild()) {
            DemoStart start = new DemoStart(runner, plan, mode, new Progress(runner), START_TIMEOUT, stop);
            if (start.run()) {
                new Guide(runner, plan, mode, out).show(secondsSinceStart());
                ready = true;
                plan.nodes().stream()
                        .filter(node -> runner.end(node).isPresent())
                        .forEach(node -> ended(runner, node));
                caches.start(Installation.home(), usedCaches(plan));
                stop.await();
            }
            out.println();
            out.println("Stopping...");
        } catch (IOException | TimeoutException e) {
            out.println("failed");
            out.println(e.getMessage());
            return 1;
        }
        out.println("All stopped. Configuration, data and logs are in " + plan.directory());
        return 0;
    }

    /** Throws an IllegalArgumentException if an option is out of range or contradicts another. */
    private DemoPlan plan(ReplicationMode mode) {
        require(
                shards == null || (shards >= 1 && shards <= SHARDS_MAX),
                "The number of shards must be 1 to " + SHARDS_MAX + ", but is " + shards + ".");
        int perMaster =
                Objects.requireNonNullElse(replicas, mode.isCluster() && !quorum ? 1 : DemoPlan.DEFAULT_REPLICAS);
        int sentinelCount = Objects.requireNonNullElse(sentinels, mode.isCluster() ? 0 : DemoPlan.DEFAULT_SENTINELS);
        DemoPlan group = new DemoPlan(
                chosenDirectory(mode),
                port,
                perMaster,
                sentinelPort,
                sentinelCount,
                noConsole ? 0 : consolePort,
                downAfterMillis);
        int servers = Math.max(1, mode.shards()) * (perMaster + 1);
        require(!quorum || perMaster > 0, "--quorum needs at least one replica.");
        require(
                !quorum || (mode.isCluster() ? servers : sentinelCount) >= ClusterMap.MIN_VOTERS,
                "--quorum needs at least three sentinels, or three servers with --shards.");
        if (!mode.isCluster()) {
            return group;
        }
        require(sentinelCount == 0, "A cluster fails over without sentinels; use either --shards or --sentinels.");
        int portMax = PORT_MAX - ReplicationMode.CLUSTER_PORT_OFFSET - servers + 1;
        require(
                port <= portMax,
                "--port must be at most " + portMax + ", because each server's cluster port is 10000 higher.");
        return new DemoPlan(
                group.directory(), port, servers - 1, sentinelPort, 0, group.consolePort(), downAfterMillis);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    private List<Kind> usedCaches(DemoPlan plan) {
        List<Kind> kinds = new ArrayList<>(List.of(Kind.CLUSTERED_SERVER));
        if (!inProcess && plan.sentinels() > 0) {
            kinds.add(Kind.CLUSTERED_SENTINEL);
        }
        if (!inProcess && plan.consolePort() > 0) {
            kinds.add(Kind.CONSOLE);
        }
        return kinds;
    }

    private double secondsSinceStart() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    /** Prints one line per startup stage. */
    private final class Progress implements DemoStart.Listener {
        private final NodeRunner runner;
        private String lastReason = "";

        Progress(NodeRunner runner) {
            this.runner = runner;
        }

        @Override
        public void exited(Node node, String details) {
            out.printf("%n%s%n", details);
            reportExit(runner, node);
        }

        @Override
        public void begins(String stage) {
            out.printf("  %-12s ", stage + "...");
            out.flush();
        }

        @Override
        public void waiting(String reason) {
            if (!reason.equals(lastReason)) {
                lastReason = reason;
                out.printf("waiting (%s)%n  %-12s ", reason, "");
                out.flush();
            }
        }

        @Override
        public void complete() {
            out.printf("ready (%.1f s)%n", secondsSinceStart());
        }
    }

    private void ended(NodeRunner runner, Node node) {
        if (ready) { // Before that, DemoStart reports exits in more detail.
            reportExit(runner, node);
        }
    }

    private void reportExit(NodeRunner runner, Node node) {
        if (reportedExits.add(node)) {
            out.printf("%nThe %s has exited. Restart it with:%n  %s%n", node, runner.startCommand(node));
        }
    }

    private static Optional<String> takenPort(DemoPlan plan) {
        for (Node node : plan.nodes()) {
            if (DemoPlan.isTaken(node.port())) {
                return Optional.of(ProcessRunner.startedByHand(node)
                        .map(process -> "Port " + node.port() + " is in use by the " + node
                                + " from an earlier demo in this directory. Stop it first: kill " + process.pid())
                        .orElse("Port " + node.port() + ", needed for the " + node.name()
                                + ", is in use by another program. Stop that program, or choose other ports with "
                                + switch (node.kind()) {
                                    case SERVER -> "--port.";
                                    case SENTINEL -> "--sentinel-port.";
                                    case CONSOLE -> "--console-port.";
                                }));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> takenClusterPort(DemoPlan plan, ReplicationMode mode) {
        return plan.servers().stream()
                .filter(server ->
                        mode.isCluster() && DemoPlan.isTaken(server.port() + ReplicationMode.CLUSTER_PORT_OFFSET))
                .findFirst()
                .map(server -> "Port " + (server.port() + ReplicationMode.CLUSTER_PORT_OFFSET)
                        + ", the cluster port of the "
                        + server
                        + ", is in use by another program. Stop that program, or choose other ports with --port.");
    }

    private Path chosenDirectory(ReplicationMode mode) {
        if (directory != null) {
            return directory.toAbsolutePath().normalize();
        }
        Path here = Path.of("").toAbsolutePath();
        if (Files.isWritable(here)) {
            return here.resolve("demo").resolve(mode.name());
        }
        return Path.of(System.getProperty("java.io.tmpdir"), "vedette-demo", mode.name())
                .toAbsolutePath();
    }
}
