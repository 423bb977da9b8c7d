package dev.vedette.system.console;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

/** A replication group of real processes whose shape comes from a seed, with the faults that can be injected into it. */
final class GeneratedDeployment implements AutoCloseable {
    static final String NAME = "m";

    /** The programs of one implementation. */
    record Product(String server, List<String> sentinel, List<String> serverOptions) {
        static Product vedette() {
            return new Product(
                    Checkout.bin("vedette-server").toString(),
                    List.of(Checkout.bin("vedette-sentinel").toString()),
                    List.of("--warm-up", "no"));
        }

        static Product of(Peer peer) {
            return new Product(peer.program(), List.of(peer.program(), "--sentinel"), List.of());
        }
    }

    /** A change and its reversal. Some changes are harmless, depending on the deployment. */
    record Fault(String name, Eventually.Claim inject, Eventually.Claim repair) {}

    final int master = Ports.reserve();
    final List<Integer> replicas;
    final List<Integer> sentinels;

    private final int quorum;
    private final Path directory;
    private final Map<Integer, RunningProgram> processes = new HashMap<>();

    GeneratedDeployment(Random random, Path directory, int sentinelCount) {
        this.directory = directory;
        replicas = Stream.generate(Ports::reserve).limit(random.nextInt(1, 3)).toList();
        sentinels = Stream.generate(Ports::reserve).limit(sentinelCount).toList();
        quorum = sentinelCount == 0 ? 0 : random.nextInt(1, sentinelCount + 1);
    }

    void start(Product servers, Product guards) throws IOException {
        startServer(servers, master, List.of());
        for (int replica : replicas) {
            startServer(servers, replica, List.of("--replicaof", "127.0.0.1", Integer.toString(master)));
        }
        Eventually.equal(
                "the replicas",
                Integer.toString(replicas.size()),
                () -> TestClient.info(master, "replication").getOrDefault("connected_slaves", ""));
        for (int port : sentinels) {
            Files.write(
                    home(port).resolve("sentinel.conf"),
                    List.of(
                            "port " + port,
                            "bind 127.0.0.1",
                            "sentinel monitor m 127.0.0.1 " + master + " " + quorum,
                            "sentinel down-after-milliseconds m 60000",
                            "sentinel failover-timeout m 5000"));
            run(
                    port,
                    guards.sentinel().getFirst(),
                    "sentinel.conf",
                    guards.sentinel().stream().skip(1).toList());
        }
        sentinels.forEach(port -> Eventually.holds(
                "the sentinel runs", () -> TestClient.text(port, "SENTINEL", "DEBUG", "info-period", "300")));
    }

    private void startServer(Product product, int port, List<String> role) throws IOException {
        run(
                port,
                product.server(),
                List.of(
                        "--port",
                        Integer.toString(port),
                        "--bind",
                        "127.0.0.1",
                        "--save",
                        "",
                        "--repl-diskless-sync-delay",
                        "0"),
                product.serverOptions(),
                role);
    }

    private void run(int port, Object... command) throws IOException {
        processes.put(port, Program.of(command).in(home(port)).start());
    }

    private Path home(int port) throws IOException {
        return Files.createDirectories(directory.resolve(Integer.toString(port)));
    }

    void kill(int port) {
        Objects.requireNonNull(processes.get(port)).close();
    }

    /** Returns every fault that applies, with random parameters, in random order. */
    List<Fault> faults(Random random) {
        String needed = Integer.toString(replicas.size() + random.nextInt(2));
        String policy = List.of("noeviction", "volatile-lru", "allkeys-lru").get(random.nextInt(3));
        String stops = random.nextBoolean() ? "yes" : "no";
        List<Fault> faults = new ArrayList<>(List.of(
                new Fault(
                        "min-replicas-to-write " + needed,
                        () -> set(master, "min-replicas-to-write", needed),
                        () -> set(master, "min-replicas-to-write", "0")),
                new Fault(
                        "maxmemory with " + policy,
                        () -> set(master, "maxmemory-policy", policy, "maxmemory", "1"),
                        () -> set(master, "maxmemory", "0")),
                new Fault(
                        "CLIENT PAUSE",
                        () -> TestClient.text(master, "CLIENT", "PAUSE", "600000", "WRITE"),
                        () -> TestClient.text(master, "CLIENT", "UNPAUSE")),
                new Fault(
                        "a failed save, stop-writes " + stops,
                        () -> {
                            set(master, "save", "3600 1", "stop-writes-on-bgsave-error", stops);
                            Files.deleteIfExists(home(master).resolve("dump.rdb"));
                            Files.createDirectories(home(master).resolve("dump.rdb/obstacle"));
                            save("err");
                        },
                        () -> {
                            Files.move(
                                    home(master).resolve("dump.rdb"),
                                    home(master).resolve("obstacle"));
                            save("ok");
                            set(master, "save", "");
                        })));
        if (!sentinels.isEmpty()) {
            List<Integer> excluded = replicas.subList(0, random.nextInt(1, replicas.size() + 1));
            faults.add(new Fault(
                    "priority 0 on " + excluded.size() + " of " + replicas.size() + " replicas",
                    () -> excluded.forEach(port -> set(port, "replica-priority", "0")),
                    () -> excluded.forEach(port -> set(port, "replica-priority", "100"))));
            faults.add(new Fault(
                    "an unreachable quorum",
                    () -> tellSentinels("quorum", sentinels.size() + 1),
                    () -> tellSentinels("quorum", quorum)));
        }
        Collections.shuffle(faults, random);
        return faults;
    }

    void tellSentinels(String option, int value) {
        sentinels.forEach(port -> TestClient.text(port, "SENTINEL", "SET", NAME, option, Integer.toString(value)));
    }

    private void save(String status) {
        Eventually.holds("a save starts", () -> TestClient.text(master, "BGSAVE"));
        Eventually.equal(
                "its status",
                status,
                () -> TestClient.info(master, "persistence").getOrDefault("rdb_last_bgsave_status", ""));
    }

    private static void set(int port, String... namesAndValues) {
        TestClient.text(
                port,
                Stream.concat(Stream.of("CONFIG", "SET"), Stream.of(namesAndValues))
                        .toArray(String[]::new));
    }

    @Override
    public void close() {
        processes.values().forEach(RunningProgram::close);
    }
}
