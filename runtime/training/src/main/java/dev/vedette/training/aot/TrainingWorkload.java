package dev.vedette.training.aot;

import dev.vedette.file.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The workload that each process type runs while its AOT cache is recorded. It touches most features once and exercises
 * the hot paths heavily.
 *
 * @param directory the directory for configuration files and data
 * @param quick whether to run the hot paths only long enough to load their classes
 */
record TrainingWorkload(Path directory, boolean quick, Starter start) {

    private static final int FULL_BATCHES = 10_000;
    private static final int QUICK_BATCHES = 100;

    /** A training run: the process is started with {@code arguments}, and then the workload drives it. */
    record Training(Kind kind, List<String> arguments, Workload workload) {}

    /** Drives a started process. */
    @FunctionalInterface
    interface Workload {
        void run(Process process) throws IOException, InterruptedException;
    }

    /** Starts a supporting process, such as a replica, for the process being trained. */
    @FunctionalInterface
    interface Starter {
        Process start(Kind kind, List<String> javaOptions, List<String> arguments) throws IOException;
    }

    Training of(Kind kind) throws IOException {
        return switch (kind) {
            case NODE -> new NodeTraining(directory, clusterArguments(kind), batches(), start).training();
            case SERVER -> server();
            case SENTINEL -> sentinel();
            case CLUSTERED_SERVER, CLUSTERED_SENTINEL -> clustered(kind);
            case CONSOLE -> console();
            case TOOL -> tool();
        };
    }

    private int batches() {
        return quick ? QUICK_BATCHES : FULL_BATCHES;
    }

    static void end(Process process) throws InterruptedException {
        process.destroy();
        process.waitFor(10, TimeUnit.SECONDS);
        process.destroyForcibly();
    }

    private Training server() throws IOException {
        int port = TrainingClient.freePort();
        int otherPort = TrainingClient.freePort();
        List<String> arguments = new ArrayList<>(serverArguments(port));
        arguments.addAll(List.of("--save", "3600 1")); // for CONFIG REWRITE to write
        return new Training(Kind.SERVER, arguments, process -> {
            TrainingClient.awaitPong(process, port);
            exerciseServer(port);
            exerciseHotPaths(port);
            List<String> otherArguments = new ArrayList<>(serverArguments(otherPort));
            otherArguments.addAll(List.of("--replicaof", "127.0.0.1 " + port));
            Process other = startServer(otherArguments);
            try {
                TrainingClient.awaitPong(other, otherPort);
                TrainingClient.work(port, batches());
                swapRoles(port, otherPort);
                swapRoles(otherPort, port);
                exerciseRoleChanges(port);
                exerciseReplica(port, otherPort);
            } finally {
                end(other);
            }
            TrainingClient.send(port, "REPLICAOF NO ONE", "FLUSHALL");
            exerciseTls(port);
            TrainingClient.awaitWarmUp(port);
        });
    }

    /** Exercises the hot paths, so that the cache holds their profiles and the JIT compiles them early (JEP 515). */
    private void exerciseHotPaths(int port) throws IOException, InterruptedException {
        TrainingClient.workOnFullCache(port, batches() / 10);
        TrainingClient.send(port, "DEBUG POPULATE " + TrainingClient.WORK_KEYS + " key 100");
        TrainingClient.work(port, batches());
        TrainingClient.send(port, "BGSAVE");
        TrainingClient.work(port, batches());
        TimeUnit.MILLISECONDS.sleep(1000);
        TrainingClient.workOnCollections(port, 3 * batches());
        TrainingClient.send(port, "DEBUG RELOAD");
    }

    /** Makes the server do a full sync as a replica and then apply the replication stream. It stays a replica. */
    private void exerciseReplica(int port, int masterPort) throws IOException, InterruptedException {
        TrainingClient.send(masterPort, "REPLICAOF NO ONE");
        for (int i = 0; i < 2; i++) {
            TrainingClient.send(port, "REPLICAOF NO ONE", "SET own " + i, "REPLICAOF 127.0.0.1 " + masterPort);
            TrainingClient.awaitLink(port);
            TrainingClient.work(masterPort, batches());
        }
    }

    /** Makes the server connect to itself over TLS, which runs both sides of a handshake with each library. */
    private void exerciseTls(int port) throws IOException, InterruptedException {
        int tlsPort = TrainingClient.freePort();
        TrainingClient.send(
                port, "CONFIG SET " + String.join(" ", tlsDirectives(tlsPort)), "REPLICAOF 127.0.0.1 " + tlsPort);
        TimeUnit.MILLISECONDS.sleep(1500);
        // The directive is refused on a platform without BoringSSL.
        TrainingClient.send(
                port, "REPLICAOF NO ONE", "CONFIG SET tls-library boringssl", "REPLICAOF 127.0.0.1 " + tlsPort);
        TimeUnit.MILLISECONDS.sleep(1000);
        TrainingClient.send(port, "REPLICAOF NO ONE");
    }

