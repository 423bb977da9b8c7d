package dev.vedette.store.connection;

import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration of a server. CONFIG SET of a {@code tls-*} directive reads the files again and applies them to new
 * connections, or fails and changes nothing. Owned by the store's event loop.
 */
public final class CurrentEncryption {

    private final Context context;
    private final ServerConfig config;
    private final System.Logger log;
    private @Nullable Encryption current;
    private @Nullable TlsSettings settings;
    private int port;
    /** True between a refused CONFIG SET and the notification about its rollback. */
    private boolean rollingBack;

    private Runnable replaced = () -> {};

    private CurrentEncryption(Context context, ServerConfig config, System.Logger log) {
        this.context = context;
        this.config = config;
        this.log = log;
    }

    /** Loads the configured files if TLS is enabled, and follows later changes of the directives. */
    public static CurrentEncryption of(Context context, ServerConfig config, System.Logger log)
            throws FatalConfigException {
        CurrentEncryption encryption = new CurrentEncryption(context, config, log);
        encryption.port = config.getInt("tls-port");
        if (encryption.isEnabled()) {
            try {
                encryption.replace();
            } catch (TlsException e) {
                log.log(Level.WARNING, e.getMessage());
                throw FatalConfigException.logged("Failed to configure TLS. Check logs for more info.");
            }
        }
        List<String> directives = new ArrayList<>(TlsSettings.DIRECTIVES);
        directives.add("tls-port");
        config.onChange(changed -> encryption.applyChange(), directives.toArray(String[]::new));
        return encryption;
    }

    /** Sets the listener that runs after CONFIG SET has changed the TLS configuration. */
    public void onReplaced(Runnable listener) {
        replaced = listener;
    }

    private boolean isEnabled() {
        return config.getInt("tls-port") != 0 || config.getBool("tls-replication") || config.getBool("tls-cluster");
    }

    private void replace() throws TlsException {
        TlsSettings now = config.tls();
        Encryption before = current;
        Encryption made = Encryption.of(now);
        if (before == null || !before.library().equals(made.library())) {
            log.log(Level.INFO, "TLS connections are encrypted by " + made.library());
        }
        CertificateWatch.logWarnings(made, log);
        current = made;
        settings = now;
        if (before == null) {
            // Commands run outside the Vert.x context, and the timer must belong to it.
            context.runOnContext(_ -> startReloadTimer());
        }
        replaced.run();
    }

    /** The timer ends when the store verticle is undeployed. */
    private void startReloadTimer() {
        Vertx vertx = context.owner();
        CertificateWatch watch = new CertificateWatch(vertx, log);
        vertx.setPeriodic(1000, timer -> {
            if (isEnabled()) {
                watch.everySecond(required(), config.getInt("tls-auto-reload-interval"));
            }
        });
    }

    /** Returns the error for CONFIG SET, or null on success. */
    private @Nullable String applyChange() {
        if (rollingBack) {
            rollingBack = false; // The previous values are back, and the current encryption matches them.
            port = config.getInt("tls-port");
            return null;
        }
        boolean onlyPort = port != config.getInt("tls-port") && config.tls().equals(settings);
        port = config.getInt("tls-port");
        if (onlyPort || !isEnabled()) {
            replaced.run();
            return null;
        }
        try {
            replace();
            return null;
        } catch (TlsException e) {
            rollingBack = true;
            log.log(Level.WARNING, e.getMessage());
            return "Unable to update TLS configuration: " + e.getMessage();
        }
    }

    /** Returns the encryption for {@code tls-port}. */
    Encryption required() {
        return Objects.requireNonNull(current, "no TLS");
    }

    /** Returns the encryption, or null if no directive enables TLS. */
    @Nullable
    Encryption ifEnabled() {
        return isEnabled() ? current : null;
    }

    /** Returns the encryption for the connection to the master, or null for plain text. */
    public @Nullable Encryption ofReplication() {
        return config.getBool("tls-replication") ? current : null;
    }

    /** Returns the encryption for MIGRATE, or null for plain text. */
    public @Nullable Encryption ofCluster() {
        return config.getBool("tls-cluster") ? current : null;
    }
}
