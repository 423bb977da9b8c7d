package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.file.FileErrors;
import dev.vedette.file.FlushCopy;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.disk.AppendOnlyState.Phase;
import dev.vedette.store.state.disk.StreamMark;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The AOF's state machine. {@link AofAppender} writes the changes, and {@link AofRewriter} the base files.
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

    private static final long PRUNE_MILLIS = 5000;
    private static final long RETRY_MILLIS = 1000;
    private static final long RETRY_MILLIS_MAX = 16_000;

    private final ServerConfig config;
    private final Dataset dataset;
    private final AppendOnlyState status;
    private final SnapshotEnvironment environment;
    private final Runnable flushChanges;
    private final AofRewritePolicy rewritePolicy;
    private final AofAppender appender;
    private final AofRewriter rewriter;
    private final System.Logger log;

    private long retryAtMillis;
    private boolean abandoned;

    /** When to check the copies from before flushes, or the maximum if there are none. */
    private long pruneAtMillis;

    /** Receives the outcome of start-up; null afterwards. */
    private @Nullable Consumer<@Nullable String> onStarted;
    /** True while a restart would load the current dataset even without a new base. */
    private boolean unchangedSinceStart;

    /**
     * @param betweenCommands runs a task on the event loop while no command or script is executing
     * @param flushChanges passes all pending changes to the stream's readers, including this one
     */
    public AppendOnlyFile(
            ServerConfig config,
            Dataset dataset,
            SnapshotEnvironment environment,
            Executor betweenCommands,
            Runnable flushChanges,
            Latency latency) {
        this.config = config;
        this.dataset = dataset;
        this.status = dataset.appendOnly;
        this.environment = environment;
        this.flushChanges = flushChanges;
        this.log = environment.log();
        this.appender = new AofAppender(
                config,
                status,
                dataset.changes,
                new HistoryTracker(dataset.replication, dataset.changes),
                environment,
                flushChanges,
                latency,
                this::changesLost);
        this.rewriter = new AofRewriter(
                config, dataset, environment, betweenCommands, flushChanges, appender, this::turnOn, this::baseFailed);
        this.rewritePolicy = new AofRewritePolicy(status, config, environment.log());
    }

    /** Subscribes to CONFIG SET. */
    public void followSettings() {
        config.afterChange(() -> setEnabled(config.getBool("appendonly")), "appendonly");
        config.afterChange(
                appender::applySettings,
                "appendfsync",
                "no-appendfsync-on-rewrite",
                "aof-timestamp-enabled",
                "aof-disable-auto-gc");
    }

    @Override
    public void record(StreamBytes bytes, long streamBytes) {
        appender.record(bytes, streamBytes);
    }

    private long now() {
        return environment.wallMillis().getAsLong();
    }

    // ------------------------------------------------------------------ start-up and shutdown

    /**
     * Continues the AOF that the dataset was loaded from.
     *
     * @param verbatimBytes how many bytes at the end of the last file are known to equal the replication stream
     * @param started receives null when the server may serve, or the reason why it must exit
     */
    public void resume(StoredFiles loaded, long verbatimBytes, Consumer<@Nullable String> started) {
        if (!beginStartUp(Phase.SUSPENDED, started)) {
            return;
        }
        appender.writer()
                .resume(
                        loaded.checksums(),
                        appender.submitHistory(),
                        StreamMark.endOf(dataset.changes),
                        verbatimBytes,
                        failure -> {
                            if (status.phase() != Phase.SUSPENDED) {
                                endStartUp(null); // CONFIG SET appendonly is allowed during the load
                            } else if (failure == null) {
                                status.opened(loaded.baseBytes(), loaded.allBytes());
                                if (loaded.needsRewrite()) {
                                    status.rewrite.schedule();
                                }
                                appender.startAppending();
                                appender.deleteReplaced();
                                turnOn();
                            } else {
                                status.enter(Phase.NEEDS_BASE);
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
        if (beginStartUp(Phase.NEEDS_BASE, started)) {
            rewriter.cancel();
            rewriter.startSoon();
        }
    }

    private boolean beginStartUp(Phase first, Consumer<@Nullable String> started) {
        if (abandoned) {
            started.accept("The server was stopped while loading");
            return false;
        }
        enable(first);
        onStarted = started;
        unchangedSinceStart = true;
        return true;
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

    private void enable(Phase first) {
        status.enter(first);
        if (!dataset.changes.isOpen()) {
            dataset.changes.open(dataset.changes.offset());
        }
    }

    private void turnOn() {
        status.enter(Phase.ON);
        appender.setBaseError(null);
        status.progress.start();
        appender.writer().syncNow();
        endStartUp(null);
    }

    /** Turns the AOF off and ends its writer, because the server stops without a shutdown. Does not block. */
    public void abandon() {
        abandoned = true;
        setEnabled(false);
        status.rewrite.unschedule(); // BGREWRITEAOF also works while the AOF is off
        rewriter.cancel();
        appender.rewriteEnded();
    }

    private void setEnabled(boolean enabled) {
        if (enabled == status.isEnabled()) {
            return;
        }
        flushChanges.run();
        rewriter.cancel();
        if (!enabled) {
            disable();
            return;
        }
        enable(Phase.NEEDS_BASE);
        status.rewrite.schedule();
        if (dataset.persistence.bgsave.isRunning()) {
            log.log(
                    WARNING,
                    "AOF was enabled but there is already another background operation. An AOF background was"
                            + " scheduled to start when possible.");
        } else if (status.defersRewrites()) {
            log.log(
                    WARNING,
                    "AOF was enabled during a transaction. An AOF background was scheduled to start when possible.");
        } else if (!dataset.persistence.isLoading()) {
            rewriter.startSoon();
        }
    }

    private void disable() {
        status.enter(Phase.OFF);
        unchangedSinceStart = false;
        status.rewrite.unschedule();
        status.progress.stop();
        appender.close();
        appender.setBaseError(null);
        if (!dataset.replication.isStreamKept()) {
            dataset.changes.close();
        }
        endStartUp(null);
    }

    /** Stops writing because a full sync is about to replace the dataset. The files keep the old dataset. */
    public void suspend() {
        if (status.isEnabled()) {
            flushChanges.run();
            rewriter.cancel();
            status.enter(Phase.SUSPENDED);
            status.progress.stop();
            appender.closeIncrement();
        }
    }

    /** Starts a new base, because a full sync has replaced the dataset or was abandoned. */
    public void datasetReplaced() {
        if (status.phase() == Phase.SUSPENDED && !isStarting()) {
            status.enter(Phase.NEEDS_BASE);
            unchangedSinceStart = false;
            retryAtMillis = 0;
            status.rewrite.schedule(); // stays set while a cancelled rewrite is still ending
            rewriter.startSoon();
        }
    }

    /**
     * Fsyncs and closes the AOF before the process exits. Blocks.
     *
     * @return false if the AOF has no base yet, so that exiting would lose data
     */
    public boolean finish() {
        flushChanges.run();
        rewriter.cancel();
        if (status.phase() == Phase.NEEDS_BASE && !(unchangedSinceStart && dataset.persistence.dirty() == 0)) {
            log.log(WARNING, "Writing initial AOF, can't exit");
            return false;
        }
        return appender.finish();
    }

    private void changesLost(String reason) {
        if (status.phase() == Phase.ON) {
            log.log(WARNING, "The AOF is incomplete (" + reason + "). Writes are refused until a rewrite succeeds.");
            appender.setBaseError(reason);
            status.enter(Phase.NEEDS_BASE);
            unchangedSinceStart = false;
            retryAtMillis = 0;
            status.progress.markBroken();
            rewriter.cancel();
        }
    }

    // ------------------------------------------------------------------ rewrites

    /** Handles BGREWRITEAOF. */
    public Began rewrite() {
        status.forgetFailures();
        if (status.rewrite.isRunning()) {
            return Began.ALREADY;
        }
        if (dataset.persistence.bgsave.isRunning() || status.defersRewrites() || status.phase() == Phase.SUSPENDED) {
            status.rewrite.schedule();
            return Began.SCHEDULED;
        }
        rewriter.startSoon();
        return Began.STARTED;
    }

    /** Refuses writes and schedules a retry. At start-up, a misconfigured directory is fatal but a full disk is not. */
    private void baseFailed(IOException failure) {
        String reason = FileErrors.describe(failure);
        appender.setBaseError(reason);
        retryAtMillis = now() + Math.min(RETRY_MILLIS_MAX, RETRY_MILLIS << Math.min(6, status.consecutiveFailures()));
        if (isStarting()
                && (failure instanceof AccessDeniedException || failure instanceof FileAlreadyExistsException)) {
            endStartUp("Can't open the append-only file " + reason);
        } else {
            log.log(
                    WARNING,
                    "The AOF cannot be written (" + reason + "). Writes are refused until a rewrite succeeds.");
            endStartUp(null);
        }
    }

    // ------------------------------------------------------------------ flushes

    /** Call before a command deletes this many keys at once. */
    public void beforeFlush(long keys) {
        if (keys == 0
                || status.phase() != Phase.ON
                || dataset.persistence.isLoading()
                || config.getInt("flush-undo-seconds") == 0) {
            return;
        }
        flushChanges.run();
        FlushCopy copy = FlushCopy.in(config.directory(), Instant.ofEpochMilli(now()), keys);
        Path directory = appender.directory();
        appender.writer().submit(files -> files.keepBeforeFlush(copy, directory), failure -> {
            pruneAtMillis = 0;
            log.log(
                    WARNING,
                    failure == null
                            ? "A flush has deleted " + keys + " keys. To undo it, see 'vedette restore --list "
                                    + config.directory() + "'."
                            : "Cannot keep the data from before a flush: " + FileErrors.describe(failure));
        });
    }

    private void pruneFlushCopies() {
        if (now() < pruneAtMillis || dataset.persistence.isLoading()) {
            return;
        }
        pruneAtMillis = Long.MAX_VALUE;
        Path directory = config.directory();
        int seconds = config.getInt("flush-undo-seconds");
        Instant oldest = Instant.ofEpochMilli(now()).minusSeconds(seconds);
        if (seconds > 0 || config.runsInNode()) {
            environment.workers().execute(() -> {
                try {
                    if (FlushCopies.prune(directory, oldest, directory.toFile().getUsableSpace(), log)) {
                        environment.loop().execute(() -> pruneAtMillis = Math.min(pruneAtMillis, now() + PRUNE_MILLIS));
                    }
                } catch (IOException failure) {
                    log.log(WARNING, "Cannot delete the data from before a flush: " + FileErrors.describe(failure));
                }
            });
        }
    }

    // ------------------------------------------------------------------ periodic work

    /** Must be called about ten times a second, between commands. */
    public void tick() {
        appender.tick();
        pruneFlushCopies();
        if (!dataset.replication.isReplica() && !dataset.persistence.isLoading()) {
            datasetReplaced(); // in case a promotion has interrupted a full sync
        }
        if (status.rewrite.isRunning()
                || dataset.persistence.bgsave.isRunning()
                || dataset.persistence.isLoading()
                || status.phase() == Phase.SUSPENDED) {
            return;
        }
        if (status.rewrite.isScheduled()
                || status.phase() == Phase.NEEDS_BASE && now() >= retryAtMillis
                || status.phase() == Phase.ON && status.writeError() == null && rewritePolicy.isDue(now())) {
            rewriter.startSoon();
        }
    }

    // ------------------------------------------------------------------ DEBUG

    /** Runs {@code done} on the event loop once all changes so far are written and fsynced. */
    public void flush(Runnable done) {
        flushChanges.run();
        appender.flush(done);
    }

    /** Delays each write by the given time (DEBUG AOF-FLUSH-SLEEP). */
    public void delayWrites(long micros) {
        appender.writer().delayMicros = micros;
    }
}
