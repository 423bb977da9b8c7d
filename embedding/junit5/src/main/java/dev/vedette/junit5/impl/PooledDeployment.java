package dev.vedette.junit5.impl;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.junit5.VedetteTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A deployment that one test class uses at a time. It starts on first use. Thread-safe.
 *
 * <p>A class that finds a shared deployment in use gets another one. Waiting could deadlock, because JUnit's threads
 * steal each other's work and Spring holds a global lock while it starts a context.
 */
final class PooledDeployment {

    private static final Queue<PooledDeployment> IDLE = new ConcurrentLinkedQueue<>();

    private final VedetteTest annotation;
    private final List<Runnable> beforeClose = new ArrayList<>();
    private @Nullable VedetteDeployment deployment;

    private PooledDeployment(VedetteTest annotation) {
        this.annotation = annotation;
    }

    /** Returns an idle shared deployment with an equal annotation, or else a new one. */
    static PooledDeployment take(VedetteTest annotation) {
        for (PooledDeployment idle : List.copyOf(IDLE)) {
            if (idle.annotation.equals(annotation) && IDLE.remove(idle)) {
                return idle;
            }
        }
        return new PooledDeployment(annotation);
    }

    /** Keeps a shared deployment for the next class, and closes any other. */
    void release() {
        if (annotation.shared() && isUsable()) {
            IDLE.add(this);
        } else {
            close();
        }
    }

    /** False if the start failed, a test closed the deployment, or its child process exited. */
    private synchronized boolean isUsable() {
        if (deployment == null) {
            return false;
        }
        try {
            deployment.servers().get(0).isRunning();
            return true;
        } catch (RuntimeException closed) {
            return false;
        }
    }

    /** Closes all idle deployments, even if one of them fails to close. */
    static void closeIdle() {
        PooledDeployment idle = IDLE.poll();
        if (idle != null) {
            try {
                idle.close();
            } finally {
                closeIdle();
            }
        }
    }

    synchronized void beforeClose(Runnable action) {
        beforeClose.add(action);
    }

    private synchronized void close() {
        try {
            beforeClose.forEach(Runnable::run);
        } finally {
            if (deployment != null) {
                deployment.close();
            }
        }
    }

    synchronized boolean isStarted() {
        return deployment != null;
    }

    synchronized VedetteDeployment get() {
        if (deployment == null) {
            deployment = VedetteDeployment.start(new VedetteOptions()
                    .setReplicas(annotation.replicas())
                    .setSentinels(annotation.sentinels())
                    .setShards(annotation.shards())
                    .setWriteQuorum(annotation.writeQuorum())
                    .setPassword(annotation.password())
                    .setMasterName(annotation.masterName())
                    .setDownAfter(Duration.ofMillis(annotation.downAfterMillis()))
                    .setTimeout(Duration.ofMillis(annotation.timeoutMillis()))
                    .addServerConfig(annotation.serverConfig())
                    .addSentinelConfig(annotation.sentinelConfig())
                    .setLaunchMode(annotation.launchMode()));
        }
        return deployment;
    }
}
