package dev.vedette.tools.transfer.destination;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;

/** Decides the fate of the data that the target already has. */
public enum WriteMode {
    /** The databases that the target {@link TransferTarget#takes} must have no keys. */
    FILL,
    /** Only keys and function libraries of the same name are replaced. */
    MERGE,
    /** The keys of those databases are deleted. The rest is as in {@link #FILL}. */
    REPLACE_KEYS,
    /** Only the {@link Changes} of an earlier transfer are deleted. */
    UNDO,
    /** All databases and function libraries are deleted. */
    REPLACE_ALL;

    /** Returns the mode for the options {@code --merge} and {@code --replace}. */
    public static WriteMode of(boolean merge, boolean replace) throws ToolException {
        CredentialOptions.require(!merge || !replace, "use only one of --merge and --replace");
        return merge ? MERGE : replace ? REPLACE_KEYS : FILL;
    }

    public boolean deletes() {
        return this != FILL && this != MERGE;
    }
}
