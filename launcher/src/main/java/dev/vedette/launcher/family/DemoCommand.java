package dev.vedette.launcher.family;

import dev.vedette.launcher.caches.BackgroundBuild;
import dev.vedette.launcher.caches.Kind;
import dev.vedette.launcher.family.FamilyPlan.Node;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.node.Installation;
import dev.vedette.launcher.node.Signals;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.jetbrains.annotations.ApiStatus;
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
@ApiStatus.Internal
public final class DemoCommand implements Callable<Integer> {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "" + FamilyPlan.DEFAULT_MASTER_PORT,
            description = "Port of the master; the replicas use the following ports. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "" + FamilyPlan.DEFAULT_REPLICAS,
            description = "Number of replicas. Default: ${DEFAULT-VALUE}")
    private int replicas;

    @Option(
            names = "--sentinel-port",
            paramLabel = "PORT",
            defaultValue = "" + FamilyPlan.DEFAULT_SENTINEL_PORT,
            description = "Port of the first sentinel; the others use the following ports. Default: ${DEFAULT-VALUE}")
    private int sentinelPort;

    @Option(
            names = "--sentinels",
            paramLabel = "N",
            defaultValue = "" + FamilyPlan.DEFAULT_SENTINELS,
            description = "Number of sentinels. Default: ${DEFAULT-VALUE}")
    private int sentinels;

    @Option(
            names = "--console-port",
            paramLabel = "PORT",
            defaultValue = "" + FamilyPlan.DEFAULT_CONSOLE_PORT,
            description = "Port of the web console. Default: ${DEFAULT-VALUE}")
    private int consolePort;

    @Option(names = "--no-console", description = "Do not start the web console.")
    private boolean noConsole;

    @Option(
            names = "--down-after",
            paramLabel = "MS",
            defaultValue = "" + FamilyPlan.DEFAULT_DOWN_AFTER_MILLIS,
            description =
                    "How long the master may be unresponsive before a failover starts. Default: ${DEFAULT-VALUE} ms")
    private int downAfterMillis;

    @Option(names = "--in-process", description = "Run all nodes in a single JVM.")
    private boolean inProcess;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for configuration, data and logs; the next demo reuses them. Default: ./demo, or a"
                    + " temporary directory if the current one is not writable")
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
        FamilyPlan plan;
        try {
            plan = new FamilyPlan(
                    chosenDirectory(),
                    port,
                    replicas,
                    sentinelPort,
                    sentinels,
                    noConsole ? 0 : consolePort,
                    downAfterMillis);
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage());
            return 1;
        }
        Optional<String> taken = takenPort(plan);
        if (taken.isPresent()) {
            out.println(taken.get());
            return 1;
        }
        new FamilyFiles(plan).prepare(fresh);
        CountDownLatch stop = new CountDownLatch(1);
        Signals.handle(signal -> stop.countDown(), "INT", "TERM", "HUP");
        if (inProcess) {
            ProcessLog.install(VedetteFamily.logOf(plan));
        }
        try (Family family = inProcess
                        ? new VedetteFamily(plan)
                        : new ProcessFamily(plan, Installation.home(), this::ended);
                BackgroundBuild caches = new BackgroundBuild()) {
            FamilyStart start = new FamilyStart(family, plan, new Progress(family), START_TIMEOUT, stop);
            if (start.run()) {
                new Guide(family, plan, out).show(secondsSinceStart());
                ready = true;
                plan.nodes().stream()
                        .filter(node -> family.end(node).isPresent())
                        .forEach(node -> ended(family, node));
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

    private List<Kind> usedCaches(FamilyPlan plan) {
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
    private final class Progress implements FamilyStart.Listener {
        private final Family family;

        Progress(Family family) {
            this.family = family;
        }

        @Override
        public void exited(Node node, String details) {
            out.printf("%n%s%n", details);
            reportExit(family, node);
        }

        @Override
        public void begins(String stage) {
            out.printf("  %-12s ", stage + "...");
            out.flush();
        }

        @Override
        public void complete() {
            out.printf("ready (%.1f s)%n", secondsSinceStart());
        }
    }

    private void ended(Family family, Node node) {
        if (ready) { // Before that, FamilyStart reports exits in more detail.
            reportExit(family, node);
        }
    }

    private void reportExit(Family family, Node node) {
        if (reportedExits.add(node)) {
            out.printf("%nThe %s has exited. Restart it with:%n  %s%n", node, family.startCommand(node));
        }
    }

    private static Optional<String> takenPort(FamilyPlan plan) {
        for (Node node : plan.nodes()) {
            if (FamilyPlan.isTaken(node.port())) {
                return Optional.of(ProcessFamily.startedByHand(node)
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

    private Path chosenDirectory() {
        if (directory != null) {
            return directory.toAbsolutePath().normalize();
        }
        Path here = Path.of("").toAbsolutePath();
        if (Files.isWritable(here)) {
            return here.resolve("demo");
        }
        return Path.of(System.getProperty("java.io.tmpdir"), "vedette-demo").toAbsolutePath();
    }
}
