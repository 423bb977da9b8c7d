package dev.vedette.vertx.impl;

import dev.vedette.net.FailureClock;
import io.vertx.core.Context;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The failure clock that a deployment's nodes share. It follows real time, but waits for an event loop that is starved
 * of CPU or runs cold code, so that a busy machine fails no node. It does not wait for a node that a test has paused,
 * killed, put to sleep or kept computing. Thread-safe.
 */
final class DeploymentClock implements FailureClock {

    private static final long HEARTBEAT_MS = 25;

    /** How far the clock may advance beyond a loop's last heartbeat. */
    private static final long LEAD_MS = 100;

    private final List<Loop> loops = new ArrayList<>();
    private long realMs = SYSTEM.nowMs();
    private long nowMs;

    /** Adds a starting node. Call it on the node's event loop. */
    synchronized void join(Context context, BooleanSupplier active) {
        install(context);
        Loop loop = new Loop(active);
        heartbeat(loop);
        loops.removeIf(earlier -> !earlier.thread.isAlive());
        loops.add(loop);
        context.owner().setPeriodic(HEARTBEAT_MS, _ -> heartbeat(loop));
    }

    private synchronized void heartbeat(Loop loop) {
        loop.limitMs = nowMs() + LEAD_MS;
        loop.sampledMs = realMs;
        loop.loadedClasses = Loop.NOT_SAMPLED;
    }

    @Override
    public synchronized long nowMs() {
        long previousMs = realMs;
        realMs = SYSTEM.nowMs();
        long nextMs = nowMs + realMs - previousMs;
        for (Loop loop : loops) {
            if (nextMs > loop.limitMs && !loop.isStoppedOnPurpose()) {
                loop.creditCpuTime(realMs);
                nextMs = Math.clamp(loop.limitMs, nowMs, nextMs);
            }
        }
        nowMs = nextMs;
        return nowMs;
    }

    private static final class Loop {
        static final long NOT_SAMPLED = -1;

        final Thread thread = Thread.currentThread();
        final BooleanSupplier active;
        long limitMs;
        long sampledMs;
        long cpuMs;
        long loadedClasses;

        Loop(BooleanSupplier active) {
            this.active = active;
        }

        /** An event loop sleeps in DEBUG SLEEP. While it is idle, its state is RUNNABLE. */
        boolean isStoppedOnPurpose() {
            return !active.getAsBoolean() || thread.getState() == Thread.State.TIMED_WAITING;
        }

        /** Lets the CPU time of a long command or script count, unless class loading shows that the code is cold. */
        void creditCpuTime(long realMs) {
            if (realMs - sampledMs < LEAD_MS) {
                return;
            }
            long usedMs = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()) / 1_000_000;
            long loaded = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
            if (loaded == loadedClasses) {
                limitMs += usedMs - cpuMs;
            }
            sampledMs = realMs;
            cpuMs = usedMs;
            loadedClasses = loaded;
        }
    }
}
