package dev.vedette.store.snapshot;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.OpaqueValue;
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
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbVisitor;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds collection values from an RDB reader's callbacks. A subclass receives the finished values and handles strings.
 * Owned by the reading thread.
 *
 * <p>Encoding limits are read from the configuration at construction. A duplicate element causes a {@link
 * RdbFormatException}.
 */
public abstract class ValueBuilder implements RdbVisitor {

    private final int hashEntriesMax;
    private final int hashValueMax;
    private final int intsetMax;
    private final int zsetEntriesMax;
    private final int zsetValueMax;
    private final int listSize;

    // The collection being read.
    private byte[] key = new byte[0];
    private RdbMeta meta = RdbMeta.NONE;
    private @Nullable Value value;
    private int sizeHint;
    private boolean streamCounted;
    private @Nullable StreamGroup group;
    private @Nullable StreamConsumer consumer;
    private long ownerless;
    private String opaqueTypeName = "module";

    protected ValueBuilder(ServerConfig config) {
        this.hashEntriesMax = config.getInt("hash-max-listpack-entries");
        this.hashValueMax = config.getInt("hash-max-listpack-value");
        this.intsetMax = config.getInt("set-max-intset-entries");
        this.zsetEntriesMax = config.getInt("zset-max-listpack-entries");
        this.zsetValueMax = config.getInt("zset-max-listpack-value");
        this.listSize = config.getInt("list-max-listpack-size");
    }

    /** Receives each finished value other than a string. */
    protected abstract void built(byte[] name, RdbMeta about, Value value) throws IOException;

    @Override
    public void module(byte[] name, String type) {
        opaqueTypeName = type;
    }

    @Override
    public void opaque(byte[] name, RdbMeta about, int type, byte[] payload) throws IOException {
        built(name, about, new OpaqueValue(opaqueTypeName, type, payload));
    }

    private void begin(byte[] name, RdbMeta about, int hint) {
        key = name;
        meta = about;
        sizeHint = hint;
        value = null;
    }

    private Value begun() {
        Value now = value;
        if (now == null) {
            throw new IllegalStateException("element outside a collection");
        }
        return now;
    }

    @Override
    public void endValue() throws IOException {
        Value complete = begun();
        value = null;
        if (complete instanceof StreamValue) {
            endGroup();
        }
        if (Entries.cellBytes(key.length, complete) == 0) {
            complete.compact();
        }
        built(key, meta, complete);
    }

    @Override
    public void beginList(byte[] name, RdbMeta about, int hint) {
        begin(name, about, hint);
        value = new ListValue(listSize);
    }

    @Override
    public void element(byte[] element) throws IOException {
        ((ListValue) begun()).pushLast(element, 0, element.length);
    }

    @Override
    public void beginSet(byte[] name, RdbMeta about, int hint) {
        begin(name, about, hint);
    }

    @Override
    public void member(byte[] member) throws IOException {
        SetValue set = (SetValue) value;
        if (set == null) {
            set = sizeHint > intsetMax ? SetValue.hashtable(sizeHint) : SetValue.forMember(member, 0, member.length);
            value = set;
        }
        if (!set.add(member, 0, member.length, intsetMax)) {
            throw RdbFormatException.corrupt("Duplicate set members detected");
        }
    }

    @Override
    public void beginHash(byte[] name, RdbMeta about, int hint) {
        begin(name, about, hint);
        value = new HashValue();
    }

    @Override
    public void field(byte[] field, byte[] text, long expireAtMillis) throws IOException {
        field(field, text);
        ((HashValue) begun()).setExpireAt(field, 0, field.length, expireAtMillis);
    }

    @Override
    public void field(byte[] field, byte[] text) throws IOException {
        HashValue hash = (HashValue) begun();
        hash.admit(field.length, hashValueMax);
        hash.admit(text.length, hashValueMax);
        if (!hash.set(field, 0, field.length, text, 0, text.length, hashEntriesMax)) {
            throw RdbFormatException.corrupt("Duplicate hash fields detected");
        }
    }

    @Override
    public void beginZset(byte[] name, RdbMeta about, int hint) {
        begin(name, about, hint);
    }

    @Override
    public void member(byte[] member, double score) throws IOException {
        SortedSetValue sorted = (SortedSetValue) value;
        if (sorted == null) {
            boolean packed = sizeHint <= zsetEntriesMax;
            sorted = SortedSetValue.forMember(member.length, packed ? zsetEntriesMax : 0, zsetValueMax);
            value = sorted;
        }
        SortedSetValue.Outcome outcome =
                sorted.put(member, 0, member.length, score, SortedSetValue.NX, zsetEntriesMax, zsetValueMax);
        if (outcome != SortedSetValue.Outcome.ADDED) {
            throw RdbFormatException.corrupt("Duplicate zset fields detected");
        }
    }

