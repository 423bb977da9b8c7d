package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.file.FileErrors;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.disk.AppendOnlyState.Phase;
import dev.vedette.store.state.disk.DiskProgress.Policy;
import dev.vedette.store.state.disk.StreamMark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the change stream to the {@link AofWriter}, whose thread it starts and stops, and turns the writer's reports into
 * {@code DiskProgress}. Runs on the event loop.
 */
final class AofAppender implements ChangeStream.Recorder {

    /** The disk counts as late once a change has waited this long. */
    private static final long LATE_MILLIS = 1500;

    /** Bounds the memory for changes that a late or failing disk does not accept. */
    private static final long PENDING_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 8);

    private final ServerConfig config;
    private final AppendOnlyState status;
    private final ChangeStream changes;
    private final HistoryTracker history;
    private final SnapshotEnvironment environment;
    private final System.Logger log;
    private final Runnable flushChanges;
    private final AppendOnlyFile.Latency latency;
    private final Consumer<String> onLost;

    private @Nullable AofWriter writer;
    private @Nullable AofWriter stoppedWriter;
    /** True while the writer has, or is about to have, an open incremental file. */
    private boolean appending;

    private @Nullable AofHistory submittedHistory;
    private long submittedSequence;

    /** Why appends fail at present, or null. */
    private @Nullable String appendError;
    /** Why the AOF has no usable base, or null. */
    private @Nullable String baseError;

    /** Wall-clock time since which a change has waited for the disk, or 0 if none waits. */
    private long waitingSinceMillis;

    private boolean late;

    /** @param onLost receives the reason when changes have been dropped, so that the AOF needs a new base */
    AofAppender(
            ServerConfig config,
            AppendOnlyState status,
            ChangeStream changes,
            HistoryTracker history,
            SnapshotEnvironment environment,
            Runnable flushChanges,
            AppendOnlyFile.Latency latency,
            Consumer<String> onLost) {
        this.config = config;
        this.status = status;
        this.changes = changes;
        this.history = history;
        this.environment = environment;
        this.log = environment.log();
        this.flushChanges = flushChanges;
        this.latency = latency;
        this.onLost = onLost;
    }

    private long now() {
        return environment.wallMillis().getAsLong();
    }

    void applySettings() {
        AofWriter running = writer;
        if (running != null) {
            Policy policy = Policy.valueOf(config.getString("appendfsync").toUpperCase(Locale.ROOT));
            running.policy = policy;
            running.timestamps = config.getBool("aof-timestamp-enabled");
            status.progress.setPolicy(policy);
            running.syncNow();
            if (status.phase() == Phase.ON) {
                deleteReplaced();
            }
        }
    }

    Consumer<@Nullable IOException> logFailure(String prefix) {
        return failure -> {
            if (failure != null) {
                log.log(WARNING, prefix + FileErrors.describe(failure));
            }
        };
    }

    Path directory() {
        return config.getPath("appenddirname");
    }

    /** Returns the writer, and starts it if necessary. */
    AofWriter writer() {
        AofWriter running = writer;
        if (running == null) {
            WriterEvents events = new WriterEvents();
            running = new AofWriter(
                    new AofFiles(new DirectoryDisk(directory()), config.getString("appendfilename"), log),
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

    private void publishError() {
        status.refuseWrites(baseError != null ? baseError : appendError);
    }

    void closeIncrement() {
        appending = false;
        writer().submit(AofFiles::suspend, logFailure("Could not close the AOF: "));
    }

    @Override
    public void record(StreamBytes bytes, long streamBytes) {
        AofWriter running = writer;
        if (running == null || !appending) {
            return;
        }
        submittedHistory = history.current();
        submittedSequence = changes.sequence();
        status.appended(bytes.length());
        if (waitingSinceMillis == 0) {
            waitingSinceMillis = now();
        }
        running.write(new AofWriter.Batch(submittedHistory, StreamMark.endOf(changes), bytes.retain(), streamBytes));
        if ((late || appendError != null) && running.pendingBytes() > PENDING_BYTES_MAX) {
            closeIncrement();
            onLost.accept(appendError != null ? appendError : directory() + ": the disk is too slow");
        }
    }

    /** Handles the reports of one writer, and ignores them once that writer has been replaced. */
    private final class WriterEvents implements AofWriter.Listener {
        @Nullable
        AofWriter source;

        private boolean isOn() {
            return source == writer && status.phase() == Phase.ON;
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
                log.log(WARNING, "Error writing to the AOF file: " + reason);
            } else if (status.phase() == Phase.ON) {
                log.log(WARNING, "AOF write error looks solved, Redis can write again.");
            }
            appendError = reason;
            publishError();
            status.progress.setFailing(reason != null);
        }

        @Override
        public void lost(String reason) {
            if (source == writer) {
                onLost.accept(reason);
            }
        }
    }

    /** Returns whether a written change is still expected to be fsynced soon. */
    private boolean awaitsFsync() {
        AofWriter running = writer();
        return running.policy == Policy.ALWAYS || running.policy == Policy.EVERYSEC && !running.fsyncSuspended;
    }

    void deleteReplaced() {
        AofWriter running = writer;
        if (running != null) {
            running.submit(deletion(), ignored -> {});
        }
    }

    /** Returns a task that deletes the files that rewrites have replaced. It logs a failure instead of throwing it. */
    AofWriter.Task deletion() {
        if (config.getBool("aof-disable-auto-gc")) {
            return files -> {};
        }
        return files -> {
            try {
                files.deleteReplaced();
            } catch (IOException e) {
                logFailure("Could not delete replaced AOF files: ").accept(e);
            }
        };
    }

    private void checkLateness(AofWriter running) {
        if (running.pendingBytes() == 0 && (status.phase() != Phase.ON || !awaitsFsync())) {
            waitingSinceMillis = 0;
        }
        boolean isLate = waitingSinceMillis != 0 && now() - waitingSinceMillis > LATE_MILLIS;
        if (isLate && !late && status.phase() == Phase.ON) {
            status.countDelayedSync();
        }
        late = isLate;
        status.progress.setLate(isLate);
    }

    /** The history can change without a write, for example when the first replica connects. */
    private void updateHistory() {
        flushChanges.run();
        history.updateReplicas(config.getBool("aof-recover-tail"), now());
        if (!Objects.equals(history.current(), submittedHistory)) {
            record(StreamBytes.EMPTY, 0);
        }
    }

    void setBaseError(@Nullable String reason) {
        baseError = reason;
        publishError();
    }

    void startAppending() {
        appending = true;
    }

    boolean isAppending() {
        return appending;
    }

    /** Returns the current history, which the caller must pass to the writer. */
    @Nullable
    AofHistory submitHistory() {
        submittedHistory = history.current();
        return submittedHistory;
    }

    void tick() {
        AofWriter running = writer;
        if (running != null && status.isEnabled()) {
            status.sampleQueue(running.pendingBytes());
            checkLateness(running);
            updateHistory();
        }
    }

    /** Resumes fsyncs, and releases the writer or the file if only the rewrite needed them. */
    void rewriteEnded() {
        AofWriter running = writer;
        if (running != null) {
            if (running.fsyncSuspended) {
                running.fsyncSuspended = false;
                running.syncNow();
            }
            if (status.phase() == Phase.OFF) {
                stopWriter(running);
            } else if (status.phase() == Phase.NEEDS_BASE) {
                closeIncrement();
            }
        }
    }

    /** See {@link AppendOnlyFile#flush}. */
    void flush(Runnable done) {
        AofWriter running = writer;
        if (running == null) {
            done.run();
        } else {
            running.syncNow();
            running.submit(files -> {}, ignored -> done.run());
        }
    }

    /** Closes the files and stops the writer in the background. */
    void close() {
        AofWriter running = writer;
        if (running != null) {
            running.submit(AofFiles::close, logFailure("Could not close the AOF: "));
            stopWriter(running);
        }
    }

    /** Like {@link #close}, but blocks. Returns false if the writer does not stop. */
    boolean finish() {
        AofWriter running = writer;
        if (running == null) {
            return stoppedWriter == null || stoppedWriter.awaitStop();
        }
        log.log(INFO, "Calling fsync() on the AOF file.");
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
        if (failure.get() != null && status.phase() == Phase.ON) {
            log.log(WARNING, "The AOF may be incomplete: " + failure.get());
            status.refuseWrites(failure.get());
            status.progress.markBroken();
        } else {
            status.progress.stop();
        }
        return stopped;
    }
}
