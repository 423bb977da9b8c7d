package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.servers.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Starts the nodes of a plan in stages, and waits until they have discovered each other. The console starts first, so
 * that the other nodes join an existing Hazelcast cluster instead of each forming their own. The servers start next.
 * The sentinels start once the servers reply, so that they do not mark a starting master as down.
 *
 * <p>If a node exits and the listener accepts that, the others are still started. Discovery may then never complete, so
 * each stage waits only until the remaining nodes respond.
 */
final class DemoStart {

    private static final long POLL_MILLIS = 50;

    /** Receives startup progress. */
    interface Listener {
        /** Called when a stage starts. */
        void begins(String stage);

        /** Called every few seconds while a stage lasts. */
        default void waiting(String reason) {}

        /** Called when the current stage has finished. */
        void complete();

        /** Called once for each node that exits. Throws to abort the start. */
        void exited(Node node, String details) throws IOException;
    }

    /** A listener that ignores all progress and aborts the start if a node exits. */
    static final Listener SILENT = new Listener() {
        @Override
        public void begins(String stage) {}

        @Override
        public void complete() {}

        @Override
        public void exited(Node node, String details) throws IOException {
            throw new IOException(details);
        }
    };

    private final NodeRunner runner;
    private final DemoPlan plan;
    private final ReplicationMode mode;
    private final Readiness readiness;
    private final Listener listener;
    private final Duration timeout;
    private final CountDownLatch stop;
    private final Set<Node> exited = new HashSet<>();
    private final List<Node> started = new ArrayList<>();

    /**
     * Prepares a start.
     *
     * @param timeout how long to wait while no node makes progress
     * @param stop cancels the start when counted down
     */
    DemoStart(
            NodeRunner runner,
            DemoPlan plan,
            ReplicationMode mode,
            Listener listener,
            Duration timeout,
            CountDownLatch stop) {
        this.runner = runner;
        this.plan = plan;
        this.mode = mode;
        this.readiness = new Readiness(plan, mode);
        this.listener = listener;
        this.timeout = timeout;
        this.stop = stop;
    }

    /**
     * Starts all nodes and waits until they are ready.
     *
     * @return false if the start was cancelled
     * @throws IOException if a node could not be started, all have exited, or the listener aborts; the message has the details
     * @throws TimeoutException if the nodes were not ready in time; the message names the stage
     */
    boolean run() throws IOException, InterruptedException, TimeoutException {
        start(plan.consoles());
        if (plan.consolePort() != 0 && !await("cluster", () -> respond(plan.consoles()))) {
            return false;
        }
        start(plan.servers());
        if (!await("servers", () -> respond(plan.servers()))) {
            return false;
        }
        start(plan.sentinelNodes());
        return (!mode.isCluster() || awaitShards())
                && awaitDiscovery("replication", () -> readiness.masters().size() >= Math.max(1, mode.shards()))
                && (plan.sentinels() == 0 || awaitDiscovery("sentinels", readiness::sentinelsAgree))
                && (!mode.quorum() || awaitDiscovery("quorum", readiness::inSync))
                && (plan.consolePort() == 0 || awaitDiscovery("console", readiness::consoleSeesAll));
    }

    /** Creates the cluster, unless the servers still have one from an earlier run. */
    private boolean awaitShards() throws IOException, InterruptedException, TimeoutException {
        if (readiness.serversAreAlone()) {
            List<String> arguments =
                    new ArrayList<>(List.of("--replicas", Integer.toString(mode.replicasPerMaster(plan))));
            plan.servers().forEach(server -> arguments.add("127.0.0.1:" + server.port()));
            arguments.addAll(List.of("--timeout", Long.toString(timeout.toSeconds())));
            listener.begins("joining");
            ClusterCommand.create(arguments, listener::waiting);
            listener.complete();
        }
        return awaitDiscovery("shards", readiness::clusterIsUp);
    }

    private boolean respond(List<Node> nodes) {
        return nodes.stream().allMatch(node -> exited.contains(node) || readiness.responds(node));
    }

    private boolean awaitDiscovery(String stage, BooleanSupplier complete)
            throws IOException, InterruptedException, TimeoutException {
        return await(stage, () -> exited.isEmpty() ? complete.getAsBoolean() : respond(plan.nodes()));
    }

    private void reportExits() throws IOException {
        for (Node node : plan.nodes()) {
            Optional<String> details = runner.end(node);
            if (details.isPresent() && exited.add(node)) {
                listener.exited(node, details.get());
            }
        }
        if (exited.size() == plan.nodes().size()) {
            throw new IOException("All nodes have exited. The logs are in " + plan.directory());
        }
    }

    private void start(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            runner.start(node);
            started.add(node);
        }
    }

    private boolean await(String stage, BooleanSupplier ready)
            throws IOException, InterruptedException, TimeoutException {
        listener.begins(stage);
        Patience patience = new Patience(timeout, System::nanoTime);
        while (!ready.getAsBoolean()) {
            reportExits();
            if (patience.shouldReport()) {
                started.forEach(
                        node -> readiness.signsOfProgress(node).forEach(sign -> patience.observe(node + " " + sign)));
                String reason = reason(stage);
                if (patience.isExhausted()) {
                    throw new TimeoutException("Timed out in startup stage '" + stage + "' after " + timeout.toSeconds()
                            + " s without progress: " + reason + ". The logs are in " + plan.directory());
                }
                listener.waiting(reason);
            }
            if (stop.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        listener.complete();
        return true;
    }

    private String reason(String stage) {
        List<String> starting = started.stream()
                .filter(node -> !respond(List.of(node)))
                .map(Node::name)
                .toList();
        if (!starting.isEmpty()) {
            return "still starting or loading: " + String.join(", ", starting);
        }
        return switch (stage) {
            case "shards" -> "not all slots are served, or the cluster is still adding voters";
            case "replication" -> "not all replicas have synchronized";
            case "sentinels" -> "the sentinels have not discovered all nodes";
            case "quorum" -> "not all servers are in the in-sync set";
            case "console" -> "not all nodes report to the console";
            default -> "the nodes are starting";
        };
    }
}
