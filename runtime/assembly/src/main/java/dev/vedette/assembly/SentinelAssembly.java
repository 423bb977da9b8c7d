package dev.vedette.assembly;

import com.hazelcast.core.HazelcastInstance;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.SentinelVerticle;
import dev.vedette.sentinel.serve.HostProcess;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;

/** One sentinel's verticle, from its deployment to its stop. Only {@link #join} needs Hazelcast on the class path. */
public final class SentinelAssembly {

    private final SentinelVerticle verticle;
    private final System.Logger log;
    private volatile Supplier<Future<?>> undeploy = Future::succeededFuture;

    public SentinelAssembly(SentinelOptions options, System.Logger log, HostProcess host) {
        this.log = log;
        verticle = new SentinelVerticle(options, log, host);
    }

    /** Starts listening and monitoring. Fails if the port is in use or sentinel.conf is missing. */
    public Future<Void> start(Vertx vertx) {
        return vertx.deployVerticle(verticle).map(id -> {
            undeploy = () -> vertx.undeploy(id);
            return null;
        });
    }

    /** Starts as a part of the verticle that owns the context. Call this and {@link #stop} on that context. */
    public Future<?> startOn(Context context) throws Exception {
        return verticle.deploy(context).onSuccess(_ -> undeploy = verticle::stop);
    }

    public SentinelControl control() {
        return verticle.control();
    }

    /** Starts exchanging votes and statuses through Hazelcast. A failure is only logged, because votes also travel by RESP. */
    public void join(Vertx clustered, HazelcastInstance hazelcast) {
        verticle.join(clustered, hazelcast)
                .onFailure(failure -> log.log(Level.WARNING, "Cannot use the Hazelcast cluster", failure));
    }

    /** Does nothing unless the start has succeeded. */
    public Future<Void> stop() {
        return undeploy.get().mapEmpty();
    }
}
