package dev.vedette.system.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps writing new keys through one client, and after each write reads back an earlier acknowledged key. */
final class VerifyingWriter implements AutoCloseable {

    private static final int PAUSE_MILLIS = 10;

    /** Enough to reach every shard. */
    private static final int WRITES_IN_A_ROW = 40;

    private final ClusterClient client;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> wrongReads = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final AtomicInteger inARow = new AtomicInteger();
    private int written;

    VerifyingWriter(ClusterClient client) {
        this.client = client;
        var _ = thread.scheduleWithFixedDelay(this::step, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void step() {
        String key = client.name() + ":" + written++;
        try {
            client.set().call(key, valueOf(key));
            acknowledged.add(key);
            verify(acknowledged.get(random.nextInt(acknowledged.size())));
            inARow.incrementAndGet();
        } catch (Throwable failure) { // Vert.x also throws what is not an Exception.
            inARow.set(0);
            errors.add(failure.toString());
        }
    }

    private void verify(String key) throws Exception {
        String value = client.get().call(key);
        if (!value.equals(valueOf(key))) {
            wrongReads.add(key + " is " + value);
        }
    }

    private static String valueOf(String key) {
        return "value-of-" + key;
    }

    /** Waits for a run of successful writes that begins after this call, and returns the errors since the last call. */
    List<String> awaitProgress() {
        inARow.set(0);
        Eventually.holds(
                client.name() + " writes again",
                () -> assertTrue(inARow.get() >= WRITES_IN_A_ROW, errors.isEmpty() ? "no error" : errors.getLast()));
        assertEquals(List.of(), wrongReads, client.name());
        List<String> seen = List.copyOf(errors);
        errors.clear();
        return seen;
    }

    /** Stops writing, and reads back every acknowledged key. */
    void verifyAll() throws Exception {
        thread.shutdown();
        assertTrue(thread.awaitTermination(1, TimeUnit.MINUTES), client.name() + " hangs");
        for (String key : acknowledged) {
            verify(key);
        }
        assertEquals(List.of(), wrongReads, client.name());
    }

    @Override
    public String toString() {
        return client.name();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        client.close().run();
    }
}
