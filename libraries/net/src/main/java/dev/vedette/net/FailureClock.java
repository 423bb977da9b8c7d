package dev.vedette.net;

import io.vertx.core.Context;
import java.util.Objects;

/** The monotonic time by which a node decides that another has failed. The test library replaces it. Thread-safe. */
public interface FailureClock {

    FailureClock SYSTEM = () -> System.nanoTime() / 1_000_000;

    long nowMs();

    /** Returns the clock of the verticles on a context. */
    static FailureClock of(Context context) {
        return Objects.requireNonNullElse(context.get(FailureClock.class), SYSTEM);
    }

    /** Makes this the clock of the verticles that start on a context from now on. */
    default void install(Context context) {
        context.put(FailureClock.class, this);
    }
}
