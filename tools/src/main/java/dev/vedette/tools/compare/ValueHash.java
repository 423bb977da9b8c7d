package dev.vedette.tools.compare;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.connection.PagedValue;
import dev.vedette.tools.datafile.RdbScan;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.rdb.StreamEntries;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Hashes one key's content in constant memory. The result is the same for every encoding, and for an RDB file, a DUMP payload
 * and a {@link PagedValue}. It omits a stream's counters and idle consumers, which Redis does not always replicate.
 */
public class ValueHash extends RdbScan implements PagedValue.Receiver {

    private static final int PIECE_BYTES = 64 * 1024;

    private final ServerEngine.ModuleHasher modules = ServerEngine.get().newModuleHasher();
    private final HashStream64 ordered = Hashing.komihash5_0().hashStream();
    private final HashStream64 one = Hashing.komihash5_0().hashStream();
    private long unordered;
    private long horizonMillis;
    private String type = KeyState.MISSING.type();
    private String group = "";
    private String consumer = "";

    /** Starts the next value. Hash fields that expire before this Unix time are omitted. */
    final void reset(long newHorizonMillis) {
        horizonMillis = newHorizonMillis;
        type = KeyState.MISSING.type();
        unordered = 0;
        ordered.reset();
    }

    public final KeyState state(long expireAtMillis) {
        KeyState state = new KeyState(type, ordered.getAsLong() + unordered, expireAtMillis);
        return state.exists() ? state : KeyState.MISSING;
    }

    /** Adds the next bytes of a string. A HyperLogLog is smaller than a piece. */
    @Override
    public final void stringPiece(byte[] piece) {
        byte[] registers = type.equals("string") ? null : SketchRegisters.of(piece);
        type = "string";
        if (registers == null) {
            ordered.putBytes(piece);
        } else {
            unordered += one.reset().putBytes(registers).getAsLong();
        }
    }

    @Override
    public final void streamEntry(String id, List<byte[]> fieldsAndValues) {
        fieldsAndValues.forEach(ordered::putByteArray);
        ordered.putString(id).putInt(fieldsAndValues.size());
    }

    /** Adds a stream's last ID, a group with its last ID, or a group with a pending ID and its owner. */
    @Override
    public final void streamMetadata(String... parts) {
        type = "stream";
        one.reset();
        Stream.of(parts).forEach(one::putString);
        unordered += one.getAsLong();
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        begin(key, meta);
        stringPiece(value);
    }

    @Override
    public void largeString(byte[] key, RdbString value, RdbMeta meta) throws IOException {
        for (long at = 0; at < value.length(); at += PIECE_BYTES) {
            string(key, value.readNBytes(PIECE_BYTES), meta);
        }
    }

    @Override
    public void element(byte[] element) {
        type = "list";
        ordered.putByteArray(element);
    }

    @Override
    public void member(byte[] member) {
        type = "set";
        unordered += one.reset().putByteArray(member).getAsLong();
    }

    @Override
    public void member(byte[] member, double score) {
        type = "zset";
        // Adding zero turns -0 into 0, as the compact encodings do.
        unordered += one.reset().putByteArray(member).putDouble(score + 0.0).getAsLong();
    }

    @Override
    public void field(byte[] field, byte[] value) {
        field(field, value, -1);
    }

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {
        if (expireAtMillis == -1 || expireAtMillis >= horizonMillis) {
            type = "hash";
            one.reset().putByteArray(field).putByteArray(value).putLong(expireAtMillis);
            unordered += one.getAsLong();
        }
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] listpack) {
        StreamEntries.forEach(millis, sequence, listpack, this::streamEntry);
    }

    @Override
    public void streamState(RdbStream state) {
        streamMetadata(StreamEntries.id(state.lastMillis(), state.lastSequence()));
    }

    @Override
    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) {
        group = ByteText.of(name);
        streamMetadata(group, StreamEntries.id(lastMillis, lastSequence));
    }

    @Override
    public void streamConsumer(byte[] name, long seenAtMillis) {
        consumer = ByteText.of(name);
    }

    @Override
    public void streamOwned(long millis, long sequence) {
        streamMetadata(group, StreamEntries.id(millis, sequence), consumer);
    }

    @Override
    public void streamNacked(long millis, long sequence) {
        streamMetadata(group, StreamEntries.id(millis, sequence), "");
    }

    @Override
    public void module(byte[] key, String typeName) {
        type = typeName;
    }

    @Override
    public void moduleValue(byte[] key, RdbMeta meta, ModuleReader fields) throws IOException {
        begin(key, meta);
        ordered.putLong(modules.of(key, meta, fields));
    }

    @Override
    public void opaqueValue(byte[] key, RdbMeta meta, int typeByte, Payload payload) throws IOException {
        begin(key, meta);
        payload.copyTo(ordered::putBytes);
    }
}
