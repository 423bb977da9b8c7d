package dev.vedette.store.extension;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Passes a limited number of tasks at a time to a shared executor, so that other lanes get their turns. Thread-safe. */
public final class Lane implements Executor {

    private final Executor shared;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int freeSlots;

    public Lane(Executor shared, int slots) {
        this.shared = shared;
        this.freeSlots = slots;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (freeSlots == 0) {
            waiting.add(task);
            return;
        }
        freeSlots--;
        shared.execute(() -> {
            try {
                task.run();
            } finally {
                finished();
            }
        });
    }

    private synchronized void finished() {
        freeSlots++;
        if (!waiting.isEmpty()) {
            execute(waiting.remove());
        }
    }
}
