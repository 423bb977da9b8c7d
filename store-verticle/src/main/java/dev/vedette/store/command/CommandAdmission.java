package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.extension.ExtensionStates;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import dev.vedette.store.state.stats.ServerStats;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a client's command may run now, and replies with the error if it may not. Applies Redis's checks in
 * Redis's order: existence, arity, authentication, ACL, {@link Routing}, the {@link CommandChecks}, and each {@link Postponement}.
 */
final class CommandAdmission {

    private static final long ATTACK_LOG_MILLIS = 60_000;
    private static final Postponement[] TABLE = Postponement.values();

    private static final int SEARCH_NAME_BYTES_MAX = 32;

    private final Instance instance;
    private final ClientState clients;
    private final ExtensionStates extensions;
    private final CommandTable<Command> commands;
    private final ServerStats stats;
    private final AccessControl accessControl;
    private final CommandChecks checks;
    private long attackLoggedMillis;

    /** Null outside cluster mode. */
    @Nullable
    Routing routing;

    CommandAdmission(
            Instance instance,
            ClientState clients,
            ExtensionStates extensions,
            CommandTable<Command> commands,
            ServerStats stats,
            AccessControl accessControl,
            CommandChecks checks) {
        this.instance = instance;
        this.clients = clients;
        this.extensions = extensions;
        this.commands = commands;
        this.stats = stats;
        this.accessControl = accessControl;
        this.checks = checks;
    }

    /** Returns false for a renamed command and in a server without search, which clients detect by "unknown command". */
    private boolean isUnsupportedSearchCommand(Args args) {
        String name = args.length(0) < SEARCH_NAME_BYTES_MAX ? args.latin(0).toLowerCase(Locale.ROOT) : "";
        return name.matches("ft\\.\\w+") && commands.declared(name) == null && commands.declared("ft.search") != null;
    }

    /** Returns the command or subcommand to run, or null after rejecting an unknown, malformed or disabled one. */
    @Nullable
    Command resolve(Session session, @Nullable Command found, Args args) {
        Command command = found;
        if (found != null && !found.subcommands().isEmpty() && args.count() > 1) {
            command = found.subcommandIn(args);
        }
        if (command == null) {
            session.noteCommand("NULL", 0);
            if (found != null) {
                reject(session, null, Errors.unknownSubcommand(args, found));
            } else if (args.is(0, "post") || args.is(0, "host:")) {
                closeCrossProtocolClient(session);
            } else if (session.kind() != Session.Kind.MASTER && isUnsupportedSearchCommand(args)) {
                reject(session, null, "ERR " + args.latin(0).toUpperCase(Locale.ROOT) + " is not supported");
            } else {
                reject(session, null, Errors.unknownCommand(args));
            }
            return null;
        }
        session.noteCommand(command.fullName(), command.flagBits());
        if (!command.takes(args.count()) || command.handler() == null) {
            reject(session, command, Errors.arity(command.fullName()));
            return null;
        }
        String locked = command.has(CommandFlag.PROTECTED) ? checks.protectedRefusal(session) : null;
        if (locked != null) {
            reject(session, command, locked);
            return null;
        }
        return command;
    }

    /**
     * Returns true after postponing the command for this server's promotion, or for the handover of its slot. This comes before
     * {@link #admit}, which would redirect it: the slot is still held for a moment after the map has given it away.
     */
    boolean awaitsHandover(Session session, Command command, Args args, long anyFlags) {
        int conditions = Postponement.PROMOTION.when(clients.pauses.isPromoting())
                | Postponement.SLOT_HANDOVER.when(clients.heldSlots.isActive());
        return conditions != 0 && postpones(conditions, session, command, args, anyFlags);
    }

    /** Returns false after rejecting the command. See {@link CommandChecks#refusal} for the parameters. */
    boolean admit(Session session, Command command, Args args, int commandBytes, long anyFlags, long commonFlags) {
        boolean fromMaster = session.kind() == Session.Kind.MASTER;
        String refusal = null;
        if (!session.isAuthenticated()
                && !fromMaster
                && !command.has(CommandFlag.NO_AUTH)
                && accessControl.loginRequired()) {
            refusal = Errors.NOAUTH;
        } else if (session.inTransaction() && command.has(CommandFlag.NO_MULTI)) {
            refusal = "ERR Command not allowed inside a transaction";
        } else if (fromMaster) {
            checks.evictForMaster();
            refusal = checks.heapRefusal(session, anyFlags, command.isQueuedBy(session));
        } else {
            refusal = accessControl.refusal(session, command, args, false);
            if (refusal == null && routing != null) {
                String elsewhere = routing.refusal(session, command, args, anyFlags);
                if (elsewhere == null && clients.heldSlots.contains(session.slot())) {
                    elsewhere = HeldSlots.UNDECIDED;
                }
                if (elsewhere != null) {
                    reject(session, command, elsewhere, true);
                    return false;
                }
            }
            if (refusal == null) {
                refusal = checks.refusal(session, command, commandBytes, anyFlags, commonFlags);
            }
        }
        if (refusal != null) {
            reject(session, command, refusal);
        }
        return refusal == null;
    }

