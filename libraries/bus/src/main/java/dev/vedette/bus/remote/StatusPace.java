package dev.vedette.bus.remote;

import dev.vedette.wire.bus.NodeStatus;
import java.util.function.BooleanSupplier;

/**
 * Spaces the {@link NodeStatus}es of one server or sentinel. It publishes one per tick, or one per {@link #IDLE_TICKS} while it is idle and
 * no console has asked for a while. The status before such a pause announces it. Thread-safe.
 */
public final class StatusPace {
    public static final long TICK_MILLIS = 1000;
    static final int IDLE_TICKS = 10;
    static final int ASKED_TICKS = 30;

    /** The INFO field that announces a pause, and its value. */
    public static final String FIELD = "next_status_ms";

    public static final long PAUSE_MILLIS = IDLE_TICKS * TICK_MILLIS;

    private final BooleanSupplier isIdle;
    private int askedTicks;

    /** The ticks since the process has become idle, including the first, or 0. */
    private long idleTicks;

    public StatusPace(BooleanSupplier isIdle) {
        this.isIdle = isIdle;
    }

    /** Restores the full rate, because a console has asked for a status, or something has changed. */
    public synchronized void wake() {
        askedTicks = ASKED_TICKS;
        idleTicks = 0;
    }

    /** Call every {@link #TICK_MILLIS}. Returns true if a status is due. */
    public synchronized boolean tick() {
        askedTicks = Math.max(0, askedTicks - 1);
        idleTicks = askedTicks == 0 && isIdle.getAsBoolean() ? idleTicks + 1 : 0;
        return idleTicks == 0 || idleTicks % IDLE_TICKS == 1;
    }

    /** Returns the text of a status with this INFO. */
    public synchronized String announce(String info) {
        return idleTicks == 0 ? info : info + "\r\n# Bus\r\n" + FIELD + ":" + PAUSE_MILLIS + "\r\n";
    }
}
