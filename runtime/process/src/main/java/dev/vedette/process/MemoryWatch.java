package dev.vedette.process;

import dev.vedette.process.log.ProcessLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs the reason and exits when the process runs out of memory. A process that lingered could neither serve nor save,
 * and no supervisor would restart it.
 *
 * <p>There are two triggers: an unhandled {@link OutOfMemoryError} while the heap is full, and a heap that stays full
 * for seconds while the GC thrashes. Even a string literal allocates on first use, so each exit path has a fallback
 * that does not allocate.
 */
public final class MemoryWatch implements Runnable {

    private static final int STATUS = 1;
    private static final long POLL_MILLIS = 250;
    private static final int FULL_POLLS_MAX = 40;
    /**
     * The heap is considered full if less than 1/n of it is free. This n applies after an OutOfMemoryError, the next
     * one to polling.
     */
    private static final int FREE_SHARE_AFTER_ERROR = 16;

    private static final int FREE_SHARE = 64;
    /** More than half a G1 region, so that releasing the reserve frees a whole region. */
    private static final int RESERVE_BYTES = 1 << 19;

    private static final int TRIAL_BYTES_MAX = 16 << 20;
    private static final int CAUSES_MAX = 10;

    private static final String LONG_FULL =
            "the Java heap has been full for " + POLL_MILLIS * FULL_POLLS_MAX / 1000 + " seconds";
    private static final String HEAP_FULL = "the Java heap is full";

    private final Runtime runtime = Runtime.getRuntime();
    private final Class<?> outOfMemory = OutOfMemoryError.class; // resolved early: class lookup allocates
    private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err);
    private final byte[] fallbackMessage = "Out of memory: exiting.\n".getBytes(StandardCharsets.US_ASCII);
    private final System.Logger log;
    private final IntConsumer exit;
    /** Released just before exiting, to leave memory for the last log line. */
    private volatile byte @Nullable [] unusedReserve = new byte[RESERVE_BYTES];

    private volatile byte @Nullable [] unusedTrial;

    private MemoryWatch(System.Logger log, IntConsumer exit) {
        this.log = log;
        this.exit = exit;
    }

    /**
     * Starts monitoring this process.
     *
     * @param exit terminates the process immediately with the given status
     */
    public static void begin(System.Logger log, IntConsumer exit) {
        MemoryWatch watch = new MemoryWatch(log, exit);
        ProcessLog.onFailure(watch::failed);
        Thread.setDefaultUncaughtExceptionHandler(watch::threadEnded);
        // Initialize the JDK's Shutdown class now, because that would fail with a full heap.
        Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        Thread.ofPlatform().daemon().name("vedette-memory-watch").start(watch);
    }

    @Override
    public void run() {
        int full = 0;
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                full = isFull(FREE_SHARE) ? full + 1 : 0;
                if (full == FULL_POLLS_MAX) {
                    full = 0;
                    if (canAllocate()) {
                        continue;
                    }
                    end(LONG_FULL);
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isFull(int share) {
        Runtime heap = Runtime.getRuntime();
        return heap.maxMemory() - heap.totalMemory() + heap.freeMemory() < heap.maxMemory() / share;
    }

    /**
     * Tries a test allocation, since the heap may only be full of garbage. An allocation fails only after a full GC.
     */
    private boolean canAllocate() {
        try {
            long bytes = Runtime.getRuntime().maxMemory() / FREE_SHARE;
            unusedTrial = new byte[(int) Math.min(TRIAL_BYTES_MAX, bytes)];
            return true;
        } catch (OutOfMemoryError full) {
            return false;
        } finally {
            unusedTrial = null;
        }
    }

    /**
     * Handles an uncaught exception. Exits on an OutOfMemoryError, so that the process never runs without its event
     * loop.
     */
    private void threadEnded(Thread thread, Throwable thrown) {
        try {
            log.log(Level.WARNING, "Uncaught exception in thread " + thread.getName(), thrown);
            endIfOutOfMemory(thrown);
            if (outOfMemory.isInstance(thrown) && thread.getName().startsWith("vert.x-")) {
                end(HEAP_FULL);
            }
        } catch (OutOfMemoryError again) {
            end(HEAP_FULL);
        }
    }

    private void failed(Throwable thrown) {
        try {
            endIfOutOfMemory(thrown);
        } catch (OutOfMemoryError again) {
            end(HEAP_FULL);
        }
    }

    private void endIfOutOfMemory(Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            // Exit only if memory is really exhausted, not for a single oversized allocation.
            if (cause instanceof OutOfMemoryError && (isOutsideOfHeap(cause) || isFull(FREE_SHARE_AFTER_ERROR))) {
                end(String.valueOf(cause.getMessage()));
            }
            cause = cause.getCause();
        }
    }

    private static boolean isOutsideOfHeap(Throwable error) {
        String message = String.valueOf(error.getMessage());
        return message.contains("direct") || message.contains("native thread") || message.contains("Metaspace");
    }

    private synchronized void end(String reason) {
        unusedReserve = null;
        try {
            log.log(
                    Level.WARNING,
                    "Out of memory: " + reason + " (heap: "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MB). Exiting with status " + STATUS
                            + " so that a supervisor can restart the process. To enlarge the heap, set -Xmx in"
                            + " VEDETTE_JAVA_OPTS.");
            exit.accept(STATUS);
        } finally {
            haltWithoutMemory();
        }
    }

    private void haltWithoutMemory() {
        try {
            standardError.write(fallbackMessage);
        } catch (IOException closed) {
            // The exit status still reports the failure.
        } finally {
            runtime.halt(STATUS);
        }
    }
}
