package dev.vedette.system.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Hundreds of connections do everything at once, some over TLS, while their sockets move to the I/O threads and back, the
 * append-only file is written and a replica synchronizes. {@code -Dvedette.sim.seed=N} replays the requests of a failure, and {@code
 * -Dvedette.rounds=N} runs longer.
 */
@Order(1)
@Needs(Need.REDIS)
class ManyConnectionsIT {

    private static final int WRITERS = 200;
    private static final int SUBSCRIBERS = 30;
    private static final int CONSUMERS = 20;
    private static final int ROUNDS = Integer.getInteger("vedette.rounds", Round.choose(1, 3));
    private static final int TICKETS_PER_PHASE = 300;
    private static final String END = "end";

    @TempDir
    Path folder;

    private final long seed = Round.seed();
    private final RandomClient.Ledger ledger = new RandomClient.Ledger();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Future<List<String>>> subscribers = new ArrayList<>();
    private final List<Future<List<String>>> consumers = new ArrayList<>();
    private volatile boolean writing = true;

    static List<Arguments> settings() {
        return Round.choose(
                List.of(Arguments.of(4, "best", "always")),
                List.of(
                        Arguments.of(1, "best", "everysec"),
                        Arguments.of(4, "best", "always"),
                        Arguments.of(4, "epoll", "everysec"),
                        Arguments.of(4, "nio", "no")));
    }

    @ParameterizedTest(name = "io-threads {0}, {1} transport, appendfsync {2}")
    @MethodSource("settings")
    void orderAndAtomicityHold(int ioThreads, String transport, String fsync) throws Exception {
        Certificates certificates = Certificates.in(folder.resolve("tls")).issue("node");
        int tlsPort = Ports.reserve();
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of("tls-port " + tlsPort, "tls-auth-clients no", "appendonly yes", "appendfsync " + fsync));
        config.addAll(List.of("io-threads " + ioThreads, "events-per-io-thread 0", "save \"\""));
        config.addAll(
                List.of("enable-debug-command local", "repl-diskless-sync-delay 0", "busy-reply-threshold 600000"));
        Node master = new Node(Maker.VEDETTE, Node.Kind.SERVER, folder.resolve("master"), Ports.reserve());
        master.configure(config);
        master.setVariable("VEDETTE_TRANSPORT", transport);
        try (master;
                Servers servers = new Servers(folder)) {
            master.start();
            master.awaitServing();
            Callable<TestClient> encrypted = () -> new TestClient(certificates.connect(tlsPort));
            play(master, encrypted, servers.start(Maker.REDIS), ioThreads > 1);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError("seed " + seed + "\n" + master.log(), failure);
        } finally {
            threads.shutdownNow();
        }
    }

    private void play(Node master, Callable<TestClient> encrypted, Node replica, boolean threaded) throws Exception {
        try (TestClient admin = master.connect()) {
            admin.text("MSET", "debit", "0", "credit", "0");
            startClients(master::connect, encrypted);
            for (int round = 0; round < ROUNDS; round++) {
                phase(admin, "1000000", false);
                phase(admin, "0", threaded);
                admin.text("CLIENT", "PAUSE", "5", round % 2 == 0 ? "WRITE" : "ALL");
                if (round == ROUNDS / 2) {
                    replica.follow(master);
                }
            }
            finishClients(admin);
            assertEquals(Integer.toString(ledger.tickets.size()), admin.text("GET", "tickets"));
            assertEquals(threaded, Long.parseLong(admin.info("stats", "io_threaded_reads_processed")) > 0);
            Eventually.equal("clients left", "1", () -> admin.info("clients", "connected_clients"));
            replica.awaitSynced(master);
            try (TestClient copy = replica.connect()) {
                assertEquals(admin.text("DEBUG", "DIGEST"), copy.text("DEBUG", "DIGEST"));
            }
            admin.send("SHUTDOWN", "NOSAVE", "NOW");
            assertEquals(0, master.awaitExit());
        }
        assertFalse(master.log().contains("Bug in") || master.log().contains("An exception"));
        assertEquals("", master.standardError());
    }

    private void startClients(Callable<TestClient> plain, Callable<TestClient> encrypted) throws Exception {
        Random random = new Random(seed);
        for (int i = 0; i < SUBSCRIBERS; i++) {
            TestClient connection = (i % 9 == 0 ? encrypted : plain).call();
            boolean resp3 = random.nextBoolean();
            connection.text("HELLO", resp3 ? "3" : "2");
            connection.text(i % 3 == 0 ? "PSUBSCRIBE" : "SUBSCRIBE", "news");
            subscribers.add(threads.submit(() -> collect(connection, () -> {
                Reply message = connection.read();
                assertEquals(resp3, message instanceof Reply.Push);
                return message;
            })));
        }
        for (int i = 0; i < CONSUMERS; i++) {
            TestClient connection = plain.call();
            consumers.add(threads.submit(() -> collect(connection, () -> connection.call("BLPOP", "jobs", "0"))));
        }
        for (int i = 0; i < WRITERS; i++) {
            RandomClient client = new RandomClient("writer" + i, random.nextLong(), ledger);
            Callable<TestClient> connect = i % 10 == 0 ? encrypted : plain;
            writers.add(threads.submit(() -> {
                client.run(connect, () -> writing);
                return null;
            }));
        }
    }

    /** Gathers "writer number" texts up to the end mark. Each writer's numbers must rise. */
    private static List<String> collect(TestClient connection, Callable<Reply> next) throws Exception {
        List<String> all = new ArrayList<>();
        Map<String, Long> last = new HashMap<>();
        try (connection) {
            while (true) {
                String text = String.valueOf(next.call().elements().getLast().text());
                if (text.equals(END)) {
                    return all;
                }
                String[] words = text.split(" ", -1);
                long number = Long.parseLong(words[1]);
                assertTrue(number > last.getOrDefault(words[0], 0L), text + " is out of order");
                last.put(words[0], number);
                all.add(text);
            }
        }
    }

    /** Sends all sockets to one side, and lets the writers work there. */
    private void phase(TestClient admin, String eventsPerThread, boolean onThreads) throws Exception {
        admin.text("CONFIG", "SET", "events-per-io-thread", eventsPerThread);
        Eventually.equal("io_threads_active", onThreads ? "1" : "0", () -> admin.info("server", "io_threads_active"));
        int wanted = ledger.tickets.size() + TICKETS_PER_PHASE;
        Eventually.match(
                "the writers get on",
                ledger.tickets::size,
                taken -> taken >= wanted || writers.stream().anyMatch(Future::isDone));
    }

    private void finishClients(TestClient admin) throws Exception {
        writing = false;
        for (Future<?> writer : writers) {
            writer.get();
        }
        admin.text("PUBLISH", "news", END);
        List<String> heard = subscribers.getFirst().get();
        assertEquals(ledger.published.get(), heard.size());
        for (Future<List<String>> subscriber : subscribers) {
            assertTrue(heard.equals(subscriber.get()), "subscribers heard different things");
        }
        for (int i = 0; i < CONSUMERS; i++) {
            admin.text("RPUSH", "jobs", END);
        }
        for (Future<List<String>> consumer : consumers) {
            consumer.get().forEach(job -> assertTrue(ledger.pushed.remove(job), job + " was given out twice"));
        }
        assertEquals(0, ledger.pushed.size(), "jobs that nobody got");
    }
}
