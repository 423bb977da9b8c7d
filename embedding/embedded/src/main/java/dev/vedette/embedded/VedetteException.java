package dev.vedette.embedded;

import org.jspecify.annotations.Nullable;

/** Thrown when a node cannot start or stop, or when a deployment does not reach an awaited state in time. */
public final class VedetteException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Creates an exception without a cause. */
    public VedetteException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public VedetteException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
