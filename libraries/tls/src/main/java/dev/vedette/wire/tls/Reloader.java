package dev.vedette.wire.tls;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reloads certificates and logs the outcome. A failure that repeats is logged once. Thread-safe. */
final class Reloader {

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final System.@Nullable Logger log;
    private @Nullable String lastFailure;
    private volatile long checkedNanos = System.nanoTime();

    Reloader(System.@Nullable Logger log) {
        this.log = log;
    }

    boolean hasCheckedRecently() {
        return System.nanoTime() - checkedNanos < RECENT_NANOS;
    }

    /** Blocks. If the files are unusable, the previous certificates stay in use. */
    synchronized void reload(Reloadable certificates) {
        long startNanos = System.nanoTime();
        try {
            if (certificates.reload()) {
                log(
                        Level.INFO,
                        certificates.certificates().stream()
                                .map(info -> info.use() + " certificate expires " + info.notAfter())
                                .collect(Collectors.joining(", ", "TLS materials reloaded successfully: ", "")));
                logWarnings(certificates);
            }
            lastFailure = null;
        } catch (TlsException | RuntimeException unusable) {
            String failure = String.valueOf(unusable.getMessage());
            if (!failure.equals(lastFailure)) {
                log(Level.WARNING, "TLS reload failed; the previous certificates stay in use. " + failure);
            }
            lastFailure = failure;
        }
        checkedNanos = startNanos;
    }

    void logWarnings(Reloadable certificates) {
        certificates.warnings().forEach(warning -> log(Level.WARNING, warning));
    }

    private void log(Level level, String line) {
        if (log != null) {
            log.log(level, line);
        }
    }
}
