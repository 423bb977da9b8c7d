package dev.vedette.sentinel.act;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.FailedSaveFilter;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.State;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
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
 * {@link Effect.Promote} depends on the Raft log, and not on this file. Probes do not wait for a save either, or
 * a slow disk would look like a failure of the monitored servers.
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
    private boolean saving;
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
        if (saving) {
            tasks.removeIf(task -> task.effect instanceof Effect.SlaveOf order && isOutdated(order, decision.state()));
        }
        List<Effect> effects = decision.effects();
        if (effects.isEmpty()) {
            return;
        }
        Batch batch = new Batch();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Report
                    || effect instanceof Effect.LogLine
                    || effect instanceof Effect.DisconnectClients
                    || effect instanceof Effect.Promote) {
                perform.accept(effect);
            } else {
                tasks.add(new Task(effect, batch));
            }
        }
        work();
        if (saving) {
            performProbes(batch);
        }
    }

    /** While a command waits for the disk, another sentinel may promote the server that it would demote, or a rival of the one it would promote. */
    private static boolean isOutdated(Effect.SlaveOf order, State state) {
        Master master = state.masters().get(order.link().master());
        if (master == null) {
            return true;
        }
        Address intended = order.master() == null ? order.link().address() : order.master();
        return !intended.equals(master.currentAddress())
                && !intended.equals(master.failover().promoted());
    }

    /** Takes the batch's probes out of the queue. An INFO after a command stays there, because it checks that command's result. */
    private void performProbes(Batch batch) {
        List<Effect> probes = new ArrayList<>();
        boolean commanded = false;
        for (Iterator<Task> queued = tasks.iterator(); queued.hasNext(); ) {
            Task task = queued.next();
            if (task.batch == batch) {
                commanded |= task.effect instanceof Effect.SlaveOf || task.effect instanceof Effect.Handover;
                if (isProbe(task.effect) || (task.effect instanceof Effect.SendInfo && !commanded)) {
                    probes.add(task.effect);
                    queued.remove();
                }
            }
        }
        probes.forEach(perform);
    }

    private static boolean isProbe(Effect effect) {
        return effect instanceof Effect.ScheduleTick
                || effect instanceof Effect.SendPing
                || effect instanceof Effect.Connect
                || effect instanceof Effect.Disconnect;
    }

    /** Removes the queued saves and returns the newest, whose state includes the others. A slow disk then writes only once. */
    private Effect.Persist takeNewestSave(Effect.Persist first) {
        Effect.Persist newest = first;
        for (Iterator<Task> queued = tasks.iterator(); queued.hasNext(); ) {
            if (queued.next().effect instanceof Effect.Persist later) {
                newest = later;
                queued.remove();
            }
        }
        return newest;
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
                    Future<Void> saved = save.apply(takeNewestSave(persist));
                    if (!saved.isComplete()) {
                        saving = true;
                        saved.onComplete(done -> {
                            saving = false;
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
