package dev.vedette.tools.datafile;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Turns a string, list, set, hash or sorted set into batches of commands while it is read. Holds one batch at a time. */
final class ValuePieces extends RdbScan {

    private static final int PIECE_BYTES = 256 * 1024;
    private static final int PIECE_ARGUMENTS = 4000;

    /** Carries the sink's exception through the reader. */
    static final class SinkFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final ToolException failure;

        SinkFailure(ToolException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private final byte[] key;
    private final StoredValue.Sink sink;

    /** The command that is collecting elements. It precedes the queued ones. */
    private final List<byte[]> arguments = new ArrayList<>();

    private final List<byte[][]> queued = new ArrayList<>();
    private long pieceBytes;

    ValuePieces(byte[] key, StoredValue.Sink sink) {
        this.key = key;
        this.sink = sink;
    }

    @Override
    public void largeString(byte[] name, RdbString value, RdbMeta meta) throws IOException {
        for (int left = value.length(); left > 0; left -= PIECE_BYTES) {
            queue(ByteText.bytes("APPEND"), key, value.readNBytes(PIECE_BYTES));
        }
    }

    @Override
    public void element(byte[] element) {
        add("RPUSH", element);
    }

    @Override
    public void member(byte[] member) {
        add("SADD", member);
    }

    @Override
    public void member(byte[] member, double score) {
        add("ZADD", ByteText.bytes(Double.toString(score).replace("Infinity", "inf")), member);
    }

    @Override
    public void field(byte[] field, byte[] value) {
        add("HSET", field, value);
    }

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {
        add("HSET", field, value);
        byte[] expiry = Decimals.bytes(expireAtMillis);
        queue(ByteText.bytes("HPEXPIREAT"), key, expiry, ByteText.bytes("FIELDS"), ByteText.bytes("1"), field);
    }

    private void add(String command, byte[]... element) {
        reserve(element);
        if (arguments.isEmpty()) {
            Collections.addAll(arguments, ByteText.bytes(command), key);
        }
        Collections.addAll(arguments, element);
    }

    void queue(byte[]... command) {
        reserve(command);
        queued.add(command);
    }

    private void reserve(byte[][] more) {
        long bytes = Stream.of(more).mapToLong(argument -> argument.length).sum();
        if (pieceBytes + bytes > PIECE_BYTES || arguments.size() + queued.size() >= PIECE_ARGUMENTS) {
            flush();
        }
        pieceBytes += bytes;
    }

    void flush() {
        if (!arguments.isEmpty()) {
            queued.addFirst(arguments.toArray(byte[][]::new));
        }
        try {
            sink.send(queued);
        } catch (ToolException failure) {
            throw new SinkFailure(failure);
        }
        arguments.clear();
        queued.clear();
        pieceBytes = 0;
    }
}
