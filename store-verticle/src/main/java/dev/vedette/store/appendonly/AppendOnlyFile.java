package dev.vedette.store.appendonly;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.store.appendonly.DiskProgress.Policy;
import dev.vedette.store.change.ChangeStream;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.snapshot.BaseFile;
import dev.vedette.store.snapshot.PersistenceState;
import dev.vedette.store.snapshot.Workplace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every change on the disk, and the files from growing for ever.
 *
 * <pre>
 *   OFF      --appendonly yes, another data set--> WAITING    changes go to an increment that waits for its first base
 *   WAITING  --the base is on the disk--> ON                  the files hold the data up to the last change
 *   ON       --a rewrite--> ON                                a new base takes the place of what led up to it
 *   ON       --changes were lost to the disk--> WAITING       writes are refused until there is a new base
 *   any      --appendonly no--> OFF                           the files stay
 * </pre>
 *
 * <p>Event loop; {@link LogThread} waits for the disk.
 */
public final class AppendOnlyFile implements ChangeStream.Reader, LogThread.Listener {

    private enum State {
        OFF,
        WAITING,
        ON
    }

    /** How a request to rewrite the files ends. */
    public enum Began {
        /** It begins with the next turn of the event loop. */
        STARTED,
        /** It begins when the snapshot under way has ended. */
        SCHEDULED,
        /** One is under way. */
        ALREADY
    }

    /**
     * What there was in the folder when the server started.
     *
     * @param commandBytes how much of the last increment are commands
     * @param baseBytes length of the base
     * @param allBytes length of all files
     */
    public record Found(long commandBytes, long baseBytes, long allBytes) {}

    private static final byte[] NONE = {};
    /** With everysec, writes wait once something has waited so long for the disk. */
    private static final long LATE_MILLIS = 1500;

    private static final long MINUTE_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 1000;

    private final Keyspace keyspace;
    private final ServerConfig config;
    private final PersistenceState persistence;
    private final AppendOnlyState figures;
    private final ChangeStream changes;
    private final ReplicationState replication;
    private final Workplace workplace;
    private final Executor betweenCommands;
    private final Runnable sendChanges;
    private final IntSupplier selectedByMaster;
    private final Latency latency;
    private final Growth growth;
    private final RecordedHistory history;

    private State state = State.OFF;
    private @Nullable LogThread thread;
    private @Nullable Runnable cancelBase;
    private boolean beginning;
    private boolean starting;
    /** Waits for something that comes from elsewhere: another data set, or the files of the start. */
    private boolean leftOff;

    private long retryMillis;
    private Consumer<@Nullable String> whenOn = failure -> {};

    /** Wall-clock milliseconds since when something waits for the disk; 0 when it has everything. */
    private long unsyncedSinceMillis;

    private boolean late;

    private long lastCut = LogFiles.NO_CUT;
    /** At which the base under way was taken. */
    private long cut = LogFiles.NO_CUT;

    private long givenOffset;

    /** Is told what made clients wait. */
    @FunctionalInterface
    public interface Latency {
        /** An event of LATENCY. */
        void add(String event, long millis);
    }

    /**
     * Writes nothing yet.
     *
     * @param betweenCommands runs a task on the event loop when no command or script is in the midst of its work
     * @param sendChanges gives the changes so far to the readers of the stream, this one included
     * @param selectedByMaster the database that the master's stream has selected
     */
    public AppendOnlyFile(
            Keyspace keyspace,
            ServerConfig config,
            PersistenceState persistence,
            AppendOnlyState figures,
            ChangeStream changes,
            ReplicationState replication,
            Workplace workplace,
            Executor betweenCommands,
            Runnable sendChanges,
            IntSupplier selectedByMaster,
            Latency latency) {
        this.keyspace = keyspace;
        this.config = config;
        this.persistence = persistence;
        this.figures = figures;
        this.changes = changes;
        this.replication = replication;
        this.workplace = workplace;
        this.betweenCommands = betweenCommands;
        this.sendChanges = sendChanges;
        this.selectedByMaster = selectedByMaster;
        this.latency = latency;
        this.history = new RecordedHistory(replication);
        this.growth = new Growth(figures, config, workplace.log());
    }

