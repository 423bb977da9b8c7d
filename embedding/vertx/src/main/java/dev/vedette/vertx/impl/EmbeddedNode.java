package dev.vedette.vertx.impl;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.shareddata.LocalMap;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * The life cycle that embedded servers and sentinels share. A node runs its verticles on its own context rather than as
 * child deployments, because Vert.x would undeploy those before the node could shut them down in order.
 */
abstract class EmbeddedNode extends VerticleBase {

    /** The version that INFO shows. */
    static final String VERSION = version();

    /** The executable that INFO shows. */
    static final String EXECUTABLE = System.getProperty("java.home") + "/bin/java";

    private final Runnable exited;
    private volatile boolean killed;
    private int claimedPort;
    private Consumer<Context> beforeStart = _ -> {};

    /** @param exited called after the node has undeployed itself, as after SHUTDOWN */
    EmbeddedNode(Runnable exited) {
        this.exited = exited;
    }

    private static String version() {
        Properties pom = new Properties();
        try (InputStream in =
                EmbeddedNode.class.getResourceAsStream("/META-INF/maven/dev.vedette/vedette-vertx/pom.properties")) {
            if (in != null) {
                pom.load(in);
            }
        } catch (IOException unreadable) {
            // Reported as "dev", like a build that runs from class files.
        }
        return pom.getProperty("version", "dev");
    }

    /** Sets a task that runs on the node's context before it starts. Call before the deployment. */
    final void beforeStart(Consumer<Context> task) {
        beforeStart = task;
    }

    abstract Future<?> startNode() throws Exception;

    abstract Future<?> stopNode() throws Exception;

    /**
     * Prepares a graceful undeployment. Thread-safe.
     *
     * @return a future that fails if the node cannot save its data and keeps running
     */
    Future<Void> shutdown() {
        return Future.succeededFuture();
    }

    /** Frees memory that would otherwise wait for the GC. Call after the node's threads have ended. */
    void release() {}

    @Override
    public final Future<?> start() {
        if (!context.isEventLoopContext()) {
            return Future.failedFuture("Vedette's verticles need the threading model EVENT_LOOP");
        }
        beforeStart.accept(context);
        return attempt(this::startNode).recover(failure -> {
            markKilled();
            return stop().transform(stopped -> Future.failedFuture(failure));
        });
    }

    @Override
    public final Future<?> stop() {
        return attempt(this::stopNode).andThen(stopped -> ports().remove(claimedPort));
    }

    /** Runs a step and turns its exception into a failed future. */
    static Future<Void> attempt(Callable<Future<?>> step) {
        try {
            return step.call().mapEmpty();
        } catch (Exception e) {
            return Future.failedFuture(e);
        }
    }

    /** Vert.x would let two nodes share a port, and distribute the clients between them. */
    final void claimPort(int port) throws IOException {
        if (port != 0 && ports().putIfAbsent(port, true) != null) {
            throw new IOException("Another Vedette verticle already listens on port " + port);
        }
        claimedPort = port;
    }

    private LocalMap<Integer, Boolean> ports() {
        return vertx.sharedData().getLocalMap("vedette.ports");
    }

    /** Makes the undeployment abrupt: it saves and logs nothing. Thread-safe. */
    final void markKilled() {
        killed = true;
    }

    final boolean isKilled() {
        return killed;
    }

    /** Undeploys the node where a process would exit. */
    final void exit() {
        markKilled();
        context.runOnContext(_ -> vertx.undeploy(deploymentID()).onComplete(undeployed -> exited.run()));
    }
}
