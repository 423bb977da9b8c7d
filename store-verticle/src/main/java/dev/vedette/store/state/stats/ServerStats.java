package dev.vedette.store.state.stats;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The counters of INFO stats, which CONFIG RESETSTAT resets. Thread: the event loop. */
public final class ServerStats {
    public long connectionsReceived;
    public long commandsProcessed;
    public long netInputBytes;
    public long netOutputBytes;
    public long rejectedConnections;
    public long expiredKeys;
    public long evictedKeys;
    public long evictedScripts;
    /**
     * The objects that Redis would have freed lazily: large values removed by UNLINK or under a lazyfree directive, and
     * keys of databases that were flushed asynchronously, by a command or by a full sync.
     */
    public long lazyFreedObjects;

    public long keyspaceHits;
    public long keyspaceMisses;
    public long unexpectedErrorReplies;
    public long totalErrorReplies;
    public boolean ioThreadsActive;
    public long ioThreadedReads;
    public long ioThreadedWrites;
    public long totalReadsProcessed;
    public long totalWritesProcessed;
    public long expiredTimeCapReached;
    /** Clients disconnected by client-output-buffer-limit. */
    public long outputLimitDisconnections;

    /** Bytes of replication stream and snapshots received from the master; not part of {@link #netInputBytes}. */
    public long netReplicationInputBytes;
    /** Bytes sent to replicas; not part of {@link #netOutputBytes}. */
    public long netReplicationOutputBytes;
    /** Clients evicted because total client memory exceeded its limit (maxmemory-clients). */
    public long evictedClients;
    /** Nanoseconds spent in the expiry cycle. */
    public long expireCycleNanos;
    /** Total time in milliseconds during which usage exceeded maxmemory. */
    public long evictionExceededMillis;
    /** The time at which usage exceeded maxmemory, in Unix milliseconds, or 0 while it is within the limit. */
    private long evictionExceededSince;
    /** RESTORE payloads that were deeply validated. */
    public long dumpPayloadSanitizations;
    /** The highest used_memory observed. Not reset by CONFIG RESETSTAT. */
    public long peakMemoryBytes;

    public long expiredFields;

    // The expirations by the periodic cycle, as opposed to those on access.
    public long activelyExpiredKeys;
    public long activelyExpiredFields;

    /** Clients disconnected by client-query-buffer-limit. */
    public long inputLimitDisconnections;
    /** Event-loop iterations in which clients were sent replies. */
    public long iterations;
    /** Time spent in clients' commands. Commands nested in EXEC or a script count once. */
    public long commandNanos;

    /** The running HOTKEYS session, or null. */
    public @Nullable HotKeys hotKeys;

    public final Rate iterationRate = new Rate();
    public final Rate commandMicrosRate = new Rate();
    public final Rate commandRate = new Rate();
    public final Rate inputRate = new Rate();
    public final Rate outputRate = new Rate();
    public final Rate replicationInputRate = new Rate();
    public final Rate replicationOutputRate = new Rate();

    /** Samples the counters for INFO's instantaneous rates. Called ten times a second. */
    public void sample(long nowMillis) {
        iterationRate.sample(nowMillis, iterations);
        commandMicrosRate.sample(nowMillis, commandNanos / 1000);
        commandRate.sample(nowMillis, commandsProcessed);
        inputRate.sample(nowMillis, netInputBytes + netReplicationInputBytes);
        outputRate.sample(nowMillis, netOutputBytes + netReplicationOutputBytes);
        replicationInputRate.sample(nowMillis, netReplicationInputBytes);
        replicationOutputRate.sample(nowMillis, netReplicationOutputBytes);
    }

    /** Error reply counts for up to 128 distinct error codes (INFO errorstats). */
    public final Map<String, Long> errors = new TreeMap<>();

    /** Records whether usage currently exceeds maxmemory. */
    public void noteEviction(boolean exceeded, long nowMillis) {
        if (!exceeded) {
            evictionExceededMillis += currentEvictionExceededMillis(nowMillis);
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
        totalErrorReplies++;
        int end = text.indexOf(' ');
        String code = end > 0 ? text.substring(0, end) : text;
        if (errors.size() < 128 || errors.containsKey(code)) {
            errors.merge(code, 1L, Long::sum);
        }
    }

    /** Resets the counters (CONFIG RESETSTAT). */
    public void reset() {
        connectionsReceived = 0;
        commandsProcessed = 0;
        netInputBytes = 0;
        netOutputBytes = 0;
        rejectedConnections = 0;
        expiredKeys = 0;
        evictedKeys = 0;
        evictedScripts = 0;
        lazyFreedObjects = 0;
        keyspaceHits = 0;
        keyspaceMisses = 0;
        unexpectedErrorReplies = 0;
        totalErrorReplies = 0;
        ioThreadedReads = 0;
        ioThreadedWrites = 0;
        totalReadsProcessed = 0;
        totalWritesProcessed = 0;
        expiredTimeCapReached = 0;
        outputLimitDisconnections = 0;
        netReplicationInputBytes = 0;
        netReplicationOutputBytes = 0;
        evictedClients = 0;
        expireCycleNanos = 0;
        evictionExceededMillis = 0;
        evictionExceededSince = 0;
        dumpPayloadSanitizations = 0;
        expiredFields = 0;
        activelyExpiredKeys = 0;
        activelyExpiredFields = 0;
        inputLimitDisconnections = 0;
        iterations = 0;
        commandNanos = 0;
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
