package dev.vedette.store.state.instance;

import dev.vedette.keyspace.EvictionPolicy;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.config.OutputLimits;
import dev.vedette.store.config.ServerConfig;
import java.util.Set;

/**
 * An immutable copy of the directives that hot paths read. Other code reads the configuration directly. Do not keep
 * one in a field: {@link Instance#settings} returns a new value after each change.
 */
public final class Settings {

    /** The settings that are not directives. */
    public enum Switch {
        /** DEBUG SET-ACTIVE-EXPIRE. */
        ACTIVE_EXPIRE,
        /** DEBUG SET-ALLOW-ACCESS-EXPIRED: commands see expired keys and fields. */
        ACCESS_EXPIRED,
        /** A command that changes data without propagating it is an internal error. Tests turn this on. */
        AUDIT_PROPAGATION,
        /** Clients and eviction cannot change a replica's data, which in quorum mode must equal the master's. */
        EXACT_REPLICA
    }

    public final boolean replicaReadOnly;
    public final boolean replicaServeStaleData;
    public final boolean replicaIgnoreMaxMemory;
    public final int minReplicasToWrite;
    public final long minReplicasMaxLagMillis;
    public final boolean stopWritesOnBgsaveError;
    public final int notifyBits;
    public final long protoMaxBulkLen;
    public final long queryBufferLimitBytes;
    public final long maxMemoryBytes;
    /** The limit for all clients together: bytes, 0 for none, or a negated percentage of maxmemory. */
    public final long maxMemoryClients;

    public final String maxMemoryPolicy;
    public final EvictionPolicy evictionPolicy;

    /** Whether only modifications refresh a key's idle time (the LRM policies). */
    public final boolean lrm;

    public final int maxMemorySamples;
    /** From 0 to 100. Controls how long eviction may delay a command. */
    public final int evictionTenacity;

    /** Suspends expiry and eviction on a master while a tool copies data into it. */
    public final boolean importMode;

    /** 0 disables the latency monitor. */
    public final long latencyThresholdMillis;
    /** Whether to keep a latency histogram per command. */
    public final boolean latencyTracking;

    public final int hashMaxListpackEntries;
    public final int hashMaxListpackValue;
    public final int setMaxIntsetEntries;
    public final int setMaxListpackEntries;
    public final int setMaxListpackValue;
    public final int zsetMaxListpackEntries;
    public final int zsetMaxListpackValue;
    public final int listMaxListpackSize;
    public final int listCompressDepth;
    public final long streamNodeMaxBytes;
    public final long streamNodeMaxEntries;
    public final int streamIdmpDurationSeconds;
    public final int streamIdmpMaxSize;
    public final int hllSparseMaxBytes;
    public final boolean activeExpire;
    public final boolean accessesExpired;
    public final boolean auditsPropagation;

    public final boolean lazyfreeLazyEviction;
    public final boolean lazyfreeLazyExpire;
    public final boolean lazyExpiresInNestedScans;
    public final boolean lazyfreeLazyServerDel;
    public final boolean lazyfreeLazyUserDel;
    public final boolean lazyfreeLazyUserFlush;
    public final int maxClients;
    public final int timeoutSeconds;
    /** client-output-buffer-limit. */
    public final OutputLimits outputLimits;

    /** The maximum number of keys in the client tracking table, or 0 for no limit. */
    public final long trackingTableMaxKeys;

    /** How long a script may run before other clients get BUSY errors, or 0 for no limit. */
    public final long busyReplyThresholdMillis;

    /** Whether reads in quorum mode skip the round trip to the replicas ({@code write-quorum-reads committed}). */
    public final boolean relaxedReads;

