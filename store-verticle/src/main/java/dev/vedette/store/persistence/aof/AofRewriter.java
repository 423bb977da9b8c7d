package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.FileErrors;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.BaseFile;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.disk.AppendOnlyState.Phase;
import dev.vedette.store.state.disk.StreamMark;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Runs AOF rewrites, one at a time: switches to a new incremental file, writes a snapshot as the new base, and installs
 * it. Runs on the event loop.
 */
final class AofRewriter {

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

    private final ServerConfig config;
    private final Dataset dataset;
    private final AppendOnlyState status;
    private final SnapshotEnvironment environment;
    private final Executor betweenCommands;
    private final Runnable flushChanges;
    private final AofAppender appender;
    private final Runnable onBase;
    private final Consumer<IOException> onNoBase;
    private final System.Logger log;

    private @Nullable Rewrite rewrite;
    private long lastRewriteId = AofFiles.NO_REWRITE;

    /**
     * @param onBase runs when an AOF that needed a base has one
     * @param onNoBase receives the failure of a rewrite for an AOF that needs a base
     */
    AofRewriter(
            ServerConfig config,
            Dataset dataset,
            SnapshotEnvironment environment,
            Executor betweenCommands,
            Runnable flushChanges,
            AofAppender appender,
            Runnable onBase,
            Consumer<IOException> onNoBase) {
        this.config = config;
        this.dataset = dataset;
        this.status = dataset.appendOnly;
        this.environment = environment;
        this.betweenCommands = betweenCommands;
        this.flushChanges = flushChanges;
        this.appender = appender;
        this.onBase = onBase;
        this.onNoBase = onNoBase;
        this.log = environment.log();
    }

    /** The start is deferred because a running command may have changed data that is not in the stream yet. */
    void startSoon() {
        if (rewrite == null) {
            Rewrite requested = new Rewrite();
            rewrite = requested;
            status.rewrite.unschedule();
            status.rewrite.started(environment.wallMillis().getAsLong());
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
        status.rewrite.countRun();
        appender.writer().fsyncSuspended = config.getBool("no-appendfsync-on-rewrite");
        if (status.isEnabled()) {
            rotate(starting);
        }
        log.log(INFO, "Background append only file rewriting started by pid " + environment.pid());
        starting.cancelSnapshot = BaseFile.write(
                dataset.keyspace,
                config,
                dataset.persistence,
                environment,
                appender.directory().resolve(temporaryBase()),
                starting.crc,
                failure -> baseWritten(starting, failure));
    }

    /** Directs all further changes to a new incremental file. */
    private void rotate(Rewrite starting) {
        flushChanges.run();
        dataset.changes.forgetSelected();
        starting.id = ++lastRewriteId;
        appender.startAppending();
        byte[] head = mayContinueMasterStream() ? dataset.changes.selectMasterDatabase() : new byte[0];
        appender.writer()
                .rotate(
                        starting.id,
                        head,
                        status.phase() == Phase.NEEDS_BASE,
                        appender.submitHistory(),
                        StreamMark.endOf(dataset.changes),
                        failure -> {
                            if (failure != null && rewrite == starting && !starting.cancelled) {
                                log.log(
                                        WARNING,
                                        "Could not open a new incremental AOF file: " + FileErrors.describe(failure));
                                rewriteFailed(failure);
                                cancel();
                            }
                        });
    }

    /**
     * Returns whether the next change may come from a master, whose stream does not repeat its SELECT. That holds for a replica,
     * also before its link starts, and for a master without writes since its promotion or start, which can still be demoted.
     */
    private boolean mayContinueMasterStream() {
        return config.master() != null || dataset.replication.secondOffset() == dataset.changes.offset() + 1;
    }

    void cancel() {
        Rewrite current = rewrite;
        if (current == null || current.cancelled) {
            return;
        }
        current.cancelled = true;
        Runnable stop = current.started ? current.cancelSnapshot : this::rewriteEnded;
        if (stop != null) {
            log.log(INFO, "Killing running AOF rewrite child: " + environment.pid());
            stop.run();
        }
    }

    private void baseWritten(Rewrite ended, @Nullable Throwable failure) {
        ended.cancelSnapshot = null;
        if (failure instanceof InterruptedException || failure != null && ended.cancelled) {
            log.log(WARNING, "Background AOF rewrite terminated by signal 10");
            rewriteEnded();
        } else if (failure != null) {
            IOException cause = FileErrors.at(
                    appender.directory().resolve(temporaryBase()),
                    failure instanceof IOException io ? io : new IOException(failure));
            log.log(WARNING, "Write error writing append only file on disk: " + FileErrors.describe(cause));
            log.log(WARNING, "Background AOF rewrite terminated with error");
            rewriteFailed(cause);
            rewriteEnded();
        } else if (ended.cancelled) {
            deleteBase();
        } else {
            log.log(INFO, "Background AOF rewrite terminated with success");
            install(ended);
        }
    }

    private void deleteBase() {
        String temporary = temporaryBase();
        appender.writer().submit(files -> files.deleteBase(temporary), failure -> {
            appender.logFailure("Could not delete a temporary AOF base file: ").accept(failure);
            rewriteEnded();
        });
        if (status.phase() == Phase.OFF) {
            appender.rewriteEnded(); // a halted server may never run the callback
        }
    }

    private void install(Rewrite ended) {
        long[] size = new long[1];
        String temporary = temporaryBase();
        int crc = (int) ended.crc.getValue();
        // In one task, so that a backup that waits for the end of the rewrite sees no file disappear.
        AofWriter.Task deletion = appender.deletion();
        AofWriter.Task installation = files -> {
            size[0] = files.install(ended.id, temporary, crc, ended.isRdb);
            deletion.run(files);
        };
        appender.writer().submit(installation, failure -> {
            if (failure != null) {
                log.log(WARNING, "Could not install the new AOF base file: " + FileErrors.describe(failure));
                rewriteFailed(failure);
                deleteBase();
                return;
            }
            status.rewritten(size[0]);
            dataset.persistence.aofRewritten();
            log.log(INFO, "Background AOF rewrite finished successfully");
            if (status.phase() == Phase.NEEDS_BASE && !ended.cancelled && appender.isAppending()) {
                onBase.run();
            }
            rewriteEnded();
        });
    }

    private void rewriteFailed(IOException failure) {
        status.rewriteFailed();
        if (status.phase() == Phase.NEEDS_BASE) {
            onNoBase.accept(failure);
        }
    }

    private void rewriteEnded() {
        rewrite = null;
        status.rewrite.ended(environment.wallMillis().getAsLong());
        appender.rewriteEnded();
    }
}
