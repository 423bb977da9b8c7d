package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.backup.Traffic;
import dev.vedette.tools.nodes.Background;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.destination.Continuity;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/** Runs a comparison on another thread. Only the command's thread may drive the copy, so it catches up on that thread's request. */
final class CopySupervisor implements Traffic {

    private final LiveCopy copy;
    private final Continuity continuity;
    private final Queue<CountDownLatch> waiting = new ConcurrentLinkedQueue<>();

    CopySupervisor(LiveCopy copy, Continuity continuity) {
        this.copy = copy;
        this.continuity = continuity;
    }

    /** Returns the task's result, or nothing once it is outdated. Throws if the task or the copy fails. */
    <T> Optional<T> run(Background.Task<T> task, BooleanSupplier outdated) throws ToolException {
        Background<T> running = new Background<>(task);
        try {
            while (!running.isDone() && !outdated.getAsBoolean()) {
                if (waiting.isEmpty()) {
                    copy.poll();
                } else {
                    copy.catchUp();
                    waiting.remove().countDown();
                }
                continuity.watchEviction();
            }
            return outdated.getAsBoolean() ? Optional.empty() : Optional.of(running.result());
        } finally {
            running.cancel();
        }
    }

    @Override
    public boolean awaitCopy() {
        CountDownLatch caughtUp = new CountDownLatch(1);
        waiting.add(caughtUp);
        try {
            caughtUp.await();
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
