package dev.vedette.acl;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.ForeignCommands;
import dev.vedette.syntax.ByteText;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a selector allows: one bit per command and subcommand, plus the allowed first arguments of commands
 * that are otherwise denied.
 *
 * <p>The set is described by the rules that built it, not by its bits. A category therefore keeps its meaning on a
 * server that has other commands.
 */
final class CommandSet {

    private final CommandTable<?> table;

    /** True if the rules start from {@code +@all}, false for {@code -@all}. */
    private boolean fromAll;

    /** The later rules in order, without those that a newer one replaces: lower-case name, and true to allow. */
    private final Map<String, Boolean> rules = new LinkedHashMap<>();

    /** The numbers of the commands whose permission differs from {@link #fromAll}. */
    private final BitSet exceptions = new BitSet();

    private final Map<Integer, Set<String>> firstArguments = new HashMap<>();

    /** Creates a set that allows no command. */
    CommandSet(CommandTable<?> table) {
        this.table = table;
    }

    CommandSet copy() {
        CommandSet copy = new CommandSet(table);
        copy.fromAll = fromAll;
        copy.rules.putAll(rules);
        copy.exceptions.or(exceptions);
        firstArguments.forEach((command, arguments) -> copy.firstArguments.put(command, new HashSet<>(arguments)));
        return copy;
    }

    /** Returns true if all commands are allowed. */
    boolean isEverything() {
        return fromAll && exceptions.isEmpty();
    }

    /** Returns true if the command is allowed with these arguments. Does not check keys or channels. */
    boolean allows(CommandSpec<?> command, Args args) {
        if (fromAll != exceptions.get(command.number())) {
            return true;
        }
        Set<String> arguments = firstArguments.get(command.number());
        return arguments != null && args.count() > 1 && arguments.contains(ByteText.lower(args.latin(1)));
    }

    /** Applies {@code +@all} or {@code -@all}. */
    void reset(boolean all) {
        fromAll = all;
        rules.clear();
        exceptions.clear();
        firstArguments.clear();
    }

    /** Applies a rule for a category, command, subcommand or first argument. Returns the error, or null. */
    @Nullable
    RuleError apply(AclRule.Commands rule) {
        String name = ByteText.lower(rule.about());
        RuleError error = name.startsWith("@")
                ? applyCategory(name.substring(1), rule.allow())
                : applyCommand(name, rule.allow());
        if (error == null) {
            rules.keySet().removeIf(old -> old.equals(name) || old.startsWith(name + "|"));
            rules.put(name, rule.allow());
        }
        return error;
    }

    private @Nullable RuleError applyCategory(String name, boolean allow) {
        AclCategory category = AclCategory.named(name);
        if (category == null) {
            return RuleError.UNKNOWN_COMMAND;
        }
        table.inCategory(category).forEach(command -> change(command, allow));
        return null;
    }

    private @Nullable RuleError applyCommand(String name, boolean allow) {
        CommandSpec<?> command = table.declared(name);
        if (command != null) {
            change(command, allow);
            return null;
        }
        if (ForeignCommands.has(name)) {
            return null;
        }
        int bar = name.lastIndexOf('|');
        return allow && bar >= 0
                ? allowFirstArgument(name.substring(0, bar), name.substring(bar + 1))
                : RuleError.UNKNOWN_COMMAND;
    }

    private @Nullable RuleError allowFirstArgument(String name, String argument) {
        CommandSpec<?> command = table.declared(name);
        if (command == null && !ForeignCommands.has(name)) {
            return RuleError.UNKNOWN_COMMAND;
        }
        if (name.contains("|")) {
            return RuleError.FIRST_ARGUMENT_OF_SUBCOMMAND;
        }
        // A space would split the rule in two when the saved user is read again.
        if (argument.isEmpty() || ByteText.hasBlankOrZero(argument)) {
            return RuleError.SYNTAX;
        }
        if (command != null) {
            if (!command.subcommands().isEmpty()) {
                return RuleError.UNKNOWN_COMMAND;
            }
            firstArguments
                    .computeIfAbsent(command.number(), number -> new HashSet<>())
                    .add(argument);
        }
        return null;
    }

    /** Allows or denies a command and all its subcommands. */
    private void change(CommandSpec<?> command, boolean allow) {
        exceptions.set(command.number(), allow != fromAll);
        firstArguments.remove(command.number());
        command.subcommands().values().forEach(subcommand -> change(subcommand, allow));
    }

    /** Returns rules that reproduce this set. */
    String describe() {
        StringBuilder text = new StringBuilder(fromAll ? "+@all" : "-@all");
        rules.forEach((name, allow) -> text.append(allow ? " +" : " -").append(name));
        return text.toString();
    }
}
