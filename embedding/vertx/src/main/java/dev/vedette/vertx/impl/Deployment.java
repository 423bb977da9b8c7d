package dev.vedette.vertx.impl;

import dev.vedette.file.Directories;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, resets and closes the nodes of one plan. Methods block. Not thread-safe. */
final class Deployment {

    private static final long POLL_MILLIS = 5;

    /** A group that takes longer to recover is recreated. That is quicker, but disconnects all clients. */
    private static final long RECOVERY_MILLIS_MAX = 10_000;

    private final Plan plan;
    private final Partitions partitions = new Partitions();
    private final AtomicLong clockOffsetMillis = new AtomicLong();
    private final DeployedNode.Shared shared;
    private final List<DeployedNode> servers = new ArrayList<>();
    private final List<DeployedNode> sentinels = new ArrayList<>();
    private final DeploymentRoles topology;
    private final ClusterTopology cluster;
    private @Nullable Path temporaryDirectory;
    private @Nullable DeployedForwarder forwarder;
    private boolean started;
    /** The master of each shard when the deployment was last found stable. */
    private List<DeployedNode> stableMasters = List.of();

    private @Nullable DeployedNode promoted;

    private interface Check {
        void run() throws IOException;
    }

    Deployment(Plan plan, Function<String, System.Logger> loggers) {
        this.plan = plan;
        this.shared = new DeployedNode.Shared(partitions, loggers, clockOffsetMillis::get, new DeploymentClock());
        this.topology = new DeploymentRoles(plan, servers, sentinels, partitions);
        this.cluster = new ClusterTopology(plan, servers, partitions);
    }

    Plan plan() {
        return plan;
    }

    Partitions partitions() {
        return partitions;
    }

    /** Returns the servers, then the sentinels. */
    List<DeployedNode> nodes() {
        return Stream.concat(servers.stream(), sentinels.stream()).toList();
    }

    /** Starts all nodes. The deployment must be closed even if this fails. */
    void open() throws IOException {
        Path directory;
        if (plan.directory().isEmpty()) {
            directory = Files.createTempDirectory("vedette-");
            temporaryDirectory = directory;
        } else {
            directory = Path.of(plan.directory());
        }
        for (int i = 0; i < plan.servers(); i++) {
            Path own = directory.resolve("server-" + i);
            if ((Files.exists(own) && (plan.servers() > 1 || plan.isCluster()))
                    || (i == 0 && Files.exists(directory.resolve("server-1")))) {
                throw new IllegalArgumentException(
                        directory + " holds the files of an earlier deployment. Only a single"
                                + " server can continue from its own files; delete them or choose another directory.");
            }
            servers.add(new DeployedNode(false, new ReservedPort(i == 0 ? plan.port() : 0), own, shared));
            if (plan.isCluster()) {
                servers.getLast().reserveClusterPort();
            }
        }
        for (int i = 0; i < plan.sentinels(); i++) {
            sentinels.add(new DeployedNode(true, new ReservedPort(0), directory.resolve("sentinel-" + i), shared));
        }
        create();
        started = true;
    }

    /** Sentinels start last, so that their first INFO shows working replicas and no node is marked as down. */
    private void create() throws IOException {
        Deadline deadline = plan.deadline();
        DeployedNode master = servers.getFirst();
        stableMasters = List.copyOf(servers.subList(0, Math.max(1, plan.shards())));
        for (DeployedNode server : servers) {
            server.writeConfig(plan.serverText(server, master));
        }
        for (DeployedNode sentinel : sentinels) {
            sentinel.writeConfig(plan.sentinelText(sentinel, servers, sentinels));
        }
        master.start();
        master.awaitStarted(deadline);
        start(servers.subList(1, servers.size()), deadline);
        if (plan.isCluster()) {
            await(cluster::form, deadline);
            await(this::checkStable, deadline);
        } else if (servers.size() > 1) {
            await(() -> topology.checkLinks(master), deadline);
        }
        if (!sentinels.isEmpty()) {
            start(sentinels, deadline);
            await(this::checkStable, deadline);
        }
    }

    private static void start(List<DeployedNode> nodes, Deadline deadline) throws IOException {
        for (DeployedNode node : nodes) {
            node.start();
        }
        for (DeployedNode node : nodes) {
            node.awaitStarted(deadline);
        }
    }

    void kill(List<DeployedNode> nodes) throws IOException {
        nodes.forEach(DeployedNode::kill);
        Deadline deadline = plan.deadline();
        for (DeployedNode node : nodes) {
            node.awaitEnded(deadline);
        }
    }

    void restart(List<DeployedNode> nodes) throws IOException {
        kill(nodes);
        start(nodes, plan.deadline());
    }

    private static void await(Check check, Deadline deadline) throws IOException {
        while (true) {
            try {
                check.run();
                return;
            } catch (IOException unmet) {
                if (deadline.hasPassed()) {
                    throw new IOException("The deployment did not become stable in time: " + unmet.getMessage(), unmet);
                }
            }
            deadline.sleep(POLL_MILLIS);
        }
    }

    /** Returns the master of the first shard that the last successful check found replaced, or else of the first shard. */
    DeployedNode promoted() {
        return Objects.requireNonNullElse(promoted, stableMasters.getFirst());
    }

