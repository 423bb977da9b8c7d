package dev.vedette.store.family.acl;

import dev.vedette.commands.AclCategory;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.ForeignCommands;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the command names in ACL rules. Uses the declared names, regardless of rename-command, and also knows the
 * commands that only other servers implement.
 */
final class CommandCatalog {

    /** Exclusive upper bound for command numbers. */
    static final int NUMBERS_MAX = 1024;

    private final List<Command> declared;
    private final List<Command> all = new ArrayList<>();
    private final Map<String, Command> byFullName = new HashMap<>();
    private final Map<Command, List<Command>> subcommands = new HashMap<>();
    private final Map<AclCategory, List<Command>> byCategory = new EnumMap<>(AclCategory.class);

    /**
     * Creates a catalog of the declared commands and subcommands, indexed by number. The list is read lazily and must
     * be complete by the first lookup.
     */
    CommandCatalog(List<Command> declared) {
        this.declared = declared;
    }

    private void fill() {
        if (!all.isEmpty()) {
            return;
        }
        all.addAll(declared);
        all.addAll(ForeignCommands.after(declared));
        if (all.size() > NUMBERS_MAX) {
            throw new IllegalStateException("too many commands for ACL bit sets: " + all.size());
        }
        for (Command command : all) {
            byFullName.put(command.fullName(), command);
            Command container = command.parent();
            if (container != null) {
                subcommands
                        .computeIfAbsent(container, none -> new ArrayList<>())
                        .add(command);
            }
            for (AclCategory category : command.categories()) {
                byCategory.computeIfAbsent(category, none -> new ArrayList<>()).add(command);
            }
        }
    }

    /** Returns all commands. Each container precedes its subcommands. */
    List<Command> all() {
        fill();
        return all;
    }

    /** Finds a command or {@code container|subcommand} by name, ignoring case. Returns null if it is unknown. */
    @Nullable
    Command find(String name) {
        fill();
        return byFullName.get(name.toLowerCase(Locale.ROOT));
    }

    /** Returns a container's subcommands, or an empty list for any other command. */
    List<Command> subcommands(Command container) {
        fill();
        return subcommands.getOrDefault(container, List.of());
    }

    /** Finds a category by name, ignoring case. Returns null if it is unknown. */
    static @Nullable AclCategory category(String name) {
        for (AclCategory category : AclCategory.values()) {
            if (category.word().equalsIgnoreCase(name)) {
                return category;
            }
        }
        return null;
    }

    /** Returns the commands and subcommands in a category. */
    List<Command> inCategory(AclCategory category) {
        fill();
        return byCategory.getOrDefault(category, List.of());
    }

    /** Like {@link #inCategory}, without the commands that only other servers implement. */
    List<Command> ownInCategory(AclCategory category) {
        return inCategory(category).stream()
                .filter(command -> command.number() < declared.size())
                .toList();
    }
}
