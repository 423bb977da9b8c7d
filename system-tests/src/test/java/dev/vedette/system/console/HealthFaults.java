package dev.vedette.system.console;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The faults that can be injected into a replication group whose sentinels have this quorum. */
record HealthFaults(Deployment group, int quorum) {

    /** A change and its reversal. Some changes are harmless, depending on the deployment. */
    record Fault(String name, Eventually.Claim inject, Eventually.Claim repair) {}

    /** Returns every fault that applies, with random parameters, in random order. */
    List<Fault> shuffled(Random random) {
        Node master = group.first();
        List<Node> replicas = group.serversExcept(master);
        List<Node> sentinels = group.sentinels();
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
                        () -> TestClient.text(master.port(), "CLIENT", "PAUSE", "600000", "WRITE"),
                        () -> TestClient.text(master.port(), "CLIENT", "UNPAUSE")),
                new Fault(
                        "a failed save, stop-writes " + stops,
                        () -> {
                            set(master, "save", "3600 1", "stop-writes-on-bgsave-error", stops);
                            Files.deleteIfExists(master.file("dump.rdb"));
                            Files.createDirectories(master.file("dump.rdb/obstacle"));
                            save(master, "err");
                        },
                        () -> {
                            Files.move(master.file("dump.rdb"), master.file("obstacle"));
                            save(master, "ok");
                            set(master, "save", "");
                        })));
        if (!sentinels.isEmpty()) {
            List<Node> excluded = replicas.subList(0, random.nextInt(1, replicas.size() + 1));
            faults.add(new Fault(
                    "priority 0 on " + excluded.size() + " of " + replicas.size() + " replicas",
                    () -> excluded.forEach(replica -> set(replica, "replica-priority", "0")),
                    () -> excluded.forEach(replica -> set(replica, "replica-priority", "100"))));
            faults.add(new Fault(
                    "an unreachable quorum",
                    () -> group.setOnSentinels("quorum", sentinels.size() + 1),
                    () -> group.setOnSentinels("quorum", quorum)));
        }
        Collections.shuffle(faults, random);
        return faults;
    }

    private static void save(Node master, String status) {
        Eventually.holds("a save starts", () -> TestClient.text(master.port(), "BGSAVE"));
        master.awaitInfo("persistence", "rdb_last_bgsave_status", status);
    }

    private static void set(Node server, String... namesAndValues) {
        TestClient.text(
                server.port(),
                Stream.concat(Stream.of("CONFIG", "SET"), Stream.of(namesAndValues))
                        .toArray(String[]::new));
    }
}
