package dev.vedette.sentinel.control;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.file.Disk;
import dev.vedette.file.LocalDisk;
import dev.vedette.net.FailureClock;
import io.vertx.core.Context;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/** A Vert.x context as the controller's clock. After {@link #stop}, no timer runs. */
public final class EventLoop implements Clock {
    private final Context context;
    private final FailureClock clock;
    private boolean stopped;

    public EventLoop(Context context) {
        this.context = context;
        this.clock = FailureClock.of(context);
    }

    /** Returns a platform that writes files on threads of their own, so that a hung disk blocks no shared pool. */
    public Platform platform(BiConsumer<Level, String> logger) {
        Disk disk = new LocalDisk(
                task -> Thread.ofPlatform().daemon().name("vedette-voter-disk").start(task), this::execute);
        return new Platform(this, disk, new SecureRandom(), logger);
    }

    private void execute(Runnable task) {
        try {
            context.runOnContext(_ -> task.run());
        } catch (RejectedExecutionException closed) {
            // Vert.x has stopped, so nothing waits for the task.
        }
    }

    @Override
    public long nowMs() {
        return clock.nowMs();
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        Runnable unlessStopped = () -> {
            if (!stopped) {
                task.run();
            }
        };
        if (delayMs == 0 || stopped) {
            execute(unlessStopped);
            return () -> {};
        }
        long timer = context.owner().setTimer(delayMs, _ -> unlessStopped.run());
        return () -> context.owner().cancelTimer(timer);
    }

    public void stop() {
        stopped = true;
    }
}
