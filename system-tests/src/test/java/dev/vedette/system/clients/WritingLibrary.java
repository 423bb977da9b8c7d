package dev.vedette.system.clients;

import dev.vedette.testkit.Eventually;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Writes consecutive numbers through a library, and records which were acknowledged. Failed writes are not retried. */
final class WritingLibrary implements AutoCloseable {

    private static final int PAUSE_MILLIS = 1;

    private final String name;
    private final Library library;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final ConcurrentSkipListSet<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private final Set<String> heardFromSentinel = ConcurrentHashMap.newKeySet();
    private final AtomicLong last = new AtomicLong();
    private volatile long mark;
    private volatile @Nullable Throwable lastFailure;

    WritingLibrary(String name, Library library) {
        this.name = name;
        this.library = library;
    }

    /** Returns the key of the set that receives the numbers. */
    String key() {
        return "written:" + name;
    }

    String channel() {
        return "news:" + name;
    }

    Library library() {
        return library;
    }

    void start() throws Exception {
        library.listen(channel(), heard::add);
        library.listenAtSentinel("+switch-master", heardFromSentinel::add);
        writer.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        long number = last.incrementAndGet();
        try {
            library.write(key(), number);
            acknowledged.add(number);
        } catch (Throwable failure) { // Vert.x also throws throwables that are not exceptions.
            lastFailure = failure;
        }
    }

    /** The numbers whose writes were acknowledged. */
    Set<Long> acknowledged() {
        return acknowledged;
    }

    /** Only writes that start after this call count for {@link #acknowledgedAfterMark}. */
    void mark() {
        mark = last.get();
    }

    /** The numbers whose writes were begun after the mark and acknowledged. */
    Set<Long> acknowledgedAfterMark() {
        return acknowledgedAfter(mark);
    }

    private Set<Long> acknowledgedAfter(long number) {
        return acknowledged.tailSet(number, false);
    }

    Set<String> heard() {
        return heard;
    }

    Set<String> heardFromSentinel() {
        return heardFromSentinel;
    }

    /** Waits until the given number of writes that start after this call are acknowledged. */
    void awaitMore(int count) {
        long from = last.get();
        Eventually.match(
                name + " has written " + count + " more after " + from,
                this::toString,
                state -> acknowledgedAfter(from).size() >= count);
    }

    /** Stops writing, and waits for the write in progress. */
    void stop() throws InterruptedException {
        writer.shutdown();
        if (!writer.awaitTermination(10L * Library.PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new AssertionError(name + " hangs in a write");
        }
    }

    @Override
    public String toString() {
        return name + ": " + acknowledged.size() + " of " + last + " acknowledged, last failure " + lastFailure;
    }

    @Override
    public void close() {
        writer.shutdownNow();
        library.close();
    }
}
