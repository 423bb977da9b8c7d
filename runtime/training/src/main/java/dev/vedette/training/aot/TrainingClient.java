package dev.vedette.training.aot;

import dev.vedette.net.LocalPorts;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Client operations for training runs: waits for local processes and sends them requests. */
final class TrainingClient {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The number of keys that {@code DEBUG POPULATE} creates and {@link #work} accesses. */
    static final int WORK_KEYS = 200_000;

    private static final Set<Integer> GIVEN_PORTS = ConcurrentHashMap.newKeySet();

    private TrainingClient() {}

    /** A condition that is polled over the network. */
    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException;
    }

    /** Polls until the condition holds. An I/O error or the timeout fails the training run. */
    static void await(String description, Condition condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting for " + description);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Waits until the server is a replica with an established link. */
    static void awaitLink(int port) throws IOException, InterruptedException {
        await("a replica's link", () -> info(port, "replication").contains("master_link_status:up"));
    }

    static void awaitPage(Process process, int port) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && process.isAlive()) {
            try {
                page(port, "/health");
                return;
            } catch (IOException notYet) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
        throw new IOException("the console did not serve /health");
    }

    static void page(int port, String path) throws IOException {
        URI.create("http://localhost:" + port + path).toURL().openStream().readAllBytes();
    }

    /** Waits for the server's warm-up, which calls every command and so loads the commands' classes. */
    static void awaitWarmUp(int port) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        String server = "";
        while (!server.matches("(?s).*warm_up:(done|failed|off).*") && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(100);
            server = info(port, "server");
        }
    }

    static void awaitPong(Process process, int port) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && process.isAlive()) {
            try {
                send(port, "PING");
                return;
            } catch (IOException notYet) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
        throw new IOException("the process did not reply to PING");
    }

    /**
     * Sends commands followed by a PING, and reads up to the PING's reply. Retries while the server is loading its
     * data.
     */
    static void send(int port, String... commands) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!trySend(port, commands)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting for the server to load its data");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Returns false if the server replies with LOADING. */
    private static boolean trySend(int port, String... commands) throws IOException {
        List<String> withPing =
                Stream.concat(Stream.of(commands), Stream.of("PING")).toList();
        try (RawConnection connection = RawConnection.loopback(port, TIMEOUT)) {
            return pipeline(connection, withPing).stream()
                    .noneMatch(reply -> reply.text().startsWith("LOADING"));
        }
    }

    static Frame call(int port, String... command) throws IOException {
        try (RawConnection connection = RawConnection.loopback(port, TIMEOUT)) {
            return connection.call(command);
        }
    }

    static String info(int port, String section) throws IOException {
        return call(port, "INFO", section).text();
    }

    /** Sends commands whose arguments are separated by spaces, and returns their replies. */
    private static List<Frame> pipeline(RawConnection connection, List<String> commands) throws IOException {
        connection.sendAll(commands.stream()
                .map(command -> List.of(ByteText.encode(command).split(" ")))
                .toList());
        List<Frame> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(connection.reply());
        }
        return replies;
    }

    /** Never returns a port twice. The kernel may, because a port stays free until its process has started. */
    static int freePort() throws IOException {
        int port;
        do {
            port = LocalPorts.probe(new InetSocketAddress(0));
        } while (!GIVEN_PORTS.add(port));
        return port;
    }

    /** Sends pipelines of 16 commands, mostly GET and SET, with one write per pipeline. */
    static void work(int port, int batches) throws IOException {
        Random random = new Random(batches);
        work(port, batches, () -> {
            String key = "key:" + random.nextInt(WORK_KEYS);
            return random.nextBoolean() ? "GET " + key : "SET " + key + " " + value(random.nextInt(4));
        });
    }

    /** Like {@link #work}, for one large collection of each type and many small ones. */
    static void workOnCollections(int port, int batches) throws IOException {
        Random random = new Random(batches);
        work(port, batches, () -> {
            String size = random.nextInt(4) == 0 ? "small:" + random.nextInt(WORK_KEYS / 20) : "large";
            String element = "element:" + random.nextInt(WORK_KEYS / 4);
            String value = "v".repeat(random.nextInt(8) == 0 ? 300 : 10);
            return switch (random.nextInt(18)) {
                case 0, 1 -> "SADD set:" + size + " " + element;
                case 2 -> "SISMEMBER set:" + size + " " + element;
                case 3, 4 -> "HSET hash:" + size + " " + element + " " + value;
                case 5 -> "HGET hash:" + size + " " + element;
                case 6, 7 -> "ZADD sorted:" + size + " " + random.nextInt(100) + " " + element;
                case 8, 9 -> "LPUSH list:" + size + " " + value;
                case 10 -> "RPOP list:" + size;
                case 11 -> "LRANGE list:" + size + " 0 9";
                case 12 -> "ZSCORE sorted:" + size + " " + element;
                case 13 -> "ZRANGE sorted:" + size + " 0 4";
                case 14 -> "ZPOPMIN sorted:" + size;
                case 15 -> "XADD stream:" + size + " * field " + value;
                case 16 -> "XRANGE stream:" + size + " - + COUNT 2";
                default -> "INCR " + element;
            };
        });
    }

    /** Like {@link #work}, for off-heap strings that exceed maxmemory. Evicts other keys too. */
    static void workOnFullCache(int port, int batches) throws IOException {
        Random random = new Random(batches);
        send(port, "CONFIG SET maxmemory-policy allkeys-lru maxmemory 16mb");
        work(port, batches, () -> {
            String key = "page:" + random.nextInt(WORK_KEYS / 50);
            return random.nextBoolean() ? "GET " + key : "SET " + key + " " + "v".repeat(random.nextInt(5000, 20_000));
        });
        send(port, "CONFIG SET maxmemory-policy noeviction maxmemory 0");
    }

    private static void work(int port, int batches, Supplier<String> commands) throws IOException {
        try (RawConnection connection = RawConnection.loopback(port, TIMEOUT)) {
            for (int i = 0; i < batches; i++) {
                pipeline(
                        connection,
                        Stream.concat(Stream.generate(commands).limit(15), Stream.of("PING"))
                                .toList());
            }
        }
    }

    /** Returns an integer value for kind 0, and a 100-byte string otherwise. */
    static String value(int kind) {
        return kind == 0 ? "1234" : "v".repeat(100);
    }
}
