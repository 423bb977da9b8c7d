package dev.vedette.tools.datafile;

import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbString;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the keys of an RDB file one at a time. */
public final class RdbKeys extends RdbScan {

    /** Reads a string's bytes, or the DUMP payload of any other type. Valid only until the receiver returns. */
    @FunctionalInterface
    public interface Content {
        byte[] read() throws IOException;
    }

    /** Receives the contents of the file in order. */
    public interface Receiver {
        void key(int database, StoredValue value, Content content) throws ToolException, IOException;

        /** Receives the source of a function library. */
        default void library(byte[] code) throws ToolException {}

        /** Receives the commands that recreate the search indexes. */
        default void indexes(List<byte[][]> definitions) {}
    }

    private static final int VALUE_BYTES_MAX = Integer.MAX_VALUE - 1024;

    /** The type byte and the footer of a DUMP payload. */
    private static final int FRAME_BYTES = 11;

    private final int heldStringBytesMax;
    private int database;
    // What the reader's last step has found.
    private byte @Nullable [] key;
    private byte @Nullable [] string;
    private byte @Nullable [] library;
    private @Nullable List<byte[][]> indexes;
    private long expireAtMillis;
    private String type = "";
    private int stringBytes;

    private RdbKeys(int heldStringBytesMax) {
        this.heldStringBytesMax = heldStringBytesMax;
    }

    /**
     * Passes the file's contents to the receiver.
     *
     * @throws ToolException if the file is damaged or cannot be read, which may be noticed only after the last key
     */
    public static void read(Path file, Receiver receiver) throws ToolException {
        try (FileChannel channel = FileChannel.open(file)) {
            new RdbKeys(StoredValue.LARGE_BYTES).read(file, channel, receiver);
        } catch (IOException failure) {
            throw unreadable(file, failure);
        }
    }

    private void read(Path file, FileChannel channel, Receiver receiver) throws IOException, ToolException {
        RdbReader reader = new RdbReader(RdbSource.of(channel));
        for (long from = 0; reader.next(this); from = reader.position()) {
            if (library != null) {
                receiver.library(library);
            } else if (indexes != null) {
                receiver.indexes(indexes);
            } else if (key != null) {
                boolean isString = type.equals(StoredValue.STRING);
                long bytes = isString ? stringBytes : reader.position() - reader.valuePosition() + FRAME_BYTES;
                StoredValue value = new StoredValue(file, reader.version(), from, bytes, key, type, expireAtMillis);
                receiver.key(database, value, () -> content(value, channel, reader));
            }
            key = null;
            string = null;
            library = null;
            indexes = null;
        }
    }

    private byte[] content(StoredValue value, FileChannel channel, RdbReader reader) throws IOException {
        if (string != null) {
            return string;
        }
        byte[] payload = payload(channel, reader, value.position());
        return value.isString() ? stringOf(payload) : payload;
    }

    private static byte[] stringOf(byte[] payload) throws IOException {
        RdbKeys whole = new RdbKeys(Integer.MAX_VALUE);
        DumpPayload.read(payload, false, whole);
        return Objects.requireNonNull(whole.string);
    }

    private static byte[] payload(FileChannel channel, RdbReader reader, long typePosition) throws IOException {
        long length = reader.position() - reader.valuePosition();
        if (length > VALUE_BYTES_MAX) {
            throw new IOException("the value at offset " + typePosition + " is larger than 2 GB");
        }
        byte[] typeAndValue = new byte[1 + (int) length];
        readFully(channel, ByteBuffer.wrap(typeAndValue, 0, 1), typePosition);
        readFully(channel, ByteBuffer.wrap(typeAndValue, 1, (int) length), reader.valuePosition());
        return DumpPayload.wrap(typeAndValue, reader.version());
    }

    private static void readFully(FileChannel channel, ByteBuffer into, long position) throws IOException {
        for (long at = position; into.hasRemaining(); ) {
            int count = channel.read(into, at);
            if (count < 0) {
                throw new EOFException("the file was truncated while it was being read");
            }
            at += count;
        }
    }

    private void found(byte[] name, RdbMeta meta, String valueType) {
        key = name;
        type = valueType;
        expireAtMillis = meta.expireAtMillis();
    }

    @Override
    public void selectDb(int number) {
        database = number;
    }

    @Override
    public void function(byte[] code) {
        library = code;
    }

    @Override
    public void definitions(List<byte[][]> commands) {
        indexes = commands;
    }

    @Override
    public void string(byte[] name, byte[] value, RdbMeta meta) {
        found(name, meta, StoredValue.STRING);
        stringBytes = value.length;
        string = value;
    }

    @Override
    public void largeString(byte[] name, RdbString value, RdbMeta meta) throws IOException {
        found(name, meta, StoredValue.STRING);
        stringBytes = value.length();
        string = stringBytes <= heldStringBytesMax ? value.toArray() : null;
    }

    @Override
    protected void begin(byte[] name, RdbMeta meta) {
        found(name, meta, StoredValue.COLLECTION);
    }

    @Override
    public void beginStream(byte[] name, RdbMeta meta) {
        found(name, meta, StoredValue.STREAM);
    }

    @Override
    public void module(byte[] name, String moduleType) {
        type = moduleType;
    }

    @Override
    public void opaqueValue(byte[] name, RdbMeta meta, int rdbType, Payload payload) throws IOException {
        found(name, meta, type);
        payload.copyTo((_, _, _) -> {});
    }

    @Override
    public void emptyKey(byte[] name) {
        key = null;
    }
}
