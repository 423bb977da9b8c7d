package dev.vedette.console;

import dev.vedette.health.Assessment;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.wire.tls.TlsException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import org.jspecify.annotations.Nullable;

/** Assesses a node's group for its metrics port, where the node runs no console. It opens no port and writes no file. */
final class HealthVerticle extends VerticleBase implements DeploymentWatch.Observer {

    /** Creates the watch on the verticle's context. */
    interface Watches {
        DeploymentWatch create(Context context) throws TlsException;
    }

    private final Watches watches;
    private @Nullable DeploymentWatch watch;
    private boolean hasProblems;

    HealthVerticle(Watches watches) {
        this.watches = watches;
    }

    @Override
    public Future<?> start() throws TlsException {
        watch = watches.create(context);
        return watch.start(this);
    }

    @Override
    public Future<?> stop() {
        return watch == null ? Future.succeededFuture() : watch.close();
    }

    @Override
    public boolean needsFullRate() {
        return hasProblems;
    }

    @Override
    public void viewed(DeploymentView view) {
        hasProblems = Assessment.of(view).health() != Assessment.Health.HEALTHY;
    }
}
