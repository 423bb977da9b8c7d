package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.state.extension.ExtensionStates;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import java.util.List;

/** Postpones clients' writes to watched keys while an extension cannot keep up with the changes. */
final class WriteBackpressure {

    private final ExtensionStates extensions;
    private final CommandTable<Command> commands;

    WriteBackpressure(ExtensionStates extensions, CommandTable<Command> commands) {
        this.extensions = extensions;
        this.commands = commands;
    }

    /** Returns whether the command must wait. Call before every command, including the master's, which never wait. */
    boolean postpones(Session session, Command command, Args args) {
        return extensions.isWatching()
                && extensions.checkBacklog()
                && (session.kind() == Session.Kind.NORMAL || session.options.has(Flag.SLOT_IMPORT))
                && writesWatchedKey(session, command, args);
    }

    private boolean writesWatchedKey(Session session, Command command, Args args) {
        Transaction transaction = session.transaction();
        if (transaction == null) {
            return (session.database() == 0 || reachesOtherDatabases(command)) && namesWatchedKey(command, args);
        }
        if (command.name().equals("exec")) {
            for (Args queued : transaction.queued()) {
                Command inner = commands.resolve(queued);
                if (inner != null && namesWatchedKey(inner, queued)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean reachesOtherDatabases(Command command) {
        return command.has(CommandFlag.RUNS_SCRIPTS)
                || command.name().equals("move")
                || command.name().equals("copy");
    }

    private boolean namesWatchedKey(Command command, Args args) {
        long flags = command.flagBits(args);
        boolean writes = CommandChecks.writes(flags)
                || command.has(CommandFlag.RUNS_SCRIPTS) && CommandChecks.mayReplicate(flags);
        List<KeyPositions.Key> keys = writes && KeyPositions.has(command) ? KeyPositions.of(command, args) : null;
        return keys != null && keys.stream().anyMatch(key -> extensions.postponesWriter(args, key.arg()));
    }
}
