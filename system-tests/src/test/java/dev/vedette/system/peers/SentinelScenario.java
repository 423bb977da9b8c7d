package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Plays a seeded series of faults on a group, with writes in between. The random choices do not depend on the group's reactions. */
final class SentinelScenario {

    enum Fault {
        ALL_LINKS_BROKEN,
        FROZEN_MASTER,
        WRONG_MASTERAUTH,
        RESTARTS,
        REPEATED_FAILOVER,
        CRASH,
        INTERRUPTED_FAILOVER,
        RESET_FAILOVER
    }

    /** The writes that a master accepted in time, each with the time until it did, and those that the group has at the end. */
    record Outcome(Map<String, Duration> accepted, Set<String> kept) {}

    static final String PASSWORD = "secret";
    static final int DOWN_AFTER_SECONDS = 2;

    private static final Duration OUTAGE_MAX = Duration.ofSeconds(40);

    private final Deployment group;
    private final Random random;
    private final Map<String, Duration> accepted = new TreeMap<>();
    private String step = "";

    SentinelScenario(Deployment group, long seed) {
        this.group = group;
        this.random = new Random(seed);
    }

    Outcome play(List<Fault> faults) throws IOException {
        awaitSettled();
        group.roughen();
        for (int i = 0; i < faults.size(); i++) {
            step = i + " " + faults.get(i);
            awaitSettled();
            write("before", null);
            inject(faults.get(i), awaitSettled());
            for (Node server : group.servers()) {
                if (!server.isAlive()) {
                    server.start();
                }
                server.awaitServing();
                setPassword(server, PASSWORD);
            }
            for (Node sentinel : group.sentinels()) {
                if (!sentinel.isAlive()) {
                    sentinel.start();
                    sentinel.awaitServing();
                    shortenTimers(sentinel);
                }
            }
        }
        return new Outcome(
                accepted, new TreeSet<>(TestClient.list(awaitSettled().port(), "KEYS", "*")));
    }

    private void inject(Fault fault, Node master) throws IOException {
        switch (fault) {
            case ALL_LINKS_BROKEN -> stopWithStaleReplicas(master);
            case RESTARTS -> restartAll();
            case FROZEN_MASTER -> {
                master.signal("STOP");
                if (random.nextBoolean()) {
                    requestFailover(anySentinel());
                }
                write("during", master);
                master.signal("CONT");
            }
            case WRONG_MASTERAUTH -> {
                setPassword(master, "outdated");
                Node sentinel = anySentinel();
                requestFailover(sentinel);
                Eventually.match(
                        "the failover has ended",
                        () -> TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", Deployment.MASTER),
                        view -> !view.containsKey("failover-state"));
                write("during", null);
            }
            case REPEATED_FAILOVER -> {
                // A paused replica does not apply its master's stream.
                group.serversExcept(master)
                        .forEach(replica -> TestClient.text(replica.port(), "CLIENT", "PAUSE", "1500", "WRITE"));
                write("lagging", null);
                for (int i = 0; i < 3; i++) {
                    requestFailover(anySentinel());
                }
            }
            case CRASH -> {
                stop(master);
                write("during", master);
            }
            case INTERRUPTED_FAILOVER -> {
                Node leader = anySentinel();
                requestFailover(leader);
                leader.signal("KILL");
                write("without the leader", null);
            }
            case RESET_FAILOVER -> {
                Node leader = group.sentinels().getFirst();
                group.serversExcept(master)
                        .forEach(replica -> TestClient.text(replica.port(), "CLIENT", "PAUSE", "1000", "ALL"));
                requestFailover(leader);
                TestClient.text(leader.port(), "SENTINEL", "RESET", Deployment.MASTER);
                Node current = awaitSettled();
                stop(current);
                write("after the reset", current);
            }
        }
    }

