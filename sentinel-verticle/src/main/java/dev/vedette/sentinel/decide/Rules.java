package dev.vedette.sentinel.decide;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sentinel-wide options: the SENTINEL DEBUG timers and the announced address. The caller passes them to every step,
 * so a change takes effect at the next event.
 *
 * @param changedTimers the values that SENTINEL DEBUG has set, in milliseconds
 * @param announceIp announce-ip, or null to use each socket's local address
 * @param announcePort announce-port if set, otherwise the listening port
 * @param announceHostnames the announce-hostnames option
 */
public record Rules(
        Map<Timer, Long> changedTimers, @Nullable String announceIp, int announcePort, boolean announceHostnames) {

    /** The maximum interval between ticks. The actual interval is randomized to desynchronize the sentinels. */
    public static final long TICK_MS = 100;

    /** The upper bound of the random delays that desynchronize the sentinels. */
    public static final long MAX_DESYNC_MS = 1000;

    /** Returns the default rules with the given announced port. */
    public static Rules defaults(int announcePort) {
        return new Rules(Map.of(), null, announcePort, false);
    }

    /** Returns the value of a timer. */
    public long ms(Timer timer) {
        Long changed = changedTimers.get(timer);
        return changed == null ? timer.defaultMs : changed;
    }

    /**
     * Returns a copy with one timer changed.
     *
     * @param parameter the timer's name in SENTINEL DEBUG, case-insensitive
     * @param ms the new value; must be positive
     * @return null if no timer has this name
     */
    public @Nullable Rules withTimer(String parameter, long ms) {
        for (Timer timer : Timer.values()) {
            if (timer.parameter().equalsIgnoreCase(parameter)) {
                Map<Timer, Long> changed = new HashMap<>(changedTimers);
                changed.put(timer, ms);
                return new Rules(Map.copyOf(changed), announceIp, announcePort, announceHostnames);
            }
        }
        return null;
    }

    /** Returns a copy with new values for announce-ip, announce-port and announce-hostnames. */
    public Rules announcing(@Nullable String ip, int port, boolean hostnames) {
        return new Rules(changedTimers, ip, port, hostnames);
    }
}
