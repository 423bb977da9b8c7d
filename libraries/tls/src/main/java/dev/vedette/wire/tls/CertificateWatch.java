package dev.vedette.wire.tls;

import io.vertx.core.Vertx;
import java.util.concurrent.Executors;

/**
 * Reloads renewed certificates periodically, on a worker thread. Owned by one event loop.
 */
public final class CertificateWatch {

    private final Vertx vertx;
    private final Reloader reloader;
    private int elapsedSeconds;
    private boolean reloading;

    public CertificateWatch(Vertx vertx, System.Logger log) {
        this.vertx = vertx;
        this.reloader = new Reloader(log);
    }

    /**
     * Logs the warnings about the certificates, then checks their files until the calling verticle is undeployed or Vert.x
     * is closed.
     *
     * @param intervalSeconds 0 disables reloading
     */
    public static void start(Vertx vertx, Reloadable certificates, int intervalSeconds, System.Logger log) {
        logWarnings(certificates, log);
        if (intervalSeconds > 0) {
            CertificateWatch watch = new CertificateWatch(vertx, log);
            vertx.setPeriodic(1000, timer -> watch.everySecond(certificates, intervalSeconds));
        }
    }

    public static void logWarnings(Reloadable certificates, System.Logger log) {
        new Reloader(log).logWarnings(certificates);
    }

    /** Counts one second and starts a reload if the interval has passed. An interval of 0 disables reloading. */
    public void everySecond(Reloadable certificates, int intervalSeconds) {
        if (intervalSeconds == 0 || ++elapsedSeconds < intervalSeconds || reloading) {
            return;
        }
        elapsedSeconds = 0;
        reloading = true;
        vertx.executeBlocking(Executors.callable(() -> reloader.reload(certificates)), false)
                .onComplete(_ -> reloading = false);
    }
}
