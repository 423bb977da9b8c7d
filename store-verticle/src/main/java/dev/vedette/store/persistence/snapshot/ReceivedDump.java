package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.FileErrors;
import dev.vedette.file.Fsync;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The temporary file that holds the RDB of a full sync. It replaces the server's dump once it is loaded and fsynced; until
 * then the old dump stays. A server that shuts down during the load keeps the new file if it has been validated.
 *
 * <p>Called on the event loop. File operations run on worker threads, except in {@link #finish}.
 */
public final class ReceivedDump {

    private final ServerConfig config;
    private final SnapshotEnvironment environment;
    private final DumpReplacement place;
    private final Path path;
    private final Consumer<ReceivedDump> onChecked;
    private final Runnable notKept;

    private boolean checked;
    private boolean discarded;
    private long number;
    /** Non-null once the file has been chosen as the new dump. */
    private @Nullable FutureTask<?> installation;

    /**
     * @param path a complete file on the same file system as the dump
     * @param onChecked called when the file has been validated
     * @param notKept called if the file could not become the dump, so that the data exists only in memory
     */
    ReceivedDump(
            ServerConfig config,
            SnapshotEnvironment environment,
            DumpReplacement place,
            Path path,
            Consumer<ReceivedDump> onChecked,
            Runnable notKept) {
        this.config = config;
        this.environment = environment;
        this.place = place;
        this.path = path;
        this.onChecked = onChecked;
        this.notKept = notKept;
    }

    public Path path() {
        return path;
    }

    /** Records that the file is valid and that the old dataset has been dropped for it. */
    public void checked() {
        if (discarded) {
            throw new IllegalStateException("the received dump " + path + " was already discarded");
        }
        checked = true;
        number = place.number();
        onChecked.accept(this);
    }

    /** Makes the file the server's dump, in the background. Call once its data is being served. */
    public void inForce() {
        if (!checked) {
            checked();
        }
        if (installation == null) {
            environment.workers().execute(installation());
        }
    }

    /** Makes a validated file the dump before returning. Call before the process exits. */
    void finish() {
        if (discarded) {
            return;
        }
        FutureTask<?> task = installation();
        task.run();
        try {
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug);
        }
    }

    private FutureTask<?> installation() {
        FutureTask<?> task = installation;
        if (task == null) {
            Path dump = config.getPath("dbfilename");
            boolean unwanted = config.getBool("rdb-del-sync-files")
                    && config.savePoints().isEmpty()
                    && !config.getBool("appendonly");
            UnfinishedFiles.add(path);
            task = new FutureTask<>(() -> install(dump, unwanted), true);
            installation = task;
        }
        return task;
    }

    /** @param unwanted whether this server must leave no data on disk */
    private void install(Path dump, boolean unwanted) {
        try {
            Fsync.path(path);
            if (!place.put(path, dump, number)) {
                return; // a newer dump is in place
            }
            if (unwanted) {
                environment.log().log(
                        INFO, "Removing the RDB file obtained from the master. This replica has persistence disabled");
                delete(dump);
            }
            Fsync.parentOf(dump);
        } catch (IOException e) {
            environment.log().log(
                    WARNING,
                    "Failed trying to rename the temp DB into " + dump.getFileName()
                            + " in MASTER <-> REPLICA synchronization: " + FileErrors.describe(FileErrors.at(path, e)));
            environment.loop().execute(notKept);
        } finally {
            delete(path);
        }
    }

    /** Deletes the file, unless it is becoming the dump. */
    public void discard() {
        if (installation == null && !discarded) {
            discarded = true;
            UnfinishedFiles.add(path);
            environment.workers().execute(() -> delete(path));
        }
    }

    private void delete(Path file) {
        try {
            Files.deleteIfExists(file);
            UnfinishedFiles.remove(file);
        } catch (IOException e) {
            environment.log().log(WARNING, "Cannot delete the received dump " + FileErrors.describe(e));
        }
    }
}