    /** Obeys CONFIG SET from now on, and clients that wait. */
    public void followSettings() {
        figures.progress.hastenBy(this::writeEarly);
        config.onChange(
                changed -> {
                    if (changed.getBool("appendonly") != figures.enabled) {
                        turn(changed.getBool("appendonly"));
                    }
                    return null;
                },
                "appendonly");
        config.onChange(
                changed -> {
                    readSettings();
                    return null;
                },
                "appendfsync",
                "no-appendfsync-on-rewrite",
                "aof-timestamp-enabled",
                "aof-disable-auto-gc");
    }

    private void readSettings() {
        LogThread writing = thread;
        if (writing != null) {
            Policy policy = Policy.valueOf(config.getString("appendfsync").toUpperCase(Locale.ROOT));
            writing.policy = policy;
            writing.stamped = config.getBool("aof-timestamp-enabled");
            figures.progress.setPolicy(policy);
            writing.syncNow();
            collect();
        }
    }

    private void log(System.Logger.Level level, String text) {
        workplace.log().log(level, text);
    }

    private long now() {
        return workplace.wallMillis().getAsLong();
    }

    private Path folder() {
        return config.getPath("appenddirname");
    }

    private LogThread thread() {
        LogThread running = thread;
        if (running == null) {
            running = new LogThread(
                    new LogFiles(new FolderDisk(folder()), config.getString("appendfilename"), workplace.log()),
                    workplace.loop(),
                    workplace.workers(),
                    this,
                    System::nanoTime);
            thread = running;
            workplace.workers().execute(running);
            readSettings();
        }
        return running;
    }

    // ------------------------------------------------------------------ on and off

    /**
     * The data was loaded from the files: goes on behind it.
     *
     * @param opened told why that cannot be, or null
     */
    public void goOn(Found found, Consumer<@Nullable String> opened) {
        begin();
        leftOff = true;
        long offset = changes.offset();
        String replid = history.replid();
        thread().goOn(found.commandBytes(), replid, offset, failure -> {
            if (failure != null) {
                opened.accept("Can't open the append-only file: " + ConfigRewriter.reason(failure));
                return;
            }
            figures.currentBytes = found.allBytes();
            figures.rewrittenBytes = found.baseBytes();
            isOn();
            opened.accept(null);
        });
    }

    /**
     * There is no append-only file yet: makes one of the data that there is.
     *
     * @param dump a dump that holds the same and can serve as base, or null
     * @param opened told why that cannot be, or null
     */
    public void first(@Nullable Path dump, Consumer<@Nullable String> opened) {
        begin();
        starting = true;
        whenOn = failure -> {
            starting = false;
            opened.accept(failure);
        };
        if (dump == null) {
            beginRewrite();
            return;
        }
        figures.rewriteInProgress = true;
        beginIncrement();
        String temporary = temporaryBase();
        thread().then(files -> files.take(dump, temporary), failure -> {
            if (failure == null) {
                install(temporary, true);
            } else {
                baseEnded(failure, temporary, true);
            }
        });
    }

    /** Whether the server has just started and makes its first file. */
    public boolean isStarting() {
        return starting;
    }

    private void begin() {
        figures.enabled = true;
        state = State.WAITING;
        history.forget();
        if (!changes.isOpen()) {
            changes.open(changes.offset());
        }
        givenOffset = changes.offset();
    }

    private void isOn() {
        state = State.ON;
        leftOff = false;
        figures.writeError = null;
        figures.progress.begin();
        thread().syncNow();
        Consumer<@Nullable String> waiting = whenOn;
        whenOn = failure -> {};
        waiting.accept(null);
    }

