package dev.vedette.tools.command;

import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.TerminalText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A status line on standard error, which a timer thread redraws during a long step and which is erased afterwards. It appears
 * only if {@code bin/vedette} has found a terminal there. One step runs at a time.
 */
public final class StatusLine implements AutoCloseable {

    /** Reads the current state of the step, on the timer thread. */
    @FunctionalInterface
    public interface Probe<T> {
        T read() throws IOException;
    }

    private static final long PERIOD_MILLIS = 250;
    private static final String ERASE_LINE = "\r\033[K";

    /** A line that wraps cannot be erased. */
    private static final int COLUMNS_MAX = 79;

    private static final Object SCREEN = new Object();

    /** Standard error if it is a terminal, otherwise null. */
    private static volatile @Nullable PrintWriter terminal;

    private final long startNanos = System.nanoTime();
    private final CountDownLatch closed = new CountDownLatch(1);

    private StatusLine() {}

    /** Sets the process's standard error. */
    static void drawOn(PrintWriter err) {
        terminal = Boolean.getBoolean("vedette.progress") ? err : null;
    }

    public static StatusLine of(Probe<String> text) {
        StatusLine progress = new StatusLine();
        if (terminal != null) {
            Thread.ofPlatform().daemon().name("vedette-progress").start(() -> progress.redrawUntilClosed(text));
        }
        return progress;
    }

    public static StatusLine ofBytes(String step, Probe<Long> done, long total) {
        return of(() -> step + ": " + 100 * done.read() / Math.max(1, total) + "% of " + (total >> 20) + " MiB");
    }

    public static StatusLine ofFile(String verb, Path file, FileChannel channel) throws IOException {
        return ofBytes(verb + " " + file.getFileName(), channel::position, channel.size());
    }

    public static StatusLine ofTransfer(RawConnection from, FileChannel to) {
        return of(() -> "Receiving from " + from.address() + ": " + (to.position() >> 20) + " MiB");
    }

    /** Prints a line of output without mixing it with the status line. */
    public static void println(PrintWriter out, String line) {
        synchronized (SCREEN) {
            draw("");
            out.println(line);
            out.flush();
        }
    }

    private void redrawUntilClosed(Probe<String> text) {
        try {
            while (!closed.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
                String line =
                        text.read() + ", " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s";
                synchronized (SCREEN) {
                    if (closed.getCount() > 0) {
                        draw(TerminalText.escapeLine(line));
                    }
                }
            }
        } catch (IOException | InterruptedException ended) {
            // The step reports its own failure.
        }
    }

    private static void draw(String line) {
        PrintWriter screen = terminal;
        if (screen != null) {
            screen.print(ERASE_LINE + line.substring(Math.max(0, line.length() - COLUMNS_MAX)));
            screen.flush();
        }
    }

    @Override
    public void close() {
        synchronized (SCREEN) {
            closed.countDown();
            draw("");
        }
    }
}
