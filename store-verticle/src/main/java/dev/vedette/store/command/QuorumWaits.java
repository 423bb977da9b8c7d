package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeyPositions;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides what a command's reply waits for on a master in quorum mode. Every method requires that the rounds are enabled. */
record QuorumWaits(Instance instance, Dataset dataset, CommitRounds commits) {

    /** Commands with these flags can use keys that are not among their arguments. */
    private static final long UNDECLARED_KEYS = CommandFlag.RUNS_SCRIPTS.bit()
            | CommandFlag.RUNS_QUEUE.bit()
            | CommandFlag.TOUCHES_ARBITRARY_KEYS.bit()
            | CommandFlag.SHOWS_DATA.bit();

    /**
     * Handles a command that has added to the stream.
     *
     * @param before the result of {@code KeyOffsets.beforeCommand}
     */
    void wrote(Session session, Command command, Args args, long before) {
        List<KeyPositions.Key> keys = command.has(CommandFlag.PUBSUB) ? List.of() : allKeys(command, args);
        if (keys != null) {
            dataset.keyOffsets.attribute(before, args, keys);
        }
        commits.await(session);
    }

    /** Handles a command that has changed nothing, but whose reply depends on data. */
    void read(Session session, Command command, Args args, long anyFlags) {
        long seen = dataset.keyOffsets.ofAll();
        List<KeyPositions.Key> keys = seen > commits.committedOffset() ? allKeys(command, args) : null;
        if (keys != null) {
            seen = dataset.keyOffsets.of(args, keys);
        }
        if (instance.settings().relaxedReads && !CommandChecks.mayReplicate(anyFlags)) {
            commits.awaitChanges(session, seen);
        } else {
            commits.joinRead(session, seen);
        }
    }

    /** Returns the keys that the command uses, or null if it may use others too. */
    private static @Nullable List<KeyPositions.Key> allKeys(Command command, Args args) {
        if ((command.flagBits() & UNDECLARED_KEYS) != 0) {
            return null;
        }
        List<KeySpec> specs = command.keySpecs();
        for (int i = 0; i < specs.size(); i++) {
            // SORT's patterns have no known positions, and a repeated keyword hides the key that GEORADIUS writes.
            if (specs.get(i).find() instanceof KeySpec.Unknown || specs.get(i).begin() == 0) {
                return null;
            }
        }
        List<KeyPositions.Key> keys = specs.isEmpty() ? null : KeyPositions.of(command, args);
        return keys == null || keys.isEmpty() ? null : keys;
    }
}
