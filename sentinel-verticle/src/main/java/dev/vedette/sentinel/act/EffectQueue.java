package dev.vedette.sentinel.act;

import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.FailedSaveFilter;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Executes effects in the order of their decisions. An {@link Effect.Persist} blocks all later effects, including those
 * of later decisions, until the file is fsynced. This guarantees that a vote is durable before it is sent. After a
 * failed write, the queued effects are filtered through {@link FailedSaveFilter}.
 *
 * <p>Event reports and log lines bypass the queue. They do not affect votes, and clients that wait for +switch-master
 * should not wait for the disk. So does {@link Effect.DisconnectClients}, which must not hit the clients that follow that event.
 */
public final class EffectQueue {

    private record Task(Effect effect, Batch batch) {}

    /** State shared by the effects of one decision. */
    private static final class Batch {
        private boolean unsaved;
    }

    private final Function<Effect.Persist, Future<Void>> save;
    private final Consumer<Effect> perform;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private boolean busy;
    private boolean stopped;

    /**
     * Creates an empty queue.
     *
     * @param save writes and fsyncs the state; its future must complete on the event loop
     * @param perform executes any other effect synchronously
     */
    public EffectQueue(Function<Effect.Persist, Future<Void>> save, Consumer<Effect> perform) {
        this.save = save;
        this.perform = perform;
    }

    /** Queues a decision's effects. They run immediately unless an earlier save is pending. */
    public void perform(Decision decision) {
        List<Effect> effects = decision.effects();
        if (effects.isEmpty()) {
            return;
        }
        Batch batch = new Batch();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Report
                    || effect instanceof Effect.LogLine
                    || effect instanceof Effect.DisconnectClients) {
                perform.accept(effect);
            } else {
                tasks.add(new Task(effect, batch));
            }
        }
        work();
    }

    /** Discards the queued effects and stops executing new ones. */
    public void stop() {
        stopped = true;
        tasks.clear();
    }

    private void work() {
        if (busy) {
            return;
        }
        busy = true;
        try {
            for (Task task = tasks.poll(); task != null && !stopped; task = tasks.poll()) {
                if (task.effect instanceof Effect.Persist persist) {
                    Batch batch = task.batch;
                    Future<Void> saved = save.apply(persist);
                    if (!saved.isComplete()) {
                        saved.onComplete(done -> {
                            saved(batch, done.succeeded());
                            busy = false;
                            work();
                        });
                        return;
                    }
                    saved(batch, saved.succeeded());
                } else if (task.effect instanceof Effect.Crash) {
                    stop();
                    perform.accept(task.effect);
                } else if (task.batch.unsaved) {
                    FailedSaveFilter.filter(task.effect).ifPresent(perform);
                } else {
                    perform.accept(task.effect);
                }
            }
        } catch (RuntimeException bug) {
            busy = false;
            throw bug;
        }
        busy = false;
    }

    /**
     * Records a save's result. A failure affects all queued effects, because their decisions assumed a successful save.
     */
    private void saved(Batch batch, boolean succeeded) {
        batch.unsaved = !succeeded;
        if (!succeeded) {
            tasks.forEach(task -> task.batch.unsaved = true);
        }
    }
}
