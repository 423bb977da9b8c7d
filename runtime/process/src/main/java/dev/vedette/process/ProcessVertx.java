package dev.vedette.process;

import dev.vedette.net.VertxInternals;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.TimeUnit;

/** Creates a minimal Vert.x instance with one event loop per node. */
public final class ProcessVertx {

    private ProcessVertx() {}

    /**
     * Starts Vert.x.
     *
     * @param nodes the number of nodes that will share the instance
     * @param log receives a line about the network transport
     */
    public static Vertx start(int nodes, System.Logger log) {
        TransportChoice choice = TransportChoice.of();
        if (choice.note() != null) {
            log.log(System.Logger.Level.WARNING, choice.note());
        }
        log.log(System.Logger.Level.DEBUG, "Network transport: " + choice.name());
        return VertxInternals.startWithoutServices(options(nodes), choice.transport());
    }

    /** Returns the options shared by all of Vedette's Vert.x instances. */
    public static VertxOptions options(int eventLoops) {
        return new VertxOptions()
                .setEventLoopPoolSize(eventLoops)
                .setWorkerPoolSize(4)
                .setInternalBlockingPoolSize(4)
                // Commands such as DEBUG SLEEP block the event loop on purpose, as in Redis.
                .setBlockedThreadCheckInterval(1)
                .setBlockedThreadCheckIntervalUnit(TimeUnit.DAYS)
                .setDisableTCCL(true)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
    }
}