    static void shortenTimers(Node sentinel) {
        TestClient.text(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000", "publish-period", "500");
    }

    private void stopWithStaleReplicas(Node master) throws IOException {
        group.serversExcept(master).forEach(replica -> setPassword(replica, "outdated"));
        TestClient.text(master.port(), "CLIENT", "KILL", "TYPE", "replica");
        for (Node replica : group.serversExcept(master)) {
            Eventually.match(
                    "the link has long been down",
                    () -> replica.info("replication", "master_link_down_since_seconds"),
                    seconds -> Integer.parseInt(seconds) > 11 * DOWN_AFTER_SECONDS);
        }
        write("unreplicated", null);
        long refusals = refusals();
        stop(master);
        Eventually.holds(
                "the sentinels have decided",
                () -> assertTrue(
                        refusals() > refusals || !group.announcedMaster().equals(master)));
    }

    private void restartAll() throws IOException {
        List<Node> order = new ArrayList<>(group.servers());
        Collections.shuffle(order, random);
        for (Node server : order) {
            stop(server);
        }
        Collections.shuffle(order, random);
        for (Node server : order) {
            server.start();
            server.awaitServing();
        }
    }

    /** Records the write if a master other than {@code failed} accepts it in time. */
    private void write(String moment, @Nullable Node failed) {
        String key = step + " " + moment;
        long began = System.nanoTime();
        try {
            Eventually.holds(OUTAGE_MAX, "a master accepts " + key, () -> {
                Node master = group.announcedMaster();
                assertNotEquals(failed, master);
                assertEquals("master", master.info("replication", "role"));
                assertEquals("OK", TestClient.text(master.port(), "SET", key, "v"));
            });
            accepted.put(key, Duration.ofNanos(System.nanoTime() - began));
        } catch (AssertionError outage) {
            System.out.println(group.servers().getFirst().maker() + ": " + outage.getMessage());
        }
    }

    /** Waits until no failover runs, and all replicas have the master's data. Returns the master. */
    private Node awaitSettled() {
        return Eventually.match("the " + group.first().maker() + " group has settled", this::settledMaster, _ -> true);
    }

    private Node settledMaster() throws IOException {
        Node master = group.announcedMaster();
        group.assertLedBy(master);
        for (Node sentinel : group.sentinels()) {
            var replicas = TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", "REPLICAS", Deployment.MASTER);
            assertEquals(group.servers().size() - 1, replicas.size());
            replicas.forEach(replica ->
                    assertEquals("slave ok", replica.get("flags") + " " + replica.get("master-link-status")));
        }
        assertEquals("no-failover", master.info("replication", "master_failover_state"));
        for (Node replica : group.serversExcept(master)) {
            assertEquals("0", replica.info("persistence", "aof_rewrite_in_progress"));
            assertEquals(TestClient.text(master.port(), "DBSIZE"), TestClient.text(replica.port(), "DBSIZE"));
        }
        return master;
    }

    /** Returns how often the sentinels have logged that no replica can be promoted. */
    private long refusals() throws IOException {
        long count = 0;
        for (Node sentinel : group.sentinels()) {
            count += sentinel.log()
                    .lines()
                    .filter(line -> line.contains("no-good-slave"))
                    .count();
        }
        return count;
    }

    private void stop(Node server) throws IOException {
        server.signal(random.nextBoolean() ? "KILL" : "TERM");
        server.awaitExit();
    }

    private Node anySentinel() {
        return group.sentinels().get(random.nextInt(group.sentinels().size()));
    }

    private static void requestFailover(Node sentinel) throws IOException {
        try (TestClient client = sentinel.connect()) {
            client.call("SENTINEL", "FAILOVER", Deployment.MASTER); // a refusal is a valid outcome
        }
    }

    /** Also rewrites the file, in which a sentinel may have saved the previous password. */
    private static void setPassword(Node server, String password) {
        Eventually.holds(server + " has saved its password", () -> {
            TestClient.text(server.port(), "CONFIG", "SET", "masterauth", password);
            TestClient.text(server.port(), "CONFIG", "REWRITE");
        });
    }
}
