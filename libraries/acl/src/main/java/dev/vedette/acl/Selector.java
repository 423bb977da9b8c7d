package dev.vedette.acl;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.KeyPositions;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An ACL selector: a set of allowed commands, keys, channels and databases that are checked together. Each user has a root
 * selector and may have more.
 */
final class Selector {

    private static final int READ = 1;
    private static final int WRITE = 2;

    private final CommandSet commands;
    private DatabaseSet databases = DatabaseSet.ALL;
    private boolean allKeys;
    private boolean allChannels;
    /** Maps each key pattern to its permissions, a bit mask of {@link #READ} and {@link #WRITE}. */
    private final Map<String, Integer> keys = new LinkedHashMap<>();

    private final Set<String> channels = new LinkedHashSet<>();

    /** Creates a selector that allows all databases but nothing else, except all channels if {@code allChannels} is set. */
    Selector(CommandTable<?> table, boolean allChannels) {
        this(new CommandSet(table));
        this.allChannels = allChannels;
    }

    private Selector(CommandSet commands) {
        this.commands = commands;
    }

    Selector copy() {
        Selector copy = new Selector(commands.copy());
        copy.databases = databases;
        copy.allKeys = allKeys;
        copy.allChannels = allChannels;
        copy.keys.putAll(keys);
        copy.channels.addAll(channels);
        return copy;
    }

    // ------------------------------------------------------------------ rules

    /** Applies one rule. Returns null on success, or an error and leaves the selector unchanged. */
    @Nullable
    RuleError apply(AclRule rule) {
        if (rule instanceof AclRule.Flag flag) {
            return applyFlag(flag);
        }
        if (rule instanceof AclRule.Keys keyRule) {
            return addKeys(keyRule);
        }
        if (rule instanceof AclRule.Channels channelRule) {
            return addChannels(channelRule);
        }
        if (rule instanceof AclRule.Databases(String list)) {
            RuleError error = DatabaseSet.validate(list);
            databases = error == null ? DatabaseSet.of(list) : databases;
            return error;
        }
        return rule instanceof AclRule.Commands commandRule ? commands.apply(commandRule) : RuleError.SYNTAX;
    }

    private @Nullable RuleError applyFlag(AclRule.Flag flag) {
        switch (flag) {
            case ALLKEYS -> resetKeys(true);
            case RESETKEYS -> resetKeys(false);
            case ALLCHANNELS -> resetChannels(true);
            case RESETCHANNELS -> resetChannels(false);
            case ALLDBS -> databases = DatabaseSet.ALL;
            case RESETDBS -> databases = DatabaseSet.NONE;
            case ALLCOMMANDS -> commands.reset(true);
            case NOCOMMANDS -> commands.reset(false);
            default -> {
                return RuleError.SYNTAX; // User-level flags are not valid in a selector.
            }
        }
        return null;
    }

    private void resetChannels(boolean all) {
        allChannels = all;
        channels.clear();
    }

    private void resetKeys(boolean all) {
        allKeys = all;
        keys.clear();
    }

    private @Nullable RuleError addKeys(AclRule.Keys rule) {
        if (allKeys) {
            return RuleError.KEYS_AFTER_ALL;
        }
        if (!rule.isWellFormed()) {
            return RuleError.SYNTAX;
        }
        int kind = (rule.read() ? READ : 0) | (rule.write() ? WRITE : 0);
        keys.merge(rule.pattern(), kind, (a, b) -> a | b);
        return null;
    }

    private @Nullable RuleError addChannels(AclRule.Channels rule) {
        if (allChannels) {
            return RuleError.CHANNELS_AFTER_ALL;
        }
        if (!rule.isWellFormed()) {
            return RuleError.SYNTAX;
        }
        channels.add(rule.pattern());
        return null;
    }

    // ------------------------------------------------------------------ permission checks

    /** Returns true if all commands, keys, channels and databases are allowed. */
    boolean isUnrestricted() {
        return allKeys && allChannels && databases.all() && commands.isEverything();
    }

    /** A failed check. {@code argument} is the index of the denied argument, or 0 for the command itself. */
    record Failure(Denial.Reason reason, int argument) {

        /** Returns true if this failure's selector passed more checks before it failed. */
        boolean isMoreSpecificThan(Failure other) {
            int order = reason.compareTo(other.reason);
            return order > 0 || order == 0 && argument > other.argument;
        }
    }

    /** Returns the reason why the command is denied, or null if it is allowed. */
    @Nullable
    Failure check(CommandSpec<?> command, Args args, int database, IntSupplier databaseCount) {
        int deniedDatabase = databases.denied(command, args, database, databaseCount);
        if (deniedDatabase >= 0) {
            return new Failure(Denial.Reason.DATABASE, deniedDatabase);
        }
        if (!command.has(CommandFlag.NO_AUTH) && !commands.allows(command, args)) {
            return new Failure(Denial.Reason.COMMAND, 0);
        }
        Failure failure = allKeys || !KeyPositions.has(command) ? null : checkKeys(command, args);
        return failure != null || allChannels ? failure : checkChannels(command, args);
    }

