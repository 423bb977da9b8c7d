package dev.vedette.store.snapshot;

import dev.vedette.store.keyspace.Access;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.OpaqueValue;
import dev.vedette.store.keyspace.StringValue;
import dev.vedette.store.keyspace.Value;
import dev.vedette.store.keyspace.value.HashValue;
import dev.vedette.store.keyspace.value.ListValue;
import dev.vedette.store.keyspace.value.SetValue;
import dev.vedette.store.keyspace.value.SortedSetValue;
import dev.vedette.store.keyspace.value.StreamConsumer;
import dev.vedette.store.keyspace.value.StreamGroup;
import dev.vedette.store.keyspace.value.StreamId;
import dev.vedette.store.keyspace.value.StreamIdempotency;
import dev.vedette.store.keyspace.value.StreamValue;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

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
        byte[] key = Entries.keyArray(entry);
        int offset = Entries.keyOffset(entry);
        int length = Entries.keyLength(entry);
        Value value = Entries.value(entry);
        if (value == null) {
            string(key, offset, length, entry);
            return;
        }
        for (DataFeature feature : DatasetFeatures.of(value, nowMillis)) {
            if (!out.version().holds(feature)) {
                throw new IOException("Can't store key " + Quoting.quote(Entries.key(entry)) + " in RDB version "
                        + out.version().number() + ": it has " + feature.requirement());
            }
        }
        out.nextKey(key, offset, length);
        write(out, value);
    }

    private void string(byte[] key, int offset, int length, Object packed) throws IOException {
        if (Entries.isInteger(packed)) {
            out.string(key, offset, length, Entries.integer(packed));
        } else {
            out.string(
                    key,
                    offset,
                    length,
                    Entries.stringArray(packed),
                    Entries.stringOffset(packed),
                    Entries.stringLength(packed));
        }
    }

    /** Writes an entry's type and value without its key. */
    static void writeValue(RdbWriter out, Object entry) throws IOException {
        Value value = Entries.value(entry);
        if (value != null) {
            write(out, value);
        } else if (Entries.isInteger(entry)) {
            out.string(Entries.integer(entry));
        } else {
            out.string(Entries.stringArray(entry), Entries.stringOffset(entry), Entries.stringLength(entry));
        }
    }

    /** Writes a value's type and content. The writer's format must hold the value's {@link Value#features}. */
    static void write(RdbWriter out, Value value) throws IOException {
        switch (value) {
            case StringValue string -> out.string(string.array(), 0, string.length());
            case ListValue list -> {
                out.beginList(list.size());
                elements(out, list);
            }
            case SetValue set -> {
                out.beginSet(set.size());
                elements(out, set);
            }
            case HashValue hash -> {
                long earliest = hash.nextFieldExpiryMillis();
                if (earliest == Long.MAX_VALUE) {
                    out.beginHash(hash.size());
                } else {
                    out.beginExpiringHash(hash.size(), earliest);
                }
                elements(out, hash, earliest != Long.MAX_VALUE);
            }
            case SortedSetValue sorted -> {
                out.beginZset(sorted.size());
                elements(out, sorted);
            }
            case StreamValue stream -> {
                out.beginStream(stream.blockCount());
                parts(out, stream);
            }
            case OpaqueValue opaque -> out.opaque(opaque.rdbType(), opaque.payload(), 0, opaque.payload().length);
            case Value other -> throw unknown(other);
        }
    }

    private static IllegalStateException unknown(Value value) {
        return new IllegalStateException("no dump form for " + value.getClass());
    }

    private static void elements(RdbWriter out, ListValue list) throws IOException {
        ListValue.Cursor cursor = list.forward(0);
        while (cursor.next()) {
            out.element(cursor.array(), cursor.offset(), cursor.length());
        }
    }

    private static void elements(RdbWriter out, SetValue set) throws IOException {
        SetValue.Members members = set.members();
        while (members.next()) {
            out.element(members.array(), 0, members.length());
        }
    }

    static void elements(RdbWriter out, HashValue hash, boolean expiring) throws IOException {
        try {
            hash.forEach((fields, fieldOffset, fieldLength, values, valueOffset, valueLength) -> {
                try {
                    if (expiring) {
                        out.fieldExpireAt(hash.expireAt(fields, fieldOffset, fieldLength));
                    }
                    out.element(fields, fieldOffset, fieldLength);
                    out.element(values, valueOffset, valueLength);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void elements(RdbWriter out, SortedSetValue sorted) throws IOException {
        try {
            sorted.forEach((array, offset, length, score) -> {
                try {
                    out.element(array, offset, length);
                    out.score(score);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void parts(RdbWriter out, StreamValue stream) throws IOException {
        for (int i = 0; i < stream.blockCount(); i++) {
            out.streamBlock(
                    stream.blockMillis(i), stream.blockSequence(i), stream.blockArray(i), 0, stream.blockLength(i));
        }
        RdbStream state = new RdbStream(
                stream.size(),
                stream.lastId().millis(),
                stream.lastId().sequence(),
                stream.firstId().millis(),
                stream.firstId().sequence(),
                stream.maxDeletedId().millis(),
                stream.maxDeletedId().sequence(),
                stream.entriesAdded(),
                true);
        out.streamState(state, stream.groups().size());
        for (StreamGroup group : stream.groups()) {
            group(out, group);
        }
        // For an older format, the callers have checked that only expired records and the counters are lost.
        if (out.version().holds(DataFeature.STREAM_IDEMPOTENCE)) {
            out.streamIdempotence(idempotence(stream.idempotency()));
        }
    }

    private static RdbIdempotence idempotence(StreamIdempotency state) {
        List<RdbIdempotence.Producer> producers = new ArrayList<>();
        for (StreamIdempotency.Producer producer : state.producers()) {
            List<RdbIdempotence.Message> messages = producer.messages().stream()
                    .map(message -> new RdbIdempotence.Message(
                            message.iid(),
                            message.entry().millis(),
                            message.entry().sequence()))
                    .toList();
            producers.add(new RdbIdempotence.Producer(producer.id(), messages));
        }
        boolean unset = state.durationSeconds() == 0;
        return new RdbIdempotence(
                unset ? RdbIdempotence.UNUSED.durationSeconds() : state.durationSeconds(),
                unset ? RdbIdempotence.UNUSED.maxSize() : state.maxSize(),
                producers,
                state.added(),
                state.duplicates());
    }

    private static void group(RdbWriter out, StreamGroup group) throws IOException {
        StreamId last = group.lastId();
        out.streamGroup(group.name(), last.millis(), last.sequence(), group.entriesRead(), group.pending());
        for (long place = group.firstPending(); place >= 0; place = group.nextPending(place)) {
            StreamId id = group.pendingId(place);
            out.streamPending(id.millis(), id.sequence(), group.deliveredAtMillis(place), group.deliveries(place));
        }
        out.streamConsumers(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            out.streamConsumer(consumer.name(), consumer.seenAtMillis(), consumer.activeAtMillis(), consumer.pending());
            StreamConsumer.Owned owned = consumer.ownedIds();
            while (owned.next()) {
                out.streamOwned(owned.millis(), owned.sequence());
            }
        }
        out.streamNackedCount(group.released());
        for (StreamId id : group.releasedIds()) {
            out.streamNacked(id.millis(), id.sequence());
        }
    }
}
