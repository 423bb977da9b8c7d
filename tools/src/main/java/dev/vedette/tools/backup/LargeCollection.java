package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A list, set, hash or sorted set in an open RDB file, which can be written in pieces instead of with one RESTORE. */
public final class LargeCollection {

    /** Receives the commands that recreate the key. */
    @FunctionalInterface
    public interface Sink {
        void send(List<byte[][]> commands) throws ToolException;
    }

    private static final int PIECE_BYTES = 256 * 1024;
    private static final int PIECE_ARGUMENTS = 4000;

    private final FileChannel file;
    private final int rdbVersion;
    private final long position;
    private final long bytes;
    private final byte[] key;
    private final long expireAtMillis;

    LargeCollection(FileChannel file, int rdbVersion, long position, long bytes, byte[] key, long expireAtMillis) {
        this.file = file;
        this.rdbVersion = rdbVersion;
        this.position = position;
        this.bytes = bytes;
        this.key = key;
        this.expireAtMillis = expireAtMillis;
    }

    public int rdbVersion() {
        return rdbVersion;
    }

    /** Returns the size of the key and its value in the file. */
    public long bytes() {
        return bytes;
    }

    /** Deletes the key, then adds its elements and expiry. Holds one piece in memory at a time, and can be repeated. */
    public void writeTo(Sink sink) throws ToolException {
        Pieces pieces = new Pieces(sink);
        sink.send(List.<byte[][]>of(new byte[][] {ByteText.bytes("UNLINK"), key}));
        try {
            visit(pieces);
        } catch (SinkFailure wrapper) {
            throw wrapper.failure;
        }
        if (expireAtMillis >= 0) {
            sink.send(
                    List.<byte[][]>of(new byte[][] {ByteText.bytes("PEXPIREAT"), key, Decimals.bytes(expireAtMillis)}));
        }
    }

    private void visit(RdbScan visitor) throws ToolException {
        try {
            RdbReader reader = RdbReader.at(file, position);
            reader.next(visitor);
            reader.next(visitor);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read the value at offset " + position, failure);
        }
    }

    /** Carries the sink's exception through the reader. */
    private static final class SinkFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final ToolException failure;

        SinkFailure(ToolException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private final class Pieces extends RdbScan {
        private final Sink sink;
        private final List<byte[]> arguments = new ArrayList<>();
        private final List<byte[][]> fieldExpiries = new ArrayList<>();
        private long pieceBytes;

        Pieces(Sink sink) {
            this.sink = sink;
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
        public void field(byte[] field, byte[] value, long fieldExpireAtMillis) {
            add("HSET", field, value);
            fieldExpiries.add(new byte[][] {
                ByteText.bytes("HPEXPIREAT"),
                key,
                Decimals.bytes(fieldExpireAtMillis),
                ByteText.bytes("FIELDS"),
                ByteText.bytes("1"),
                field
            });
        }

        @Override
        public void endValue() {
            sendPiece();
        }

        private void add(String command, byte[]... element) {
            if (pieceBytes >= PIECE_BYTES || arguments.size() >= PIECE_ARGUMENTS) {
                sendPiece();
            }
            if (arguments.isEmpty()) {
                Collections.addAll(arguments, ByteText.bytes(command), key);
            }
            for (byte[] argument : element) {
                arguments.add(argument);
                pieceBytes += argument.length;
            }
        }

        private void sendPiece() {
            List<byte[][]> commands = new ArrayList<>(fieldExpiries);
            commands.addFirst(arguments.toArray(byte[][]::new));
            arguments.clear();
            fieldExpiries.clear();
            pieceBytes = 0;
            try {
                sink.send(commands);
            } catch (ToolException failure) {
                throw new SinkFailure(failure);
            }
        }
    }
}
