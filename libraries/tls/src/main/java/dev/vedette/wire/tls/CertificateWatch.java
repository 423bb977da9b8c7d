package dev.vedette.wire.tls;

import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reloads renewed certificates periodically, on a worker thread, and logs the outcome. Each failure is retried at the
 * next interval and logged once. Owned by one event loop.
 */
public final class CertificateWatch {

    private final Vertx vertx;
    private final System.Logger log;
    private int elapsedSeconds;
    private boolean reloading;
    private @Nullable String lastFailure;

    public CertificateWatch(Vertx vertx, System.Logger log) {
        this.vertx = vertx;
        this.log = log;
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
        certificates.warnings().forEach(warning -> log.log(Level.WARNING, warning));
    }

    /** Counts one second and starts a reload if the interval has passed. An interval of 0 disables reloading. */
    public void everySecond(Reloadable certificates, int intervalSeconds) {
        if (intervalSeconds == 0 || ++elapsedSeconds < intervalSeconds || reloading) {
            return;
        }
        elapsedSeconds = 0;
        reloading = true;
        vertx.executeBlocking(() -> reload(certificates), false).onComplete(result -> {
            reloading = false;
            String failure = result.failed() ? String.valueOf(result.cause().getMessage()) : null;
            if (failure != null && !failure.equals(lastFailure)) {
                log.log(Level.WARNING, "TLS reload failed; the previous certificates stay in use. " + failure);
            }
            lastFailure = failure;
        });
    }

    private boolean reload(Reloadable certificates) throws TlsException {
        boolean replaced = certificates.reload();
        if (replaced) {
            log.log(
                    Level.INFO,
                    certificates.certificates().stream()
                            .map(info -> info.use() + " certificate expires " + info.notAfter())
                            .collect(Collectors.joining(", ", "TLS materials reloaded successfully: ", "")));
            logWarnings(certificates, log);
        }
        return replaced;
    }
}
