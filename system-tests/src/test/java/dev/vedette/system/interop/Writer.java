package dev.vedette.system.interop;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a node on its own thread until it is closed. It slows down while the test waits for something else, so
 * that a replica on a busy machine can catch up.
 */
final class Writer implements AutoCloseable {

    private static final int BATCH = 32;
    private static final int PAUSE_MILLIS_MIN = 2;
    private static final int PAUSE_MILLIS_MAX = 50;
    /** The pause after a batch grows by a millisecond for this many commands that the test did not ask for. */
    private static final int COMMANDS_PER_PAUSE_MILLI = 200;

    private final TestClient client;
    private final Load load;
    private final Thread thread = new Thread(this::run, "writer");
    private final AtomicLong written = new AtomicLong();
    private volatile long wanted;
    private volatile boolean stopping;
    private volatile @Nullable Throwable failure;

    Writer(Node node, long seed) throws IOException {
        client = node.connect();
        load = new Load(seed);
        thread.start();
    }

    private void run() {
        try {
            while (!stopping) {
                List<byte[][]> batch = new ArrayList<>();
                while (batch.size() < BATCH) {
                    batch.addAll(load.next());
                }
                send(client, batch);
                long surplus = written.addAndGet(batch.size()) - wanted;
                Thread.sleep(Math.clamp(surplus / COMMANDS_PER_PAUSE_MILLI, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX));
            }
        } catch (Exception | AssertionError e) {
            failure = e;
        }
    }

    /** Pipelines commands, and asserts that no reply is an error. */
    static void send(TestClient client, List<byte[][]> commands) throws IOException {
        for (byte[][] command : commands) {
            client.send(command);
        }
        read(client, commands);
    }

    /** Reads the replies to commands that were sent, and asserts that none is an error. */
    static void read(TestClient client, List<byte[][]> commands) throws IOException {
        for (byte[][] command : commands) {
            Reply reply = client.read();
            if (reply.isError()) {
                throw new AssertionError(
                        new String(command[0], java.nio.charset.StandardCharsets.US_ASCII) + ": " + reply.text());
            }
            for (Reply inside : reply.elements()) {
                if (inside.isError()) {
                    throw new AssertionError("in a transaction: " + inside.text());
                }
            }
        }
    }

    /** Waits until the given number of further commands has been written. */
    void awaitWritten(int commands) {
        long until = written.get() + commands;
        wanted = until;
        Eventually.match(until + " commands are written", written::get, now -> failure != null || now >= until);
        check();
    }

    private void check() {
        Throwable failed = failure;
        if (failed != null) {
            throw new AssertionError("writing failed: " + failed.getMessage(), failed);
        }
    }

    /** Stops writing, and fails if a write has failed. */
    void stop() throws InterruptedException {
        stopping = true;
        thread.join();
        check();
    }

    @Override
    public void close() throws IOException {
        stopping = true;
        client.close();
    }
}
