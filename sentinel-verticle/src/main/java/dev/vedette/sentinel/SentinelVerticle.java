package dev.vedette.sentinel;

import com.hazelcast.core.HazelcastInstance;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Runs one sentinel: serves clients on its port and monitors the configured masters. Deployment fails if the port
 * cannot be bound, the config file is missing or a {@code user} line is invalid. While the config file is not writable,
 * the sentinel monitors but does not vote.
 *
 * <p>All logic runs on the verticle's event loop. Observations and client commands become events, {@link
 * dev.vedette.sentinel.decide.Sentinel#step} turns them into effects, and {@link dev.vedette.sentinel.act.EffectQueue}
 * executes the effects in order.
 */
public final class SentinelVerticle extends VerticleBase {

    private final SentinelOptions options;
    private final Logger log;
    private final HostProcess host;
    private volatile @Nullable RunningSentinel running;

    /**
     * Creates an undeployed sentinel.
     *
     * @param log receives the log lines; TRACE, DEBUG, INFO and WARNING map to Redis's debug, verbose, notice and
     *     warning
     */
    public SentinelVerticle(SentinelOptions options, Logger log) {
        this(options, log, HostProcess.NONE);
    }

    @ApiStatus.Internal
    public SentinelVerticle(SentinelOptions options, Logger log, HostProcess host) {
        this.host = host;
        this.options = options;
        this.log = log;
    }

    @Override
    public Future<?> start() {
        if (!Files.exists(options.configFile())) {
            return Future.failedFuture("Sentinel config file " + options.configFile()
                    + " is not writable: No such file or directory. Exiting...");
        }
        Encryption encryption = null;
        if (options.config().encrypts()) {
            try {
                Encryption shared = host.encryption();
                encryption =
                        shared != null ? shared : Encryption.of(options.config().tls());
            } catch (TlsException e) {
                log.log(Logger.Level.WARNING, e.getMessage());
                return Future.failedFuture("Failed to configure TLS. Check logs for more info.");
            }
            log.log(Logger.Level.INFO, "TLS connections are encrypted by " + encryption.library());
            CertificateWatch.start(vertx, encryption, options.config().tlsReloadSeconds(), log);
        }
        RunningSentinel fresh = new RunningSentinel(vertx, options, encryption, host, log);
        running = fresh;
        return fresh.start();
    }

    @Override
    public Future<?> stop() {
        RunningSentinel ending = running;
        return ending == null ? Future.succeededFuture() : ending.stop();
    }

    /**
     * Starts exchanging votes and announcements through a Hazelcast cluster, in addition to TCP. Call once, after
     * deployment, from any thread.
     *
     * @param clustered the Vert.x instance whose event bus runs on {@code hazelcast}; may differ from the verticle's
     *     own
     * @return a future that fails if the cluster cannot be used; the sentinel then continues with TCP only
     */
    public Future<Void> join(Vertx clustered, HazelcastInstance hazelcast) {
        RunningSentinel deployed = running;
        if (deployed == null) {
            return Future.failedFuture(new IllegalStateException("not deployed"));
        }
        Promise<Void> joined = Promise.promise();
        context.runOnContext(v -> deployed.join(context, clustered, hazelcast).onComplete(joined));
        return joined.future();
    }

    /** Returns this sentinel for the rest of its process. Call it after the deployment. */
    @ApiStatus.Internal
    public SentinelControl control() {
        return Objects.requireNonNull(running, "not deployed").control(context);
    }

    /** Returns the client port: the plain port, or the TLS port if the plain port is disabled. */
    public int port() {
        return options.config().anyPort();
    }
}
