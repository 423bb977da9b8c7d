package dev.vedette.consensus;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.Fsync;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A lower bound of the last log index that this voter has fsynced and acknowledged, stored beside the log.
 *
 * <p>Ratis treats a truncated log as an interrupted write and continues without the lost entries. A voter that forgets
 * an acknowledged entry can elect a leader that lacks it, so {@link RaftFiles} compares the log with this bound. Raising
 * the bound needs no fsync, since a stale value is still a lower bound. Thread-safe.
 */
final class AcknowledgedIndex implements Closeable {

    private static final int LENGTH = 2 * Long.BYTES;

    private final Path path;
    private long index;
    private boolean closed;

    AcknowledgedIndex(Path path) throws IOException {
        this.path = path;
        index = read(path);
    }

    /** Creates the file for an empty log. The caller fsyncs the directory. */
    static void create(Path path) throws IOException {
        AtomicFile.replace(path, encode(-1));
    }

    private static byte[] encode(long value) {
        return ByteBuffer.allocate(LENGTH).putLong(value).putLong(~value).array();
    }

    static long read(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw new DamagedFileException(path, "it is missing");
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
        if (bytes.remaining() != LENGTH || bytes.getLong(0) != ~bytes.getLong(Long.BYTES)) {
            throw new DamagedFileException(path, "wrong length or checksum");
        }
        return bytes.getLong(0);
    }

    /** Records that the log is fsynced up to this index. */
    synchronized void raise(long fsynced) throws IOException {
        if (fsynced > index) {
            write(fsynced);
            index = fsynced;
        }
    }

    /** Records, durably, that a leader may replace the entries after this index. */
    synchronized void lower(long kept) throws IOException {
        if (kept < index) {
            write(kept);
            Fsync.path(path);
            index = kept;
        }
    }

    private void write(long value) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        // Unlike a FileChannel, this stream still writes when Ratis interrupts the thread.
        try (OutputStream file = Files.newOutputStream(path, StandardOpenOption.WRITE)) {
            file.write(encode(value));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
