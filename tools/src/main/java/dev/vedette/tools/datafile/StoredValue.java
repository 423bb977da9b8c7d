package dev.vedette.tools.datafile;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * A key in an RDB file, and the location of its value.
 *
 * @param position the offset of its type byte
 * @param bytes the length of a string, or else of the DUMP payload
 * @param type {@link #STRING}, {@link #COLLECTION}, {@link #STREAM}, {@code array} or a module type
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredValue(
        Path file, int rdbVersion, long position, long bytes, byte[] key, String type, long expireAtMillis) {

    static final int LARGE_BYTES = 512 * 1024;

    static final String STRING = "string";
    static final String STREAM = "stream";

    /** A list, set, hash or sorted set. */
    static final String COLLECTION = "collection";

    /** Receives batches of commands whose first argument is a key. */
    @FunctionalInterface
    public interface Sink {
        void send(List<byte[][]> commands) throws ToolException;
    }

    /** Returns whether the value may be too large for one command. */
    public boolean isLarge() {
        return bytes > LARGE_BYTES;
    }

    public boolean isString() {
        return type.equals(STRING);
    }

    /** Returns true for an array or a module type. */
    public boolean isOpaque() {
        return !List.of(STRING, COLLECTION, STREAM).contains(type);
    }

    /** Replaces the key piece by piece, and can be repeated. Returns false if the value needs a RESTORE instead. */
    public boolean writeTo(RdbVersion format, long payloadBytesMax, Sink sink) throws ToolException {
        byte[] name = type.equals(COLLECTION) ? key : temporaryName();
        ValuePieces pieces = new ValuePieces(name, sink);
        sink.send(List.<byte[][]>of(new byte[][] {ByteText.bytes("UNLINK"), key, name}));
        try (FileChannel input = FileChannel.open(file)) {
            RdbReader reader = RdbReader.at(input, position);
            reader.next(pieces);
            if (isString() || type.equals(COLLECTION)) {
                reader.next(pieces);
            } else if (!ServerEngine.get().divide(reader, name, format, payloadBytesMax, pieces::queue)) {
                return false;
            }
            pieces.flush();
            if (!type.equals(COLLECTION)) {
                pieces.queue(ByteText.bytes("RENAME"), name, key);
            }
            if (expireAtMillis >= 0) {
                pieces.queue(ByteText.bytes("PEXPIREAT"), key, Decimals.bytes(expireAtMillis));
            }
            pieces.flush();
            return true;
        } catch (ValuePieces.SinkFailure wrapper) {
            throw wrapper.failure;
        } catch (IOException failure) {
            throw ToolException.failed("cannot read the value at offset " + position + " of " + file, failure);
        }
    }

    /** Returns a name with the key's prefix and slot. At the key itself, a client's XADD or SET would break the later pieces. */
    public byte[] temporaryName() {
        int slot = HashSlot.of(key);
        for (int suffix = 0; ; suffix++) {
            byte[] name = ByteText.bytes(ByteText.of(key) + ":vedette-partial:" + suffix);
            if (HashSlot.of(name) == slot) {
                return name;
            }
        }
    }
}
