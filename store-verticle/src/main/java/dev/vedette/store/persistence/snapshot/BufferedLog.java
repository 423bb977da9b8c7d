package dev.vedette.store.persistence.snapshot;

import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Buffers log lines until {@link #release}. Used while an RDB is read before its transfer has finished, because that
 * work may be discarded. Thread-safe.
 */
final class BufferedLog implements System.Logger {

    private record Line(Level level, String text, @Nullable Throwable thrown) {}

    private final System.Logger target;
    private final List<Line> held = new ArrayList<>();
    private boolean released;

    BufferedLog(System.Logger target) {
        this.target = target;
    }

    /** Logs the buffered lines, and stops buffering. */
    synchronized void release() {
        released = true;
        for (Line line : held) {
            pass(line);
        }
        held.clear();
    }

    private synchronized void add(Line line) {
        if (released) {
            pass(line);
        } else {
            held.add(line);
        }
    }

    private void pass(Line line) {
        if (line.thrown == null) {
            target.log(line.level, line.text);
        } else {
            target.log(line.level, line.text, line.thrown);
        }
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(Level level, String text) {
        add(new Line(level, text, null));
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable thrown) {
        add(new Line(level, text, thrown));
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, String format, @Nullable Object @Nullable ... values) {
        boolean plain = values == null || values.length == 0;
        add(new Line(level, plain ? format : MessageFormat.format(format, values), null));
    }
}
