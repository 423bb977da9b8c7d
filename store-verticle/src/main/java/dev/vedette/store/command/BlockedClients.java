package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.client.KeyWaits;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.WatchedKey;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Blocks clients, times them out, and serves and resumes them when their keys become ready. */
@ApiStatus.Internal
public final class BlockedClients {

    /** Tries to serve a blocked client from a key. */
    @FunctionalInterface
    public interface Attempt {
        /**
         * Runs on behalf of the blocked client while the key holds a value of the awaited type. The call has the
         * arguments of the command that blocked.
         *
         * @return true if the client was served, with the reply written and changes reported to the call
         */
        boolean serve(Call call, byte[] key);
    }

    /** Writes the reply for a timeout. */
    @FunctionalInterface
    public interface TimeoutReply {
        void write(Session session);
    }

    /** Approximate bookkeeping overhead per awaited key, excluding its name. */
    private static final long WAITED_KEY_BYTES = 200;

    private static final long PAUSED_RETRY_MILLIS = 100;
    /** A longer delay is shortened, so that timers cannot overflow. An early retry is harmless. */
    private static final long RETRY_MAX_MILLIS = 86_400_000;

    private final ServerClock clock;
    private final Dataset dataset;
    private final KeyWaits keyWaits;
    private final Pauses pauses;
    private final HeldSlots heldSlots;
    private final CommitRounds commits;
    private final QuorumWaits quorumWaits;
    private final CommandTable<Command> commands;
    private final AccessControl accessControl;
    private final CommandRunner runner;
    private final CommandRecorder recorder;
    private final Scripts scripts;

    /** Unblocked clients, whose pending commands run after the current command finishes. */
    private final ArrayDeque<Session> unblocked = new ArrayDeque<>();

    private final IdentityHashMap<Session.Wait, Timers.Timer> deadlines = new IdentityHashMap<>();
    private final IdentityHashMap<Session.Wait, Timers.Timer> retries = new IdentityHashMap<>();
    private boolean serving;
    private boolean resuming;
    private boolean servingScheduled;

    BlockedClients(
            ServerClock clock,
            Dataset dataset,
            ClientState clients,
            CommandTable<Command> commands,
            AccessControl accessControl,
            CommandRunner runner,
            QuorumWaits quorumWaits,
            CommandRecorder recorder,
            Scripts scripts) {
        this.clock = clock;
        this.dataset = dataset;
        this.keyWaits = clients.keyWaits;
        this.pauses = clients.pauses;
        this.heldSlots = clients.heldSlots;
        this.commits = clients.commits;
        this.quorumWaits = quorumWaits;
        this.commands = commands;
        this.accessControl = accessControl;
        this.runner = runner;
        this.recorder = recorder;
        this.scripts = scripts;
        keyWaits.onReady(this::serveSoon);
    }

    /** Keys also change outside commands, as by expiry, eviction or a full sync, and no command need follow. */
    private void serveSoon() {
        if (!runner.isRunning() && !serving && !servingScheduled) {
            servingScheduled = true;
            clock.after(1, () -> {
                servingScheduled = false;
                afterCommand();
            });
        }
    }

    /** Blocks the client and starts its timeout. */
    void block(Session session, Session.Wait wait) {
        session.block(wait);
        if (wait.deadlineMillis() != Long.MAX_VALUE) {
            scheduleDeadline(session, wait, Math.max(1, wait.deadlineMillis() - clock.nowMillis()));
        }
    }

