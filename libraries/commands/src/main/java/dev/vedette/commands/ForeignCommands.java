package dev.vedette.commands;

import dev.vedette.file.Resources;
import java.util.Set;

/**
 * The names of commands that other servers implement. ACL rules and rename-command may name them, so that those
 * servers' files load. A name has no effect here unless a {@link CommandTable} declares it.
 */
public final class ForeignCommands {

    private static final Set<String> NAMES = Set.copyOf(Resources.lines(ForeignCommands.class, "foreign-commands.txt"));

    private ForeignCommands() {}

    /** Returns whether another server has a command or {@code container|subcommand} with this lower-case name. */
    public static boolean has(String fullName) {
        return NAMES.contains(fullName);
    }
}
