package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Kind;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.net.ToolVariables;
import dev.vedette.training.aot.BackgroundBuild;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Runs each node as a separate process, started with the same command that an operator would use. */
final class ProcessRunner implements NodeRunner {

    private static final long STOP_SECONDS = 15;
    private static final int LAST_LINES = 12;
    private static final String JAVA_OPTIONS = "VEDETTE_JAVA_OPTS";
    /** Limits each server's heap. By default, each would claim most of the host's memory. */
    private static final String SMALL_HEAP = "-Xms16m -Xmx1g";

    private static final Path OWN_SESSION = Path.of("/usr/bin/setsid");

    private final DemoPlan plan;
    private final Path home;
    private final BiConsumer<NodeRunner, Node> ended;
    private final Map<Node, Process> processes = new LinkedHashMap<>();
    private volatile boolean closing;

    /**
     * Creates the deployment without starting any node.
     *
     * @param home the directory that contains bin/
     * @param ended called on another thread if a process exits before {@link #close}
     */
    ProcessRunner(DemoPlan plan, Path home, BiConsumer<NodeRunner, Node> ended) {
        this.plan = plan;
        this.home = home;
        this.ended = ended;
    }

    @Override
    public void start(Node node) throws IOException {
        List<String> command = new ArrayList<>(command(home, plan, node));
        if (Files.isExecutable(OWN_SESSION)) {
            // Use a new session, so that Ctrl-C does not reach the nodes directly and they can be stopped in order.
            command.addFirst(OWN_SESSION.toString());
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output(node).toFile());
        ToolVariables.ALL.forEach(builder.environment()::remove);
        // The demo builds the AOT caches itself, after all nodes have started.
        builder.environment().put(BackgroundBuild.SUPPRESS_VARIABLE, "1");
        if (node.kind() == Kind.SERVER) {
            builder.environment().putIfAbsent(JAVA_OPTIONS, SMALL_HEAP);
        }
        Process process = builder.start();
        processes.put(node, process);
        process.onExit().thenAccept(gone -> {
            if (!closing) {
                ended.accept(this, node);
            }
        });
    }

    private static List<String> command(Path home, DemoPlan plan, Node node) {
        String program = home.resolve("bin")
                .resolve(
                        switch (node.kind()) {
                            case SERVER -> "vedette-server";
                            case SENTINEL -> "vedette-sentinel";
                            case CONSOLE -> "vedette-console";
                        })
                .toString();
        String cluster = plan.clusterConfig().toString();
        return node.kind() == Kind.CONSOLE
                ? List.of(
                        program,
                        "--port",
                        Integer.toString(node.port()),
                        "--cluster-config",
                        cluster,
                        "--dir",
                        node.directory().toString())
                : List.of(program, node.config().toString(), "--cluster-config", cluster);
    }

    /** Returns the file for a node's standard output and error. For the console, this is also its log. */
    private static Path output(Node node) {
        return node.kind() == Kind.CONSOLE ? node.log() : node.directory().resolve("out");
    }

    @Override
    public Optional<String> end(Node node) {
        Process process = processes.get(node);
        if (process == null || process.isAlive()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder("The " + node + " exited with status " + process.exitValue() + ".");
        for (Path file : List.of(node.directory().resolve("out"), node.log())) {
            try {
                List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
                lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                        .forEach(line -> text.append("\n  ").append(line));
            } catch (IOException none) {
                // The process exited before it created this file.
            }
        }
        return Optional.of(text.toString());
    }

    @Override
    public String whereabouts(Node node) {
        Process process = processes.get(node);
        return "process " + (process == null ? "-" : process.pid()) + ", log " + node.log();
    }

    @Override
    public String killCommand(Node node) {
        Process process = processes.get(node);
        return "kill -9 " + (process == null ? "" : process.pid());
    }

    @Override
    public String startCommand(Node node) {
        return startCommand(home, plan, node);
    }

    /** Like {@link #startCommand(Node)}, but also usable for in-process deployments. */
    static String startCommand(Path home, DemoPlan plan, Node node) {
        return command(home, plan, node).stream().map(ProcessRunner::shellWord).collect(Collectors.joining(" "));
    }

    private static String shellWord(String word) {
        return word.matches("[A-Za-z0-9@%+=:,./_-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    @Override
    public void close() {
        closing = true;
        stop(plan.sentinelNodes());
        stop(plan.consoles());
        stop(plan.servers());
    }

    private void stop(List<Node> nodes) {
        List<ProcessHandle> running = new ArrayList<>();
        for (Node node : nodes) {
            Process process = processes.get(node);
            if (process != null && process.isAlive()) {
                running.add(process.toHandle());
            } else {
                startedByHand(node).ifPresent(running::add);
            }
        }
        running.forEach(ProcessHandle::destroy);
        for (ProcessHandle process : running) {
            try {
                process.onExit().get(STOP_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException tooSlow) {
                process.destroyForcibly();
            }
        }
    }

    /**
     * Finds a node's process through its PID file, if the user restarted it manually or an earlier demo left it
     * running.
     */
    static Optional<ProcessHandle> startedByHand(Node node) {
        if (node.kind() == Kind.CONSOLE) {
            return Optional.empty();
        }
        try {
            long pid = Long.parseLong(Files.readString(node.pidFile()).strip());
            String commandLine = Files.readString(Path.of("/proc/" + pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            return commandLine.contains(node.config().toString()) ? ProcessHandle.of(pid) : Optional.empty();
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }
}
