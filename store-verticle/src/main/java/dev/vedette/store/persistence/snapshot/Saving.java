package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.SavePoint;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.disk.PersistenceState.SnapshotProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the server's dump file, for SAVE, BGSAVE and save points.
 *
 * <p>Only one background save runs at a time. A save for replicas waits for the current one, so an older dump never
 * replaces a newer one. Diskless snapshots run independently.
 *
 * <p>Runs on the event loop and reports its status in {@link PersistenceState}.
 */
public final class Saving {

    /** Delay before an automatic save after a failed one. */
    private static final long RETRY_MILLIS = 5_000;

    private final Keyspace keyspace;
    private final ServerConfig config;
    private final PersistenceState state;
    private final SnapshotEnvironment environment;
    private final Supplier<@Nullable ReplicationPoint> point;

    private @Nullable Snapshot running;
    private @Nullable Snapshot copying;
    private long lastTryMillis;
    /** An aborted save is retried like a failed one, but does not make the server reject commands. */
    private boolean aborted;

    private long dirtyAtCut;
    private long temporaryFiles;
    private final Deque<ForReplicas> waiting = new ArrayDeque<>();
    private final DumpReplacement place = new DumpReplacement();
    private @Nullable ReceivedDump received;

    /** @param point returns the replication position to store in the dump, or null */
    public Saving(
            Keyspace keyspace,
            ServerConfig config,
            PersistenceState state,
            SnapshotEnvironment environment,
            Supplier<@Nullable ReplicationPoint> point) {
        this.keyspace = keyspace;
        this.config = config;
        this.state = state;
        this.environment = environment;
        this.point = point;
    }

    public boolean hasSavePoints() {
        return !config.savePoints().isEmpty();
    }

    private long now() {
        return environment.wallMillis().getAsLong();
    }

    private void log(System.Logger.Level level, String text) {
        environment.log().log(level, text);
    }

    // ------------------------------------------------------------------ synchronous saves

    /** Whether a background save is writing the file. */
    public boolean isRunning() {
        return running != null;
    }

    /** Saves synchronously, blocking the event loop. Returns whether it succeeded. */
    public boolean save() {
        state.bgsave.countRun();
        DumpFile file = file(config.getPath("dbfilename"), "", place);
        try {
            file.open();
            write(file, style(point.get()));
            file.complete();
        } catch (IOException logged) {
            file.discard();
            return false;
        }
        state.saved(state.dirty(), now());
        return true;
    }

    /** @param distinction a suffix that keeps concurrent temporary files apart */
    private DumpFile file(Path target, String distinction, DumpReplacement replacement) {
        Path temporary = target.resolveSibling("temp-" + environment.pid() + distinction + ".rdb");
        return new DumpFile(
                target, temporary, replacement, config.getBool("rdb-save-incremental-fsync"), environment.log());
    }

    private DumpStyle style(@Nullable ReplicationPoint at) {
        return DumpStyle.now(config, state, keyspace, environment, at, false);
    }

