package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.Eviction;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.memory.TableLimits;
import dev.vedette.store.state.session.BackgroundRead;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import dev.vedette.store.state.stats.ServerStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for client commands. Passes each one through {@link CommandAdmission}, queues it inside MULTI or hands it to
 * the {@link CommandRunner}, ends its unit in the change stream, and then serves the {@link BlockedClients}.
 */
@ApiStatus.Internal
public final class Dispatcher {

    /**
     * Notified of client writes on a writable replica. The master does not know these keys, so it will never expire
     * them.
     */
    @FunctionalInterface
    public interface ReplicaWrites {
        void written(Session session, Command command, Args args);
    }

    private static final long LINGER_MILLIS = 10_000;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryState memory;
    private final ServerStats stats;
    private final CommandTable<Command> commands;
    private final AccessControl accessControl;
    private final Scripts scripts;
    private final ReplicaWrites replicaWrites;
    private final CommandChecks checks;
    private final CommandAdmission admission;
    private final CommandRunner runner;
    private final QuorumWaits quorumWaits;
    private final BlockedClients blocked;
    private final LongRequests longRequests;
    private @Nullable ClientWatch watch;
    private @Nullable List<Session> heldCloses;

    public Dispatcher(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryState memory,
            ServerStats stats,
            CommandTable<Command> commands,
            AccessControl accessControl,
            Scripts scripts,
            Eviction eviction,
            CommandRecorder recorder,
            ReplicaWrites replicaWrites) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memory = memory;
        this.stats = stats;
        this.commands = commands;
        this.accessControl = accessControl;
        this.scripts = scripts;
        this.replicaWrites = replicaWrites;
        checks = new CommandChecks(instance, dataset, clients.tracking, memory.headroom, scripts, eviction);
        admission = new CommandAdmission(instance, clients, dataset.extensions, commands, stats, accessControl, checks);
        longRequests = new LongRequests(instance, dataset, memory, commands, eviction, scripts);
        runner = new CommandRunner(
                instance, dataset, clients, memory, commands, accessControl, checks, recorder, this::newCall);
        quorumWaits = new QuorumWaits(instance, dataset, clients.commits);
        blocked = new BlockedClients(
                instance.clock, dataset, clients, commands, accessControl, runner, quorumWaits, recorder, scripts);
    }

    private Call newCall(Session session) {
        return new Call(instance, dataset, clients.keyWaits, memory.headroom, stats, commands, this, session);
    }

    public CommandRunner runner() {
        return runner;
    }

    public BlockedClients blocked() {
        return blocked;
    }

    public LongRequests longRequests() {
        return longRequests;
    }

    TableLimits tableLimits() {
        return memory.tables;
    }

    public AccessControl accessControl() {
        return accessControl;
    }

    public CommandChecks checks() {
        return checks;
    }

    /** Turns on the routing of cluster mode. */
    public void setRouting(Routing routing) {
        admission.routing = routing;
    }

    /** Sets the observer of the clients' commands, or none. */
    public void setWatch(@Nullable ClientWatch next) {
        watch = next;
    }

    /** Returns null outside cluster mode. */
    public @Nullable Routing routing() {
        return admission.routing;
    }

    /** Returns whether MIGRATE is sending this key. */
    boolean isTransferring(int database, byte[] key) {
        return clients.migrations.contains(database, key);
    }

    public Scripts scripts() {
        return scripts;
    }

    /**
     * Runs a command from a client.
     *
     * @param encoded the command's RESP bytes if they are a canonical array of bulk strings, otherwise null
     * @return false if the command was postponed, or has run only one slice; dispatch it again after {@link
     *     dev.vedette.store.state.session.SessionTransport#resume}
     */
    public boolean dispatch(Session session, Args args, byte @Nullable [] encoded, int from, int length) {
        return dispatch(session, commands.find(args), args, encoded, from, length);
    }

    /** Like the overload above, for a caller that already has the result of {@link CommandTable#find}. */
    public boolean dispatch(
            Session session, @Nullable Command found, Args args, byte @Nullable [] encoded, int from, int length) {
        if (session.progress() instanceof BackgroundRead read && !read.isDone()) {
            session.postpone();
            return false;
        }
        long errors = session.replies().errors();
        long replyStart = watch == null ? -1 : session.replies().position();
        boolean done = session.options.has(Flag.SKIP_NEXT_REPLY)
                ? runMuted(session, found, args, encoded, from, length)
                : checkAndRun(session, found, args, encoded, from, length);
        if (watch != null
                && session.kind() == Session.Kind.NORMAL
                && found != null
                && session.replies().errors() != errors) {
            watch.failed(session, found, replyStart);
        }
        if (done && session.progress() != null) {
            session.setProgress(null);
        }
        if (session.options.isAsking() && done && !session.inTransaction()) {
            session.options.consumeAsking();
        }
        return done;
    }

    /** Replies to a request that was discarded unread. Like any rejected command, it aborts the client's transaction. */
    public void refuse(Session session, String error) {
        session.replies().setMuted(session.options.has(Flag.REPLY_OFF) || session.options.has(Flag.SKIP_NEXT_REPLY));
        admission.reject(session, null, error);
        session.options.set(Flag.SKIP_NEXT_REPLY, false);
        session.replies().setMuted(session.options.has(Flag.REPLY_OFF));
        if (session.options.isAsking() && !session.inTransaction()) {
            session.options.consumeAsking();
        }
    }

    private boolean runMuted(
            Session session, @Nullable Command found, Args args, byte @Nullable [] encoded, int from, int length) {
        session.options.set(Flag.SKIP_NEXT_REPLY, false);
        session.replies().setMuted(true);
        boolean done = checkAndRun(session, found, args, encoded, from, length);
        if (session.waiting() == null) {
            session.replies().setMuted(session.options.has(Flag.REPLY_OFF));
        }
        if (!done) {
            session.options.set(Flag.SKIP_NEXT_REPLY, true);
        }
        return done;
    }

    private boolean checkAndRun(
            Session session, @Nullable Command found, Args args, byte @Nullable [] encoded, int from, int length) {
        Command command = admission.resolve(session, found, args);
        if (command == null) {
            return true;
        }
        Transaction transaction = session.transaction();
        // EXEC is checked with the flags of its whole queue, because a transaction cannot be refused halfway.
        Transaction executed = command.has(CommandFlag.RUNS_QUEUE) ? transaction : null;
        long queuedFlags = executed == null ? 0 : executed.anyFlags();
        // A deferred script is dispatched again from the start, so this precedes every check that has an effect.
        if (CommandFlag.RUNS_SCRIPTS.isIn(command.flagBits() | queuedFlags)
                && session.connection().moveToTask()) {
            return false;
        }
        long flags = command.flagBits(args);
        long anyFlags = flags | queuedFlags;
        long commonFlags = executed == null ? flags : flags & executed.commonFlags();
        // The clock is cached. A timeout that began at an earlier reading would end too soon.
        if (CommandFlag.BLOCKING.isIn(anyFlags)) {
            instance.clock.tick();
        }
        // A client that mistakes this server for the master is disconnected, so that it looks the master up again.
        if (watch != null
                && session.kind() == Session.Kind.NORMAL
                && CommandChecks.dependsOnData(anyFlags)
                && !watch.admits(session, CommandChecks.mayReplicate(anyFlags))) {
            return true;
        }
        // Before admission, which would redirect the client to an owner that is about to change.
        if (admission.awaitsHandover(session, command, args, anyFlags)) {
            return false;
        }
        // A command without an encoded form may have arrived in several reads, so assume that it is large.
        int bytes = encoded == null ? Integer.MAX_VALUE : length;
        if (!admission.admit(session, command, args, bytes, anyFlags, commonFlags)) {
            return true;
        }
        // After admission, as in Redis: a refused command gets its error without waiting for a pause to end.
        if (admission.postpones(session, command, args, anyFlags)) {
            return false;
        }
        // Queuing comes last, so that any refusal above makes EXEC discard the transaction.
        if (transaction != null && !command.has(CommandFlag.NOT_QUEUED)) {
            queue(session, transaction, command, args, flags);
            return true;
        }

        boolean fromMaster = session.kind() == Session.Kind.MASTER;
        boolean write = CommandFlag.WRITE.isIn(anyFlags);
        long sequence = dataset.changes.sequence();
        long dataOffset = dataset.keyOffsets.beforeCommand();
        long dirty = dataset.persistence.dirty();
        boolean checksWatches = executed != null && session.watched() != null;
        // A replica appends its master's bytes, not their effects, so that equal offsets mean equal data.
        dataset.changes.setApplyingMaster(fromMaster);
        runner.execute(session, command, args, encoded, from, length, false);
        dataset.changes.setApplyingMaster(false);
        // The master does not know these keys, so the replica must expire them itself.
        if (write && !fromMaster && dataset.replication.isReplica()) {
            replicaWrites.written(session, command, args);
        }
        dataset.changes.endUnit(!command.has(CommandFlag.TOUCHES_ARBITRARY_KEYS));
        session.commandEndedAt(dataset.ackRequests.writtenOffset());
        if (CommandChecks.mayReplicate(anyFlags)) {
            runner.mayHaveWritten(session, sequence, write || dataset.persistence.dirty() != dirty);
        }
        // The effect selects the wait, not the command's flags. A write that changed nothing has still read data, and
        // so has an EXEC that WATCH aborted.
        if (clients.commits.isEnabled() && (checksWatches || CommandChecks.dependsOnData(anyFlags))) {
            if (dataset.changes.sequence() == sequence) {
                quorumWaits.read(session, command, args, anyFlags);
            } else {
                quorumWaits.wrote(session, command, args, dataOffset);
            }
        }
        // The pops of clients that a master's command unblocks must follow that command in the AOF.
        dataset.changes.setDeferringLocal(fromMaster);
        blocked.afterCommand();
        dataset.changes.setDeferringLocal(false);
        return session.progress() == null || !session.isPostponed();
    }

    private void queue(Session session, Transaction transaction, Command command, Args args, long flags) {
        // A transaction that is certain to fail keeps no commands, and long arguments were admitted as they arrived.
        boolean kept = !transaction.isAborted() && !session.isWatchBroken();
        long bytes = kept ? args.heldBytes() - args.longArgumentBytes() : 0;
        String refusal = memory.tables.refusal(session, "queued commands", bytes);
        if (refusal != null) {
            admission.reject(session, command, refusal);
            return;
        }
        transaction.add(args, flags, session.isWatchBroken());
        session.replies().queued();
    }

    /** See {@link ClientState#withdrawsOnClose}. */
    public boolean withdrawsOnClose(Session session) {
        return clients.withdrawsOnClose(session);
    }

    /** Discards the client's queued transaction and its watched keys. */
    public void discard(Session session) {
        clients.watches.endTransaction(session);
    }

    /** Disconnects the current client after its reply is sent. Other clients see it as gone immediately. */
    public void closeAfterReply(Session session) {
        session.markClosing();
        forget(session);
        session.connection().closeAfterFlush();
    }

    /** Like {@link #closeAfterReply}, for a client that may still be sending. It has a bounded time to read its replies. */
    public void closeGracefully(Session session) {
        if (heldCloses != null && session.isSentinel()) {
            return; // the hold waits for its hello
        }
        session.markClosing();
        forget(session);
        if (heldCloses == null) {
            halfClose(session);
        } else {
            session.connection().delayClose();
            heldCloses.add(session);
        }
    }

    private void halfClose(Session session) {
        session.connection().halfCloseAfterFlush();
        instance.clock.after(LINGER_MILLIS, session.connection()::closeNow);
    }

    /** Until {@link #releaseCloses}, {@link #closeGracefully} stops a client's commands, but does not close its connection. */
    public void holdCloses() {
        heldCloses = Objects.requireNonNullElseGet(heldCloses, ArrayList::new);
    }

    public void releaseCloses() {
        List<Session> held = heldCloses;
        heldCloses = null;
        if (held != null) {
            held.forEach(this::halfClose);
        }
    }

    /** Disconnects another client immediately, discarding its pending input and output. */
    public void close(Session session) {
        session.markClosing();
        if (session.kind() == Session.Kind.NORMAL) {
            forget(session);
        }
        session.connection().closeNow();
    }

    /** Removes all server state of a disconnected client. */
    public void forget(Session session) {
        if (session.progress() instanceof BackgroundRead read) {
            read.cancel();
        }
        release(session);
        clients.registry.remove(session);
        memory.clients.forget(session);
    }

    /** Ends the wait, subscriptions and watches of a client that runs no more commands. Its output still counts as its memory. */
    public void release(Session session) {
        Session.Wait wait = session.waiting();
        if (wait != null) {
            blocked.cancel(session, wait);
        }
        clients.release(session);
    }
}
