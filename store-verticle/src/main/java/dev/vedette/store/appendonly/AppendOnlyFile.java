package dev.vedette.store.appendonly;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.FileErrors;
import dev.vedette.store.appendonly.DiskProgress.Policy;
import dev.vedette.store.change.ChangeStream;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.snapshot.BaseFile;
import dev.vedette.store.snapshot.PersistenceState;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The AOF's state machine. Passes the change stream to the {@link AofWriter} and runs rewrites.
 *
 * <pre>
 *   OFF        --appendonly yes--> NEEDS_BASE         changes go to a detached incremental file
 *   NEEDS_BASE --base installed--> ON                 the files replay up to the last change
 *   ON         --changes lost-->   NEEDS_BASE         writes are refused until the base is installed
 *   ON, NEEDS_BASE --full sync starts--> SUSPENDED    the files keep the old dataset
 *   SUSPENDED  --dataset loaded--> NEEDS_BASE
 *   any        --appendonly no-->  OFF                the files stay
 * </pre>
 *
 * <p>Runs on the event loop and blocks only in {@link #finish}.
 */
public final class AppendOnlyFile implements ChangeStream.Recorder {

    private enum State {
        OFF,
        SUSPENDED,
        NEEDS_BASE,
        ON
    }

    /** The result of BGREWRITEAOF. */
    public enum Began {
        /** The rewrite starts in the next event-loop iteration. */
        STARTED,
        /** The rewrite starts after the current snapshot or transaction. */
        SCHEDULED,
        /** A rewrite is already in progress. */
        ALREADY
    }

    /** Records events for the LATENCY command. */
    @FunctionalInterface
    public interface Latency {
        void add(String event, long millis);
    }

    /** One rewrite, from its request until its base is installed or deleted. */
    private static final class Rewrite {
        long id = AofFiles.NO_REWRITE;
        boolean started;
        boolean cancelled;
        boolean isRdb;
        final CRC32C crc = new CRC32C();
        /** Non-null while the base file is being written. */
        @Nullable
        Runnable cancelSnapshot;
    }

    private static final byte[] NONE = {};
    /** The disk counts as late once a change has waited this long. */
    private static final long LATE_MILLIS = 1500;

    /** Bounds the memory for changes that a late or failing disk does not accept. */
    private static final long PENDING_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final long RETRY_MILLIS = 1000;
    private static final long RETRY_MILLIS_MAX = 16_000;

    private final Keyspace keyspace;
    private final ServerConfig config;
    private final PersistenceState persistence;
    private final AppendOnlyState status;
    private final ChangeStream changes;
    private final ReplicationState replication;
    private final SnapshotEnvironment environment;
    private final Executor betweenCommands;
    private final Runnable flushChanges;
    private final Latency latency;
    private final AofRewritePolicy rewritePolicy;
    private final HistoryTracker history;

    private State state = State.OFF;
    private @Nullable AofWriter writer;
    private @Nullable AofWriter stoppedWriter;
    /** True while the writer has, or is about to have, an open incremental file. */
    private boolean appending;

    private @Nullable History submittedHistory;
    private long submittedSequence;

    private @Nullable Rewrite rewrite;
    private long lastRewriteId = AofFiles.NO_REWRITE;
    private long retryAtMillis;

    /** Receives the outcome of start-up; null afterwards. */
    private @Nullable Consumer<@Nullable String> onStarted;
    /** True while a restart would load the current dataset even without a new base. */
    private boolean unchangedSinceStart;

    /** Why appends fail at present, or null. */
    private @Nullable String appendError;
    /** Why the AOF has no usable base, or null. */
    private @Nullable String baseError;

    /** Wall-clock time since which a change has waited for the disk, or 0 if none waits. */
    private long waitingSinceMillis;

    private boolean late;

    /**
     * @param betweenCommands runs a task on the event loop while no command or script is executing
     * @param flushChanges passes all pending changes to the stream's readers, including this one
     */
    public AppendOnlyFile(
            Keyspace keyspace,
            ServerConfig config,
            PersistenceState persistence,
            AppendOnlyState status,
            ChangeStream changes,
            ReplicationState replication,
            SnapshotEnvironment environment,
            Executor betweenCommands,
            Runnable flushChanges,
            Latency latency) {
        this.keyspace = keyspace;
        this.config = config;
        this.persistence = persistence;
        this.status = status;
        this.changes = changes;
        this.replication = replication;
        this.environment = environment;
        this.betweenCommands = betweenCommands;
        this.flushChanges = flushChanges;
        this.latency = latency;
        this.history = new HistoryTracker(replication, changes);
        this.rewritePolicy = new AofRewritePolicy(status, config, environment.log());
    }

    /** Subscribes to CONFIG SET. */
    public void followSettings() {
        config.onChange(
                changed -> {
                    setEnabled(changed.getBool("appendonly"));
                    return null;
                },
                "appendonly");
        config.onChange(
                changed -> {
                    applySettings();
                    return null;
                },
                "appendfsync",
                "no-appendfsync-on-rewrite",
                "aof-timestamp-enabled",
                "aof-disable-auto-gc");
    }

    private void applySettings() {
        AofWriter running = writer;
        if (running != null) {
            Policy policy = Policy.valueOf(config.getString("appendfsync").toUpperCase(Locale.ROOT));
            running.policy = policy;
            running.timestamps = config.getBool("aof-timestamp-enabled");
            status.progress.setPolicy(policy);
            running.syncNow();
            if (state == State.ON) {
                deleteReplaced();
            }
        }
    }

    private void log(System.Logger.Level level, String text) {
        environment.log().log(level, text);
    }

    private Consumer<@Nullable IOException> logFailure(String prefix) {
        return failure -> {
            if (failure != null) {
                log(WARNING, prefix + FileErrors.describe(failure));
            }
        };
    }

    private long now() {
        return environment.wallMillis().getAsLong();
    }

    private Path directory() {
        return config.getPath("appenddirname");
    }

    /** Returns the writer, and starts it if necessary. */
    private AofWriter writer() {
        AofWriter running = writer;
        if (running == null) {
            WriterEvents events = new WriterEvents();
            running = new AofWriter(
                    new AofFiles(new DirectoryDisk(directory()), config.getString("appendfilename"), environment.log()),
                    environment.loop(),
                    environment.workers(),
                    events,
                    System::nanoTime);
            events.source = running;
            if (stoppedWriter != null) {
                running.runAfter(stoppedWriter);
                stoppedWriter = null;
            }
            writer = running;
            environment.workers().execute(running);
            applySettings();
        }
        return running;
    }

    private void stopWriter(AofWriter running) {
        running.stop();
        stoppedWriter = running;
        writer = null;
        appending = false;
        appendError = null;
        status.progress.setFailing(false);
    }

    // ------------------------------------------------------------------ start-up and shutdown

    /**
     * Continues the AOF that the dataset was loaded from.
     *
     * @param verbatimBytes how many bytes at the end of the last file are known to equal the replication stream
     * @param started receives null when the server may serve, or the reason why it must exit
     */
    public void resume(StoredFiles loaded, long verbatimBytes, Consumer<@Nullable String> started) {
        enable(State.SUSPENDED);
        onStarted = started;
        unchangedSinceStart = true;
        submittedHistory = history.current();
        writer().resume(loaded.checksums(), submittedHistory, StreamMark.endOf(changes), verbatimBytes, failure -> {
            if (state != State.SUSPENDED) {
                endStartUp(null); // CONFIG SET appendonly is allowed during the load
            } else if (failure == null) {
                status.currentBytes = loaded.allBytes();
                status.rewrittenBytes = loaded.baseBytes();
                status.rewriteScheduled = loaded.needsRewrite();
                appending = true;
                deleteReplaced();
                turnOn();
            } else {
                state = State.NEEDS_BASE;
                baseFailed(failure);
            }
        });
    }

    /**
     * Creates the first AOF from the dataset in memory.
     *
     * @param started receives null when the server may serve, or the reason why it must exit
     */
    public void create(Consumer<@Nullable String> started) {
        flushChanges.run();
        enable(State.NEEDS_BASE);
        onStarted = started;
        unchangedSinceStart = true;
        cancelRewrite();
        rewriteSoon();
    }

    /** Returns true until the server has opened or created its AOF. */
    public boolean isStarting() {
        return onStarted != null;
    }

    private void endStartUp(@Nullable String fatalError) {
        Consumer<@Nullable String> started = onStarted;
        onStarted = null;
        if (started != null) {
            started.accept(fatalError);
        }
    }

    private void enable(State first) {
        status.enabled = true;
        state = first;
        if (!changes.isOpen()) {
            changes.open(changes.offset());
        }
    }

    private void turnOn() {
        state = State.ON;
        baseError = null;
        publishError();
        status.progress.start();
        writer().syncNow();
        endStartUp(null);
    }

    private void publishError() {
        status.writeError = baseError != null ? baseError : appendError;
    }

    private void setEnabled(boolean enabled) {
        if (enabled == status.enabled) {
            return;
        }
        flushChanges.run();
        cancelRewrite();
        if (!enabled) {
            disable();
            return;
        }
        enable(State.NEEDS_BASE);
        status.rewriteScheduled = true;
        if (persistence.bgsaveInProgress) {
            log(
                    WARNING,
                    "AOF was enabled but there is already another background operation. An AOF background was"
                            + " scheduled to start when possible.");
        } else if (status.inTransaction) {
            log(
                    WARNING,
                    "AOF was enabled during a transaction. An AOF background was scheduled to start when possible.");
        } else if (!persistence.loading) {
            rewriteSoon();
        }
    }

    private void disable() {
        state = State.OFF;
        unchangedSinceStart = false;
        status.enabled = false;
        status.rewriteScheduled = false;
        status.progress.stop();
        AofWriter running = writer;
        if (running != null) {
            running.submit(AofFiles::close, logFailure("Could not close the AOF: "));
            stopWriter(running);
        }
        baseError = null;
        publishError();
        if (!replication.streamKept) {
            changes.close();
        }
        endStartUp(null);
    }

    /** Stops writing because a full sync is about to replace the dataset. The files keep the old dataset. */
    public void suspend() {
        if (state != State.OFF) {
            flushChanges.run();
            cancelRewrite();
            state = State.SUSPENDED;
            status.progress.stop();
            closeIncrement();
        }
    }

    private void closeIncrement() {
        appending = false;
        writer().submit(AofFiles::suspend, logFailure("Could not close the AOF: "));
    }

    /** Starts a new base, because a full sync has replaced the dataset or was abandoned. */
    public void datasetReplaced() {
        if (state == State.SUSPENDED && !isStarting()) {
            state = State.NEEDS_BASE;
            unchangedSinceStart = false;
            retryAtMillis = 0;
            status.rewriteScheduled = true; // stays set while a cancelled rewrite is still ending
            rewriteSoon();
        }
    }

    /**
     * Fsyncs and closes the AOF before the process exits. Blocks.
     *
     * @return false if the AOF has no base yet, so that exiting would lose data
     */
    public boolean finish() {
        flushChanges.run();
        cancelRewrite();
        if (state == State.NEEDS_BASE && !(unchangedSinceStart && persistence.dirty == 0)) {
            log(WARNING, "Writing initial AOF, can't exit");
            return false;
        }
        AofWriter running = writer;
        if (running == null) {
            return stoppedWriter == null || stoppedWriter.awaitStop();
        }
        log(INFO, "Calling fsync() on the AOF file.");
        AtomicReference<@Nullable String> failure = new AtomicReference<>();
        running.submit(
                files -> {
                    if (!files.isOpen() || running.pendingBytes() > 0) {
                        failure.set(directory() + ": the last changes could not be written");
                    }
                    try {
                        files.close();
                    } catch (IOException e) {
                        logFailure("Could not close the AOF: ").accept(e);
                        failure.set(FileErrors.describe(e));
                    }
                },
                ignored -> {});
        stopWriter(running);
        boolean stopped = running.awaitStop();
        // The writer's own reports come too late for the replies that still wait.
        if (failure.get() != null && state == State.ON) {
            log(WARNING, "The AOF may be incomplete: " + failure.get());
            status.writeError = failure.get();
            status.progress.markBroken();
        } else {
            status.progress.stop();
        }
        return stopped;
    }

    // ------------------------------------------------------------------ changes

    @Override
    public void record(byte[] bytes, int length, int streamBytes) {
        AofWriter running = writer;
        if (running == null || !appending) {
            return;
        }
        submittedHistory = history.current();
        submittedSequence = changes.sequence();
        status.currentBytes += length;
        if (waitingSinceMillis == 0) {
            waitingSinceMillis = now();
        }
        running.write(new AofWriter.Batch(submittedHistory, StreamMark.endOf(changes), bytes, length, streamBytes));
        if ((late || appendError != null) && running.pendingBytes() > PENDING_BYTES_MAX) {
            closeIncrement();
            changesLost(appendError != null ? appendError : directory() + ": the disk is too slow");
        }
    }

    private void changesLost(String reason) {
        if (state == State.ON) {
            log(WARNING, "The AOF is incomplete (" + reason + "). Writes are refused until a rewrite succeeds.");
            baseError = reason;
            publishError();
            state = State.NEEDS_BASE;
            unchangedSinceStart = false;
            retryAtMillis = 0;
            status.progress.markBroken();
            cancelRewrite();
        }
    }

    /** Handles the reports of one writer, and ignores them once that writer has been replaced. */
    private final class WriterEvents implements AofWriter.Listener {
        @Nullable
        AofWriter source;

        private boolean isOn() {
            return source == writer && state == State.ON;
        }

        @Override
        public void written(StreamMark end) {
            if (isOn()) {
                if (!awaitsFsync()) {
                    waitingSinceMillis = end.sequence() >= submittedSequence ? 0 : now();
                }
                status.progress.written(end);
            }
        }

        @Override
        public void synced(StreamMark end, long startMillis, long tookMillis) {
            if (isOn()) {
                waitingSinceMillis = end.sequence() >= submittedSequence ? 0 : startMillis;
                if (writer().policy == Policy.ALWAYS) {
                    latency.add("aof-fsync-always", tookMillis);
                }
                status.progress.synced(end);
            }
        }

        @Override
        public void failing(@Nullable String reason) {
            if (source != writer) {
                return;
            }
            if (reason != null) {
                log(WARNING, "Error writing to the AOF file: " + reason);
            } else if (state == State.ON) {
                log(WARNING, "AOF write error looks solved, Redis can write again.");
            }
            appendError = reason;
            publishError();
            status.progress.setFailing(reason != null);
        }

        @Override
        public void lost(String reason) {
            if (source == writer) {
                changesLost(reason);
            }
        }
    }

    /** Returns whether a written change is still expected to be fsynced soon. */
    private boolean awaitsFsync() {
        AofWriter running = writer();
        return running.policy == Policy.ALWAYS || running.policy == Policy.EVERYSEC && !running.fsyncSuspended;
    }

    // ------------------------------------------------------------------ rewrites

    /** Handles BGREWRITEAOF. */
    public Began rewrite() {
        status.consecutiveFailures = 0;
        if (rewrite != null) {
            return Began.ALREADY;
        }
        if (persistence.bgsaveInProgress || status.inTransaction || state == State.SUSPENDED) {
            status.rewriteScheduled = true;
            return Began.SCHEDULED;
        }
        rewriteSoon();
        return Began.STARTED;
    }

    /** The start is deferred because a running command may have changed data that is not in the stream yet. */
    private void rewriteSoon() {
        if (rewrite == null) {
            Rewrite requested = new Rewrite();
            rewrite = requested;
            status.rewriteScheduled = false;
            status.rewriteInProgress = true;
            status.rewriteStartMillis = now();
            betweenCommands.execute(() -> {
                if (!requested.cancelled) {
                    start(requested);
                }
            });
        }
    }

    private String temporaryBase() {
        return "temp-rewriteaof-bg-" + environment.pid() + ".aof";
    }

    private void start(Rewrite starting) {
        starting.started = true;
        starting.isRdb = config.getBool("aof-use-rdb-preamble");
        status.rewrites++;
        writer().fsyncSuspended = config.getBool("no-appendfsync-on-rewrite");
        if (state != State.OFF) {
            rotate(starting);
        }
        log(INFO, "Background append only file rewriting started by pid " + environment.pid());
        starting.cancelSnapshot = BaseFile.write(
                keyspace,
                config,
                persistence,
                environment,
                directory().resolve(temporaryBase()),
                starting.crc,
                failure -> baseWritten(starting, failure));
    }

    /** Directs all further changes to a new incremental file. */
    private void rotate(Rewrite starting) {
        flushChanges.run();
        changes.forgetSelected();
        starting.id = ++lastRewriteId;
        appending = true;
        submittedHistory = history.current();
        byte[] head = mayContinueMasterStream() ? changes.selectMasterDatabase() : NONE;
        writer().rotate(
                        starting.id,
                        head,
                        state == State.NEEDS_BASE,
                        submittedHistory,
                        StreamMark.endOf(changes),
                        failure -> {
                            if (failure != null && rewrite == starting && !starting.cancelled) {
                                log(
                                        WARNING,
                                        "Could not open a new incremental AOF file: " + FileErrors.describe(failure));
                                rewriteFailed(failure);
                                cancelRewrite();
                            }
                        });
    }

    /**
     * Returns whether the next change may come from a master, whose stream does not repeat its SELECT. That holds for a replica,
     * also before its link starts, and for a master without writes since its promotion or start, which can still be demoted.
     */
    private boolean mayContinueMasterStream() {
        return config.master() != null || replication.secondOffset() == changes.offset() + 1;
    }

    private void cancelRewrite() {
        Rewrite current = rewrite;
        if (current == null || current.cancelled) {
            return;
        }
        current.cancelled = true;
        if (current.cancelSnapshot != null) {
            log(INFO, "Killing running AOF rewrite child: " + environment.pid());
            current.cancelSnapshot.run();
        } else if (!current.started) {
            rewriteEnded();
        }
    }

    private void baseWritten(Rewrite ended, @Nullable Throwable failure) {
        ended.cancelSnapshot = null;
        if (failure instanceof InterruptedException || failure != null && ended.cancelled) {
            log(WARNING, "Background AOF rewrite terminated by signal 10");
            rewriteEnded();
        } else if (failure != null) {
            IOException cause = FileErrors.at(
                    directory().resolve(temporaryBase()),
                    failure instanceof IOException io ? io : new IOException(failure));
            log(WARNING, "Write error writing append only file on disk: " + FileErrors.describe(cause));
            log(WARNING, "Background AOF rewrite terminated with error");
            rewriteFailed(cause);
            rewriteEnded();
        } else if (ended.cancelled) {
            deleteBase();
        } else {
            log(INFO, "Background AOF rewrite terminated with success");
            install(ended);
        }
    }

    private void deleteBase() {
        String temporary = temporaryBase();
        writer().submit(files -> files.deleteBase(temporary), failure -> {
            logFailure("Could not delete a temporary AOF base file: ").accept(failure);
            rewriteEnded();
        });
    }

    private void install(Rewrite ended) {
        long[] size = new long[1];
        String temporary = temporaryBase();
        int crc = (int) ended.crc.getValue();
        writer().submit(files -> size[0] = files.install(ended.id, temporary, crc, ended.isRdb), failure -> {
            if (failure != null) {
                log(WARNING, "Could not install the new AOF base file: " + FileErrors.describe(failure));
                rewriteFailed(failure);
                deleteBase();
                return;
            }
            status.currentBytes = size[0];
            status.rewrittenBytes = size[0];
            status.lastRewriteFailed = false;
            status.consecutiveFailures = 0;
            log(INFO, "Background AOF rewrite finished successfully");
            deleteReplaced();
            if (state == State.NEEDS_BASE && !ended.cancelled && appending) {
                turnOn();
            }
            rewriteEnded();
        });
    }

    private void rewriteFailed(IOException failure) {
        status.lastRewriteFailed = true;
        status.consecutiveFailures++;
        if (state == State.NEEDS_BASE) {
            baseFailed(failure);
        }
    }

    /** Refuses writes and schedules a retry. At start-up, a misconfigured directory is fatal but a full disk is not. */
    private void baseFailed(IOException failure) {
        String reason = FileErrors.describe(failure);
        baseError = reason;
        publishError();
        retryAtMillis = now() + Math.min(RETRY_MILLIS_MAX, RETRY_MILLIS << Math.min(6, status.consecutiveFailures));
        if (isStarting()
                && (failure instanceof AccessDeniedException || failure instanceof FileAlreadyExistsException)) {
            endStartUp("Can't open the append-only file " + reason);
        } else {
            log(WARNING, "The AOF cannot be written (" + reason + "). Writes are refused until a rewrite succeeds.");
            endStartUp(null);
        }
    }

    private void rewriteEnded() {
        rewrite = null;
        status.rewriteInProgress = false;
        status.lastRewriteSeconds = (now() - status.rewriteStartMillis) / 1000;
        AofWriter running = writer;
        if (running != null) {
            if (running.fsyncSuspended) {
                running.fsyncSuspended = false;
                running.syncNow();
            }
            if (state == State.OFF) {
                stopWriter(running);
            } else if (state == State.NEEDS_BASE) {
                closeIncrement();
            }
        }
    }

    private void deleteReplaced() {
        AofWriter running = writer;
        if (running != null && !config.getBool("aof-disable-auto-gc")) {
            running.submit(AofFiles::deleteReplaced, logFailure("Could not delete replaced AOF files: "));
        }
    }

    // ------------------------------------------------------------------ periodic work

    /** Must be called about ten times a second, between commands. */
    public void tick() {
        AofWriter running = writer;
        if (running != null && state != State.OFF) {
            status.waitingBytes = running.pendingBytes();
            checkLateness(running);
            updateHistory();
        }
        if (!replication.isReplica() && !persistence.isLoading()) {
            datasetReplaced(); // in case a promotion has interrupted a full sync
        }
        if (rewrite != null || persistence.bgsaveInProgress || persistence.isLoading() || state == State.SUSPENDED) {
            return;
        }
        if (status.rewriteScheduled
                || state == State.NEEDS_BASE && now() >= retryAtMillis
                || state == State.ON && status.writeError == null && rewritePolicy.isDue(now())) {
            rewriteSoon();
        }
    }

    private void checkLateness(AofWriter running) {
        if (running.pendingBytes() == 0 && (state != State.ON || !awaitsFsync())) {
            waitingSinceMillis = 0;
        }
        boolean isLate = waitingSinceMillis != 0 && now() - waitingSinceMillis > LATE_MILLIS;
        if (isLate && !late && state == State.ON) {
            status.delayedSyncs++;
        }
        late = isLate;
        status.progress.setLate(isLate);
    }

    /** The history can change without a write, for example when the first replica connects. */
    private void updateHistory() {
        flushChanges.run();
        history.updateReplicas(config.getBool("aof-recover-tail"), now());
        if (!Objects.equals(history.current(), submittedHistory)) {
            record(NONE, 0, 0);
        }
    }

    // ------------------------------------------------------------------ DEBUG

    /** Runs {@code done} on the event loop once all changes so far are written and fsynced. */
    public void flush(Runnable done) {
        flushChanges.run();
        AofWriter running = writer;
        if (running == null) {
            done.run();
        } else {
            running.syncNow();
            running.submit(files -> {}, ignored -> done.run());
        }
    }

    /** Delays each write by the given time (DEBUG AOF-FLUSH-SLEEP). */
    public void delayWrites(long micros) {
        writer().delayMicros = micros;
    }
}
