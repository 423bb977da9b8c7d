package dev.vedette.store.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.platform.heap.HeapGrowth;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Tracking;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.session.BackgroundRead;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handlers of admitted commands, including those nested in EXEC and in scripts.
 *
 * <p>An exception from a handler is a bug. It is logged with the command and client, and only that client is
 * disconnected.
 */
@ApiStatus.Internal
public final class CommandRunner {

    /** A command that takes longer than this may have allocated a lot, so it triggers a memory check. */
    private static final long LONG_NANOS = 100_000;

    private static final long LONG_RUN_NANOS = 1_000_000;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryState memory;
    private final CommandTable<Command> commands;
    private final AccessControl accessControl;
    private final CommandChecks checks;
    private final CommandRecorder recorder;
    private final Function<Session, Call> newCall;

    /** One reusable call per nesting depth. */
    private final List<Call> calls = new ArrayList<>();

    private int depth;
    /** The call depth of the outer command that {@link #runNested} has suspended, or 0. */
    private int suspendedDepth;
    /** The number of error replies that nested commands have already counted. */
    private long errorsCounted;

    private boolean inRun;
    private long lastEndNanos;
    private long runNanos;

    CommandRunner(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryState memory,
            CommandTable<Command> commands,
            AccessControl accessControl,
            CommandChecks checks,
            CommandRecorder recorder,
            Function<Session, Call> newCall) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memory = memory;
        this.commands = commands;
        this.accessControl = accessControl;
        this.checks = checks;
        this.recorder = recorder;
        this.newCall = newCall;
    }

    /** Returns whether a handler is running and has not been suspended by {@link #runNested}. */
    boolean isRunning() {
        return depth > suspendedDepth;
    }

    /** Returns whether the innermost running handler is that of this client's command. */
    boolean isRunningFor(Session session) {
        return isRunning() && calls.get(depth - 1).session() == session;
    }

    /**
     * Starts a run of pipelined commands from one client. Until {@link #endRun}, each command's end time doubles as the
     * next one's start time, which saves clock reads.
     */
    public void beginRun() {
        inRun = true;
        runNanos = 0;
        lastEndNanos = 0;
    }

    /** See {@link #beginRun}. */
    public void endRun() {
        inRun = false;
        lastEndNanos = 0;
    }

    /** Returns whether the earlier commands of this run have taken long. */
    boolean isRunLong() {
        return inRun && runNanos > LONG_RUN_NANOS;
    }

    /** Returns the start time for the next command. Within a run, this is the previous command's end time. */
    private long startNanos() {
        long known = lastEndNanos;
        lastEndNanos = 0;
        return known == 0 ? System.nanoTime() : known;
    }

    /** Runs a queued command for EXEC. Only the checks of the ACL and the heap are repeated; EXEC has passed the others. */
    public void executeQueued(Session session, Args args) {
        Command command = commands.resolve(args);
        if (command == null || command.handler() == null) {
            String error = Errors.unknownCommand(args);
            recorder.replyError(session, error);
            errorsCounted++;
            return;
        }
        String refusal =
                session.kind() == Session.Kind.MASTER ? null : accessControl.refusal(session, command, args, true);
        if (refusal == null) {
            refusal = checks.heapRefusal(session, command.flagBits(), false);
        }
        if (refusal != null) {
            recorder.replyError(session, refusal);
            command.stats.rejected();
            errorsCounted++;
            session.connection().checkReply(args);
            return;
        }
        long before = session.replies().position();
        execute(session, command, args, null, 0, 0, true);
        if (session.replies().position() == before) {
            session.replies().omitElement();
        }
        session.connection().checkReply(args);
    }

    /** Runs a command for a script, which has already checked it. {@code session} is the script's internal session. */
    public void executeForScript(Session session, Command command, Args args) {
        long counted = errorsCounted;
        execute(session, command, args, null, 0, 0, true);
        // Any errors went to the script's session, not to the calling client.
        errorsCounted = counted;
    }

    /**
     * Suspends the current command's dispatcher state and runs a task that may serve other clients, then restores the
     * state.
     */
    public void runNested(Runnable task) {
        int outerDepth = suspendedDepth;
        long outerErrors = errorsCounted;
        boolean outerInRun = inRun;
        boolean outerMemory = checks.isOutOfMemory();
        Tracking.Unfinished outerTracking = clients.tracking.suspend();
        suspendedDepth = depth;
        try {
            task.run();
        } finally {
            suspendedDepth = outerDepth;
            errorsCounted = outerErrors;
            inRun = outerInRun;
            lastEndNanos = 0;
            checks.setOutOfMemory(outerMemory);
            clients.tracking.resume(outerTracking);
        }
    }

    void execute(
            Session session,
            Command command,
            Args args,
            byte @Nullable [] encoded,
            int from,
            int length,
            boolean inTransaction) {
        Command.Handler handler = command.handler();
        if (handler == null) {
            throw new IllegalStateException("command has no handler: " + command);
        }
        Call call = depth < calls.size() ? calls.get(depth) : null;
        if (call == null) {
            call = newCall.apply(session);
            calls.add(call);
        }
        depth++;
        call.begin(session, args, command, inTransaction);
        call.propagation().setEncoded(encoded, from, length);
        setExpiryMode(session, command);
        recorder.starting(session, command, args);
        long before = session.replies().position();
        long errors = session.replies().errors() - errorsCounted;
        if (depth == suspendedDepth + 1) {
            session.replies().beginReply();
            clients.tracking.begin(session);
        }
        // As in Redis, commands replayed from the AOF are excluded from statistics.
        boolean replayed = session.kind() == Session.Kind.MASTER && dataset.persistence.load.isBlocking();
        long start = replayed ? 0 : startNanos();
        try {
            handler.run(call);
            call.finish();
            if (depth == suspendedDepth + 1) {
                session.replies().checkReply();
            }
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError bug) {
            crashed(session, command, bug, before);
        } finally {
            depth--;
        }
        if (session.tracking() != null
                && command.has(CommandFlag.READONLY)
                && !command.categories().contains(AclCategory.SCRIPTING)) {
            trackKeys(session, command, args);
        }
        if (depth == suspendedDepth) {
            endReply(session, command);
        }
        if (replayed) {
            return;
        }
        long end = System.nanoTime();
        long nanos = end - start;
        runNanos += nanos;
        if (nanos > LONG_NANOS) {
            memory.headroom.measureBeforeNextCommand();
            HeapGrowth.LARGE_ARRAYS.collectIfDue();
        }
        lastEndNanos = inRun && depth == suspendedDepth ? end : 0;

        // A command that runs nested commands counts only its own errors.
        if (session.replies().errors() - errorsCounted != errors) {
            recorder.failed(session, command);
            errorsCounted = session.replies().errors() - errors;
        }
        if (session.progress() instanceof BackgroundRead && session.isPostponed()) {
            return; // The next run counts.
        }
        recorder.ran(session, command, args, nanos);
        if (depth == suspendedDepth) {
            recorder.answered(session, command, args, nanos, encoded == null ? args.encodedLength() : length);
        } else if (session.caller() == null) {
            recorder.answeredInTransaction(
                    command, args, nanos, Math.max(0, session.replies().position() - before));
        }
    }

    /** Retries a blocked command on a ready key. Returns true if it has replied. */
    boolean retry(Session session, Command command, Args args, BlockedClients.Attempt attempt, byte[] key) {
        Call call = newCall.apply(session);
        call.begin(session, args, command, false);
        call.propagation().suppress();
        setExpiryMode(session, command);
        long before = session.replies().position();
        boolean served;
        session.replies().beginReply();
        clients.tracking.begin(session);
        try {
            served = attempt.serve(call, key);
            call.finish();
            session.replies().checkReply();
        } catch (RuntimeException bug) {
            crashed(session, command, bug, before);
            served = true;
        }
        endReply(session, command);
        return served;
    }

    /** Writes the reply of a command whose handler has returned. */
    void writeLateReply(Session session, Command command, Runnable reply) {
        long before = session.replies().position();
        session.replies().beginReply();
        try {
            reply.run();
            session.replies().checkReply();
        } catch (RuntimeException | OutOfMemoryError bug) {
            crashed(session, command, bug, before);
        }
        session.replies().endReply();
    }

    /** Records the client as a reader of the command's keys, for CLIENT TRACKING. */
    public void trackKeys(Session session, Command command, Args args) {
        List<KeyPositions.Key> keys = Tracking.tracksReads(session) ? command.keysIn(args) : null;
        if (keys != null) {
            for (KeyPositions.Key key : keys) {
                clients.tracking.hasRead(session, args.bytes(key.arg()));
            }
        }
    }

    private void endReply(Session session, Command command) {
        session.replies().endReply();
        clients.tracking.end(session, command.has(CommandFlag.KEEPS_CACHING));
    }

    /**
     * Makes the client's replies wait for the AOF, and lets a disk error replace the last reply.
     *
     * @param sequenceBefore the change stream's sequence number before the command
     * @param isWrite false for commands such as PUBLISH, which are propagated but change no data
     */
    void mayHaveWritten(Session session, long sequenceBefore, boolean isWrite) {
        long sequence = dataset.changes.sequence();
        session.mayHaveWritten(sequence, isWrite);
        if (isWrite && sequence != sequenceBefore && dataset.appendOnly.progress.isOn()) {
            session.connection().replyAwaitsDisk(sequence);
        }
    }

    private void setExpiryMode(Session session, Command command) {
        ExpiryMode mode = ExpiryMode.DELETE;
        if (session.kind() == Session.Kind.MASTER || instance.settings().accessesExpired) {
            mode = ExpiryMode.IGNORE;
        } else if (dataset.replication.isReplica()
                && (instance.settings().replicaReadOnly || !command.has(CommandFlag.WRITE))) {
            mode = ExpiryMode.HIDE;
        } else if (clients.pauses.isActive() || dataset.control.site.isStandby()) {
            // The data must not change during a pause or on a standby, so expired keys are hidden but not deleted.
            mode = ExpiryMode.HIDE;
        } else if (instance.settings().importMode && !dataset.replication.isReplica()) {
            mode = importExpiryMode(session.client(), command);
        } else if (!instance.settings().lazyExpiresInNestedScans
                && depth > suspendedDepth + 1
                && command.has(CommandFlag.TOUCHES_ARBITRARY_KEYS)) {
            // Deletions would add keys of other slots to the propagated transaction.
            mode = ExpiryMode.HIDE;
        }
        dataset.keyspace.setExpiryMode(mode);
        dataset.keyspace.setCountingUses(!instance.settings().lrm
                && (!session.options.has(Flag.NO_TOUCH) || command.has(CommandFlag.ALWAYS_TOUCHES)));
    }

    /** Another client's write still deletes an expired key first, or replicas would apply it to the old value. */
    private static ExpiryMode importExpiryMode(Session client, Command command) {
        if (client.options.has(Flag.IMPORT_SOURCE)) {
            return ExpiryMode.IGNORE;
        }
        return command.has(CommandFlag.WRITE) ? ExpiryMode.DELETE : ExpiryMode.HIDE;
    }

    private void crashed(Session session, Command command, Throwable bug, long replyStart) {
        String what = bug instanceof OutOfMemoryError ? "Out of memory in" : "Bug in";
        try {
            instance.log.log(
                    System.Logger.Level.ERROR,
                    what + " command '" + command.fullName() + "' of client id=" + session.id() + " addr="
                            + session.connection().remoteAddress()
                            + "; closing only this client",
                    bug);
        } finally {
            if (bug instanceof OutOfMemoryError full) {
                memory.reportOutOfMemory(full);
            }
        }
        session.replies().truncate(replyStart);
        session.replies().error("ERR internal error, see the server's log");
        session.markClosing();
        session.connection().closeAfterFlush();
    }
}
