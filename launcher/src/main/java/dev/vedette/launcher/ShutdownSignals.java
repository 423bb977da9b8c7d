package dev.vedette.launcher;

import dev.vedette.process.Signals;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Handles SIGTERM and SIGINT. The first signal starts a graceful shutdown. During the shutdown, SIGINT exits
 * immediately with status 1 and SIGTERM is ignored.
 */
final class ShutdownSignals {

    private final System.Logger log;
    private final Function<String, Future<Void>> shutdown;
    private final AtomicInteger received = new AtomicInteger();

    private ShutdownSignals(System.Logger log, Function<String, Future<Void>> shutdown) {
        this.log = log;
        this.shutdown = shutdown;
    }

    /**
     * Installs the handlers.
     *
     * @param shutdown called with the signal's name on a JVM thread; the process exits with status 0 if the returned
     *     future succeeds, and keeps running if it fails
     */
    static void handle(System.Logger log, Function<String, Future<Void>> shutdown) {
        Signals.handle(new ShutdownSignals(log, shutdown)::received, "TERM", "INT");
    }

    private void received(String signal) {
        if (received.incrementAndGet() > 1) {
            if (signal.equals("INT")) {
                log.log(Level.WARNING, "You insist... exiting now.");
                ProcessEnd.exit(1);
            }
            return;
        }
        log.log(Level.WARNING, "Received SIG" + signal + " scheduling shutdown...");
        shutdown.apply(signal).onSuccess(done -> ProcessEnd.exit(0)).onFailure(refused -> {
            received.set(0);
            log.log(Level.WARNING, "SIG" + signal + " received but " + refused.getMessage());
        });
    }
}