    /** Returns the current master of each shard. A replication group has one. */
    List<DeployedNode> masters() {
        if (servers.size() == 1) {
            return stableMasters;
        }
        return plan.isCluster() ? cluster.masters(stableMasters) : List.of(topology.master(stableMasters.getFirst()));
    }

    /** Starts the forwarder on the first call. */
    int forwarderPort() throws IOException {
        if (forwarder == null) {
            forwarder = new DeployedForwarder(plan, sentinels, shared.loggers().apply("dev.vedette.forwarder"));
        }
        return forwarder.port();
    }

    DeployedNode masterOf(String key) throws IOException {
        return plan.isCluster()
                ? cluster.masterOf(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)))
                : masters().getFirst();
    }

    /** Throws an IOException that names the first reason why the deployment is not stable. */
    void checkStable() throws IOException {
        checkStable(masters());
    }

    private void checkStable(List<DeployedNode> masters) throws IOException {
        if (plan.isCluster()) {
            cluster.check(masters);
        } else {
            topology.checkReplication(masters.getFirst());
            topology.checkSentinels(masters.getFirst());
            topology.checkVoters(masters.getFirst());
        }
        if (forwarder != null) {
            forwarder.checkFollows(masters.getFirst());
        }
        promoted = masters.stream()
                .filter(master -> !stableMasters.contains(master))
                .findFirst()
                .orElse(null);
        stableMasters = masters;
    }

    /** Like {@link #checkStable()}, but also requires a new master. */
    void checkFailover() throws IOException {
        List<DeployedNode> masters = masters();
        if (stableMasters.containsAll(masters)) {
            throw new IOException(
                    plan.isCluster()
                            ? "all shards still have their masters. A failover needs a failed master, a majority of the voters,"
                                    + " and a replica that they can reach."
                            : "the sentinels still announce the " + masters.getFirst()
                                    + ". A failover needs a failed master,"
                                    + " a majority of the sentinels, and a replica that they can reach.");
        }
        if (!plan.isCluster()) {
            topology.checkMajority(masters.getFirst());
        }
        checkStable(masters);
    }

    /** Checks that the reachable replicas have reached the current offsets of their masters. */
    void checkReplication() throws IOException {
        for (DeployedNode master : masters()) {
            (plan.isCluster() ? cluster.shardOf(master) : topology).checkLinks(master);
        }
    }

    void setClockOffset(long millis) {
        clockOffsetMillis.set(millis);
    }

    /** Heals, resumes and restarts the nodes, and waits until the deployment is stable. */
    void recover() throws IOException {
        endFaults();
        awaitStable(plan.deadline());
    }

    private void endFaults() throws IOException {
        for (DeployedNode node : nodes()) {
            partitions.heal(node.port());
            node.resume();
        }
        restart(nodes().stream().filter(node -> !node.isRunning()).toList());
    }

    private void awaitStable(Deadline deadline) throws IOException {
        try {
            checkStable(stableMasters);
        } catch (IOException changed) {
            await(this::checkStable, deadline);
        }
    }

    void reset() throws IOException {
        setClockOffset(0);
        try {
            endFaults();
            if (sentinels.isEmpty() && !plan.isCluster()) {
                restoreRoles();
            }
            if (nodes().size() > 1 || plan.isCluster()) {
                awaitStable(new Deadline(Math.min(plan.timeoutMillis(), RECOVERY_MILLIS_MAX)));
            }
            for (DeployedNode master : stableMasters) {
                flush(master);
            }
            for (DeployedNode server : servers) {
                server.deleteDumps();
            }
        } catch (IOException e) {
            shared.loggers()
                    .apply("dev.vedette.embedded")
                    .log(Level.WARNING, "Recreating the deployment because it cannot be reset: " + e.getMessage());
            kill(nodes());
            for (DeployedNode node : nodes()) {
                Directories.delete(node.directory());
            }
            create();
        }
    }

    /** Undoes any REPLICAOF or FAILOVER. The commands do nothing if the roles are unchanged. */
    private void restoreRoles() throws IOException {
        DeployedNode master = servers.getFirst();
        stableMasters = List.of(master);
        Queries.server(master, List.of(List.of("REPLICAOF", "NO", "ONE")));
        for (DeployedNode replica : servers.subList(1, servers.size())) {
            Queries.server(replica, List.of(List.of("REPLICAOF", Plan.HOST, Integer.toString(master.port()))));
        }
    }

    private void flush(DeployedNode master) throws IOException {
        String timeout = Integer.toString(Queries.TIMEOUT_MILLIS);
        Reply acknowledged = Queries.server(
                master,
                List.of(
                        List.of("FLUSHALL"),
                        List.of("FUNCTION", "FLUSH"),
                        List.of("WAIT", Integer.toString(plan.replicas()), timeout)));
        if (!(acknowledged instanceof Reply.Int(long count) && count >= plan.replicas())) {
            throw new IOException("not all replicas acknowledged FLUSHALL");
        }
    }

    /** Frees all resources, even if a server cannot save its data. */
    void close() throws IOException {
        try {
            if (started && temporaryDirectory == null) {
                kill(sentinels);
                for (DeployedNode server : servers) {
                    server.shutdown(plan.deadline());
                }
            }
        } finally {
            try (DeployedForwarder _ = forwarder) {
                kill(nodes());
            } finally {
                for (DeployedNode node : nodes()) {
                    node.releasePort();
                }
                if (temporaryDirectory != null) {
                    Directories.delete(temporaryDirectory);
                }
            }
        }
    }
}
