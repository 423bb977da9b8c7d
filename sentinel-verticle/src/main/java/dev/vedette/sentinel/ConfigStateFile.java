package dev.vedette.sentinel;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Persisted;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Saves the sentinel's state to sentinel.conf. After a failure, it raises {@link Event.SaveFailed} and retries with the
 * current state every second.
 */
final class ConfigStateFile {

    private static final long RETRY_MS = 1000;

    private final Vertx vertx;
    /** A dedicated thread, so that other blocking work, such as a stalled Hazelcast call, cannot delay a vote. */
    private final WorkerExecutor disk;

    private final ConfigFile file;
    private final RuntimeState runtime;
    /** Returns the {@code user} lines to save, without the keyword. */
    private final Supplier<List<String>> users;

    private final Decider decider;
    private final Logger log;
    private @Nullable String failure;
    private long retryTimer = -1;
    private boolean closed;

    ConfigStateFile(
            Vertx vertx, Path path, RuntimeState runtime, Supplier<List<String>> users, Decider decider, Logger log) {
        this.vertx = vertx;
        this.disk = vertx.createSharedWorkerExecutor(
                "vedette-sentinel-disk-" + runtime.config().anyPort(), 1);
        this.file = new ConfigFile(path);
        this.runtime = runtime;
        this.users = users;
        this.decider = decider;
        this.log = log;
    }

    /** Saves the current state. */
    Future<Void> save() {
        return save(new Effect.Persist(Persisted.of(runtime.state())));
    }

    /** Writes and fsyncs the given state. The future completes on the event loop, after the result is reported. */
    Future<Void> save(Effect.Persist persist) {
        if (closed) {
            return Future.failedFuture("the sentinel has stopped");
        }
        SentinelConfig next = runtime.config()
                .with(
                        StateMapping.toSettings(runtime.settings(), persist.persisted(), runtime.rules()),
                        users.get().stream()
                                .map(line -> List.of(line.split(" ", -1)))
                                .toList());
        // An ordered call would wait in the context's queue, behind any other blocking call. The single thread keeps
        // the order.
        return disk.<Void>executeBlocking(
                        () -> {
                            file.rewrite(next);
                            return null;
                        },
                        false)
                // Unlike onComplete, andThen keeps the returned future pending until the handler has run.
                .andThen(result -> {
                    if (result.succeeded()) {
                        succeeded();
                    } else if (!closed) {
                        failed(result.cause());
                    }
                });
    }

    private void succeeded() {
        log.log(Level.INFO, "Sentinel new configuration saved on disk");
        if (failure != null) {
            failure = null;
            vertx.cancelTimer(retryTimer);
            decider.submit(Event.SaveWorks::new);
        }
    }

    private void failed(Throwable cause) {
        String reason = cause instanceof IOException io ? ConfigurationFile.reason(io) : String.valueOf(cause);
        if (!reason.equals(failure)) {
            failure = reason;
            log.log(
                    Level.WARNING,
                    "WARNING: Sentinel was not able to save the new configuration on disk!!!: " + reason);
            decider.submit(at -> new Event.SaveFailed(at, reason));
        }
        vertx.cancelTimer(retryTimer);
        retryTimer = vertx.setTimer(RETRY_MS, timer -> save());
    }

    /** Interrupts a save that is in progress, which is then neither reported nor retried. */
    void close() {
        closed = true;
        vertx.cancelTimer(retryTimer);
        disk.close();
    }
}