    /** See {@link Call#waitForKeys}. */
    void blockOnKeys(
            Call call,
            List<byte[]> names,
            ValueType type,
            long deadlineMillis,
            Attempt attempt,
            TimeoutReply timeoutReply,
            boolean failsOnLoss) {
        Session session = call.session();
        Command command = call.command();
        // The names are held twice: as arguments, and as keys of the table.
        long heldBytes = call.args().heldBytes()
                + names.stream()
                        .mapToLong(name -> WAITED_KEY_BYTES + name.length)
                        .sum();
        if (!call.admitsClientState("blocked keys", heldBytes)) {
            return;
        }
        Args args = call.args().copy();
        int database = call.db().number();
        List<ByteKey> keys = names.stream().map(ByteKey::new).distinct().toList();

        final class BlockedCommand implements Session.Wait, KeyWaits.KeyWait {
            @Override
            public int database() {
                return database;
            }

            @Override
            public List<ByteKey> keys() {
                return keys;
            }

            @Override
            public boolean failsOnLoss() {
                return failsOnLoss;
            }

            @Override
            public boolean retry(KeyWaits.Ready ready, @Nullable Object entry) {
                if (session.waiting() != this) {
                    return false;
                }
                boolean runs = entry != null && Entries.type(entry) == type ? ready.mayServe() : failsOnLoss;
                if (runs && pauses.postponesPops() && command.has(CommandFlag.BLOCKING_POP)) {
                    retryAfter(session, PAUSED_RETRY_MILLIS);
                    return false;
                }
                return runs && serve(session, command, args, attempt, ready.place());
            }

            @Override
            public long heldBytes() {
                return heldBytes;
            }

            @Override
            public long deadlineMillis() {
                return deadlineMillis;
            }

            @Override
            public void timedOut(Session client) {
                timeoutReply.write(client);
                if (commits.isEnabled()) {
                    // The reply claims that the keys are still empty.
                    commits.joinRead(client, dataset.keyOffsets.ofAll());
                }
            }

            @Override
            public void cancel(Session client) {
                keyWaits.remove(this);
            }
        }
        BlockedCommand wait = new BlockedCommand();
        keyWaits.add(wait);
        block(session, wait);
    }

    /** Writes a deferred reply and unblocks its client. */
    @SuppressWarnings("ReferenceEquality")
    void complete(DeferredCall call, Runnable reply, long nanos) {
        Session session = call.session;
        if (session.waiting() != call) {
            return;
        }
        boolean needsCommit = call.work == DeferredCall.Work.READ && commits.isEnabled();
        if (runner.isRunningFor(session)) {
            // The handler has not returned, so the dispatcher treats this like an immediate reply.
            reply.run();
            cancel(session, call);
        } else if (needsCommit && pauses.freezesStream()) {
            clock.after(PAUSED_RETRY_MILLIS, () -> complete(call, reply, nanos));
        } else {
            long errors = session.replies().errors();
            runner.writeLateReply(session, call.command, reply);
            recorder.served(session, call.command, call.args, nanos, errors);
            if (call.work == DeferredCall.Work.WRITE) {
                endUnit(session, dataset.changes.sequence());
            } else if (needsCommit) {
                Args args = Objects.requireNonNull(call.args);
                quorumWaits.read(session, call.command, args, call.command.flagBits(args));
            }
            endWait(session);
        }
    }

    private void endUnit(Session session, long sequenceBefore) {
        dataset.changes.endUnit(true);
        session.commandEndedAt(dataset.changes.offset());
        runner.mayHaveWritten(session, sequenceBefore, true);
        commits.await(session);
    }

    /** Runs deferred script work and serves the clients that a command unblocked. Does nothing while a script is busy. */
    public void afterCommand() {
        if (scripts.isBusy()) {
            return;
        }
        scripts.settle();
        if (keyWaits.hasReady()) {
            serveReadyKeys();
        }
        resumeUnblocked();
    }

    @SuppressWarnings("ReferenceEquality")
    private void scheduleDeadline(Session session, Session.Wait wait, long delay) {
        deadlines.put(wait, clock.after(delay, () -> {
            deadlines.remove(wait);
            if (session.waiting() == wait) {
                long left = wait.deadlineMillis() - clock.tick();
                if (left > 0) {
                    scheduleDeadline(session, wait, left);
                } else if (wait instanceof KeyWaits.KeyWait && commits.isEnabled() && pauses.freezesStream()) {
                    scheduleDeadline(session, wait, PAUSED_RETRY_MILLIS); // the reply would need another commit
                } else {
                    wait.timedOut(session);
                    endWait(session);
                }
            }
        }));
    }