    private void turn(boolean on) {
        if (on) {
            sendChanges.run();
            begin();
            figures.rewriteScheduled = true;
            if (persistence.bgsaveInProgress) {
                log(
                        WARNING,
                        "AOF was enabled but there is already another background operation. An AOF background was"
                                + " scheduled to start when possible.");
            } else if (figures.inTransaction) {
                log(
                        WARNING,
                        "AOF was enabled during a transaction. An AOF background was scheduled to start when possible.");
            } else {
                rewriteSoon();
            }
            return;
        }
        sendChanges.run();
        giveUpBase();
        figures.enabled = false;
        figures.rewriteScheduled = false;
        figures.writeError = null;
        state = State.OFF;
        figures.progress.end();
        LogThread writing = thread;
        if (writing != null) {
            writing.then(LogFiles::end, this::logFailure);
            writing.end();
            thread = null;
        }
        if (!replication.streamKept) {
            changes.close();
        }
    }

    private void logFailure(@Nullable IOException failure) {
        if (failure != null) {
            log(WARNING, "Fail to fsync the AOF file: " + ConfigRewriter.reason(failure));
        }
    }

    /** Another data set is about to take the place of this one: what is on the disk stays as it is, a state that there was. */
    public void leave() {
        if (state != State.OFF) {
            sendChanges.run();
            giveUpBase();
            state = State.WAITING;
            leftOff = true;
            figures.progress.end();
            thread().then(LogFiles::leave, this::logFailure);
        }
    }

    /** Another data set is in force. */
    public void replaced() {
        if (state != State.OFF) {
            leftOff = false;
            rewriteSoon();
        }
    }