    private List<String> withTls(List<String> arguments, int tlsPort) throws IOException {
        List<String> all = new ArrayList<>(arguments);
        for (String directive : tlsDirectives(tlsPort)) {
            all.addAll(List.of(("--" + directive).split(" ", 2)));
        }
        return all;
    }

    private List<String> tlsDirectives(int tlsPort) throws IOException {
        Path file = TrainingCertificate.in(directory);
        return List.of(
                "tls-port " + tlsPort,
                "tls-cert-file " + file,
                "tls-key-file " + file,
                "tls-ca-cert-file " + file,
                "tls-replication yes");
    }

    private static void swapRoles(int masterPort, int replicaPort) throws IOException, InterruptedException {
        TrainingClient.awaitLink(replicaPort);
        TrainingClient.await(
                "an online replica",
                () -> TrainingClient.info(masterPort, "replication").contains("state=online"));
        TrainingClient.send(masterPort, "SET c 3", "FAILOVER TO 127.0.0.1 " + replicaPort + " TIMEOUT 60000");
        TrainingClient.awaitLink(masterPort);
        TrainingClient.send(masterPort, "CONFIG REWRITE");
    }

    /** Sends a sentinel's commands, so that the first real failover is not slowed by class loading. */
    private static void exerciseRoleChanges(int port) throws IOException {
        TrainingClient.send(
                port,
                "CLIENT SETNAME x",
                "ROLE",
                "MULTI",
                "SLAVEOF NO ONE",
                "CONFIG REWRITE",
                "CLIENT KILL TYPE normal",
                "CLIENT KILL TYPE pubsub",
                "EXEC",
                "INFO");
        TrainingClient.send(port, "SUBSCRIBE __sentinel__:hello");
        TrainingClient.send(port, "PUBLISH __sentinel__:hello x");
    }

    private Training sentinel() throws IOException {
        int port = TrainingClient.freePort();
        int masterPort = TrainingClient.freePort();
        return new Training(Kind.SENTINEL, sentinelArguments(port, masterPort), process -> {
            TrainingClient.awaitPong(process, port);
            exerciseSentinel(port);
            exerciseFailover(port, masterPort);
        });
    }

    /** Runs planned and automatic failovers over TLS, with a second sentinel. */
    private void exerciseFailover(int port, int masterPort) throws IOException, InterruptedException {
        List<Process> others = new ArrayList<>();
        try {
            int plainMasterPort = TrainingClient.freePort();
            int plainReplicaPort = TrainingClient.freePort();
            int sentinelPort = TrainingClient.freePort();
            others.add(startServer(withTls(serverArguments(plainMasterPort), masterPort)));
            List<String> replicaArguments = withTls(serverArguments(plainReplicaPort), TrainingClient.freePort());
            replicaArguments.addAll(List.of("--replicaof", "127.0.0.1 " + masterPort));
            others.add(startServer(replicaArguments));
            // The trained sentinel then connects with BoringSSL and accepts with the JDK.
            List<String> sentinelArguments = sentinelArguments(sentinelPort, masterPort);
            sentinelArguments.addAll(List.of("--tls-library", "jdk"));
            others.add(start.start(Kind.SENTINEL, List.of(), sentinelArguments));
            TrainingClient.awaitPong(others.get(1), plainReplicaPort);
            TrainingClient.awaitPong(others.get(2), sentinelPort);
            for (int sentinel : List.of(port, sentinelPort)) {
                TrainingClient.send(sentinel, "SENTINEL DEBUG INFO-PERIOD 500 PUBLISH-PERIOD 500");
            }
            FailoverTraining failovers = new FailoverTraining(List.of(port, sentinelPort));
            failovers.planned();
            exerciseSentinel(port);
            failovers.crash(others.get(failovers.masterPort() == masterPort ? 0 : 1));
        } finally {
            for (Process other : others) {
                end(other);
            }
        }
    }