    /** See {@link Call#retryAfter}. */
    void retryAfter(Session session, long delayMillis) {
        Session.Wait wait = session.waiting();
        if (!(wait instanceof KeyWaits.KeyWait onKeys)) {
            throw new IllegalStateException("the client is not blocked on keys");
        }
        cancel(retries.put(wait, clock.after(Math.clamp(delayMillis, 1, RETRY_MAX_MILLIS), () -> {
            retries.remove(wait);
            // The attempt may write.
            if (pauses.postpones(true) || heldSlots.contains(session.slot())) {
                retryAfter(session, PAUSED_RETRY_MILLIS);
            } else {
                onKeys.keys().forEach(key -> keyWaits.keyAdded(onKeys.database(), key.bytes()));
                afterCommand();
            }
        })));
    }

    private static void cancel(Timers.@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Ends the wait without a reply. */
    void cancel(Session session, Session.Wait wait) {
        session.unblock();
        cancel(deadlines.remove(wait));
        cancel(retries.remove(wait));
        wait.cancel(session);
    }

    /**
     * Unblocks a client whose reply has been written. Its pending commands run after the current command, and after all
     * other clients that the current command unblocks have been served.
     */
    public void endWait(Session session) {
        Session.Wait wait = session.waiting();
        if (wait != null) {
            cancel(session, wait);
            session.replies().setMuted(session.options.has(Flag.REPLY_OFF));
            session.push();
            unblocked.add(session);
            resumeUnblocked();
        }
    }

    /** Like {@link #endWait}, but first writes an error reply. */
    public void endWait(Session session, String error) {
        if (session.waiting() != null) {
            recorder.replyError(session, error);
            Command command = commands.get(session.lastCommand());
            if (command != null) {
                command.stats.failed();
            }
            endWait(session);
        }
    }

    private void resumeUnblocked() {
        if (unblocked.isEmpty() || runner.isRunning() || serving || resuming) {
            return;
        }
        resuming = true;
        try {
            for (Session next = unblocked.poll(); next != null; next = unblocked.poll()) {
                next.connection().resume();
            }
        } finally {
            resuming = false;
        }
    }

    /** Serves the clients that are blocked on ready keys, oldest first, until no key is ready. */
    public void serveReadyKeys() {
        if (serving) {
            return;
        }
        serving = true;
        try {
            while (keyWaits.hasReady()) {
                serveFrom(keyWaits.nextReady());
            }
        } finally {
            serving = false;
        }
        resumeUnblocked();
    }

    private void serveFrom(KeyWaits.Ready ready) {
        // Refresh the time: the key may have expired during the command that made it ready.
        clock.tick();
        WatchedKey place = ready.place();
        byte[] key = place.key().bytes();
        int passed = 0;
        Iterator<KeyWaits.KeyWait> waits = keyWaits.waitsFor(place, passed);
        while (waits.hasNext()) {
            // As in Redis, this check does not delete an expired key.
            ExpiryMode mode = dataset.keyspace.setExpiryMode(ExpiryMode.HIDE);
            Object entry = dataset.keyspace.database(place.database()).peek(key, 0, key.length);
            dataset.keyspace.setExpiryMode(mode);
            if (entry == null && !keyWaits.hasWaitsThatFailOnDelete()) {
                return;
            }
            if (waits.next().retry(ready, entry)) {
                waits = keyWaits.waitsFor(place, passed);
            } else {
                passed++;
            }
        }
    }

    private boolean serve(Session session, Command command, Args args, Attempt attempt, WatchedKey place) {
        // The user's rules may have changed while the client was blocked.
        String refusal = accessControl.refusal(session, command, args, false);
        if (refusal != null) {
            command.stats.rejectedWhileBlocked();
            recorder.replyError(session, refusal);
            endWait(session);
            return true;
        }
        int selected = session.database();
        session.select(place.database());
        long errors = session.replies().errors();
        long sequence = dataset.changes.sequence();
        long start = System.nanoTime();
        boolean served =
                runner.retry(session, command, args, attempt, place.key().bytes());
        session.select(selected);
        endUnit(session, sequence);
        if (served) {
            recorder.served(session, command, args, System.nanoTime() - start, errors);
            endWait(session);
        }
        return served;
    }
}
