package dev.vedette.process.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes the process's log lines on a dedicated thread, so that a frozen file system or a full pipe cannot stop an event loop.
 *
 * <p>A caller normally waits until its line is written, so the line is in the log before the client gets the related reply.
 * Once a write stalls, callers stop waiting until the queue has drained. Thread-safe.
 */
public final class LogWriter {

    private static final long STALL_MILLIS = 200;
    private static final long FLUSH_MILLIS = 5000;
    private static final int QUEUED_LINES_MAX = 10_000;

    /** File descriptor 1, unbuffered. */
    private static final FileOutputStream STANDARD_OUTPUT = new FileOutputStream(FileDescriptor.out);

    private static final LogWriter INSTANCE = start();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Line(@Nullable Path file, byte[] bytes) {}

    private final Deque<Line> queue = new ArrayDeque<>();
    private long submitted;
    private long written;
    private long dropped;
    private boolean stalled;

    private LogWriter() {}

    private static LogWriter start() {
        LogWriter writer = new LogWriter();
        Thread.ofPlatform().daemon().name("vedette-log").start(writer::run);
        return writer;
    }

    /** Appends the bytes to the file, or to standard output if it is null. */
    static void write(@Nullable Path file, byte[] bytes) {
        INSTANCE.submit(new Line(file, bytes));
    }

    /** Waits, for a bounded time, until all queued lines are written. Call before the process exits. */
    public static void flush() {
        synchronized (INSTANCE) {
            INSTANCE.awaitWritten(FLUSH_MILLIS);
        }
    }

    private synchronized void submit(Line line) {
        if (queue.size() >= QUEUED_LINES_MAX) {
            dropped++;
            return;
        }
        if (dropped > 0) {
            String notice = dropped + " log lines were dropped because the log could not be written\n";
            enqueue(new Line(line.file(), notice.getBytes(StandardCharsets.US_ASCII)));
            dropped = 0;
        }
        enqueue(line);
        if (!stalled) {
            awaitWritten(STALL_MILLIS);
        }
    }

    private void enqueue(Line line) {
        queue.add(line);
        submitted++;
        notifyAll();
    }

    private void awaitWritten(long millis) {
        long target = submitted;
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        try {
            while (written < target && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
            stalled |= written < target;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Line take() throws InterruptedException {
        while (queue.isEmpty()) {
            stalled = false;
            wait();
        }
        return queue.remove();
    }

    private synchronized void lineWritten() {
        written++;
        notifyAll();
    }

    private void run() {
        try {
            while (true) {
                append(take());
                lineWritten();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Opens the file for every line, so that log rotation needs no signal. */
    private static void append(Line line) {
        try {
            if (line.file() == null) {
                STANDARD_OUTPUT.write(line.bytes());
                return;
            }
            try (OutputStream out =
                    Files.newOutputStream(line.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                out.write(line.bytes());
            }
        } catch (IOException | OutOfMemoryError lost) {
            // The disk or the heap is full, or the pipe is closed, and there is nowhere to report it.
        }
    }
}
