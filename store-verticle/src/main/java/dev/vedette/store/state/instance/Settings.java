package dev.vedette.store.state.instance;

import dev.vedette.keyspace.EvictionPolicy;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.config.OutputLimits;
import dev.vedette.store.config.ServerConfig;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Caches the directives that hot paths read in plain fields, which {@link #follow} keeps up to date. Other code reads
 * the configuration directly. {@link #activeExpire} is the only field that is not a directive.
 */
public final class Settings {

    private final ServerConfig config;
    /** The directives that {@link #read} has asked for. */
    private final Set<String> followed = new LinkedHashSet<>();

    public boolean replicaReadOnly;
    public boolean replicaServeStaleData;
    public boolean replicaIgnoreMaxMemory;
    public int minReplicasToWrite;
    public long minReplicasMaxLagMillis;
    public boolean stopWritesOnBgsaveError;
    public String password = "";
    public int notifyBits;
    public long protoMaxBulkLen;
    public long queryBufferLimitBytes;
    public long maxMemoryBytes;
    /** The limit for all clients together: bytes, 0 for none, or a negated percentage of maxmemory. */
    public long maxMemoryClients;

    public String maxMemoryPolicy = "noeviction";
    public EvictionPolicy evictionPolicy = EvictionPolicy.NOEVICTION;

    /** Whether only modifications refresh a key's idle time (the LRM policies). */
    public boolean lrm;

    public int maxMemorySamples;
    /** From 0 to 100. Controls how long eviction may delay a command. */
    public int evictionTenacity;

    /** Suspends expiry and eviction on a master while a tool copies data into it. */
    public boolean importMode;

    /** 0 disables the latency monitor. */
    public long latencyThresholdMillis;
    /** Whether to keep a latency histogram per command. */
    public boolean latencyTracking;

    public int hashMaxListpackEntries;
    public int hashMaxListpackValue;
    public int setMaxIntsetEntries;
    public int setMaxListpackEntries;
    public int setMaxListpackValue;
    public int zsetMaxListpackEntries;
    public int zsetMaxListpackValue;
    public int listMaxListpackSize;
    public int listCompressDepth;
    public long streamNodeMaxBytes;
    public long streamNodeMaxEntries;
    public int streamIdmpDurationSeconds = 100;
    public int streamIdmpMaxSize = 100;
    public int hllSparseMaxBytes;
    /** DEBUG SET-ACTIVE-EXPIRE. */
    public boolean activeExpire = true;

    /** Set by DEBUG SET-ALLOW-ACCESS-EXPIRED: commands see expired keys and fields. */
    public boolean accessesExpired;

    /** Whether a command that changes data without propagating it is an internal error. All tests set the property. */
    public boolean auditsPropagation = Boolean.getBoolean("vedette.audit");

    public boolean lazyfreeLazyEviction;
    public boolean lazyfreeLazyExpire;
    public boolean lazyExpiresInNestedScans;
    public boolean lazyfreeLazyServerDel;
    public boolean lazyfreeLazyUserDel;
    public boolean lazyfreeLazyUserFlush;
    public int maxClients;
    public int timeoutSeconds;
    /** client-output-buffer-limit. */
    public OutputLimits outputLimits = OutputLimits.DEFAULT;

    /** The maximum number of keys in the client tracking table, or 0 for no limit. */
    public long trackingTableMaxKeys;

    /** How long a script may run before other clients get BUSY errors, or 0 for no limit. */
    public long busyReplyThresholdMillis;

    /** Whether reads in quorum mode skip the round trip to the replicas ({@code write-quorum-reads committed}). */
    public boolean relaxedReads;

    private boolean exactReplica;

    Settings(ServerConfig config) {
        this.config = config;
    }

    /** Returns the configuration, for directives that are not cached. */
    public ServerConfig config() {
        return config;
    }

    /**
     * Reads the directives now and after every CONFIG SET that changes one, and passes the LFU settings to the
     * keyspace.
     */
    public void follow(Keyspace keyspace) {
        read(keyspace);
        config.onChange(
                changed -> {
                    read(keyspace);
                    return null;
                },
                followed.toArray(String[]::new));
    }

    /** Keeps clients and eviction from changing a replica's data, which in quorum mode must be exactly the master's. */
    public void requireExactReplica(boolean required) {
        exactReplica = required;
        readReplicaFlags();
    }

    private void readReplicaFlags() {
        replicaReadOnly = flag("replica-read-only") || exactReplica;
        replicaIgnoreMaxMemory = flag("replica-ignore-maxmemory") || exactReplica;
    }

    private void read(Keyspace keyspace) {
        readReplicaFlags();
        relaxedReads = text("write-quorum-reads").equals("committed");
        replicaServeStaleData = flag("replica-serve-stale-data");
        minReplicasToWrite = clamped("min-replicas-to-write");
        minReplicasMaxLagMillis = number("min-replicas-max-lag") * 1000;
        stopWritesOnBgsaveError = flag("stop-writes-on-bgsave-error");
        password = text("requirepass");
        notifyBits = NotifyClass.parse(text("notify-keyspace-events"));
        protoMaxBulkLen = number("proto-max-bulk-len");
        queryBufferLimitBytes = number("client-query-buffer-limit");
        importMode = flag("import-mode");
        latencyThresholdMillis = number("latency-monitor-threshold");
        latencyTracking = flag("latency-tracking");
        maxClients = clamped("maxclients");
        followed.add("client-output-buffer-limit");
        outputLimits = config.outputLimits();
        timeoutSeconds = clamped("timeout");
        trackingTableMaxKeys = number("tracking-table-max-keys");
        lazyfreeLazyEviction = flag("lazyfree-lazy-eviction");
        busyReplyThresholdMillis = number("busy-reply-threshold");
        lazyfreeLazyExpire = flag("lazyfree-lazy-expire");
        lazyExpiresInNestedScans = flag("lazyexpire-nested-arbitrary-keys");
        lazyfreeLazyServerDel = flag("lazyfree-lazy-server-del");
        lazyfreeLazyUserDel = flag("lazyfree-lazy-user-del");
        lazyfreeLazyUserFlush = flag("lazyfree-lazy-user-flush");
        readEncodings();
        readMemory(keyspace);
    }

    private void readEncodings() {
        hashMaxListpackEntries = clamped("hash-max-listpack-entries");
        hashMaxListpackValue = clamped("hash-max-listpack-value");
        setMaxIntsetEntries = clamped("set-max-intset-entries");
        setMaxListpackEntries = clamped("set-max-listpack-entries");
        setMaxListpackValue = clamped("set-max-listpack-value");
        zsetMaxListpackEntries = clamped("zset-max-listpack-entries");
        zsetMaxListpackValue = clamped("zset-max-listpack-value");
        listMaxListpackSize = (int) number("list-max-listpack-size");
        listCompressDepth = clamped("list-compress-depth");
        streamNodeMaxBytes = number("stream-node-max-bytes");
        streamNodeMaxEntries = number("stream-node-max-entries");
        streamIdmpDurationSeconds = clamped("stream-idmp-duration");
        streamIdmpMaxSize = clamped("stream-idmp-maxsize");
        hllSparseMaxBytes = clamped("hll-sparse-max-bytes");
    }

    private void readMemory(Keyspace keyspace) {
        long limit = number("maxmemory");
        // The value is unsigned, so a negative long exceeds any real amount of memory.
        maxMemoryBytes = limit < 0 ? Long.MAX_VALUE : limit;
        maxMemoryClients = number("maxmemory-clients");
        maxMemoryPolicy = text("maxmemory-policy");
        evictionPolicy = EvictionPolicy.of(maxMemoryPolicy);
        maxMemorySamples = clamped("maxmemory-samples");
        evictionTenacity = clamped("maxmemory-eviction-tenacity");
        keyspace.tuneLfu(clamped("lfu-log-factor"), clamped("lfu-decay-time"));
        lrm = maxMemoryPolicy.endsWith("-lrm");
        keyspace.setLfu(evictionPolicy.isLfu());
    }

    /** Reads a 64-bit directive, capped at {@link Integer#MAX_VALUE}, which is effectively unlimited. */
    private int clamped(String name) {
        long value = number(name);
        return value < 0 || value > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) value;
    }

    private boolean flag(String name) {
        followed.add(name);
        return config.getBool(name);
    }

    private long number(String name) {
        followed.add(name);
        return config.getLong(name);
    }

    private String text(String name) {
        followed.add(name);
        return config.getString(name);
    }
}
