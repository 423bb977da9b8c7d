package dev.vedette.launcher.node;

import dev.vedette.launcher.log.ProcessLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when its memory has run out: one that lives on answers nobody, saves nothing, and no supervisor restarts
 * it. The log says why.
 *
 * <p>Two signs: an {@link OutOfMemoryError} that nobody could do anything about while the heap is full, and a heap that stays
 * full for seconds, in which the collector works and hardly anybody else. Even a string literal allocates when it is first
 * used, so each way to the end has a last resort that allocates nothing.
 */
public final class MemoryWatch implements Runnable {

    private static final int STATUS = 1;
    private static final long LOOK_MILLIS = 250;
    private static final int FULL_LOOKS_MAX = 40;
    /** When less than this share of the heap is free although it was just collected, it is full. */
    private static final int FREE_SHARE_AFTER_ERROR = 16;

    private static final int FREE_SHARE = 64;
    /** More than half a region of G1, so that giving it up frees a whole one. */
    private static final int RESERVE_BYTES = 1 << 19;

    private static final int TRIAL_BYTES_MAX = 16 << 20;
    private static final int CAUSES_MAX = 10;

    private static final String LONG_FULL =
            "the Java heap has been full for " + LOOK_MILLIS * FULL_LOOKS_MAX / 1000 + " seconds";
    private static final String HEAP_FULL = "the Java heap is full";

    private final Runtime runtime = Runtime.getRuntime();
    private final Class<?> outOfMemory = OutOfMemoryError.class; // to look a class up allocates, too
    private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err);
    private final byte[] lastWords = "Out of memory: the process ends at once.\n".getBytes(StandardCharsets.US_ASCII);
    private final System.Logger log;
    private final IntConsumer exit;
    /** Given up at the end, so that there is memory for the last line. */
    private volatile byte @Nullable [] unusedReserve = new byte[RESERVE_BYTES];

    private volatile byte @Nullable [] unusedTrial;

    private MemoryWatch(System.Logger log, IntConsumer exit) {
        this.log = log;
        this.exit = exit;
    }

    /**
     * Watches this process from now on.
     *
     * @param exit ends it at once with that status
     */
    public static void begin(System.Logger log, IntConsumer exit) {
        MemoryWatch watch = new MemoryWatch(log, exit);
        ProcessLog.onFailure(watch::failed);
        Thread.setDefaultUncaughtExceptionHandler(watch::threadEnded);
        // Initializes the JDK's class that halts, which a full heap would prevent.
        Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        Thread.ofPlatform().daemon().name("vedette-memory-watch").start(watch);
    }

    @Override
    public void run() {
        int full = 0;
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                full = isFull(FREE_SHARE) ? full + 1 : 0;
                if (full == FULL_LOOKS_MAX) {
                    full = 0;
                    if (holdsMore()) {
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

    /** Garbage fills the heap of an idle process, too. An allocation fails only after the collector has done all it can. */
    private boolean holdsMore() {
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

    /** A process that has lost a thread for want of memory would go on without its event loop, or without this watch. */
    private void threadEnded(Thread thread, Throwable thrown) {
        try {
            log.log(Level.WARNING, "The thread " + thread.getName() + " has ended", thrown);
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
            // A full heap is one thing, a single request that was too large another.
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
                            + " MB). The process ends at once, with status " + STATUS
                            + ", so that whoever supervises it starts it again. More memory for the heap: -Xmx in"
                            + " VEDETTE_JAVA_OPTS.");
            exit.accept(STATUS);
        } finally {
            haltWithoutMemory();
        }
    }

    private void haltWithoutMemory() {
        try {
            standardError.write(lastWords);
        } catch (IOException closed) {
            // The exit status still tells.
        } finally {
            runtime.halt(STATUS);
        }
    }
}
