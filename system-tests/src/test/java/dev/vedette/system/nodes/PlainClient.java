package dev.vedette.system.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** Appends numbers to a list at one address. It reconnects after a closed connection, and any error reply ends it. */
final class PlainClient implements AutoCloseable {

    private final int port;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final AtomicLong longestPauseNanos = new AtomicLong();
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private volatile String error = "";
    private volatile boolean stopped;

    /** The user and the password for the next connection. */
    volatile List<String> login;

    PlainClient(int port, List<String> login) {
        this.port = port;
        this.login = login;
        thread.start();
    }

    private TestClient connect() throws IOException {
        TestClient client = new TestClient(port);
        client.send("AUTH", login.getFirst(), login.getLast());
        return client;
    }

    private void run() {
        long next = 0;
        long lastNanos = System.nanoTime();
        while (!stopped && error.isEmpty()) {
            try (TestClient client = connect()) {
                Reply reply = client.read();
                while (!stopped && !reply.isError()) {
                    String value = "" + next++;
                    reply = client.call("RPUSH", "numbers", value);
                    if (!reply.isError()) {
                        acknowledged.add(value);
                        longestPauseNanos.accumulateAndGet(System.nanoTime() - lastNanos, Math::max);
                        lastNanos = System.nanoTime();
                        reply = client.call("BLPOP", "nothing", "0.02"); // leaves the CPU to the nodes
                    }
                }
                error = reply.isError() ? String.valueOf(reply.text()) : "";
            } catch (IOException closed) {
                // The next connection waits at the forwarder.
            }
        }
    }

    /** Waits for further writes, checks that none is lost, and prints the longest pause since the last call. */
    void assertWrote(String task) throws IOException {
        int before = acknowledged.size();
        Eventually.match("writes after " + task, acknowledged::size, count -> count > before + 2 || !error.isEmpty());
        assertEquals("", error, task);
        Set<String> missing = new HashSet<>(acknowledged);
        try (TestClient client = connect()) {
            client.read();
            client.call("LRANGE", "numbers", "0", "-1").elements().forEach(value -> missing.remove(value.text()));
        }
        assertEquals(Set.of(), missing, task);
        System.out.println(task + ": writes paused for at most " + longestPauseNanos.getAndSet(0) / 1_000_000 + " ms");
    }

    @Override
    public void close() {
        stopped = true;
    }
}