    private @Nullable Failure checkKeys(CommandSpec<?> command, Args args) {
        List<KeyPositions.Key> found = KeyPositions.of(command, args);
        if (found != null) {
            for (KeyPositions.Key key : found) {
                if (!allowsKey(args, key.arg(), kind(key.flags()))) {
                    return new Failure(Denial.Reason.KEY, key.arg());
                }
            }
        }
        return null;
    }

    private static int kind(List<String> flags) {
        int kind = flags.contains("access") ? READ : 0;
        boolean changes = flags.contains("insert") || flags.contains("delete") || flags.contains("update");
        return changes ? kind | WRITE : kind;
    }

    private boolean allowsKey(Args args, int arg, int kind) {
        for (Map.Entry<String, Integer> pattern : keys.entrySet()) {
            if ((pattern.getValue() & kind) == kind
                    && Glob.matches(
                            ByteText.bytes(pattern.getKey()),
                            args.array(arg),
                            args.offset(arg),
                            args.length(arg),
                            false)) {
                return true;
            }
        }
        return false;
    }

    boolean allowsReading(byte[] key) {
        return allKeys || allowsKey(Args.of(new byte[][] {key}), 0, READ);
    }

    /** Returns true if all keys may be read. */
    boolean readsAllKeys() {
        return allKeys || (keys.getOrDefault("*", 0) & READ) != 0;
    }

    /** Returns true if one pattern allows reading, or writing, every key of database 0 that starts with the prefix. */
    boolean allowsPrefix(String prefix, boolean write) {
        if (!databases.all() && !databases.numbers().contains(0)) {
            return false;
        }
        int kind = write ? WRITE : READ;
        return allKeys
                || keys.entrySet().stream()
                        .anyMatch(pattern -> (pattern.getValue() & kind) != 0 && covers(pattern.getKey(), prefix));
    }

    /** A pattern that ends with a wildcard star matches every extension of a text that it matches. */
    private static boolean covers(String pattern, String prefix) {
        // The last star is a literal after a backslash or in an unclosed class. A bracket after - or \ closes no class.
        boolean endsWithWildcard = pattern.endsWith("*")
                && !pattern.endsWith("\\*")
                && pattern.lastIndexOf('[') <= pattern.lastIndexOf(']')
                && !pattern.contains("-]")
                && !pattern.contains("\\]");
        return prefix.isEmpty() ? pattern.matches("\\*+") : endsWithWildcard && Glob.matches(pattern, prefix, false);
    }

    private @Nullable Failure checkChannels(CommandSpec<?> command, Args args) {
        CommandSpec.Channels which = command.channels();
        if (which == CommandSpec.Channels.NONE) {
            return null;
        }
        int end = which == CommandSpec.Channels.FIRST ? Math.min(2, args.count()) : args.count();
        for (int arg = 1; arg < end; arg++) {
            if (!allowsChannel(args.latin(arg), which == CommandSpec.Channels.ALL_PATTERNS)) {
                return new Failure(Denial.Reason.CHANNEL, arg);
            }
        }
        return null;
    }

    /** Returns true if a channel matches an allowed pattern. A PSUBSCRIBE pattern must equal an allowed pattern exactly. */
    boolean allowsChannel(String channel, boolean isPattern) {
        return allChannels
                || (isPattern
                        ? channels.contains(channel)
                        : channels.stream().anyMatch(pattern -> Glob.matches(pattern, channel, false)));
    }

    // ------------------------------------------------------------------ description

    /** Returns the command rules. */
    String describeCommands() {
        return commands.describe();
    }

    /** Returns the key rules, separated by spaces. */
    String describeKeys() {
        if (allKeys) {
            return "~*";
        }
        List<String> patterns = new ArrayList<>();
        keys.forEach((pattern, kind) ->
                patterns.add(new AclRule.Keys(pattern, (kind & READ) != 0, (kind & WRITE) != 0).text()));
        return String.join(" ", patterns);
    }

    /** Returns the channel rules, separated by spaces. */
    String describeChannels() {
        if (allChannels) {
            return "&*";
        }
        List<String> patterns = new ArrayList<>();
        channels.forEach(pattern -> patterns.add("&" + pattern));
        return String.join(" ", patterns);
    }

    String describeDatabases() {
        return databases.describe();
    }

    /** Returns rules that reproduce this selector from a new one. Omits {@code alldbs}, which Redis would reject. */
    String describe() {
        List<String> rules = new ArrayList<>();
        rules.add(describeKeys());
        rules.add(allChannels ? "" : "resetchannels");
        rules.add(describeChannels());
        if (!databases.all()) {
            rules.add(databases.numbers().isEmpty() ? "resetdbs" : databases.describe());
        }
        rules.add(describeCommands());
        rules.removeIf(String::isEmpty);
        return String.join(" ", rules);
    }
}
