package dev.vedette.tools.datafile;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.Crc64;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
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
    public void addChecksum() throws IOException {
        if (checksum == 0 && version >= CHECKSUM_SINCE_VERSION) {
            storeChecksum(path, contentBytes());
        }
    }

    public static void storeChecksum(Path file, long contentBytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            long crc = readTo(channel, contentBytes, 0, (array, offset, length) -> {});
            writeChecksum(channel, crc);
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
    public void copyWithoutReplicationId(Path target) throws IOException {
        try (FileChannel source = FileChannel.open(path);
                FileChannel out = FileChannel.open(target, CREATE_NEW, WRITE);
                StatusLine _ = StatusLine.ofBytes("Copying " + DurableFiles.name(path), out::position, bytes)) {
            long[] crc = {0};
            RdbSink copy = (array, offset, length) -> {
                crc[0] = Crc64.update(crc[0], array, offset, length);
                DurableFiles.write(out, ByteBuffer.wrap(array, offset, length));
            };
            long sourceCrc = 0;
            for (Range field : replicationFields) {
                sourceCrc = readTo(source, field.from(), sourceCrc, copy);
                sourceCrc = readTo(source, field.to(), sourceCrc, (array, offset, length) -> {});
            }
            sourceCrc = readTo(source, contentBytes(), sourceCrc, copy);
            // The new checksum must not cover up a change since the verification.
            if (checksum != 0 && sourceCrc != checksum) {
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

    /** Passes the bytes from the file's position up to {@code end} to the sink. Returns the checksum, continued over them. */
    private static long readTo(FileChannel file, long end, long crcSoFar, RdbSink sink) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long crc = crcSoFar;
        while (file.position() < end) {
            int count = file.read(ByteBuffer.wrap(buffer, 0, (int) Math.min(buffer.length, end - file.position())));
            if (count < 0) {
                throw new IOException("the RDB file was truncated while it was being read");
            }
            crc = Crc64.update(crc, buffer, 0, count);
            sink.write(buffer, 0, count);
        }
        return crc;
    }
}
