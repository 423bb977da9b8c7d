package dev.vedette.server;

import dev.vedette.process.system.DirectoryLock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Holds a server's shared {@link DirectoryLock}, by which {@code vedette restore} detects the server. Thread-safe. */
final class DataDirectoryHold {

    private static final long SILENT_WAIT_MILLIS = 3000;

    private final Vertx vertx;
    private final System.Logger log;
    private @Nullable DirectoryLock held;
    private boolean released;

    DataDirectoryHold(Vertx vertx, System.Logger log) {
        this.vertx = vertx;
        this.log = log;
    }

    /** Locks the directory in place of the previous one. Completes only after a restore in progress has finished. */
    Future<Void> acquire(Path directory) {
        long timer = vertx.setTimer(
                SILENT_WAIT_MILLIS,
                late -> log.log(
                        Level.WARNING,
                        "Waiting for the lock (flock) on " + directory
                                + ", which 'vedette restore' or another process holds"));
        return vertx.<Void>executeBlocking(() -> {
                    keep(DirectoryLock.shared(directory));
                    return null;
                })
                .onComplete(done -> vertx.cancelTimer(timer));
    }

    private synchronized void keep(DirectoryLock lock) {
        if (held != null) {
            held.close();
        }
        held = lock;
        if (released) {
            lock.close();
        }
    }

    synchronized void release() {
        released = true;
        if (held != null) {
            held.close();
        }
    }
}