    // ------------------------------------------------------------------ streams

    @Override
    public void beginStream(byte[] name, RdbMeta about) {
        begin(name, about, 0);
        value = new StreamValue();
        group = null;
        ownerless = 0;
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] listpack) throws IOException {
        if (!((StreamValue) begun()).load(millis, sequence, listpack)) {
            throw RdbFormatException.corrupt("Listpack re-added with existing key");
        }
    }

    @Override
    public void streamState(RdbStream state) {
        StreamValue stream = (StreamValue) begun();
        StreamId last = new StreamId(state.lastMillis(), state.lastSequence());
        streamCounted = state.isCounted();
        if (streamCounted) {
            stream.loaded(
                    last,
                    new StreamId(state.firstMillis(), state.firstSequence()),
                    new StreamId(state.deletedMillis(), state.deletedSequence()),
                    state.entriesAdded());
        } else {
            stream.loaded(last);
        }
    }

    @Override
    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) throws IOException {
        endGroup();
        StreamValue stream = (StreamValue) begun();
        StreamId last = new StreamId(lastMillis, lastSequence);
        StreamGroup created = stream.createGroup(name, last, streamCounted ? entriesRead : stream.entriesUpTo(last));
        if (created == null) {
            throw RdbFormatException.corrupt("Duplicated consumer group name");
        }
        group = created;
    }

    @Override
    public void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) throws IOException {
        if (begunGroup().addPending(new StreamId(millis, sequence), deliveredAtMillis, deliveries) < 0) {
            throw RdbFormatException.corrupt("Duplicated global PEL entry loading stream consumer group");
        }
        ownerless++;
    }

    @Override
    public void streamConsumer(byte[] name, long seenAtMillis) throws IOException {
        consumer = begunGroup().createConsumer(name, seenAtMillis);
        if (consumer == null) {
            throw RdbFormatException.corrupt("Duplicate stream consumer detected.");
        }
        consumer.active(seenAtMillis); // the best estimate, for the formats that lack the active time
    }

    @Override
    public void streamConsumerActive(long activeAtMillis) {
        Objects.requireNonNull(consumer).active(activeAtMillis);
    }

    @Override
    public void streamNacked(long millis, long sequence) throws IOException {
        StreamGroup of = begunGroup();
        long position = of.findPending(new StreamId(millis, sequence));
        if (position < 0) {
            throw RdbFormatException.corrupt("Stream NACK zone entry not found in group global PEL");
        }
        if (of.owner(position) != null || of.isReleased(position)) {
            throw RdbFormatException.corrupt("Stream NACK zone entry has a consumer or is listed twice");
        }
        of.release(position, of.deliveries(position));
        ownerless--;
    }

    @Override
    public void streamIdempotence(RdbIdempotence state) {
        StreamIdempotency idempotency = ((StreamValue) begun()).idempotency();
        if (!state.isDefault()) {
            idempotency.configure((int) state.durationSeconds(), (int) state.maxSize());
        }
        for (RdbIdempotence.Producer producer : state.producers()) {
            for (RdbIdempotence.Message message : producer.messages()) {
                idempotency.record(producer.id(), message.id(), new StreamId(message.millis(), message.sequence()));
            }
        }
        idempotency.setCounters(state.added(), state.duplicates());
    }

    @Override
    public void streamOwned(long millis, long sequence) throws IOException {
        StreamGroup of = begunGroup();
        StreamConsumer owner = consumer;
        if (owner == null) {
            throw new IllegalStateException("pending entry outside a consumer");
        }
        long place = of.findPending(new StreamId(millis, sequence));
        if (place < 0) {
            throw RdbFormatException.corrupt("Consumer entry not found in group global PEL");
        }
        if (of.owner(place) != null) {
            throw RdbFormatException.corrupt("Duplicated consumer PEL entry loading a stream consumer group");
        }
        of.assign(place, owner);
        ownerless--;
    }

    private StreamGroup begunGroup() {
        StreamGroup now = group;
        if (now == null) {
            throw new IllegalStateException("stream data outside a consumer group");
        }
        return now;
    }

    private void endGroup() throws IOException {
        group = null;
        consumer = null;
        if (ownerless != 0) {
            throw RdbFormatException.corrupt("Stream CG PEL entry without consumer");
        }
    }
}
