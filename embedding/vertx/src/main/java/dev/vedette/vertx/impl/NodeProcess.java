package dev.vedette.vertx.impl;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, from its start until it is killed or exits. Like a process, it has its own threads, event loop and
 * sockets. Not thread-safe.
 */
final class NodeProcess {

    private static final int WORKERS = 2;

    /**
     * The threads that end with a node. Its group may also contain threads that it has started for a shared pool or for
     * the application's logging.
     */
    private static final Pattern OWN_THREADS =
            Pattern.compile("vert.*|vedette-(start|dump|lua|unlink|names|sentinel).*");

    private final NodeTransport transport;
    private final ThreadGroup threads;
    private final CompletableFuture<Vertx> vertx = new CompletableFuture<>();
    private final CompletableFuture<String> deployed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final EmbeddedNode verticle;
    /** Blocks the event loop until it is completed. Null unless the node is paused. */
    private volatile @Nullable CompletableFuture<Boolean> pause;

    /** @param factory creates the verticle, given the callback for its exit */
    private NodeProcess(NodeTransport transport, Function<Runnable, EmbeddedNode> factory) {
        this.transport = transport;
        this.threads = new ThreadGroup("vedette-" + transport.node());
        CompletableFuture<Vertx> instance = vertx;
        CompletableFuture<Boolean> done = closed;
        this.verticle = factory.apply(() -> close(instance, done));
    }

    /** Starts a node without waiting for it. */
    static NodeProcess start(NodeTransport transport, DeploymentClock clock, Function<Runnable, EmbeddedNode> factory) {
        NodeProcess process = new NodeProcess(transport, factory);
        process.verticle.beforeStart(context -> clock.join(context, () -> process.isRunning() && !process.isPaused()));
        // All threads of the node descend from this one, so they inherit its group and nothing from the application.
        Thread starter = new Thread(process.threads, process::deploy, "vedette-start", 0, false);
        starter.setContextClassLoader(NodeProcess.class.getClassLoader());
        starter.setDaemon(true);
        starter.start();
        return process;
    }

    private void deploy() {
        try {
            Vertx instance =
                    Vertx.builder().with(options()).withTransport(transport).build();
            vertx.complete(instance);
            instance.deployVerticle(verticle).onComplete(deployed::complete, deployed::completeExceptionally);
        } catch (RuntimeException | Error e) {
            vertx.completeExceptionally(e);
            deployed.completeExceptionally(e);
        }
    }

    private static VertxOptions options() {
        return new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setUseDaemonThread(true)
                // A pause blocks the event loop on purpose.
                .setBlockedThreadCheckInterval(TimeUnit.DAYS.toMillis(365))
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
    }

    private static void close(CompletableFuture<Vertx> vertx, CompletableFuture<Boolean> closed) {
        vertx.whenComplete((instance, failure) -> (failure == null ? instance.close() : Future.succeededFuture())
                .onComplete(done -> closed.complete(true)));
    }

    EmbeddedNode verticle() {
        return verticle;
    }

    void awaitStarted(Deadline deadline) throws IOException {
        deadline.await(deployed);
    }

    boolean isRunning() {
        return !verticle.isKilled();
    }

    boolean isPaused() {
        return pause != null;
    }

    /** Returns when the event loop has finished its current task and is blocked. */
    void pause(Deadline deadline) throws IOException {
        if (pause == null) {
            CompletableFuture<Boolean> blocked = new CompletableFuture<>();
            CompletableFuture<Boolean> resumed = new CompletableFuture<>();
            pause = resumed;
            verticle.execute(() -> {
                blocked.complete(true);
                resumed.join();
            });
            deadline.await(blocked);
        }
    }

    void resume() {
        if (pause != null) {
            pause.complete(true);
            pause = null;
        }
    }

    /** Lets the node save and notify its peers. It must be killed afterwards. */
    void shutdown(Deadline deadline) throws IOException {
        resume();
        deadline.await(verticle.shutdown());
    }

    /** Silences the node at once, and starts to free its resources. */
    void kill() {
        transport.kill();
        verticle.markKilled();
        resume();
        deployed.whenComplete((id, failure) -> close(vertx, closed));
    }

    /** Waits until a killed node's sockets are closed and its threads have ended, so that it writes no more files. */
    void awaitEnded(Deadline deadline) throws IOException {
        deadline.await(closed);
        Thread[] alive = new Thread[threads.activeCount() + WORKERS];
        for (int i = threads.enumerate(alive) - 1; i >= 0; i--) {
            if (OWN_THREADS.matcher(alive[i].getName()).matches()) {
                deadline.join(alive[i]);
            }
        }
        verticle.release();
    }
}
