package dev.vedette.store.snapshot;

import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.StringValue;
import dev.vedette.store.keyspace.Value;
import dev.vedette.store.keyspace.value.HashValue;
import dev.vedette.store.keyspace.value.ListValue;
import dev.vedette.store.keyspace.value.SetValue;
import dev.vedette.store.keyspace.value.SortedSetValue;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes a dataset as RESP commands, for an AOF base with {@code aof-use-rdb-preamble no}. Streams, opaque values and
 * hashes with expiring fields are written as RESTORE.
 */
final class DataSetCommands implements DataSetWriter {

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
    private int wordsEach;
    private long left;
    private int inCommand;

    DataSetCommands(DumpStyle style, RdbSink out) {
        this.style = style;
        this.out = out;
    }

    @Override
    public void begin() throws IOException {
        if (style.stamped()) {
            raw(ascii("#TS:" + style.nowMillis() / 1000 + "\r\n"));
        }
        for (byte[] library : style.functions()) {
            command(ascii("FUNCTION"), ascii("LOAD"), library);
        }
    }

    @Override
    public void selectDb(int database) throws IOException {
        command(ascii("SELECT"), Decimals.bytes(database));
    }

    @Override
    public void write(Object entry) throws IOException {
        byte[] name = Entries.key(entry);
        switch (Entries.value(entry)) {
            case null -> command(ascii("SET"), name, Entries.stringBytes(entry));
            case StringValue string -> command(ascii("SET"), name, Arrays.copyOf(string.array(), string.length()));
            case ListValue list -> list(name, list);
            case SetValue set -> set(name, set);
            case HashValue hash when hash.nextFieldExpiryMillis() == Long.MAX_VALUE -> hash(name, hash);
            case SortedSetValue sorted -> sortedSet(name, sorted);
            case Value other ->
                command(
                        ascii("RESTORE"),
                        name,
                        ascii("0"),
                        new Payloads(style.compression(), style.nowMillis()).of(entry));
        }
        long expireAt = Entries.expireAt(entry);
        if (expireAt >= 0) {
            command(ascii("PEXPIREAT"), name, Decimals.bytes(expireAt));
        }
    }

    @Override
    public void end() throws IOException {
        flush(1);
    }

    // ------------------------------------------------------------------ collections

    private void list(byte[] name, ListValue list) throws IOException {
        elements("RPUSH", name, list.size(), 1);
        ListValue.Cursor cursor = list.forward(0);
        while (cursor.next()) {
            element(cursor.array(), cursor.offset(), cursor.length());
        }
    }

    private void set(byte[] name, SetValue set) throws IOException {
        elements("SADD", name, set.size(), 1);
        SetValue.Members members = set.members();
        while (members.next()) {
            element(members.array(), 0, members.length());
        }
    }

    private void hash(byte[] name, HashValue hash) throws IOException {
        elements("HMSET", name, hash.size(), 2);
        try {
            hash.forEach((fields, fieldOffset, fieldLength, values, valueOffset, valueLength) -> {
                try {
                    element(fields, fieldOffset, fieldLength);
                    bulk(values, valueOffset, valueLength);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void sortedSet(byte[] name, SortedSetValue sorted) throws IOException {
        elements("ZADD", name, sorted.size(), 2);
        try {
            sorted.forEach((array, offset, count, score) -> {
                try {
                    byte[] text = score(score);
                    element(text, 0, text.length);
                    bulk(array, offset, count);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Formats a score so that it parses back to the same double. */
    private static byte[] score(double score) {
        if (Double.isInfinite(score)) {
            return ascii(score > 0 ? "inf" : "-inf");
        }
        return score == Math.rint(score)
                        && Math.abs(score) < 1e15
                        && !Double.valueOf(score).equals(-0.0)
                ? Decimals.bytes((long) score)
                : ascii(Double.toString(score));
    }

    /** Starts a collection of {@code count} elements with {@code words} arguments each. */
    private void elements(String commandName, byte[] name, long count, int words) {
        command = ascii(commandName);
        key = name;
        left = count;
        wordsEach = words;
        inCommand = 0;
    }

    /** Writes an element's first argument, and starts a new command if the previous one is full. */
    private void element(byte[] array, int offset, int count) throws IOException {
        if (inCommand == 0) {
            inCommand = (int) Math.min(TOGETHER, left);
            header('*', 2 + (long) inCommand * wordsEach);
            bulk(command, 0, command.length);
            bulk(key, 0, key.length);
        }
        inCommand--;
        left--;
        bulk(array, offset, count);
    }

    // ------------------------------------------------------------------ bytes

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    void command(byte[]... words) throws IOException {
        header('*', words.length);
        for (byte[] word : words) {
            bulk(word, 0, word.length);
        }
    }

    private void header(char type, long number) throws IOException {
        if (buffer.length - length < Decimals.LENGTH_MAX + 3) {
            flush(1);
        }
        buffer[length++] = (byte) type;
        length = Decimals.write(number, buffer, length);
        raw(LINE_END);
    }

    private void bulk(byte[] array, int offset, int count) throws IOException {
        header('$', count);
        if (count > BUFFER_BYTES) {
            flush(1);
            out.write(array, offset, count);
        } else {
            raw(array, offset, count);
        }
        raw(LINE_END);
    }

    private void raw(byte[] bytes) throws IOException {
        raw(bytes, 0, bytes.length);
    }

    private void raw(byte[] array, int offset, int count) throws IOException {
        if (buffer.length - length < count) {
            flush(1);
        }
        System.arraycopy(array, offset, buffer, length, count);
        length += count;
    }

    /** Writes out the buffer if it holds at least {@code bytes} bytes. */
    private void flush(int bytes) throws IOException {
        if (length >= bytes) {
            out.write(buffer, 0, length);
            length = 0;
        }
    }
}