    /** Returns true after postponing an admitted command. Call for every command, so that extensions receive the changed keys. */
    boolean postpones(Session session, Command command, Args args, long anyFlags) {
        int conditions = Postponement.FULL_PAUSE.when(clients.pauses.postpones(false))
                | Postponement.WRITE_PAUSE.when(clients.pauses.postpones(true))
                | Postponement.POP_PAUSE.when(clients.pauses.postponesPops())
                | Postponement.FROZEN_STREAM.when(clients.pauses.freezesStream() && clients.commits.isEnabled())
                | Postponement.KEY_TRANSFER.when(!clients.migrations.isIdle())
                | Postponement.EXTENSION_BACKLOG.when(extensions.isWatching() && extensions.checkBacklog());
        return conditions != 0 && postpones(conditions, session, command, args, anyFlags);
    }

    private boolean postpones(int conditions, Session session, Command command, Args args, long anyFlags) {
        for (Postponement row : TABLE) {
            if ((conditions & row.when(true)) != 0
                    && row.covers(session, command, anyFlags)
                    && isInScope(row, session, command, args, anyFlags)) {
                session.traffic.postponed(CommandChecks.mayWrite(anyFlags));
                session.postpone();
                return true;
            }
        }
        return false;
    }

    /** Narrows the conditions that hold only for some keys or purposes. */
    private boolean isInScope(Postponement row, Session session, Command command, Args args, long anyFlags) {
        return switch (row) {
            case PROMOTION, FULL_PAUSE, POP_PAUSE, FROZEN_STREAM -> true;
            case WRITE_PAUSE ->
                !(clients.pauses.isOnlyFor(Pauses.Purpose.NO_ROLE) && checks.emptiesClusterNode(command));
            case SLOT_HANDOVER -> {
                Objects.requireNonNull(routing).refusal(session, command, args, anyFlags); // finds the slot
                yield clients.heldSlots.postpones(session.slot());
            }
            case KEY_TRANSFER -> !command.isQueuedBy(session) && writesTransferredKey(session, command, args, anyFlags);
            case EXTENSION_BACKLOG -> !command.isQueuedBy(session) && writesWatchedKey(session, command, args);
        };
    }

    private boolean writesTransferredKey(Session session, Command command, Args args, long anyFlags) {
        List<KeyPositions.Key> keys = command.keysIn(args);
        // A write without key arguments (EXEC, FLUSHALL) waits for all transfers.
        return keys == null
                ? CommandChecks.mayWrite(anyFlags)
                : keys.stream().anyMatch(key -> clients.migrations.contains(session.database(), args.bytes(key.arg())));
    }

    /** Extensions watch only database 0. */
    private boolean writesWatchedKey(Session session, Command command, Args args) {
        Transaction executed = session.transaction();
        if (executed != null) {
            return executed.queued().stream().anyMatch(queued -> writesWatchedKey(commands.resolve(queued), queued));
        }
        boolean reachesOtherDatabases = command.has(CommandFlag.RUNS_SCRIPTS) || command.databases() != null;
        return (session.database() == 0 || reachesOtherDatabases) && writesWatchedKey(command, args);
    }

    private boolean writesWatchedKey(@Nullable Command command, Args args) {
        List<KeyPositions.Key> keys =
                command != null && CommandChecks.mayWrite(command.flagBits(args)) ? command.keysIn(args) : null;
        return keys != null && keys.stream().anyMatch(key -> extensions.postponesWriter(args, key.arg()));
    }

    void reject(Session session, @Nullable Command command, String error) {
        reject(session, command, error, error.startsWith(Errors.REDIRECT));
    }

    /** @param routed whether the client acts on the error's code, which EXEC must then not replace */
    private void reject(Session session, @Nullable Command command, String error, boolean routed) {
        String reply = error;
        if (command != null) {
            command.stats.rejected();
        }
        if (command != null && command.has(CommandFlag.RUNS_QUEUE)) {
            clients.watches.endTransaction(session);
            reply = routed ? error : "EXECABORT Transaction discarded because of: " + Errors.withoutCode(error);
        } else if (session.transaction() != null) {
            session.transaction().abort();
        }
        session.replies().error(reply);
        stats.countError(reply);
    }

    /** Disconnects a client that sent an HTTP request. A web page can make a browser do this to smuggle in commands. */
    private void closeCrossProtocolClient(Session session) {
        if (instance.clock.nowMillis() - attackLoggedMillis > ATTACK_LOG_MILLIS) {
            attackLoggedMillis = instance.clock.nowMillis();
            instance.log.log(
                    System.Logger.Level.WARNING,
                    "Possible SECURITY ATTACK detected. A client sent an HTTP request (POST or Host:), which may be"
                            + " a cross-protocol scripting attempt from a web page. The connection was closed.");
        }
        session.connection().closeNow();
    }
}
