package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.ServerStats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a client's command may run now, and replies with the error if it may not. Applies Redis's checks in
 * Redis's order: existence, arity, authentication, ACL, {@link Routing}, the {@link CommandChecks}, and pauses.
 */
final class CommandAdmission {

    private static final long ATTACK_LOG_MILLIS = 60_000;

    private final Instance instance;
    private final ClientState clients;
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
            ServerStats stats,
            AccessControl accessControl,
            CommandChecks checks) {
        this.instance = instance;
        this.clients = clients;
        this.stats = stats;
        this.accessControl = accessControl;
        this.checks = checks;
    }

    /** Returns the command or subcommand to run, or null after rejecting an unknown, malformed or disabled one. */
    @Nullable
    Command resolve(Session session, @Nullable Command found, Args args) {
        Command command = found;
        if (found != null && !found.subcommands().isEmpty() && args.count() > 1) {
            command = found.subcommandIn(args);
        }
        if (command == null) {
            session.noteCommand("NULL");
            if (found != null) {
                reject(session, null, Errors.unknownSubcommand(args, found));
            } else if (args.is(0, "post") || args.is(0, "host:")) {
                closeCrossProtocolClient(session);
            } else {
                reject(session, null, Errors.unknownCommand(args));
            }
            return null;
        }
        session.noteCommand(command.fullName());
        if (!command.takes(args.count()) || command.handler() == null) {
            reject(session, command, Errors.arity(command.fullName()));
            return null;
        }
        String locked = command.has(CommandFlag.PROTECTED) ? checks.protectedRefusal(session, command) : null;
        if (locked != null) {
            reject(session, command, locked);
            return null;
        }
        return command;
    }

    /**
     * Returns whether the command must wait for this server's promotion, or for a migration to hand over its slot. This comes before
     * {@link #admit}, which would redirect it: the slot is still held for a moment after the map has given it away.
     */
    boolean awaitsHandover(Session session, Command command, Args args, long anyFlags) {
        if (clients.pauses.isPromoting() && session.kind() == Session.Kind.NORMAL) {
            return !detectsFailures(session, command);
        }
        if (routing == null || !clients.heldSlots.isActive() || session.kind() == Session.Kind.MASTER) {
            return false;
        }
        routing.refusal(session, command, args, anyFlags);
        return clients.heldSlots.postpones(session.slot());
    }

    private static boolean detectsFailures(Session session, Command command) {
        return session.options.has(Flag.VOTER)
                || session.isSentinel()
                || command.has(CommandFlag.NO_AUTH)
                || command.name().equals("ping")
                || command.fullName().startsWith("control|");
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

    /** Returns whether the command must wait for the end of a pause, or of a MIGRATE of its keys. */
    boolean postpones(Session session, Command command, Args args, long anyFlags) {
        boolean mayReplicate = CommandChecks.mayReplicate(anyFlags);
        if (clients.pauses.postpones(mayReplicate) && session.kind() != Session.Kind.REPLICA) {
            // The voters may have to end the pause, and a node without voters may never get a role.
            return !command.fullName().startsWith("control|")
                    && !(clients.pauses.isOnlyFor(Pauses.Purpose.NO_ROLE) && checks.emptiesClusterNode(command));
        }
        if (clients.pauses.postponesPop(session)) {
            return true;
        }
        if (clients.pauses.freezesStream()
                && clients.commits.isEnabled()
                && CommandChecks.dependsOnData(command, anyFlags)) {
            return true;
        }
        if (!mayReplicate
                || clients.migrations.isIdle()
                || session.kind() != Session.Kind.NORMAL
                || session.inTransaction() && !command.name().equals("exec")) {
            return false;
        }
        List<KeyPositions.Key> keys = KeyPositions.has(command) ? KeyPositions.of(command, args) : null;
        // A write without key arguments (EXEC, FLUSHALL) waits for all transfers.
        return keys == null
                ? CommandChecks.writes(anyFlags)
                : keys.stream().anyMatch(key -> clients.migrations.contains(session.database(), args.bytes(key.arg())));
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
        if (command != null && command.name().equals("exec")) {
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
