package dev.vedette.store;

import dev.vedette.net.VertxInternals;
import dev.vedette.store.state.gate.GroupCommit;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends each batch of changes: with the event-loop iteration, or when {@link GroupCommit} has filled it. The loop keeps running
 * meanwhile, so it sends the previous batch's replies as soon as the disk or the replicas confirm them. Thread: the store's event
 * loop.
 */
final class BatchScheduler {

    private final Context context;
    private final Handler<Void> endOrWait = _ -> endOrWait();
    private final Handler<Void> end = _ -> end();
    private GroupCommit group = new GroupCommit();
    private Runnable takeChanges = () -> {};
    private boolean open;
    private @Nullable Future<?> deadline;

    BatchScheduler(Context context) {
        this.context = context;
    }

    /** Call in the event-loop task that constructs the server, which may already have opened a batch. */
    void connect(GroupCommit serverGroup, Runnable serverTakeChanges) {
        group = serverGroup;
        takeChanges = serverTakeChanges;
        group.onFull(this::endEarly);
    }

    /** Opens a batch unless one is open. */
    void open() {
        if (!open) {
            open = true;
            context.runOnContext(endOrWait);
        }
    }

    private void endOrWait() {
        long delayNanos = group.delayNanos(System.nanoTime());
        if (delayNanos == 0) {
            end();
        } else {
            // Vert.x's timers count in milliseconds.
            deadline = VertxInternals.eventLoop(context)
                    .schedule(
                            () -> VertxInternals.dispatch(context, this, BatchScheduler::end),
                            delayNanos,
                            TimeUnit.NANOSECONDS);
        }
    }

    private void endEarly() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
            context.runOnContext(end);
        }
    }

    private void end() {
        deadline = null;
        open = false;
        group.batchEnded(System.nanoTime());
        takeChanges.run();
    }
}
