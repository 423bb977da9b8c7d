package dev.vedette.system.transfer;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that never switch to the target. Each keeps writing new keys to one node, master or replica, whatever the replies. So
 * they notice any node that accepts a write after the cut-over, also one that was held or follows a failover.
 */
final class PersistentWriters implements AutoCloseable {
    private static final int PERIOD_MILLIS = 10;
    private static final int WRITES_AWAITED = 100;

    private final String label;
    private final ScheduledExecutorService threads;
    private final List<TestClient> clients = new ArrayList<>();
    private final List<Future<?>> loops = new ArrayList<>();
    private final AtomicLong attempts = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    PersistentWriters(String label, List<Node> nodes) throws IOException {
        this.label = label;
        threads = Executors.newScheduledThreadPool(nodes.size());
        for (Node node : nodes) {
            TestClient client = node.connect();
            clients.add(client);
            loops.add(threads.scheduleWithFixedDelay(() -> write(client), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private void write(TestClient client) {
        long attempt = attempts.incrementAndGet();
        String key = label + ":" + attempt;
        try {
            Reply reply = switch ((int) (attempt % 5)) {
                case 0 -> client.call("EVAL", "return redis.call('INCR', KEYS[1])", "1", key);
                case 1 -> {
                    client.call("MULTI");
                    client.call("INCR", key);
                    yield client.call("EXEC");
                }
                default -> client.call("INCR", key);
            };
            if (!reply.isError() && reply.elements().stream().noneMatch(Reply::isError)) {
                acknowledged.add(key);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void awaitMoreWrites() {
        int goal = acknowledged.size() + WRITES_AWAITED;
        Eventually.match("more writes are acknowledged", acknowledged::size, count -> count >= goal);
    }

    /** Waits for the outstanding replies, and returns the keys whose increment was acknowledged. */
    Set<String> stop() throws InterruptedException, ExecutionException {
        for (Future<?> loop : loops) {
            if (loop.isDone()) {
                // Only a failure ends a loop.
                loop.get();
            }
        }
        threads.close();
        System.out.println(label + ": " + acknowledged.size() + " of " + attempts + " writes were acknowledged");
        return acknowledged;
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (TestClient client : clients) {
            client.close();
        }
    }
}
