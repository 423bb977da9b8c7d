package dev.vedette.store.persistence.snapshot;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.StandbyPositions;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.RedisVersion;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The format options and metadata of a dump, fixed at its snapshot point.
 *
 * @param point the replication position, or null if the server takes no part in replication
 * @param version the RDB format
 * @param aofBase whether it is the base of an AOF
 * @param commands whether to write RESP commands instead of RDB
 * @param stamped whether the commands start with a timestamp annotation
 * @param functions source code of the function libraries
 * @param definitions the commands that recreate the search indexes
 * @param keyDelayMicros the pause after each key (rdb-key-save-delay); -n means one microsecond every n keys
 */
record DumpStyle(
        boolean compression,
        boolean checksum,
        Usage usage,
        int lfuDecayMinutes,
        long nowMillis,
        long usedMemoryBytes,
        @Nullable ReplicationPoint point,
        RdbVersion version,
        boolean aofBase,
        boolean commands,
        boolean stamped,
        List<byte[]> functions,
        List<byte[][]> definitions,
        StandbyPositions standby,
        int keyDelayMicros) {
    static final String STANDBY_FIELD = "vedette-standby";

    /** The eviction metadata to write for each key, which depends on maxmemory-policy. */
    enum Usage {
        NOTHING,
        /** The idle time, for LRU policies. */
        IDLE,
        /** The access frequency, for LFU policies. */
        FREQUENCY;

        static Usage of(String maxMemoryPolicy) {
            if (maxMemoryPolicy.endsWith("-lru")) {
                return IDLE;
            }
            return maxMemoryPolicy.endsWith("-lfu") ? FREQUENCY : NOTHING;
        }
    }

    static DumpStyle now(
            ServerConfig config,
            PersistenceState state,
            Keyspace keyspace,
            SnapshotEnvironment environment,
            @Nullable ReplicationPoint point,
            boolean aofBase) {
        long nowMillis = environment.wallMillis().getAsLong() + keyspace.clockOffsetMillis();
        return new DumpStyle(
                config.getBool("rdbcompression"),
                config.getBool("rdbchecksum"),
                Usage.of(config.getString("maxmemory-policy")),
                keyspace.lfuDecayMinutes(),
                nowMillis,
                environment.usedMemoryBytes().getAsLong(),
                point,
                RdbVersion.oldestFor(DatasetFeatures.of(SnapshotContents.ALL, keyspace, List.of(), List.of(), nowMillis)
                        .keySet()),
                aofBase,
                aofBase && !config.getBool("aof-use-rdb-preamble"),
                config.getBool("aof-timestamp-enabled"),
                List.copyOf(state.functionLibraries),
                state.definitions.current(),
                state.site.storedPositions(),
                config.getInt("rdb-key-save-delay"));
    }

    /** Returns the style for a replica that requested these contents. */
    DumpStyle of(SnapshotContents contents) {
        return new DumpStyle(
                compression,
                checksum,
                usage,
                lfuDecayMinutes,
                nowMillis,
                usedMemoryBytes,
                point,
                switch (contents) {
                    case ALL, ALL_AS_COMMANDS -> version;
                    case ALL_FOR_VALKEY -> RdbVersion.VALKEY_9;
                    case FUNCTIONS, NOTHING -> RdbVersion.BASELINE;
                },
                aofBase,
                contents == SnapshotContents.ALL_AS_COMMANDS,
                false,
                contents == SnapshotContents.NOTHING ? List.of() : functions,
                contents.hasKeys() ? definitions : List.of(),
                standby,
                keyDelayMicros);
    }

    DataSetWriter dataSet(RdbSink sink) {
        return commands ? new DataSetCommands(this, sink) : new DataSetDump(this, sink);
    }

    /** Applies rdb-key-save-delay after the given number of keys. */
    void delay(long keys) throws InterruptedException {
        if (keyDelayMicros > 0) {
            TimeUnit.MICROSECONDS.sleep(keyDelayMicros);
        } else if (keyDelayMicros < 0 && keys % -(long) keyDelayMicros == 0) {
            TimeUnit.MICROSECONDS.sleep(1);
        }
    }

    /** Writes the RDB header, the auxiliary fields, the function libraries and the index definitions. */
    void begin(RdbWriter out) throws IOException {
        out.header(version);
        out.aux("redis-ver", RedisVersion.TEXT);
        out.aux("redis-bits", 64);
        out.aux("ctime", nowMillis / 1000);
        out.aux("used-mem", usedMemoryBytes);
        if (point != null) {
            out.aux("repl-stream-db", point.database());
            out.aux("repl-id", point.replid());
            out.aux("repl-offset", point.offset());
            if (point.localWrites()) {
                out.aux("vedette-local-writes", 1);
            }
        }
        if (!standby.all().isEmpty()) {
            out.aux(STANDBY_FIELD, MapJson.write(standby));
        }
        out.aux("aof-base", aofBase ? 1 : 0);
        for (byte[] library : functions) {
            out.function(library);
        }
        DefinitionRecord.write(out, definitions);
    }
}
