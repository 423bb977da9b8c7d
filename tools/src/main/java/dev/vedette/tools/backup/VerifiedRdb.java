package dev.vedette.tools.backup;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.Crc64;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An RDB file that {@link RdbScan} has verified.
 *
 * @param bytes length of the RDB data; in an AOF with a preamble, commands follow
 * @param checksum the stored checksum, or 0 if the file has none
 * @param createdSeconds Unix time of the snapshot, or {@link Timeline#UNKNOWN}
 * @param databases the highest database number plus one
 * @param replicationFields the auxiliary fields that hold the replication ID and offset, in file order
 * @param libraries the source of each function library, one byte per char
 * @param shardSlots the value of the {@link ShardMark}, or null
 * @param remarks oddities that do not prevent loading
 */
public record VerifiedRdb(
        Path path,
        int version,
        long bytes,
        long checksum,
        long createdSeconds,
        long keys,
        int databases,
        List<Range> replicationFields,
        List<String> libraries,
        @Nullable SlotSet shardSlots,
        List<String> remarks) {

    static final int CHECKSUM_SINCE_VERSION = 5;
    private static final int BUFFER_BYTES = 256 * 1024;

    /** File offsets; {@code to} is exclusive. */
    record Range(long from, long to) {}

    String summary() {
        return "RDB version " + version + ", " + keys + (keys == 1 ? " key" : " keys")
                + (createdSeconds == Timeline.UNKNOWN ? "" : ", created " + Timeline.format(createdSeconds))
                + (checksum == 0 ? ", no checksum" : ", checksum verified")
                + (shardSlots == null ? "" : "; " + ShardMark.describe(shardSlots))
                + remarks.stream().map(remark -> "; " + remark).collect(Collectors.joining());
    }

    VerifiedRdb withRemark(String remark) {
        return new VerifiedRdb(
                path,
                version,
                bytes,
                checksum,
                createdSeconds,
                keys,
                databases,
                replicationFields,
                libraries,
                shardSlots,
                Stream.concat(remarks.stream(), Stream.of(remark)).toList());
    }

    /** Stores a checksum in a file from a server with {@code rdbchecksum no}. */
    void addChecksum() throws IOException {
        if (checksum == 0 && version >= CHECKSUM_SINCE_VERSION) {
            storeChecksum(path, contentBytes());
        }
    }

    static void storeChecksum(Path file, long contentBytes) throws IOException {
        try (Source source = new Source(file);
                FileChannel out = FileChannel.open(file, WRITE)) {
            source.readTo(contentBytes, (array, offset, length) -> {});
            writeChecksum(out.position(contentBytes), source.crc);
        }
    }

    /** Inserts an auxiliary field before the EOF opcode, and updates the checksum. This record is outdated afterwards. */
    void appendAux(String name, String value) throws IOException {
        try (FileChannel out = FileChannel.open(path, WRITE)) {
            out.position(contentBytes() - 1);
            RdbWriter writer = new RdbWriter(Channels.newOutputStream(out)::write, false, false);
            writer.aux(name, value);
            writer.end();
            storeChecksum(path, out.position() - Long.BYTES);
        }
    }

    /** Writes a copy that has no replication position, so a server that loads it starts a new replication history. */
    void copyWithoutReplicationId(Path target) throws IOException {
        try (Source source = new Source(path);
                FileChannel out = FileChannel.open(target, CREATE_NEW, WRITE);
                StatusLine _ = StatusLine.ofBytes("Copying " + DurableFiles.name(path), out::position, bytes)) {
            long[] crc = {0};
            RdbSink copy = (array, offset, length) -> {
                crc[0] = Crc64.update(crc[0], array, offset, length);
                DurableFiles.write(out, ByteBuffer.wrap(array, offset, length));
            };
            for (Range field : replicationFields) {
                source.readTo(field.from(), copy);
                source.readTo(field.to(), (array, offset, length) -> {});
            }
            source.readTo(contentBytes(), copy);
            // The new checksum must not cover up a change since the verification.
            if (checksum != 0 && source.crc != checksum) {
                throw new IOException(path + " changed while it was being read");
            }
            if (version >= CHECKSUM_SINCE_VERSION) {
                writeChecksum(out, crc[0]);
            }
        }
    }

    private long contentBytes() {
        return version >= CHECKSUM_SINCE_VERSION ? bytes - Long.BYTES : bytes;
    }

    private static void writeChecksum(FileChannel out, long crc) throws IOException {
        DurableFiles.write(
                out,
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, crc));
    }

    /** Reads a file sequentially and computes its checksum. */
    private static final class Source implements AutoCloseable {
        private final Path path;
        private final InputStream in;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private long position;
        private long crc;

        Source(Path path) throws IOException {
            this.path = path;
            this.in = Files.newInputStream(path);
        }

        void readTo(long end, RdbSink sink) throws IOException {
            while (position < end) {
                int count = in.read(buffer, 0, (int) Math.min(buffer.length, end - position));
                if (count < 0) {
                    throw new IOException(path + " was truncated while it was being read");
                }
                crc = Crc64.update(crc, buffer, 0, count);
                sink.write(buffer, 0, count);
                position += count;
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
