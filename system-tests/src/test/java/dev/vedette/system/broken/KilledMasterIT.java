package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills a master under load. Each write must reach the replicas' sockets before its client gets the reply. */
@Order(1)
class KilledMasterIT {

    private static final int CLIENTS = 16;
    private static final int ACKNOWLEDGED = 20_000;
    private static final int STEPS = 20;

    @TempDir
    Path folder;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /** A client's loop, which ends when the master has gone. */
    private interface Client {
        void go(Node master, String name) throws IOException;
    }

    static List<Integer> ioThreads() {
        return Round.choose(List.of(1, 4), List.of(1, 1, 4, 4));
    }

    @ParameterizedTest(name = "io-threads {0}")
    @MethodSource("ioThreads")
    void takesNoAcknowledgedWriteWithIt(int ioThreads) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node replica = killUnderLoad(servers, ioThreads, List.of(this::write));
            Set<String> missing = new TreeSet<>(acknowledged);
            missing.removeAll(elements(replica, "SMEMBERS", "written"));
            assertEquals(Set.of(), missing, "of " + acknowledged.size());
        }
    }

    /** An element that a blocked client has received is no longer on the replica. */
    @ParameterizedTest(name = "io-threads {0}")
    @MethodSource("ioThreads")
    void leavesNoElementThatItHasGivenAway(int ioThreads) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node replica = killUnderLoad(servers, ioThreads, List.of(KilledMasterIT::push, this::pop));
            Set<String> left = new TreeSet<>(elements(replica, "LRANGE", "queue", "0", "-1"));
            left.retainAll(acknowledged);
            assertEquals(Set.of(), left, "of " + acknowledged.size());
        }
    }

    /** Kills a master whose clients run these loops. Returns its replica, once that has read the whole stream. */
    private Node killUnderLoad(Servers servers, int ioThreads, List<Client> kinds) throws Exception {
        Node master = servers.start(Maker.VEDETTE, "io-threads " + ioThreads, "events-per-io-thread 0");
        Node replica = servers.start(Maker.VEDETTE);
        replica.follow(master);
        replica.awaitSynced(master);
        List<Future<?>> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                String name = "w" + i;
                Client kind = kinds.get(i % kinds.size());
                clients.add(threads.submit(() -> {
                    kind.go(master, name);
                    return null;
                }));
            }
            try {
                awaitAcknowledged();
            } finally {
                master.signal("KILL"); // Only this ends the clients, and closing the executor waits for them.
            }
            threads.shutdown();
            assertTrue(threads.awaitTermination(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS), "clients hang");
        }
        for (Future<?> client : clients) {
            client.get();
        }
        replica.awaitInfo("replication", "master_link_status", "down");
        return replica;
    }

    /** Limits the time for each step, because a server that is starved of CPU needs minutes for all of them. */
    private void awaitAcknowledged() {
        for (int step = 1; step <= STEPS; step++) {
            int wanted = ACKNOWLEDGED * step / STEPS;
            Eventually.match(wanted + " are acknowledged", acknowledged::size, size -> size >= wanted);
        }
    }

    private void write(Node master, String name) throws IOException {
        try (TestClient connection = master.connect()) {
            for (int i = 0; ; i++) {
                String number = name + ":" + i;
                Reply reply;
                try {
                    reply = connection.call("SADD", "written", number);
                } catch (IOException killed) {
                    return;
                }
                assertEquals(new Reply.Int(1), reply);
                acknowledged.add(number);
            }
        }
    }

    private static void push(Node master, String name) throws IOException {
        try (TestClient connection = master.connect()) {
            for (int i = 0; ; i++) {
                try {
                    connection.text("RPUSH", "queue", name + ":" + i);
                } catch (IOException killed) {
                    return;
                }
            }
        }
    }

    private void pop(Node master, String name) throws IOException {
        try (TestClient connection = master.connect()) {
            while (true) {
                try {
                    acknowledged.add(String.valueOf(connection
                            .call("BLPOP", "queue", "0")
                            .elements()
                            .get(1)
                            .text()));
                } catch (IOException killed) {
                    return;
                }
            }
        }
    }

    private static Set<String> elements(Node node, String... command) throws IOException {
        Set<String> elements = new HashSet<>();
        try (TestClient connection = node.connect()) {
            for (Reply each : connection.call(command).elements()) {
                elements.add(String.valueOf(each.text()));
            }
        }
        return elements;
    }
}
