package dev.vedette.store.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.file.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Commands that other servers implement and Vedette does not. ACL rules and rename-command may name them, so that those
 * servers' files load, but clients cannot run them. The list is loaded only when needed, not for ACL rules that allow
 * or deny everything.
 */
public final class ForeignCommands {

    private static final String FILE = "foreign-commands.txt";

    private ForeignCommands() {}

    /**
     * Returns all foreign commands with their categories, numbered after the declared ones. Containers precede their
     * subcommands.
     */
    public static List<Command> after(List<Command> declared) {
        Map<String, Command> containers = new HashMap<>();
        for (Command command : declared) {
            if (command.parent() == null) {
                containers.put(command.name(), command);
            }
        }
        List<Command> foreign = new ArrayList<>();
        for (String line : lines()) {
            String[] words = line.split(" ");
            int bar = words[0].indexOf('|');
            Command command;
            if (bar < 0) {
                command = Command.foreign(words[0], null);
                containers.put(words[0], command);
            } else {
                Command container = Objects.requireNonNull(containers.get(words[0].substring(0, bar)), line);
                command = Command.foreign(words[0].substring(bar + 1), container);
            }
            for (int i = 1; i < words.length; i++) {
                AclCategory category = AclCategory.valueOf(words[i].toUpperCase(Locale.ROOT));
                if (category == AclCategory.FAST) {
                    command.flags(CommandFlag.FAST);
                } else {
                    command.acl(category);
                }
            }
            command.setNumber(declared.size() + foreign.size());
            foreign.add(command);
        }
        return foreign;
    }

    /** Returns whether a top-level foreign command has this name, ignoring case. */
    static boolean has(String name) {
        String wanted = name.toLowerCase(Locale.ROOT) + " ";
        return lines().stream().anyMatch(line -> line.startsWith(wanted));
    }

    private static List<String> lines() {
        return Resources.lines(ForeignCommands.class, FILE);
    }
}
