package dev.vedette.store.state.instance;

import dev.vedette.keyspace.Keyspace;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The server's wall-clock time in milliseconds. It is read once per command batch, so all commands in a batch see the
 * same time for key expiry. The keyspace's time is ahead of it by an offset that only tests set. Thread: the store's event loop.
 */
public final class ServerClock {

    /** A longer gap between two heartbeats is reported as a process pause. The normal interval is 100 ms. */
    public static final long GAP_MILLIS = 1000;

    private final Keyspace keyspace;
    private final LongSupplier wallMillis;
    private final LongSupplier dataOffsetMillis;
    private final Timers timers;
    private final long startMillis;
    private LongConsumer onGap = gapMillis -> {};
    private long reportedAfterMillis = Long.MAX_VALUE;

    /** Creates a clock that stores the current time in the keyspace. */
    public ServerClock(Keyspace keyspace, LongSupplier wallMillis, LongSupplier dataOffsetMillis, Timers timers) {
        this.keyspace = keyspace;
        this.wallMillis = wallMillis;
        this.dataOffsetMillis = dataOffsetMillis;
        this.timers = timers;
        this.startMillis = wallMillis.getAsLong();
        keyspace.setNowMillis(startMillis);
    }

    /** Reads the wall clock and returns the time that subsequent commands see. */
    public long tick() {
        long now = wallMillis.getAsLong();
        keyspace.setClock(now, dataOffsetMillis.getAsLong());
        if (now > reportedAfterMillis) {
            long gapMillis = now - reportedAfterMillis + GAP_MILLIS;
            alive();
            onGap.accept(gapMillis);
        }
        return now;
    }

    /** Returns the time as of the last {@link #tick}. */
    public long nowMillis() {
        return keyspace.wallMillis();
    }

    /** Returns the server's start time in Unix milliseconds. */
    public long startMillis() {
        return startMillis;
    }

    /** Runs a task once after the delay. */
    public Timers.Timer after(long delayMillis, Runnable task) {
        return timers.after(delayMillis, task);
    }

    /** Records a heartbeat; call ten times a second. The first call enables pause detection. */
    public void alive() {
        reportedAfterMillis = nowMillis() + GAP_MILLIS;
    }

    /**
     * Sets the listener for process pauses. It receives the duration in milliseconds before any further command runs.
     */
    public void onGap(LongConsumer listener) {
        onGap = listener;
    }
}
