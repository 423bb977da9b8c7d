package dev.vedette.store.persistence.snapshot;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** A temporary file that is deleted unless it is completed. Used by one thread. */
final class TemporaryFile {

    /** Bytes between fsyncs when incremental fsync is on. */
    private static final long SYNC_BYTES = 4L << 20;

    private final Path file;
    private final boolean syncOften;
    private final System.Logger log;
    private @Nullable FileChannel channel;
    private long unsyncedBytes;
    /** The last incremental fsync, which runs while the next bytes are encoded. */
    private @Nullable FutureTask<Boolean> syncing;

    TemporaryFile(Path file, boolean syncOften, System.Logger log) {
        this.file = file;
        this.syncOften = syncOften;
        this.log = log;
    }

    Path path() {
        return file;
    }

    void open() throws IOException {
        channel = PrivateFiles.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        UnfinishedFiles.add(file);
    }

    private FileChannel opened() {
        return Objects.requireNonNull(channel, "not opened");
    }

    void write(byte[] array, int offset, int length) throws IOException {
        FileChannel to = opened();
        AtomicFile.writeFully(to, ByteBuffer.wrap(array, offset, length));
        unsyncedBytes += length;
        if (syncOften && unsyncedBytes >= SYNC_BYTES) {
            unsyncedBytes = 0;
            awaitIncrementalSync();
            syncing = new FutureTask<>(() -> {
                to.force(false);
                return true;
            });
            Thread.ofPlatform().daemon().name("vedette-fsync").start(syncing);
        }
    }

    /** Throws the fsync's error, which the OS would not report a second time. */
    private void awaitIncrementalSync() throws IOException {
        try {
            if (syncing != null) {
                syncing.get();
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for an fsync");
        }
    }

    /** Fsyncs and closes the file. */
    void sync() throws IOException {
        try (FileChannel written = opened()) {
            awaitIncrementalSync();
            written.force(true);
        }
    }

    /** Marks the file as complete or renamed, so that it is not deleted at exit. */
    void keep() {
        UnfinishedFiles.remove(file);
    }

    void discard() {
        FileChannel open = channel;
        if (open == null) {
            return;
        }
        try {
            open.close();
            Files.deleteIfExists(file);
            keep();
        } catch (IOException e) {
            log.log(System.Logger.Level.WARNING, "Cannot remove " + file + ": " + ConfigurationFile.reason(e));
        }
    }
}
