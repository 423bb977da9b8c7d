package dev.vedette.forward;

import java.lang.System.Logger.Level;

/**
 * Tracks a lack of source ports for connections to the master. Without TCP timestamps, {@link MasterSockets} cannot reuse a port, and each
 * stays in TIME_WAIT for a minute. Only {@link #reason} is thread-safe.
 */
final class PortShortage {

    /** How long a client waits for a port. With TCP timestamps, one becomes reusable sooner. */
    static final long WAIT_MILLIS = 1500;

    /** A failing attempt scans the whole port range on the event loop, so their rate is limited. */
    private static final long RETRY_MILLIS = 50;

    /** Ports become free one by one. The shortage ends only after this long without a failure. */
    private static final long CALM_MILLIS = 2000;

    private static final String REASON = "this host has no free source port for connections to the master;"
            + " make the clients reuse their connections, set net.ipv4.tcp_timestamps=1 on both hosts,"
            + " or widen net.ipv4.ip_local_port_range";

    private final System.Logger log;
    private volatile boolean exists;
    private boolean throttled;
    private long nextAttemptMillis;
    private long nextProbeMillis;

    PortShortage(System.Logger log) {
        this.log = log;
    }

    boolean exists() {
        return exists;
    }

    /** Returns the cause and its remedies, or an empty string. */
    String reason() {
        return exists ? REASON : "";
    }

    /** Returns whether a client's connection may be attempted now. */
    boolean startAttempt(long nowMillis) {
        if (throttled && nowMillis < nextAttemptMillis) {
            return false;
        }
        nextAttemptMillis = nowMillis + RETRY_MILLIS;
        return true;
    }

    void failed(long nowMillis) {
        if (!exists) {
            log.log(Level.WARNING, "The forwarder cannot serve new clients: " + REASON);
        }
        exists = true;
        throttled = true;
        nextProbeMillis = nowMillis + CALM_MILLIS;
    }

    /** Lifts the rate limit, and returns whether there was one. */
    boolean connected() {
        boolean wasThrottled = throttled;
        throttled = false;
        return wasThrottled;
    }

    /** Returns whether it is time to check for the end of the shortage. */
    boolean startProbe(long nowMillis) {
        if (nowMillis < nextProbeMillis) {
            return false;
        }
        nextProbeMillis = nowMillis + CALM_MILLIS;
        return true;
    }

    void end() {
        if (exists) {
            log.log(Level.INFO, "The forwarder has free source ports again");
        }
        exists = false;
        throttled = false;
    }
}
