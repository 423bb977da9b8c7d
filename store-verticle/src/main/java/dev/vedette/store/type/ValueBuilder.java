package dev.vedette.store.type;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.StringValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.type.hash.HashLoader;
import dev.vedette.store.type.list.ListLoader;
import dev.vedette.store.type.set.SetLoader;
import dev.vedette.store.type.sortedset.SortedSetLoader;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.store.type.stream.StreamLoader;
import dev.vedette.store.type.string.StringLoader;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.rdb.RdbVisitor;
import java.io.IOException;

/**
 * Builds values from an RDB reader's callbacks: a built-in type by its {@link ValueLoader}, and a module type by its {@link
 * ModuleType}. Any other value stays opaque. A subclass receives the finished values and handles strings. Owned by the
 * reading thread.
 *
 * <p>Encoding limits are read from the configuration at construction.
 */
public abstract class ValueBuilder implements RdbVisitor {

    private final ListLoader lists;
    private final SetLoader sets;
    private final HashLoader hashes;
    private final SortedSetLoader sortedSets;
    private final StreamLoader streams = new StreamLoader();

    // The value being read.
    private byte[] key = new byte[0];
    private RdbMeta meta = RdbMeta.NONE;
    private ValueLoader loader = streams;
    private boolean attached;
    private String typeName = "module";

    protected ValueBuilder(ServerConfig config) {
        lists = new ListLoader(config);
        sets = new SetLoader(config);
        hashes = new HashLoader(config);
        sortedSets = new SortedSetLoader(config);
    }

    /** Receives each finished value other than a string. */
    protected abstract void built(byte[] name, RdbMeta about, Value value) throws IOException;

    /**
     * Makes an unfinished value allocate off-heap ({@code Keyspace.attach}). The keyspace must belong to the reading thread. It
     * frees a value that is never stored. By default, values stay on the heap.
     */
    protected void attach(Value value) {}

    private void attachIfLarge(long incomingBytes) {
        Value value = attached ? null : loader.current();
        if (value != null && value.blobBytes() + incomingBytes > Entries.PACKED_VALUE_BYTES_MAX) {
            attached = true;
            attach(value);
        }
    }

    /** Reads the argument of {@link #largeString} into an attached value. */
    protected final StringValue readString(RdbString text) throws IOException {
        return StringLoader.read(text, this::attach);
    }

    @Override
    public void module(byte[] name, String type) {
        typeName = type;
    }

    @Override
    public void moduleValue(byte[] name, RdbMeta about, ModuleReader fields) throws IOException {
        ExtensionType<?> type = DataTypes.moduleType(typeName);
        if (type == null) {
            RdbVisitor.super.moduleValue(name, about, fields);
        } else {
            built(name, about, type.read(fields, this::attach));
        }
    }

    @Override
    public final void opaqueValue(byte[] name, RdbMeta about, int rdbType, Payload payload) throws IOException {
        OpaqueLoader stored = new OpaqueLoader(typeName, rdbType, this::attach);
        payload.copyTo(stored);
        built(name, about, stored.finish());
    }

    @Override
    public final void opaque(byte[] name, RdbMeta about, int rdbType, byte[] payload) throws IOException {
        opaqueValue(name, about, rdbType, sink -> sink.write(payload, 0, payload.length));
    }

    private void begin(ValueLoader next, byte[] name, RdbMeta about, int hint) {
        key = name;
        meta = about;
        loader = next;
        attached = false;
        next.begin(hint);
    }

    @Override
    public void endValue() throws IOException {
        Value complete = loader.finish();
        if (Entries.cellBytes(key.length, complete) == 0) {
            complete.compact();
        }
        built(key, meta, complete);
    }

    @Override
    public void beginList(byte[] name, RdbMeta about, int hint) {
        begin(lists, name, about, hint);
    }

    @Override
    public void element(byte[] element) throws IOException {
        element(element, element.length);
    }

    @Override
    public void element(byte[] element, int length) throws IOException {
        attachIfLarge(length);
        lists.element(element, length);
    }

    @Override
    public void beginSet(byte[] name, RdbMeta about, int hint) {
        begin(sets, name, about, hint);
    }

    @Override
    public void member(byte[] member) throws IOException {
        setMember(member, member.length);
    }

    @Override
    public void setMember(byte[] member, int length) throws IOException {
        attachIfLarge(length);
        sets.member(member, length);
    }

    @Override
    public void beginHash(byte[] name, RdbMeta about, int hint) {
        begin(hashes, name, about, hint);
    }

    @Override
    public void field(byte[] field, byte[] text) throws IOException {
        field(field, text, -1);
    }

    @Override
    public void field(byte[] field, byte[] text, long expireAtMillis) throws IOException {
        field(field, field.length, text, text.length, expireAtMillis);
    }

    @Override
    public void field(byte[] field, int fieldLength, byte[] text, int textLength, long expireAtMillis)
            throws IOException {
        attachIfLarge((long) fieldLength + textLength);
        hashes.field(field, fieldLength, text, textLength, expireAtMillis);
    }

    @Override
    public void beginZset(byte[] name, RdbMeta about, int hint) {
        begin(sortedSets, name, about, hint);
    }

    @Override
    public void member(byte[] member, double score) throws IOException {
        member(member, member.length, score);
    }

    @Override
    public void member(byte[] member, int length, double score) throws IOException {
        attachIfLarge(length);
        sortedSets.member(member, length, score);
    }

    @Override
    public void beginStream(byte[] name, RdbMeta about) {
        begin(streams, name, about, 0);
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] listpack) throws IOException {
        streamBlock(millis, sequence, listpack, listpack.length);
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] array, int length) throws IOException {
        attachIfLarge(length);
        streams.streamBlock(millis, sequence, array, length);
    }

    @Override
    public void streamState(RdbStream state) {
        streams.streamState(state);
    }

    @Override
    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) throws IOException {
        streams.streamGroup(name, lastMillis, lastSequence, entriesRead);
    }

    @Override
    public void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) throws IOException {
        attachIfLarge(0);
        streams.streamPending(millis, sequence, deliveredAtMillis, deliveries);
    }

    @Override
    public void streamConsumer(byte[] name, long seenAtMillis) throws IOException {
        streams.streamConsumer(name, seenAtMillis);
    }

    @Override
    public void streamConsumerActive(long activeAtMillis) {
        streams.streamConsumerActive(activeAtMillis);
    }

    @Override
    public void streamNacked(long millis, long sequence) throws IOException {
        streams.streamNacked(millis, sequence);
    }

    @Override
    public void streamIdempotence(RdbIdempotence state) {
        streams.streamIdempotence(state);
    }

    @Override
    public void streamOwned(long millis, long sequence) throws IOException {
        streams.streamOwned(millis, sequence);
    }
}
