package dev.vedette.store.state.stats;

/** The totals that {@link ServerStats} keeps. They only grow, until CONFIG RESETSTAT resets all of them. */
public enum Counter {
    CONNECTIONS_RECEIVED,
    COMMANDS_PROCESSED,
    NET_INPUT_BYTES,
    NET_OUTPUT_BYTES,
    REJECTED_CONNECTIONS,
    EXPIRED_KEYS,
    EVICTED_KEYS,
    EVICTED_SCRIPTS,
    /**
     * The objects that Redis would have freed lazily: large values removed by UNLINK or under a lazyfree directive, and
     * keys of databases that were flushed asynchronously, by a command or by a full sync.
     */
    LAZY_FREED_OBJECTS,
    KEYSPACE_HITS,
    KEYSPACE_MISSES,
    UNEXPECTED_ERROR_REPLIES,
    TOTAL_ERROR_REPLIES,
    IO_THREADED_READS,
    IO_THREADED_WRITES,
    TOTAL_READS_PROCESSED,
    TOTAL_WRITES_PROCESSED,
    EXPIRED_TIME_CAP_REACHED,
    /** Clients disconnected by client-output-buffer-limit. */
    OUTPUT_LIMIT_DISCONNECTIONS,
    /** Bytes of replication stream and snapshots received from the master; not part of {@link #NET_INPUT_BYTES}. */
    NET_REPLICATION_INPUT_BYTES,
    /** Bytes sent to replicas; not part of {@link #NET_OUTPUT_BYTES}. */
    NET_REPLICATION_OUTPUT_BYTES,
    /** Clients evicted because total client memory exceeded its limit (maxmemory-clients). */
    EVICTED_CLIENTS,
    /** Nanoseconds spent in the expiry cycle. */
    EXPIRE_CYCLE_NANOS,
    /** Total time in milliseconds during which usage exceeded maxmemory. */
    EVICTION_EXCEEDED_MILLIS,
    EXPIRED_FIELDS,
    // The expirations by the periodic cycle, as opposed to those on access.
    ACTIVELY_EXPIRED_KEYS,
    ACTIVELY_EXPIRED_FIELDS,
    /** Clients disconnected by client-query-buffer-limit. */
    INPUT_LIMIT_DISCONNECTIONS,
    /** Event-loop iterations in which clients were sent replies. */
    ITERATIONS,
    /** Time spent in clients' commands. Commands nested in EXEC or a script count once. */
    COMMAND_NANOS
}
