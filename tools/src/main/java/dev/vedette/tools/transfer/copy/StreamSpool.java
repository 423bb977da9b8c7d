package dev.vedette.tools.transfer.copy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A queue of bytes on disk, from one writing thread to one reading thread. It holds the replication stream while the target
 * is behind, so that neither the source's output buffer nor the tool's heap grows.
 */
final class StreamSpool implements AutoCloseable {

    /** The most that {@link #take} returns. */
    static final int READ_BYTES = 64 * 1024;

    private final Path prefix;
    private final int segmentBytes;

    /** The files that have unread bytes. Each is deleted when it is closed. */
    private final Deque<FileChannel> segments = new ArrayDeque<>();

    private long written;
    private long read;

    StreamSpool(Path prefix, int segmentBytes) {
        this.prefix = prefix;
        this.segmentBytes = segmentBytes;
    }

    synchronized void append(byte[] bytes) throws IOException {
        for (int done = 0; done < bytes.length; ) {
            int position = (int) (written % segmentBytes);
            if (position == 0) {
                segments.add(FileChannel.open(
                        Path.of(prefix + "." + written / segmentBytes),
                        Set.of(
                                StandardOpenOption.CREATE_NEW,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
            }
            int count = segments.getLast()
                    .write(
                            ByteBuffer.wrap(bytes, done, Math.min(bytes.length - done, segmentBytes - position)),
                            position);
            done += count;
            written += count;
        }
        notifyAll();
    }

    synchronized boolean isEmpty() {
        return read == written;
    }

    /**
     * Removes and returns the next bytes, or none if none arrive in time.
     *
     * @param totalBytesMax limits the sum of all results. It is evaluated after the wait.
     */
    synchronized byte[] take(long waitMillis, LongSupplier totalBytesMax) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        while (isEmpty()) {
            long leftNanos = deadline - System.nanoTime();
            if (leftNanos <= 0) {
                return new byte[0];
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
        int position = (int) (read % segmentBytes);
        long allowed = Math.min(written, totalBytesMax.getAsLong()) - read;
        byte[] bytes = new byte[Math.clamp(allowed, 0, Math.min(READ_BYTES, segmentBytes - position))];
        for (ByteBuffer into = ByteBuffer.wrap(bytes); into.hasRemaining(); ) {
            if (segments.getFirst().read(into, (long) position + into.position()) < 0) {
                throw new EOFException("the spool file was truncated");
            }
        }
        read += bytes.length;
        if (position + bytes.length == segmentBytes) {
            segments.remove().close();
        }
        return bytes;
    }

    @Override
    public synchronized void close() throws IOException {
        while (!segments.isEmpty()) {
            segments.remove().close();
        }
    }
}
