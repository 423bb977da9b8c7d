package dev.vedette.store.type;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.type.hash.HashLoader;
import dev.vedette.store.type.list.ListLoader;
import dev.vedette.store.type.set.SetLoader;
import dev.vedette.store.type.sortedset.SortedSetLoader;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.store.type.stream.StreamLoader;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbStream;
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
    private String typeName = "module";

    protected ValueBuilder(ServerConfig config) {
        lists = new ListLoader(config);
        sets = new SetLoader(config);
        hashes = new HashLoader(config);
        sortedSets = new SortedSetLoader(config);
    }

    /** Receives each finished value other than a string. */
    protected abstract void built(byte[] name, RdbMeta about, Value value) throws IOException;

    @Override
    public void module(byte[] name, String type) {
        typeName = type;
    }

    @Override
    public void opaque(byte[] name, RdbMeta about, int rdbType, byte[] payload) throws IOException {
        ExtensionType<?> type = DataTypes.moduleType(typeName);
        built(name, about, type == null ? new OpaqueValue(typeName, rdbType, payload) : type.read(payload));
    }

    private void begin(ValueLoader next, byte[] name, RdbMeta about, int hint) {
        key = name;
        meta = about;
        loader = next;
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
        lists.element(element);
    }

    @Override
    public void beginSet(byte[] name, RdbMeta about, int hint) {
        begin(sets, name, about, hint);
    }

    @Override
    public void member(byte[] member) throws IOException {
        sets.member(member);
    }

    @Override
    public void beginHash(byte[] name, RdbMeta about, int hint) {
        begin(hashes, name, about, hint);
    }

    @Override
    public void field(byte[] field, byte[] text) throws IOException {
        hashes.field(field, text);
    }

    @Override
    public void field(byte[] field, byte[] text, long expireAtMillis) throws IOException {
        hashes.field(field, text, expireAtMillis);
    }

    @Override
    public void beginZset(byte[] name, RdbMeta about, int hint) {
        begin(sortedSets, name, about, hint);
    }

    @Override
    public void member(byte[] member, double score) throws IOException {
        sortedSets.member(member, score);
    }

    @Override
    public void beginStream(byte[] name, RdbMeta about) {
        begin(streams, name, about, 0);
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] listpack) throws IOException {
        streams.streamBlock(millis, sequence, listpack);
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
