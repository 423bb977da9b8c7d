package dev.vedette.store.family.transaction;

import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.SKIP_SLOWLOG;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.state.client.Watches;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import dev.vedette.store.state.session.WatchList;
import java.util.List;

/** MULTI, EXEC, DISCARD, WATCH, UNWATCH. */
public final class TransactionCommands {

    private final AppendOnlyState aofState;
    private final Watches watches;

    public TransactionCommands(AppendOnlyState aofState, Watches watches) {
        this.aofState = aofState;
        this.watches = watches;
    }

    public List<Command> family() {
        return List.of(
                transaction("discard", "Abandons a transaction and drops its queued commands.")
                        .since("2.0.0")
                        .complexity("O(N) for N queued commands.")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY, CommandFlag.NOT_QUEUED)
                        .runs(this::discard),
                transaction("exec", "Runs the commands queued since MULTI atomically.")
                        .since("1.2.0")
                        .complexity("The sum of the queued commands.")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG, CommandFlag.NOT_QUEUED, CommandFlag.RUNS_QUEUE)
                        .runs(this::exec),
                transaction("multi", "Starts a transaction: later commands are queued until EXEC.")
                        .since("1.2.0")
                        .arity(1)
                        .flags(
                                NOSCRIPT,
                                LOADING,
                                STALE,
                                FAST,
                                ALLOW_BUSY,
                                CommandFlag.NOT_QUEUED,
                                CommandFlag.OPENS_QUEUE)
                        .runs(TransactionCommands::multi),
                transaction("unwatch", "Stops watching all keys.")
                        .since("2.2.0")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
                        .runs(this::unwatch),
                transaction("watch", "Watches keys, so that the next EXEC aborts if one of them changes.")
                        .since("2.2.0")
                        .complexity("O(N) for N keys.")
                        .arity(-2)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY, CommandFlag.NOT_QUEUED)
                        .keys(range(1, -1, 1, PROBE))
                        .runs(this::watch));
    }

    private static Command transaction(String name, String summary) {
        return command(name, summary).group("transactions").acl(AclCategory.TRANSACTION);
    }

    private static void multi(Call call) {
        Session session = call.session();
        if (session.inTransaction()) {
            call.fail("ERR MULTI calls can not be nested");
            return;
        }
        session.beginTransaction();
        call.out().ok();
    }

    private void discard(Call call) {
        if (!call.session().inTransaction()) {
            call.fail("ERR DISCARD without MULTI");
            return;
        }
        watches.endTransaction(call.session());
        call.out().ok();
    }

    private void exec(Call call) {
        Session session = call.session();
        Transaction transaction = session.transaction();
        if (transaction == null) {
            call.fail("ERR EXEC without MULTI");
            return;
        }
        boolean broken = transaction.isAborted();
        if (broken || session.isWatchBroken() || watchedKeyExpired(call)) {
            watches.endTransaction(session);
            if (broken) {
                call.fail(Errors.EXECABORT);
            } else {
                call.out().nilArray();
            }
            return;
        }
        watches.unwatch(session);
        Replies out = call.out();
        long start = out.position();
        out.array(transaction.queued().size());
        aofState.deferRewrites(true);
        transaction.run(args -> call.dispatcher().runner().executeQueued(session, args));
        aofState.deferRewrites(false);
        if (session.waiting() instanceof DeferredCall wait && !CommandFlag.WRITE.isIn(transaction.anyFlags())) {
            wait.holdExecReply(out, start);
        }
        watches.endTransaction(session);
    }

    private boolean watchedKeyExpired(Call call) {
        return watches.expiredSince(call.session(), call.keyspace()::database);
    }

    private void watch(Call call) {
        Session session = call.session();
        if (session.inTransaction()) {
            call.fail("ERR WATCH inside MULTI is not allowed");
            return;
        }
        if (!session.isWatchBroken()) {
            if (!call.admitsEntries("watched keys", WatchList.ENTRY_BYTES)) {
                // A client that pipelines WATCH with its transaction must not commit without the protection.
                session.beginWatching().fail();
                return;
            }
            for (int i = 1; i < call.argc(); i++) {
                watches.watch(session, call.db(), call.bytes(i));
            }
        }
        call.out().ok();
    }

    private void unwatch(Call call) {
        watches.unwatch(call.session());
        call.out().ok();
    }
}
