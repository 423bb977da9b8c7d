package dev.vedette.store.persistence.snapshot;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A manually driven event loop, real worker threads, a fixed clock and a recording log. */
final class TestSnapshotEnvironment {

    private static final long PATIENCE_SECONDS = 60;

    /** Accepts every function library. */
    static final DumpLoader.FunctionCheck ANY_FUNCTIONS = (sources, then) -> then.accept(null);

    private final LinkedBlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    final List<String> lines = new ArrayList<>();
    long nowMillis = 1_700_000_000_000L;

    final SnapshotEnvironment environment = new SnapshotEnvironment(
            tasks::add,
            task -> Thread.ofVirtual().start(task),
            (millis, task) -> tasks.add(task),
            () -> nowMillis,
            () -> 1_000_000,
            4711,
            new System.Logger() {
                @Override
                public String getName() {
                    return "test";
                }

                @Override
                public boolean isLoggable(Level level) {
                    return true;
                }

                @Override
                public void log(Level level, ResourceBundle bundle, String text, Throwable thrown) {
                    add(level + " " + text + " " + thrown);
                }

                @Override
                public void log(Level level, ResourceBundle bundle, String text, Object... params) {
                    add(level + " " + text);
                }
            });

    private void add(String line) {
        synchronized (lines) {
            lines.add(line);
        }
    }

    /** Returns true if a log line contains the text. */
    boolean logged(String part) {
        synchronized (lines) {
            return lines.stream().anyMatch(line -> line.contains(part));
        }
    }

    /** Runs one task if there is one. */
    boolean turn() {
        Runnable task = tasks.poll();
        if (task == null) {
            return false;
        }
        task.run();
        return true;
    }

    /** Runs tasks until the condition holds. */
    void until(BooleanSupplier done) {
        try {
            while (!done.getAsBoolean()) {
                Runnable task = tasks.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
                if (task == null) {
                    throw new AssertionError("nothing happens any more; log: " + lines);
                }
                task.run();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError(stopped);
        }
    }
}
