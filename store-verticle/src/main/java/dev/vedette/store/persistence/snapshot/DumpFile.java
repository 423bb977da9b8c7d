package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.FileErrors;
import dev.vedette.file.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Writes an RDB to a temporary file, fsyncs it and renames it atomically, so that a crash leaves the old dump intact.
 * Logs failures with Redis's messages.
 */
final class DumpFile implements SnapshotSink {

    private final Path file;
    private final TemporaryFile temporary;
    private final DumpReplacement place;
    private final long number;
    private final System.Logger log;

    /** Create it at the snapshot point, because that fixes its order among concurrent dumps. */
    DumpFile(Path file, Path temporary, DumpReplacement place, boolean syncOften, System.Logger log) {
        this.file = file;
        this.temporary = new TemporaryFile(temporary, syncOften, log);
        this.place = place;
        this.number = place.number();
        this.log = log;
    }

    /** Returns the final path. */
    Path file() {
        return file;
    }

    private Path directory() {
        return Objects.requireNonNull(file.getParent(), "a dump needs an absolute path");
    }

    @Override
    public boolean canWait() {
        return true;
    }

    @Override
    public void open() throws IOException {
        try {
            temporary.open();
        } catch (IOException e) {
            log.log(
                    WARNING,
                    "Failed opening the temp RDB file " + temporary.path().getFileName() + " (in server root dir "
                            + directory() + ") for saving: " + ConfigurationFile.reason(e));
            throw e;
        }
    }

    @Override
    public void write(byte[] array, int offset, int length) throws IOException {
        try {
            temporary.write(array, offset, length);
        } catch (IOException e) {
            throw failed("rdbSaveRio", e);
        }
    }

    @Override
    public void complete() throws IOException {
        try {
            temporary.sync();
        } catch (IOException e) {
            throw failed("fsync", e);
        }
        try {
            if (!place.put(temporary.path(), file, number)) {
                Files.delete(temporary.path()); // a newer dump is in place
            }
        } catch (IOException e) {
            log.log(
                    WARNING,
                    "Error moving temp DB file " + temporary.path().getFileName() + " on the final destination "
                            + file.getFileName() + " (in server root dir " + directory() + "): "
                            + ConfigurationFile.reason(e));
            throw e;
        }
        temporary.keep();
        try {
            Fsync.parentOf(file);
        } catch (IOException e) {
            throw failed("fsyncFileDir", e);
        }
        log.log(INFO, "DB saved on disk");
    }

    private IOException failed(String step, IOException e) {
        if (!Thread.currentThread().isInterrupted()) {
            log.log(
                    WARNING,
                    "Write error saving DB on disk(" + step + "): "
                            + FileErrors.describe(FileErrors.at(temporary.path(), e)));
        }
        return e;
    }

    @Override
    public void discard() {
        temporary.discard();
    }
}
