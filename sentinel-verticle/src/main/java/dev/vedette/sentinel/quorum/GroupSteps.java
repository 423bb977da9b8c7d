package dev.vedette.sentinel.quorum;

import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Runs a group's asynchronous steps, each at most once at a time, and writes the group's log lines. */
final class GroupSteps {

    private static final long RETRY_MS = 300;

    private final Environment environment;
    private final String name;
    private final Runnable ended;

    /** The keys of the steps that are in progress or waiting for their retry. */
    private final Set<String> running = new HashSet<>();

    private boolean closed;

    /** @param ended called after each step, whether it succeeded or not */
    GroupSteps(Environment environment, String name, Runnable ended) {
        this.environment = environment;
        this.name = name;
        this.ended = ended;
    }

    /** Starts a step, unless the same step is in progress or has just ended. */
    void start(String key, Supplier<Future<?>> action) {
        if (!running.add(key)) {
            return;
        }
        Future.succeededFuture().compose(v -> action.get()).onComplete(result -> {
            if (closed) {
                return;
            }
            if (result.failed()) {
                log(Level.DEBUG, "Step '" + key + "' failed: " + result.cause().getMessage());
            }
            environment.context().owner().setTimer(RETRY_MS, id -> running.remove(key));
            ended.run();
        });
    }

    void log(String text) {
        log(Level.WARNING, text);
    }

    private void log(Level level, String text) {
        environment.log().log(level, "Quorum mode of '" + name + "': " + text);
    }

    void close() {
        closed = true;
    }
}