    private void write(SnapshotSink sink, DumpStyle style) throws IOException {
        DataSetWriter out = style.dataSet(sink);
        out.begin();
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            Database database = keyspace.database(i);
            if (database.size() > 0) {
                out.selectDb(i);
                out.resizeDb(database.size(), database.ttlCount());
                writeAll(database, out, style);
            }
        }
        out.end();
    }

    private static void writeAll(Database database, DataSetWriter out, DumpStyle style) throws IOException {
        try {
            long[] keys = new long[1];
            database.forEach(entry -> {
                try {
                    out.write(entry);
                    style.delay(++keys[0]);
                } catch (InterruptedException never) {
                    Thread.currentThread().interrupt();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    // ------------------------------------------------------------------ background saves

    /**
     * Starts a background save.
     *
     * @return false if one is already running
     */
    public boolean saveInBackground() {
        if (running != null) {
            return false;
        }
        begin(style(point.get()), (error, file) -> {});
        return true;
    }

    /** Saves the dataset to another file, independently of the dump. {@code done} receives null once it is fsynced, or else the error. */
    public void saveCopy(Path target, Consumer<@Nullable String> done) {
        DumpFile file = file(target, "." + ++temporaryFiles, new DumpReplacement());
        copying = Snapshot.of(keyspace, style(null), file, environment, _ -> {}, failure -> {
            copying = null;
            done.accept(failure == null ? null : reason(failure));
        });
        copying.start();
    }

    /** Called when a background save ends. */
    @FunctionalInterface
    interface Ended {
        /** @param error null if the file was written */
        void ended(@Nullable String error, Path file);
    }

    /**
     * Starts a background save for a full sync, as soon as no other save is running.
     *
     * @param cut called on the event loop at the snapshot point
     * @return an action that cancels the save; {@code ended} is still called. If save points are set, a save that has
     *     started runs to completion.
     */
    Runnable saveForReplicas(Supplier<@Nullable ReplicationPoint> cut, Ended ended) {
        ForReplicas save = new ForReplicas(cut, ended);
        if (running == null) {
            save.begin();
        } else {
            waiting.add(save);
        }
        return save::cancel;
    }

    /** A running or queued save for a full sync. */
    private final class ForReplicas {
        private final Supplier<@Nullable ReplicationPoint> cut;
        private final Ended ended;
        private @Nullable Snapshot snapshot;
        private boolean cancelled;

        ForReplicas(Supplier<@Nullable ReplicationPoint> cut, Ended ended) {
            this.cut = cut;
            this.ended = ended;
        }

        void begin() {
            if (!cancelled) {
                snapshot = Saving.this.begin(style(cut.get()), ended);
            }
        }

        void cancel() {
            cancelled = true;
            Snapshot begun = snapshot;
            if (begun == null) {
                ended.ended("cancelled", config.getPath("dbfilename"));
            } else if (begun == running && !hasSavePoints()) {
                begun.cancel();
            }
        }
    }

    private Snapshot begin(DumpStyle style, Ended ended) {
        long began = now();
        DumpFile file = file(config.getPath("dbfilename"), "." + ++temporaryFiles, place);
        AtomicLong written = new AtomicLong();
        dirtyAtCut = state.dirty();
        lastTryMillis = began;
        Snapshot snapshot = Snapshot.of(
                keyspace, style, file, environment, written::set, failure -> ended(failure, ended, file.file()));
        running = snapshot;
        state.bgsaveStarted(new SnapshotProgress(began, snapshot.keys(), written::get));
        log(INFO, "Background saving started by pid " + environment.pid());
        snapshot.start();
        return snapshot;
    }

    private void ended(@Nullable Throwable failure, Ended listener, Path file) {
        running = null;
        aborted = failure instanceof Snapshot.AbortedException;
        state.bgsaveEnded(now(), keyspace.copyOnWriteBytes());
        if (failure == null) {
            log(INFO, "Background saving terminated with success");
            state.saved(dirtyAtCut, now());
        } else if (aborted || failure instanceof InterruptedException) {
            log(WARNING, "Background saving terminated by signal 10");
        } else {
            if (!(failure instanceof IOException)) {
                environment.log().log(ERROR, "Bug while saving", failure);
            }
            log(WARNING, "Background saving error");
            state.bgsave.recordOutcome(false);
        }
        listener.ended(failure == null ? null : reason(failure), file);
        while (running == null && !waiting.isEmpty()) {
            waiting.remove().begin();
        }
    }

    private static String reason(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    /** Cancels the running background saves, if any, and deletes their temporary files. A save ends asynchronously. */
    public void cancel() {
        if (copying != null) {
            copying.cancel();
        }
        Snapshot current = running;
        if (current != null) {
            current.cancel();
        }
    }

    // ------------------------------------------------------------------ RDB files from the master

    /** Wraps an RDB file received from the master. It becomes the dump once it is loaded. */
    public ReceivedDump received(Path file) {
        // If the file cannot be kept, mark the data dirty so that the next save point saves it.
        return new ReceivedDump(
                config, environment, place, file, checked -> received = checked, () -> state.countChanges(1));
    }

    /** Makes a validated RDB from the master the dump, synchronously. Call before exiting without a save. */
    public void finishReceived() {
        if (received != null) {
            received.finish();
        }
    }

    // ------------------------------------------------------------------ periodic work

    /** Starts saves that are due or scheduled. Must be called about ten times a second. */
    public void tick() {
        if (running != null || state.isLoading()) {
            return;
        }
        long now = now();
        boolean mayTry = !(aborted || state.bgsave.hasFailed()) || now - lastTryMillis > RETRY_MILLIS;
        for (SavePoint savePoint : config.savePoints()) {
            if (mayTry
                    && state.dirty() >= savePoint.changes()
                    && now / 1000 - state.lastSaveMillis() / 1000 > savePoint.seconds()) {
                log(INFO, savePoint.changes() + " changes in " + savePoint.seconds() + " seconds. Saving...");
                saveInBackground();
                return;
            }
        }
        if (mayTry && state.bgsave.unschedule()) {
            saveInBackground();
        }
    }

    /** Handles FLUSHALL: cancels a running save and, if save points are set, saves the empty dataset. */
    public void afterFlushAll() {
        cancel();
        if (hasSavePoints()) {
            save();
        }
    }
}
