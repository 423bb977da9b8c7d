package dev.vedette.training.aot;

import dev.vedette.net.LocalPorts;
import dev.vedette.syntax.RandomId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Takes a node through the life of a group of three, so that its AOT cache covers the founding, Raft, the master port, the console and each
 * side of a failover. Code that is missing from the cache is linked during the first real failover, and delays it.
 */
final class NodeTraining {
    /** The trained node has the first address, and so is the first master. */
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    private final Path directory;
    private final List<String> clusterArguments;
    private final int batches;
    private final TrainingWorkload.Starter start;
    private final Path secret;
    private final int port = TrainingClient.freePort();
    private final int sentinelPort = TrainingClient.freePort();
    private final int masterPort = TrainingClient.freePort();
    private final int consolePort = TrainingClient.freePort();

    NodeTraining(Path directory, List<String> clusterArguments, int batches, TrainingWorkload.Starter start)
            throws IOException {
        this.directory = directory;
        this.clusterArguments = clusterArguments;
        this.batches = batches;
        this.start = start;
        secret = Files.writeString(Files.createTempFile(directory, "secret", ""), RandomId.next());
    }

    /** The trained node wins the first Raft election, and is the preferred replica. */
    TrainingWorkload.Training training() {
        return new TrainingWorkload.Training(
                Kind.NODE,
                arguments(
                        HOSTS.getFirst(),
                        "--console-port " + consolePort + " --replica-priority 1 --voter-election-timeout 300"),
                this::run);
    }

    private List<String> arguments(String host, String more) {
        List<String> all = new ArrayList<>(clusterArguments);
        all.addAll(List.of(
                "--dir", directory.resolve("node-" + host).toString(), "--cluster-secret-file", secret.toString()));
        all.addAll(List.of("--bind %s --peers %s --port %d --sentinel-port %d --master-port %d --warm-up no %s"
                .formatted(host, String.join(",", HOSTS), port, sentinelPort, masterPort, more)
                .split(" ")));
        return all;
    }

    private void run(Process trained) throws IOException, InterruptedException {
        // Fails at once on a system whose loopback interface has only one address.
        LocalPorts.probe(new InetSocketAddress(HOSTS.getLast(), 0));
        List<Process> others = new ArrayList<>();
        try {
            for (String host : HOSTS.subList(1, HOSTS.size())) {
                others.add(start.start(
                        Kind.NODE, List.of("-XX:TieredStopAtLevel=1", "-Xmx128m"), arguments(host, "--no-console")));
            }
            TrainingClient.awaitPong(trained, port);
            awaitReplication("quorum_in_sync_count:3");
            serve(trained);
            handOver();
            kill(others);
            trained.destroy();
            trained.waitFor(TrainingClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            others.forEach(Process::destroyForcibly);
        }
    }

    private void serve(Process trained) throws IOException, InterruptedException {
        TrainingWorkload.exerciseServer(masterPort);
        TrainingWorkload.exerciseSentinel(sentinelPort);
        TrainingClient.work(masterPort, batches / 10);
        TrainingClient.awaitPage(trained, consolePort);
        TrainingClient.send(port, "CONFIG SET warm-up yes");
        TrainingClient.awaitWarmUp(port);
    }

    /** Makes the trained node an in-sync replica, through which clients write. */
    private void handOver() throws IOException, InterruptedException {
        TrainingClient.await("a planned failover", () -> {
            if (replicationHas("role:master")) {
                TrainingClient.send(sentinelPort, "SENTINEL FAILOVER " + FailoverTraining.MASTER);
            }
            return replicationHas("role:slave");
        });
        awaitReplication("master_link_status:up", "quorum_in_sync_count:3");
        TrainingClient.work(masterPort, batches / 10);
    }

    /** Kills the master, and waits until the trained node has replaced it. */
    private void kill(List<Process> others) throws IOException, InterruptedException {
        boolean second = TrainingClient.info(port, "replication").contains("master_host:" + HOSTS.get(1));
        others.get(second ? 0 : 1).destroyForcibly();
        awaitReplication("role:master", "quorum_status:ok");
        TrainingClient.send(port, "SET a 1");
    }

    private void awaitReplication(String... fields) throws IOException, InterruptedException {
        TrainingClient.await(String.join(" and ", fields), () -> replicationHas(fields));
    }

    private boolean replicationHas(String... fields) {
        try {
            return Stream.of(fields).allMatch(TrainingClient.info(port, "replication")::contains);
        } catch (IOException closedByRoleChange) {
            return false;
        }
    }
}
