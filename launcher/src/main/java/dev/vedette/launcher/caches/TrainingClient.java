package dev.vedette.launcher.caches;

import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Client operations for training runs: waits for local processes and sends them requests. */
final class TrainingClient {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The number of keys that {@code DEBUG POPULATE} creates and {@link #work} accesses. */
    static final int WORK_KEYS = 200_000;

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
        await(
                "a replica's link",
                () -> String.valueOf(answer(port, "INFO replication")).contains("master_link_status:up"));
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
            server = String.valueOf(answer(port, "INFO server"));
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
        while (answer(port, commands) == null) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting for the server to load its data");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Sends commands and returns their raw replies, or null if the server replies with LOADING. */
    static @Nullable String answer(int port, String... commands) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            OutputStream out = socket.getOutputStream();
            for (String command : commands) {
                out.write(RespEncoder.command(command.split(" ")).getBytes());
            }
            out.write("*2\r\n$4\r\nPING\r\n$4\r\ndone\r\n".getBytes(StandardCharsets.UTF_8));
            StringBuilder answer = new StringBuilder();
            byte[] buffer = new byte[8192];
            while (answer.indexOf("done") < 0 && answer.indexOf("PONG") < 0) {
                int length = socket.getInputStream().read(buffer);
                if (length < 0) {
                    throw new IOException("connection closed");
                }
                answer.append(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
                if (answer.indexOf("-LOADING ") >= 0) {
                    return null;
                }
            }
            return answer.toString();
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    /** Sends pipelines of 16 commands, mostly GET and SET, with one write per pipeline. */
    static void work(int port, int batches) throws IOException {
        Random random = new Random(batches);
        work(port, batches, () -> {
            String key = "key:" + random.nextInt(WORK_KEYS);
            return random.nextBoolean()
                    ? RespEncoder.command("GET", key)
                    : RespEncoder.command("SET", key, value(random.nextInt(4)));
        });
    }

    /** Like {@link #work}, for one large collection of each type and many small ones. */
    static void workOnCollections(int port, int batches) throws IOException {
        Random random = new Random(batches);
        work(port, batches, () -> {
            String size = random.nextInt(4) == 0 ? "small:" + random.nextInt(WORK_KEYS / 20) : "large";
            String element = "element:" + random.nextInt(WORK_KEYS / 4);
            String value = "v".repeat(random.nextInt(8) == 0 ? 300 : 10);
            return switch (random.nextInt(12)) {
                case 0, 1 -> RespEncoder.command("SADD", "set:" + size, element);
                case 2 -> RespEncoder.command("SISMEMBER", "set:" + size, element);
                case 3, 4 -> RespEncoder.command("HSET", "hash:" + size, element, value);
                case 5 -> RespEncoder.command("HGET", "hash:" + size, element);
                case 6, 7 -> RespEncoder.command("ZADD", "sorted:" + size, "" + random.nextInt(100), element);
                case 8, 9 -> RespEncoder.command("LPUSH", "list:" + size, value);
                case 10 -> RespEncoder.command("RPOP", "list:" + size);
                default -> RespEncoder.command("INCR", element);
            };
        });
    }

    private static void work(int port, int batches, Supplier<Buffer> commands) throws IOException {
        byte[] answers = new byte[1 << 16];
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            for (int i = 0; i < batches; i++) {
                Buffer batch = Buffer.buffer();
                for (int command = 0; command < 15; command++) {
                    batch.appendBuffer(commands.get());
                }
                batch.appendBuffer(RespEncoder.command("PING"));
                socket.getOutputStream().write(batch.getBytes());
                for (String end = ""; !end.endsWith("+PONG\r\n"); ) {
                    int got = socket.getInputStream().read(answers);
                    if (got < 0) {
                        throw new IOException("the server closed the connection");
                    }
                    String more = new String(answers, 0, got, StandardCharsets.US_ASCII);
                    end = more.length() < 7 ? end + more : more;
                }
            }
        }
    }

    /** Returns an integer value for kind 0, and a 100-byte string otherwise. */
    static String value(int kind) {
        return kind == 0 ? "1234" : "v".repeat(100);
    }
}
