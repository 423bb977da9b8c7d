package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;

/** Writes keyspace entries in RDB format. Entries that a snapshot holds may be written from any thread. */
final class EntryWriter {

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

    private final RdbWriter out;
    private final Usage usage;
    private final int lfuDecayMinutes;
    private final long nowMillis;

    EntryWriter(RdbWriter out, Usage usage, int lfuDecayMinutes, long nowMillis) {
        this.out = out;
        this.usage = usage;
        this.lfuDecayMinutes = lfuDecayMinutes;
        this.nowMillis = nowMillis;
    }

    /** Writes a key with its TTL, eviction metadata and value. */
    void write(Object entry) throws IOException {
        long expireAt = Entries.expireAt(entry);
        if (expireAt >= 0) {
            out.expireAtMillis(expireAt);
        }
        switch (usage) {
            case IDLE -> out.idleSeconds(Access.idleSeconds(Entries.access(entry), nowMillis));
            case FREQUENCY -> out.frequency(Access.counter(Entries.access(entry), nowMillis, lfuDecayMinutes));
            case NOTHING -> {}
        }
        Value value = Entries.value(entry);
        if (value != null) {
            requireVersionFor(entry, value);
        }
        out.nextKey(Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry));
        writeValue(out, entry);
    }

    private void requireVersionFor(Object entry, Value value) throws IOException {
        for (DataFeature feature : DatasetFeatures.of(value, nowMillis)) {
            if (!out.version().holds(feature)) {
                throw new IOException("Can't store key " + Quoting.quote(Entries.key(entry)) + " in RDB version "
                        + out.version().number() + ": it has " + feature.requirement());
            }
        }
    }

    /** Writes an entry's type and value without its key. */
    static void writeValue(RdbWriter out, Object entry) throws IOException {
        Value value = Entries.value(entry);
        if (value != null) {
            DataTypes.of(value).write(value, out);
        } else if (Entries.isInteger(entry)) {
            out.string(Entries.integer(entry));
        } else {
            out.string(Entries.stringArray(entry), Entries.stringOffset(entry), Entries.stringLength(entry));
        }
    }
}
