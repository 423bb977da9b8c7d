package dev.vedette.store.persistence.snapshot;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * Writes a dataset as RESP commands, for an AOF base with {@code aof-use-rdb-preamble no}. A value that its type does not rewrite is
 * written as RESTORE.
 */
final class DataSetCommands implements DataSetWriter, CommandWriter {

    private static final int BUFFER_BYTES = 64 * 1024;
    /** Elements per command. */
    private static final int TOGETHER = 64;

    private static final byte[] LINE_END = {'\r', '\n'};

    private final DumpStyle style;
    private final RdbSink out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int length;

    // The collection being written.
    private byte[] command = {};
    private byte[] key = {};
    private int argumentsEach;
    private long left;
    private int inCommand;

    DataSetCommands(DumpStyle style, RdbSink out) {
        this.style = style;
        this.out = out;
    }

    @Override
    public void begin() throws IOException {
        if (style.stamped()) {
            raw(ByteText.bytes("#TS:" + style.nowMillis() / 1000 + "\r\n"));
        }
        for (byte[] library : style.functions()) {
            command(ByteText.bytes("FUNCTION"), ByteText.bytes("LOAD"), library);
        }
    }

    @Override
    public void selectDb(int database) throws IOException {
        command(ByteText.bytes("SELECT"), Decimals.bytes(database));
    }

    @Override
    public void write(Object entry) throws IOException {
        byte[] name = Entries.key(entry);
        Value value = Entries.value(entry);
        if (value == null) {
            command(ByteText.bytes("SET"), name, Entries.stringBytes(entry));
        } else if (!DataTypes.of(value).rewrite(name, value, this)) {
            byte[] payload = new EntryPayloads(style.compression(), style.nowMillis()).of(entry);
            command(ByteText.bytes("RESTORE"), name, ByteText.bytes("0"), payload);
        }
        long expireAt = Entries.expireAt(entry);
        if (expireAt >= 0) {
            command(ByteText.bytes("PEXPIREAT"), name, Decimals.bytes(expireAt));
        }
    }

    @Override
    public void end() throws IOException {
        flush();
    }

    // ------------------------------------------------------------------ collections

    @Override
    public void beginElements(String commandName, byte[] name, long count, int argumentsEach) {
        command = ByteText.bytes(commandName);
        key = name;
        left = count;
        this.argumentsEach = argumentsEach;
        inCommand = 0;
    }

    @Override
    public void element(byte[] array, int offset, int count) throws IOException {
        beginElement();
        argument(array, offset, count);
    }

    @Override
    public void element(long count, RdbPieces pieces) throws IOException {
        beginElement();
        argument(count, pieces);
    }

    private void beginElement() throws IOException {
        if (inCommand == 0) {
            inCommand = (int) Math.min(TOGETHER, left);
            header('*', 2 + (long) inCommand * argumentsEach);
            argument(command, 0, command.length);
            argument(key, 0, key.length);
        }
        inCommand--;
        left--;
    }

    // ------------------------------------------------------------------ bytes

    @Override
    public void command(byte[]... words) throws IOException {
        header('*', words.length);
        for (byte[] word : words) {
            argument(word, 0, word.length);
        }
    }

    private void header(char type, long number) throws IOException {
        if (buffer.length - length < Decimals.LENGTH_MAX + 3) {
            flush();
        }
        buffer[length++] = (byte) type;
        length = Decimals.write(number, buffer, length);
        raw(LINE_END);
    }

    @Override
    public void argument(byte[] array, int offset, int count) throws IOException {
        header('$', count);
        if (count > BUFFER_BYTES) {
            flush();
            out.write(array, offset, count);
        } else {
            raw(array, offset, count);
        }
        raw(LINE_END);
    }

    @Override
    public void argument(long count, RdbPieces pieces) throws IOException {
        header('$', count);
        pieces.writeTo(this::raw);
        raw(LINE_END);
    }

    private void raw(MemorySegment piece) throws IOException {
        for (long at = 0; at < piece.byteSize(); ) {
            if (length == buffer.length) {
                flush();
            }
            int step = (int) Math.min(piece.byteSize() - at, buffer.length - length);
            MemorySegment.copy(piece, JAVA_BYTE, at, buffer, length, step);
            length += step;
            at += step;
        }
    }

    private void raw(byte[] bytes) throws IOException {
        raw(bytes, 0, bytes.length);
    }

    private void raw(byte[] array, int offset, int count) throws IOException {
        if (buffer.length - length < count) {
            flush();
        }
        System.arraycopy(array, offset, buffer, length, count);
        length += count;
    }

    private void flush() throws IOException {
        if (length > 0) {
            out.write(buffer, 0, length);
            length = 0;
        }
    }
}
