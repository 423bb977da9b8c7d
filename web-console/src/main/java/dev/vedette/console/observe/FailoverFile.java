package dev.vedette.console.observe;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.PrivateFiles;
import dev.vedette.health.view.FailoverRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;

/**
 * Persists the failover history across console restarts. The first I/O error is logged, and a failed write is
 * repeated after a delay that doubles, up to a minute. Runs on the console's event loop.
 */
public final class FailoverFile {

    private static final long RETRY_MILLIS_MIN = 1000;
    private static final long RETRY_MILLIS_MAX = 60_000;

    private final Vertx vertx;
    private final String path;
    private final System.Logger log;
    private List<FailoverRecord> kept = List.of();
    private boolean busy;
    private boolean warned;
    private long attemptMillis;

    /** 0 unless the last write failed. */
    private long retryMillis;

    /**
     * Creates the store without accessing the file.
     *
     * @param path empty to disable persistence
     */
    public FailoverFile(Vertx vertx, String path, System.Logger log) {
        this.vertx = vertx;
        this.path = path;
        this.log = log;
    }

    /**
     * Reads the history; returns an empty list if the file is missing or unreadable. Blocks, so call it only at
     * startup.
     */
    public List<FailoverRecord> read() {
        try {
            if (!path.isEmpty() && vertx.fileSystem().existsBlocking(path)) {
                kept = new JsonArray(vertx.fileSystem().readFileBlocking(path))
                        .stream()
                                .map(each -> FailoverJson.read((JsonObject) each))
                                .toList();
                PrivateFiles.restrict(Path.of(path));
            }
        } catch (RuntimeException unreadable) {
            warnOnce("read", unreadable);
        }
        return kept;
    }

    /** Writes the finished failovers in the background, if they have changed. The future never fails. */
    public Future<?> keep(List<FailoverRecord> failovers, long nowMillis) {
        List<FailoverRecord> over = failovers.stream()
                .filter(failover -> !failover.phase().isRunning())
                .toList();
        if (path.isEmpty() || busy || over.equals(kept) || Math.abs(nowMillis - attemptMillis) < retryMillis) {
            return Future.succeededFuture();
        }
        attemptMillis = nowMillis;
        busy = true;
        JsonArray json = new JsonArray();
        over.forEach(failover -> json.add(FailoverJson.of(failover)));
        return vertx.executeBlocking(() -> {
                    AtomicFile.write(Path.of(path), json.toBuffer().getBytes());
                    return true;
                })
                .andThen(done -> {
                    busy = false;
                    if (done.succeeded()) {
                        kept = over;
                        retryMillis = 0;
                    } else {
                        retryMillis = Math.clamp(2 * retryMillis, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
                        warnOnce("write", done.cause());
                    }
                })
                .otherwiseEmpty();
    }

    private void warnOnce(String action, Throwable cause) {
        if (!warned) {
            warned = true;
            log.log(
                    System.Logger.Level.WARNING,
                    "Cannot " + action + " the failover history " + path + ": " + cause.getMessage());
        }
    }
}
