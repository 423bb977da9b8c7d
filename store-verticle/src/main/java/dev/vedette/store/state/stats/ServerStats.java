package dev.vedette.store.state.stats;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The counters of INFO stats, which CONFIG RESETSTAT resets. Thread: the event loop. */
public final class ServerStats {

    /** As in Redis, an error with a longer first word counts as ERR. */
    private static final int ERROR_CODE_LENGTH_MAX = 30;

    private final long[] counts = new long[Counter.values().length];
    private boolean ioThreadsActive;
    private @Nullable HotKeys hotKeys;

    /** The time at which usage exceeded maxmemory, in Unix milliseconds, or 0 while it is within the limit. */
    private long evictionExceededSince;

    public final Rate iterationRate = new Rate();
    public final Rate commandMicrosRate = new Rate();
    public final Rate commandRate = new Rate();
    public final Rate inputRate = new Rate();
    public final Rate outputRate = new Rate();
    public final Rate replicationInputRate = new Rate();
    public final Rate replicationOutputRate = new Rate();

    public void increment(Counter counter) {
        add(counter, 1);
    }

    public void add(Counter counter, long amount) {
        counts[counter.ordinal()] += amount;
    }

    public long get(Counter counter) {
        return counts[counter.ordinal()];
    }

    /** Records whether any I/O loop serves a socket. */
    public void noteIoThreads(boolean active) {
        ioThreadsActive = active;
    }

    public boolean ioThreadsActive() {
        return ioThreadsActive;
    }

    /** Attributes the cost of further commands to a HOTKEYS session, or to none. */
    public void attributeTo(@Nullable HotKeys session) {
        hotKeys = session;
    }

    /** Returns the running HOTKEYS session, or null. */
    public @Nullable HotKeys hotKeys() {
        return hotKeys;
    }

    /** Samples the counters for INFO's instantaneous rates. Called ten times a second. */
    public void sample(long nowMillis) {
        iterationRate.sample(nowMillis, get(Counter.ITERATIONS));
        commandMicrosRate.sample(nowMillis, get(Counter.COMMAND_NANOS) / 1000);
        commandRate.sample(nowMillis, get(Counter.COMMANDS_PROCESSED));
        inputRate.sample(nowMillis, get(Counter.NET_INPUT_BYTES) + get(Counter.NET_REPLICATION_INPUT_BYTES));
        outputRate.sample(nowMillis, get(Counter.NET_OUTPUT_BYTES) + get(Counter.NET_REPLICATION_OUTPUT_BYTES));
        replicationInputRate.sample(nowMillis, get(Counter.NET_REPLICATION_INPUT_BYTES));
        replicationOutputRate.sample(nowMillis, get(Counter.NET_REPLICATION_OUTPUT_BYTES));
    }

    /** Error reply counts for up to 128 distinct error codes (INFO errorstats). */
    private final Map<String, Long> errors = new TreeMap<>();

    /** Records whether usage currently exceeds maxmemory. */
    public void noteEviction(boolean exceeded, long nowMillis) {
        if (!exceeded) {
            add(Counter.EVICTION_EXCEEDED_MILLIS, currentEvictionExceededMillis(nowMillis));
            evictionExceededSince = 0;
        } else if (evictionExceededSince == 0) {
            evictionExceededSince = nowMillis;
        }
    }

    /** Returns how long usage has continuously exceeded maxmemory, or 0. */
    public long currentEvictionExceededMillis(long nowMillis) {
        return evictionExceededSince == 0 ? 0 : Math.max(0, nowMillis - evictionExceededSince);
    }

    /** Counts an error reply under its error code. */
    public void countError(String text) {
        increment(Counter.TOTAL_ERROR_REPLIES);
        int end = text.indexOf(' ');
        int length = end > 0 ? end : text.length();
        // Scripts choose the text, and this table would keep it.
        String code = length > ERROR_CODE_LENGTH_MAX ? "ERR" : text.substring(0, length);
        if (errors.size() < 128 || errors.containsKey(code)) {
            errors.merge(code, 1L, Long::sum);
        }
    }

    public long errorCount(String code) {
        return errors.getOrDefault(code, 0L);
    }

    public void forEachError(BiConsumer<String, Long> action) {
        errors.forEach(action);
    }

    /** Resets the counters (CONFIG RESETSTAT). */
    public void reset() {
        Arrays.fill(counts, 0);
        evictionExceededSince = 0;
        errors.clear();
        iterationRate.reset();
        commandMicrosRate.reset();
        commandRate.reset();
        inputRate.reset();
        outputRate.reset();
        replicationInputRate.reset();
        replicationOutputRate.reset();
    }
}
