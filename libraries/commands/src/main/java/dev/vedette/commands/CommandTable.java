package dev.vedette.commands;

import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One server's commands by name. The table holds its own copies of the declarations.
 *
 * <p>Lookups do not allocate: they use an open-addressing table keyed by the lower-cased bytes of the name.
 */
public final class CommandTable<C extends CommandSpec<C>> {

    private static final int NAME_BYTES_MAX = 32;

    private final Map<String, C> byName = new LinkedHashMap<>();
    private final List<C> declared = new ArrayList<>();
    private final Map<String, C> byDeclaredName = new HashMap<>();
    private @Nullable CommandSpec<?>[] slots = new CommandSpec<?>[1];
    private byte[][] names = new byte[1][];

    /** Adds command families. Throws {@link IllegalStateException} if a name is declared twice. */
    public void add(List<List<C>> families) {
        for (List<C> family : families) {
            for (C command : family) {
                C own = command.convert(CommandSpec::blankCopy);
                if (byName.put(command.name(), own) != null) {
                    throw new IllegalStateException("command declared twice: " + command.name());
                }
                number(own);
            }
        }
        int size = Integer.highestOneBit(Math.max(16, byName.size() * 4));
        slots = new CommandSpec<?>[size];
        names = new byte[size][];
        byName.forEach(this::fill);
    }

    private void number(C command) {
        command.setNumber(declared.size());
        declared.add(command);
        byDeclaredName.put(command.fullName(), command);
        command.subcommands().values().forEach(this::number);
    }

    /**
     * Returns all commands and subcommands in index order, under their original names, including those disabled by
     * rename-command.
     */
    public List<C> declared() {
        return declared;
    }

    /** Finds a command or {@code container|subcommand} by its lower-case name before rename-command, or returns null. */
    public @Nullable C declared(String fullName) {
        return byDeclaredName.get(fullName);
    }

    /** Returns the declared commands and subcommands in a category. */
    public List<C> inCategory(AclCategory category) {
        return declared.stream()
                .filter(command -> command.categories().contains(category))
                .toList();
    }

    /** Returns the categories for ACL CAT: the built-in ones, and all others that a declared command is in. */
    public Set<AclCategory> categories() {
        Set<AclCategory> all = EnumSet.copyOf(AclCategory.BUILT_IN);
        declared.forEach(command -> all.addAll(command.categories()));
        return all;
    }

    private void fill(String name, C command) {
        byte[] bytes = name.getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        int slot = hash(bytes, 0, bytes.length) & slots.length - 1;
        while (slots[slot] != null) {
            slot = slot + 1 & slots.length - 1;
        }
        slots[slot] = command;
        names[slot] = bytes;
    }

    /**
     * Implements rename-command: renames a command, or disables it if {@code newName} is empty. Commands that only
     * other servers implement are ignored.
     *
     * @return an error message, or null on success
     */
    public @Nullable String rename(String name, String newName) {
        C command = byName.remove(name.toLowerCase(Locale.ROOT));
        if (command == null) {
            return declared(ByteText.lower(name)) == null && ForeignCommands.has(ByteText.lower(name))
                    ? null
                    : "No such command in rename-command";
        }
        if (!newName.isEmpty() && byName.putIfAbsent(newName.toLowerCase(Locale.ROOT), command) != null) {
            return "Target command name already exists";
        }
        java.util.Arrays.fill(slots, null);
        byName.forEach(this::fill);
        return null;
    }

    private static int hash(byte[] array, int offset, int length) {
        int hash = length;
        for (int i = offset; i < offset + length; i++) {
            int c = array[i];
            if (c >= 'A' && c <= 'Z') {
                c += 32;
            }
            hash = hash * 31 + c;
        }
        return hash ^ hash >>> 15;
    }

    /** Returns the top-level command that the arguments name, or null. */
    @SuppressWarnings("unchecked") // The slots hold only values of byName.
    public @Nullable C find(Args args) {
        int length = args.length(0);
        if (length > NAME_BYTES_MAX) {
            return length > CommandSpec.LOOKUP_BYTES_MAX
                    ? null
                    : byName.get(args.text(0).toLowerCase(Locale.ROOT));
        }
        byte[] array = args.array(0);
        int offset = args.offset(0);
        int slot = hash(array, offset, length) & slots.length - 1;
        while (true) {
            C command = (C) slots[slot];
            if (command == null) {
                return null;
            }
            if (same(names[slot], array, offset, length)) {
                return command;
            }
            slot = slot + 1 & slots.length - 1;
        }
    }

    /** Returns the command that the arguments name, resolving subcommands, or null if it is unknown. */
    public @Nullable C resolve(Args args) {
        C command = find(args);
        if (command != null && !command.subcommands().isEmpty() && args.count() > 1) {
            return command.subcommandIn(args);
        }
        return command;
    }

    private static boolean same(byte[] name, byte[] array, int offset, int length) {
        if (name.length != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            int c = array[offset + i];
            if (c >= 'A' && c <= 'Z') {
                c += 32;
            }
            if (c != name[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns the command with the name, ignoring case, or null. A subcommand is named {@code container|sub}. */
    public @Nullable C get(String anyCase) {
        String name = anyCase.toLowerCase(Locale.ROOT);
        int bar = name.indexOf('|');
        if (bar < 0) {
            return byName.get(name);
        }
        C container = byName.get(name.substring(0, bar));
        return container == null ? null : container.subcommand(name.substring(bar + 1));
    }

    /** Returns all top-level commands. */
    public Collection<C> all() {
        return byName.values();
    }
}
