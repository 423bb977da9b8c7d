package dev.vedette.vertx.impl;

import dev.vedette.syntax.ByteText;
import java.util.ResourceBundle;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a node's log to the application's logger, one level lower, because Redis logs routine events as warnings.
 * Errors stay errors. The {@code loglevel} directive filters first. Thread-safe.
 */
final class NodeLogger implements System.Logger {

    private final System.Logger target;
    private final BooleanSupplier muted;
    private volatile Level threshold = Level.INFO;

    NodeLogger(System.Logger target, BooleanSupplier muted) {
        this.target = target;
        this.muted = muted;
    }

    void setLevel(String loglevel) {
        threshold = switch (loglevel) {
            case "debug" -> Level.TRACE;
            case "verbose" -> Level.DEBUG;
            case "notice" -> Level.INFO;
            case "nothing" -> Level.OFF;
            default -> Level.WARNING;
        };
    }

    private static Level lowered(Level level) {
        return switch (level) {
            case ERROR, OFF -> level;
            case WARNING -> Level.INFO;
            case INFO -> Level.DEBUG;
            case DEBUG, TRACE, ALL -> Level.TRACE;
        };
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= threshold.getSeverity()
                && !muted.getAsBoolean()
                && target.isLoggable(lowered(level));
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            target.log(lowered(level), bundle, ByteText.decode(String.valueOf(message)), thrown);
        }
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String format,
            @Nullable Object @Nullable ... arguments) {
        if (isLoggable(level)) {
            target.log(lowered(level), bundle, ByteText.decode(String.valueOf(format)), arguments);
        }
    }
}