    Settings(Reader read, Set<Switch> switches) {
        activeExpire = switches.contains(Switch.ACTIVE_EXPIRE);
        accessesExpired = switches.contains(Switch.ACCESS_EXPIRED);
        auditsPropagation = switches.contains(Switch.AUDIT_PROPAGATION);
        replicaReadOnly = read.flag("replica-read-only") || switches.contains(Switch.EXACT_REPLICA);
        replicaIgnoreMaxMemory = read.flag("replica-ignore-maxmemory") || switches.contains(Switch.EXACT_REPLICA);

        relaxedReads = read.text("write-quorum-reads").equals("committed");
        replicaServeStaleData = read.flag("replica-serve-stale-data");
        minReplicasToWrite = read.clamped("min-replicas-to-write");
        minReplicasMaxLagMillis = read.number("min-replicas-max-lag") * 1000;
        stopWritesOnBgsaveError = read.flag("stop-writes-on-bgsave-error");
        notifyBits = NotifyClass.parse(read.text("notify-keyspace-events"));
        protoMaxBulkLen = read.number("proto-max-bulk-len");
        queryBufferLimitBytes = read.number("client-query-buffer-limit");
        importMode = read.flag("import-mode");
        latencyThresholdMillis = read.number("latency-monitor-threshold");
        latencyTracking = read.flag("latency-tracking");
        maxClients = read.clamped("maxclients");
        outputLimits = read.outputLimits();
        timeoutSeconds = read.clamped("timeout");
        trackingTableMaxKeys = read.number("tracking-table-max-keys");
        lazyfreeLazyEviction = read.flag("lazyfree-lazy-eviction");
        busyReplyThresholdMillis = read.number("busy-reply-threshold");
        lazyfreeLazyExpire = read.flag("lazyfree-lazy-expire");
        lazyExpiresInNestedScans = read.flag("lazyexpire-nested-arbitrary-keys");
        lazyfreeLazyServerDel = read.flag("lazyfree-lazy-server-del");
        lazyfreeLazyUserDel = read.flag("lazyfree-lazy-user-del");
        lazyfreeLazyUserFlush = read.flag("lazyfree-lazy-user-flush");

        hashMaxListpackEntries = read.clamped("hash-max-listpack-entries");
        hashMaxListpackValue = read.clamped("hash-max-listpack-value");
        setMaxIntsetEntries = read.clamped("set-max-intset-entries");
        setMaxListpackEntries = read.clamped("set-max-listpack-entries");
        setMaxListpackValue = read.clamped("set-max-listpack-value");
        zsetMaxListpackEntries = read.clamped("zset-max-listpack-entries");
        zsetMaxListpackValue = read.clamped("zset-max-listpack-value");
        listMaxListpackSize = (int) read.number("list-max-listpack-size");
        listCompressDepth = read.clamped("list-compress-depth");
        streamNodeMaxBytes = read.number("stream-node-max-bytes");
        streamNodeMaxEntries = read.number("stream-node-max-entries");
        streamIdmpDurationSeconds = read.clamped("stream-idmp-duration");
        streamIdmpMaxSize = read.clamped("stream-idmp-maxsize");
        hllSparseMaxBytes = read.clamped("hll-sparse-max-bytes");

        long limit = read.number("maxmemory");
        // The value is unsigned, so a negative long exceeds any real amount of memory.
        maxMemoryBytes = limit < 0 ? Long.MAX_VALUE : limit;
        maxMemoryClients = read.number("maxmemory-clients");
        maxMemoryPolicy = read.text("maxmemory-policy");
        evictionPolicy = EvictionPolicy.of(maxMemoryPolicy);
        maxMemorySamples = read.clamped("maxmemory-samples");
        evictionTenacity = read.clamped("maxmemory-eviction-tenacity");
        lrm = maxMemoryPolicy.endsWith("-lrm");
    }

    /** Reads directives and collects their names, so that the settings can be replaced when one of them changes. */
    record Reader(ServerConfig config, Set<String> names) {
        /** Reads a 64-bit directive, capped at {@link Integer#MAX_VALUE}, which is effectively unlimited. */
        int clamped(String name) {
            long value = number(name);
            return value < 0 || value > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) value;
        }

        boolean flag(String name) {
            names.add(name);
            return config.getBool(name);
        }

        long number(String name) {
            names.add(name);
            return config.getLong(name);
        }

        String text(String name) {
            names.add(name);
            return config.getString(name);
        }

        OutputLimits outputLimits() {
            names.add("client-output-buffer-limit");
            return config.outputLimits();
        }
    }
}