    /**
     * Has everything on the disk before it returns: the process is about to end.
     *
     * @return false when there is no complete file yet
     */
    public boolean finish() {
        LogThread writing = thread;
        if (writing == null) {
            return true;
        }
        sendChanges.run();
        giveUpBase();
        if (state == State.WAITING && !leftOff) {
            log(WARNING, "Writing initial AOF, can't exit");
            return false;
        }
        log(INFO, "Calling fsync() on the AOF file.");
        CountDownLatch done = new CountDownLatch(1);
        IOException[] failure = new IOException[1];
        writing.then(
                files -> {
                    try {
                        files.end();
                    } catch (IOException e) {
                        failure[0] = e;
                    } finally {
                        done.countDown();
                    }
                },
                told -> {});
        writing.end();
        thread = null;
        try {
            done.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        logFailure(failure[0]); // what the system does not have by now was never acknowledged
        figures.progress.end();
        return true;
    }

    // ------------------------------------------------------------------ changes

    @Override
    public void batch(long startOffset, byte[] bytes, int length) {
        LogThread writing = thread;
        if (writing == null || state == State.OFF) {
            return;
        }
        if (history.updateReplid()) {
            // Before the first write of a new history: under the old name a partial resync would mix the two.
            recordHistory(writing, startOffset);
        }
        givenOffset = startOffset + length;
        figures.currentBytes += length;
        if (unsyncedSinceMillis == 0) {
            unsyncedSinceMillis = now();
        }
        if (writing.write(givenOffset, bytes, length) && state == State.ON) {
            figures.progress.wrote(givenOffset);
        }
    }

    /** Some clients wait: the file gets the changes so far, if it takes them at once. */
    private boolean writeEarly() {
        LogThread writing = thread;
        boolean early = writing != null && writing.writesAtOnce();
        if (early) {
            sendChanges.run();
        }
        return early;
    }

    @Override
    public void written(long offset) {
        if (state == State.ON) {
            figures.progress.written(offset);
        }
    }

    @Override
    public void synced(long offset, long beganMillis, long tookMillis) {
        unsyncedSinceMillis = offset >= givenOffset ? 0 : beganMillis;
        if (config.getString("appendfsync").equals("always")) {
            latency.add("aof-fsync-always", tookMillis);
        }
        if (state == State.ON) {
            figures.progress.synced(offset);
        }
    }

    @Override
    public void failing(@Nullable String reason) {
        if (reason == null) {
            log(WARNING, "AOF write error looks solved, Redis can write again.");
        } else {
            log(WARNING, "Error writing to the AOF file: " + reason);
        }
        figures.writeError = reason;
        figures.progress.setFailing(reason != null);
    }

    @Override
    public void lost(String reason) {
        if (state == State.ON) {
            log(
                    WARNING,
                    "The append-only file needs a new base: " + reason + ". Writes are refused until it is there.");
            figures.writeError = reason;
            figures.progress.breakOff();
            state = State.WAITING;
            retryMillis = 0;
            if (cancelBase != null) {
                giveUpBase(); // it was taken before
            }
        }
    }

    // ------------------------------------------------------------------ bases

    /** BGREWRITEAOF. */
    public Began rewrite() {
        figures.consecutiveFailures = 0;
        if (isRewriting()) {
            return Began.ALREADY;
        }
        if (persistence.bgsaveInProgress || figures.inTransaction) {
            figures.rewriteScheduled = true;
            return Began.SCHEDULED;
        }
        rewriteSoon();
        return Began.STARTED;
    }

    private boolean isRewriting() {
        return beginning || figures.rewriteInProgress;
    }

    /** A command in the midst of its work has changed data of which the stream does not tell yet. */
    private void rewriteSoon() {
        if (!isRewriting()) {
            beginning = true;
            figures.rewriteScheduled = false;
            figures.rewriteInProgress = true;
            figures.rewriteStartMillis = now();
            betweenCommands.execute(() -> {
                if (beginning) {
                    beginRewrite();
                }
            });
        }
    }

    private String temporaryBase() {
        return "temp-rewriteaof-bg-" + workplace.pid() + ".aof";
    }

    private void beginRewrite() {
        beginning = false;
        figures.rewriteScheduled = false;
        figures.rewriteInProgress = true;
        figures.rewriteStartMillis = now();
        figures.rewrites++;
        thread().resting = config.getBool("no-appendfsync-on-rewrite");
        cut = LogFiles.NO_CUT;
        if (state != State.OFF) {
            beginIncrement();
        }
        String temporary = temporaryBase();
        boolean isRdb = config.getBool("aof-use-rdb-preamble");
        log(INFO, "Background append only file rewriting started by pid " + workplace.pid());
        cancelBase = BaseFile.write(
                keyspace,
                config,
                persistence,
                workplace,
                folder().resolve(temporary),
                failure -> baseEnded(failure, temporary, isRdb));
    }

    /** What changes from here on is for the next increment. */
    private void beginIncrement() {
        sendChanges.run();
        changes.forgetSelected();
        givenOffset = changes.offset();
        String replid = history.replid();
        cut = ++lastCut;
        thread().next(
                        cut,
                        replication.isReplica() ? select(selectedByMaster.getAsInt()) : NONE,
                        state == State.WAITING,
                        replid,
                        changes.offset(),
                        failure -> {
                            if (failure != null) {
                                log(
                                        WARNING,
                                        "Can't open the append-only file for the next changes: "
                                                + ConfigRewriter.reason(failure));
                                giveUpBase();
                            }
                        });
    }

    private static byte[] select(int database) {
        String number = Integer.toString(database);
        return ("*2\r\n$6\r\nselect\r\n$" + number.length() + "\r\n" + number + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private void giveUpBase() {
        beginning = false;
        Runnable cancel = cancelBase;
        if (cancel != null) {
            cancelBase = null;
            log(INFO, "Killing running AOF rewrite child: " + workplace.pid());
            cancel.run();
        } else if (figures.rewriteInProgress) {
            figures.rewriteInProgress = false;
        }
    }

    private void baseEnded(@Nullable Throwable failure, String temporary, boolean isRdb) {
        if (failure == null && cancelBase != null) {
            cancelBase = null;
            log(INFO, "Background AOF rewrite terminated with success");
            install(temporary, isRdb);
            return;
        }
        cancelBase = null;
        if (failure instanceof InterruptedException) {
            log(WARNING, "Background AOF rewrite terminated by signal 10");
        } else if (failure != null) {
            String reason = failure instanceof IOException io ? ConfigRewriter.reason(io) : String.valueOf(failure);
            log(WARNING, "Write error writing append only file on disk: " + reason);
            log(WARNING, "Background AOF rewrite terminated with error");
            failed();
        }
        rewriteEnded();
    }

    private void install(String temporary, boolean isRdb) {
        long[] size = new long[1];
        long taken = cut;
        thread().then(files -> size[0] = files.install(taken, temporary, isRdb), failure -> {
            if (failure == null) {
                figures.currentBytes = size[0];
                figures.rewrittenBytes = size[0];
                figures.lastRewriteFailed = false;
                figures.consecutiveFailures = 0;
                log(INFO, "Background AOF rewrite finished successfully");
                collect();
                if (state == State.WAITING) {
                    isOn();
                }
            } else {
                log(
                        WARNING,
                        "Error trying to put the new AOF base file in its place: " + ConfigRewriter.reason(failure));
                failed();
            }
            rewriteEnded();
        });
    }

    private void failed() {
        figures.lastRewriteFailed = true;
        figures.consecutiveFailures++;
        Consumer<@Nullable String> waiting = whenOn;
        whenOn = reason -> {};
        waiting.accept("the append-only file cannot be written");
    }

    private void rewriteEnded() {
        figures.rewriteInProgress = false;
        figures.lastRewriteSeconds = (now() - figures.rewriteStartMillis) / 1000;
        LogThread writing = thread;
        if (writing != null) {
            writing.resting = false;
            if (state == State.OFF) {
                writing.end();
                thread = null;
            } else if (state == State.WAITING && !leftOff) {
                writing.then(LogFiles::leave, this::logFailure);
                retryMillis = now() + Math.min(MINUTE_MILLIS, RETRY_MILLIS << Math.min(6, figures.consecutiveFailures));
            }
        }
    }

    private void collect() {
        LogThread writing = thread;
        if (writing != null && !config.getBool("aof-disable-auto-gc")) {
            writing.then(LogFiles::collect, this::logFailure);
        }
    }

    // ------------------------------------------------------------------ by itself

    /** To be called about ten times a second, between commands. */
    public void tick() {
        LogThread writing = thread;
        if (writing != null && state != State.OFF) {
            figures.waitingBytes = writing.waitingBytes();
            lookAtDisk();
            lookAtHistory(writing);
        }
        if (isRewriting() || persistence.bgsaveInProgress || persistence.isLoading()) {
            return;
        }
        if (figures.rewriteScheduled || state == State.WAITING && !leftOff && now() >= retryMillis) {
            rewriteSoon();
        } else if (state == State.ON && figures.writeError == null && growth.asksForRewrite(now())) {
            rewriteSoon();
        }
    }

    private void lookAtDisk() {
        boolean isLate = unsyncedSinceMillis != 0
                && now() - unsyncedSinceMillis > LATE_MILLIS
                && !config.getString("appendfsync").equals("no")
                && !(isRewriting() && config.getBool("no-appendfsync-on-rewrite"));
        if (isLate && !late) {
            figures.delayedSyncs++;
        }
        late = isLate;
        figures.progress.setLate(isLate);
    }

    /** The history and the replicas also change while nothing is written. */
    private void lookAtHistory(LogThread writing) {
        sendChanges.run();
        boolean otherHistory = history.updateReplid();
        if (history.updateReplicas(now()) || otherHistory) {
            recordHistory(writing, changes.offset());
        }
    }

    private void recordHistory(LogThread writing, long offset) {
        writing.place(history.replid(), offset, history.replicas(), this::logFailure);
    }

    // ------------------------------------------------------------------ for tests and DEBUG

    /** Has all changes so far written and on the disk, then tells. */
    public void flush(Runnable done) {
        sendChanges.run();
        LogThread writing = thread;
        if (writing == null) {
            done.run();
        } else {
            writing.syncNow();
            writing.then(files -> {}, nothing -> done.run());
        }
    }

    /** DEBUG AOF-FLUSH-SLEEP: so many microseconds pass before each write. */
    public void delayWrites(long micros) {
        thread().delayMicros = micros;
    }
}