    /** Starts a supporting server, whose warm-up would only take CPU time from the training. */
    private Process startServer(List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of("--warm-up", "no"));
        return start.start(Kind.SERVER, List.of(), all);
    }

    /** Trains a clustered process: most of the standalone workload, plus another member joining. */
    private Training clustered(Kind kind) throws IOException {
        int port = TrainingClient.freePort();
        int masterPort = TrainingClient.freePort();
        List<String> arguments = new ArrayList<>(
                kind == Kind.CLUSTERED_SERVER ? serverArguments(port) : sentinelArguments(port, masterPort));
        List<String> cluster = clusterArguments(kind);
        arguments.addAll(cluster);
        if (kind == Kind.CLUSTERED_SERVER) {
            arguments.addAll(List.of("--warm-up", "no"));
        }
        return new Training(kind, arguments, process -> {
            TrainingClient.awaitPong(process, port);
            if (kind == Kind.CLUSTERED_SERVER) {
                exerciseServer(port);
                TrainingClient.send(port, "CONFIG SET warm-up yes");
                TrainingClient.awaitWarmUp(port);
            } else {
                exerciseSentinel(port);
                exerciseFailover(port, masterPort);
            }
            exerciseMembership(cluster);
        });
    }

    private Training console() throws IOException {
        int port = TrainingClient.freePort();
        List<String> cluster = clusterArguments(Kind.CONSOLE);
        List<String> arguments = new ArrayList<>(List.of("--port", port + ""));
        arguments.addAll(cluster);
        return new Training(Kind.CONSOLE, arguments, process -> {
            TrainingClient.awaitPage(process, port);
            exerciseMembership(cluster);
            for (String path : List.of("/", "/app.js", "/style.css", "/api/state", "/health")) {
                TrainingClient.page(port, path);
            }
        });
    }

    /** Runs each tool against a plain server. A tool that it refuses has loaded most of its classes by then. */
    private Training tool() throws IOException {
        int port = TrainingClient.freePort();
        String address = "127.0.0.1:" + port;
        return new Training(Kind.TOOL, List.of(), process -> {
            Process server = startServer(serverArguments(port));
            try {
                TrainingClient.awaitPong(server, port);
                TrainingClient.send(port, "SET a 1", "HSET h f v", "RPUSH l 1 2 3");
                try (Writer commands = process.outputWriter()) {
                    commands.write("""
                            demo --help
                            cli --node %1$s GET a
                            status %1$s
                            status %1$s --json
                            group show --node %1$s
                            cluster status %1$s
                            backup tool.rdb --node %1$s
                            check tool.rdb
                            restore tool.rdb --node %1$s --yes --allow-memory-only
                            """.formatted(address));
                }
                process.waitFor(TrainingClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } finally {
                end(server);
            }
        });
    }

    private List<String> serverArguments(int port) throws IOException {
        Path config = Files.writeString(
                directory.resolve("server-" + port + ".conf"),
                "port " + port + "\nbind 127.0.0.1\ndir " + directory
                        + "\nsave \"\"\nrepl-diskless-sync-delay 0\nenable-debug-command local\n");
        return List.of(config.toString());
    }

    private List<String> sentinelArguments(int port, int masterPort) throws IOException {
        Path config = Files.writeString(
                directory.resolve("sentinel-" + port + ".conf"),
                "port " + port + "\nbind 127.0.0.1\ndir " + directory + "\nsentinel monitor mymaster 127.0.0.1 "
                        + masterPort + " 2\nsentinel failover-timeout mymaster 10000\n");
        return withTls(List.of(config.toString(), "--sentinel"), TrainingClient.freePort());
    }

    private List<String> clusterArguments(Kind kind) throws IOException {
        Path cluster = directory.resolve(kind + ".xml");
        String name = "training-" + kind + "-" + ProcessHandle.current().pid();
        Files.writeString(
                cluster,
                shippedCluster()
                        .replaceAll("<cluster-name>.*?</cluster-name>", "<cluster-name>" + name + "</cluster-name>")
                        // Stay off the default ports, which real nodes on this host may need.
                        .replace(">5701<", ">15751<")
                        .replace(">5711<", ">15761<"));
        return List.of("--cluster-config", cluster.toString());
    }

    private static String shippedCluster() throws IOException {
        try (InputStream file = Resources.open(TrainingWorkload.class, "/cluster.xml")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static void exerciseServer(int port) throws IOException {
        TrainingClient.send(
                port,
                "PING",
                "SET a 1",
                "GET a",
                "INCR a",
                "EXPIRE a 100",
                "DEL a",
                "HSET h f v",
                "LPUSH l 1 2 3",
                "LRANGE l 0 -1",
                "SADD s a b",
                "ZADD z 1 a 2 b",
                "MULTI",
                "SET b 2",
                "EXEC",
                "CONFIG GET *",
                "CONFIG SET maxmemory 0",
                "CLIENT LIST",
                "COMMAND COUNT",
                "INFO");
    }

    static void exerciseSentinel(int port) throws IOException {
        TrainingClient.send(
                port,
                "PING",
                "SENTINEL MASTERS",
                "SENTINEL MASTER mymaster",
                "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster",
                "SENTINEL REPLICAS mymaster",
                "SENTINEL SENTINELS mymaster",
                "COMMAND COUNT",
                "INFO");
    }

    /** Starts and stops another member, to load the classes for membership changes. */
    private void exerciseMembership(List<String> cluster) throws IOException, InterruptedException {
        int port = TrainingClient.freePort();
        List<String> arguments = new ArrayList<>(sentinelArguments(port, TrainingClient.freePort()));
        arguments.addAll(cluster);
        Process other = start.start(Kind.CLUSTERED_SENTINEL, List.of(), arguments);
        try {
            TrainingClient.awaitPong(other, port);
            TimeUnit.MILLISECONDS.sleep(4000);
        } finally {
            end(other);
        }
    }
}
