package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.topology.StandbyPositions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fully loaded RDB that is not being served yet.
 *
 * @param keyspace a private keyspace, to be passed to {@link Keyspace#adopt}
 * @param dropped expired keys that were skipped; a master propagates a DEL for each
 * @param functions source code of the function libraries
 * @param definitions the commands that recreate the search indexes
 * @param point the RDB's replication position, or null if it has none
 * @param isAofBase whether it was written as the base of an AOF
 * @param hasExpiredKeys whether the file contains keys that had expired by the time of the load
 * @param bytes the length of the RDB; an AOF file may have commands after it
 * @param milliseconds the load time
 */
public record LoadedDump(
        Keyspace keyspace,
        long keysLoaded,
        List<DroppedKey> dropped,
        List<byte[]> functions,
        List<byte[][]> definitions,
        StandbyPositions standby,
        @Nullable ReplicationPoint point,
        boolean isAofBase,
        boolean hasExpiredKeys,
        long bytes,
        long milliseconds) {

    /** An expired key that was not loaded. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    public record DroppedKey(int database, byte[] key) {}
}
