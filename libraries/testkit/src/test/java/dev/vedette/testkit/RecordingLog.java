package dev.vedette.testkit;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Keeps log lines for assertions. Thread-safe. */
public final class RecordingLog implements System.Logger {

    private final StringBuilder lines = new StringBuilder();

    /** Returns the lines since the last call. */
    public synchronized String drain() {
        String text = lines.toString();
        lines.setLength(0);
        return text;
    }

    /** Waits until the lines that have not been drained contain the text. */
    public void await(String text) {
        Eventually.match("the log has '" + text + "'", this::toString, log -> log.contains(text));
    }

    @Override
    public synchronized String toString() {
        return lines.toString();
    }

    @Override
    public String getName() {
        return "test";
    }

    @Override
    public boolean isLoggable(Level level) {
        return true;
    }

    @Override
    public synchronized void log(
            Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        lines.append(message).append(thrown == null ? "" : ": " + thrown).append('\n');
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        log(level, bundle, format, (Throwable) null);
    }
}
