package dev.vedette.store.family.persistence;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.commands.CommandFlag.NO_MULTI;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.state.disk.PersistenceState;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** SAVE, BGSAVE, LASTSAVE, BGREWRITEAOF, SHUTDOWN. */
public final class PersistenceCommands {

    private static final String GROUP = "server";

    private final PersistenceState persistence;
    private final Saving saving;
    private final AppendOnlyFile appendOnly;
    private final Shutdown shutdown;
    private final Scripts scripts;

    public PersistenceCommands(
            PersistenceState persistence,
            Saving saving,
            AppendOnlyFile appendOnly,
            Shutdown shutdown,
            Scripts scripts) {
        this.persistence = persistence;
        this.saving = saving;
        this.appendOnly = appendOnly;
        this.shutdown = shutdown;
        this.scripts = scripts;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                command("save", "Writes the RDB file, blocking all clients until it is done.")
                        .complexity("O(N) for N keys in all databases.")
                        .group(GROUP)
                        .arity(1)
                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI)
                        .runs(this::save),
                command("bgsave", "Writes the RDB file in the background.")
                        .group(GROUP)
                        .arity(-1)
                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                        .runs(this::bgsave),
                command("lastsave", "Returns the Unix time, in seconds, of the last successful RDB save.")
                        .group(GROUP)
                        .arity(1)
                        .flags(LOADING, STALE, FAST)
                        .acl(AclCategory.ADMIN, DANGEROUS)
                        .tips("nondeterministic_output")
                        .runs(call -> call.out().integer(persistence.lastSaveMillis() / 1000)),
                command("bgrewriteaof", "Rewrites the AOF in the background.")
                        .group(GROUP)
                        .arity(1)
                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                        .runs(this::rewriteFile),
                command("shutdown", "Saves the data if required and stops the server.")
                        .complexity("O(N) for N keys if it saves, O(1) if not.")
                        .group(GROUP)
                        .arity(-1)
                        .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, SENTINEL, ALLOW_BUSY)
                        .runs(this::shutdown));
    }

    private void save(Call call) {
        if (saving.isRunning()) {
            call.fail("ERR Background save already in progress");
        } else if (saving.save()) {
            call.out().ok();
        } else {
            call.fail("ERR");
        }
    }

    private void bgsave(Call call) {
        if (call.argc() == 2 && call.args().is(1, "cancel")) {
            cancelSave(call);
            return;
        }
        if (call.argc() > 2 || call.argc() == 2 && !call.args().is(1, "schedule")) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (saving.isRunning()) {
            call.fail("ERR Background save already in progress");
        } else if (call.inTransaction()) {
            persistence.bgsave.schedule();
            call.out().simple("Background saving scheduled");
        } else {
            saving.saveInBackground();
            call.out().simple("Background saving started");
        }
    }

    private void cancelSave(Call call) {
        if (saving.isRunning()) {
            saving.cancel();
            call.out().simple("Background saving cancelled");
        } else if (persistence.bgsave.unschedule()) {
            call.out().simple("Scheduled background saving cancelled");
        } else {
            call.fail("ERR Background saving is currently not in progress or scheduled");
        }
    }

    private void rewriteFile(Call call) {
        switch (appendOnly.rewrite()) {
            case STARTED -> call.out().simple("Background append only file rewriting started");
            case SCHEDULED -> call.out().simple("Background append only file rewriting scheduled");
            case ALREADY -> call.fail("ERR Background append only file rewriting already in progress");
        }
    }

    private void shutdown(Call call) {
        Set<Shutdown.Option> options = EnumSet.noneOf(Shutdown.Option.class);
        boolean abort = false;
        for (int i = 1; i < call.argc(); i++) {
            Shutdown.Option option = option(call, i);
            if (option != null) {
                options.add(option);
            } else if (call.args().is(i, "abort")) {
                abort = true;
            } else {
                call.fail(Errors.SYNTAX);
                return;
            }
        }
        boolean conflicting = options.contains(Shutdown.Option.SAVE) && options.contains(Shutdown.Option.NOSAVE);
        if (conflicting || abort && !options.isEmpty()) {
            call.fail(Errors.SYNTAX);
        } else if (options.contains(Shutdown.Option.FAILOVER)) {
            call.fail(
                    call.inClusterMode()
                            ? "ERR SHUTDOWN FAILOVER is not supported; run CLUSTER FAILOVER on a replica first."
                            : "ERR SHUTDOWN FAILOVER is only supported in cluster mode.");
        } else if (scripts.isBusy() && !options.contains(Shutdown.Option.NOSAVE)) {
            call.fail(scripts.busyError());
        } else if (!abort) {
            shutdown.ask(call, options);
        } else if (shutdown.abort()) {
            call.out().ok();
        } else {
            call.fail("ERR No shutdown in progress.");
        }
    }

    private static Shutdown.@Nullable Option option(Call call, int arg) {
        for (Shutdown.Option option : Shutdown.Option.values()) {
            if (call.args().is(arg, option.word())) {
                return option;
            }
        }
        return null;
    }
}
