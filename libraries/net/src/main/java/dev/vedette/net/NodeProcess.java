package dev.vedette.net;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One run of a node inside this JVM. Like a process, it has its own threads, event loop and sockets, and frees them when
 * it exits or cannot start. Thread-safe.
 */
public final class NodeProcess {

    /** A node that has begun to start, and its graceful shutdown. */
    public record Program(Future<?> started, Supplier<Future<Void>> shutdown) {}

    /** The threads that end with a node, unlike those that it starts for a shared pool or the application's logging. */
    private static final Pattern OWN_THREADS =
            Pattern.compile("vert.*|vedette-(start|dump|lua|unlink|names|sentinel|voter).*");

    private final ThreadGroup threads;
    private final Promise<Context> eventLoop = Promise.promise();
    private final Promise<Program> program = Promise.promise();
    private final Promise<Void> started = Promise.promise();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final Promise<Void> closed = Promise.promise();
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

    public NodeProcess(ThreadGroup threads) {
        this.threads = threads;
    }

    /** Creates the Vert.x instance and runs the node on it, without waiting. Call once. */
    public void start(Supplier<Vertx> factory, Function<Vertx, Program> main) {
        // All threads of the node descend from this one, so they inherit its group and nothing from the application.
        Thread starter = new Thread(threads, () -> run(factory, main), "vedette-start", 0, false);
        starter.setContextClassLoader(NodeProcess.class.getClassLoader());
        starter.setDaemon(true);
        starter.start();
    }

    private void run(Supplier<Vertx> factory, Function<Vertx, Program> main) {
        Future<Vertx> vertx = Future.succeededFuture().map(_ -> factory.get());
        vertx.map(main)
                .onComplete(program)
                .compose(node -> node.started.<Void>mapEmpty())
                .onComplete(started);
        vertx.map(Vertx::getOrCreateContext).onComplete(eventLoop);
        started().onFailure(_ -> exit(1));
        status.join();
        vertx.compose(Vertx::close).onComplete(_ -> closed.complete());
    }

    public Future<Void> started() {
        return started.future();
    }

    /** Runs a task on the event loop, once the node has begun to start. */
    public void execute(Consumer<Vertx> task) {
        eventLoop.future().onSuccess(context -> context.runOnContext(_ -> task.accept(context.owner())));
    }

    /** Blocks the event loop after its current task, and then completes the future. */
    public synchronized Future<Void> pause() {
        if (isPaused()) {
            return Future.succeededFuture();
        }
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        resumed = pause;
        return Future.future(blocked -> execute(_ -> {
            blocked.complete();
            pause.join();
        }));
    }

    public void resume() {
        resumed.complete(true);
    }

    public boolean isPaused() {
        return !resumed.isDone();
    }

    /** Lets the node save and notify its peers. Call {@link #exit} afterwards. */
    public Future<Void> shutdown() {
        return program.future().compose(node -> node.shutdown.get());
    }

    /** Starts to free the node's resources. The first status applies. */
    public void exit(int exitStatus) {
        status.complete(exitStatus);
    }

    public boolean hasExited() {
        return status.isDone();
    }

    public int exitStatus() {
        return status.resultNow();
    }

    /** Returns a future that completes when the node has exited and its sockets are closed. */
    public Future<Void> closed() {
        return closed.future();
    }

    /** Returns the node's live threads, which may still write its files. */
    public List<Thread> threads() {
        Thread[] alive = new Thread[2 * threads.activeCount() + 1];
        return Stream.of(alive)
                .limit(threads.enumerate(alive))
                .filter(thread -> OWN_THREADS.matcher(thread.getName()).matches())
                .toList();
    }
}
