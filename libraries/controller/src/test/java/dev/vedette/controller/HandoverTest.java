package dev.vedette.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The deadline for a successor that never catches up. */
class HandoverTest implements Handover.Clients, Handover.Successor {
    private long nowMs;

    @ParameterizedTest
    @CsvSource({"100, 50", "500, 10", "3600000, 5", "-3600000, 50"})
    void lateTimersCountButPausesAndClockStepsAreBounded(long stepMs, int expectedPolls) {
        Queue<Runnable> timers = new ArrayDeque<>();
        Handover handover = new Handover(() -> nowMs, (_, task) -> timers.add(task), this, this);
        handover.begin(new Handover.Limits(0, 5000, 5000, false));
        int polls = 0;
        for (; handover.state() != Handover.State.IDLE; polls++) {
            nowMs += stepMs;
            timers.remove().run();
        }
        assertEquals(expectedPolls, polls);
    }

    @Override
    public boolean pausePops() {
        return false;
    }

    @Override
    public void pauseWrites() {}

    @Override
    public void resume() {}

    @Override
    public boolean isCurrent() {
        return false;
    }

    @Override
    public void entered(Handover.State state) {}
}
