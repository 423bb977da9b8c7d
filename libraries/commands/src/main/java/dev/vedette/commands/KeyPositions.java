package dev.vedette.commands;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the key arguments of a command from its declaration. Used by COMMAND GETKEYS and ACL checks. */
public final class KeyPositions {

    /** Key spec flag for arguments that are routed like keys but are not keys (shard channels). */
    private static final String NOT_KEY = "not_key";
    /** Key spec flag for a specification that may not cover all keys. */
    private static final String INCOMPLETE = "incomplete";
    /** Key spec flag for a specification whose other flags depend on the arguments. */
    private static final String VARIABLE = "variable_flags";

    /**
     * One key argument.
     *
     * @param arg its argument index
     * @param flags how the command accesses it; see {@link KeySpec#flags}
     */
    public record Key(int arg, List<String> flags) {}

    private KeyPositions() {}

    /** Returns whether the command can have key arguments. */
    public static boolean has(CommandSpec<?> command) {
        return command.keyFinder() != null || command.keySpecs().stream().anyMatch(KeyPositions::isReal);
    }

    /** Returns the key arguments, where the command name has index 0, or null if the arguments are invalid. */
    public static @Nullable List<Key> of(CommandSpec<?> command, Args args) {
        List<Key> keys = bySpecs(command, args);
        if (keys != null) {
            return keys;
        }
        CommandSpec.KeyFinder finder = command.keyFinder();
        if (finder == null) {
            return null;
        }
        List<KeySpec> specs =
                command.keySpecs().stream().filter(KeyPositions::isReal).toList();
        keys = new ArrayList<>();
        for (int arg : finder.keys(args)) {
            // Keys after the first belong to options, which the last specification describes.
            KeySpec spec = keys.isEmpty() ? specs.getFirst() : specs.getLast();
            keys.add(new Key(arg, flags(command, spec, args)));
        }
        return keys;
    }

    private static boolean isReal(KeySpec spec) {
        return !spec.flags().contains(NOT_KEY);
    }

    /** Returns the key's access flags, resolving those that depend on the arguments. */
    private static List<String> flags(CommandSpec<?> command, KeySpec spec, Args args) {
        if (spec.flags().contains(VARIABLE) && command.keyFlags() != null) {
            return command.keyFlags().apply(args);
        }
        return spec.flags();
    }

    private static @Nullable List<Key> bySpecs(CommandSpec<?> command, Args args) {
        List<Key> keys = new ArrayList<>();
        for (KeySpec spec : command.keySpecs()) {
            if (isReal(spec)) {
                if (!find(command, spec, args, keys) || spec.flags().contains(INCOMPLETE)) {
                    return null;
                }
            }
        }
        return keys;
    }

    /**
     * Adds the keys that a specification describes. Returns false if it cannot locate them or the arguments are
     * invalid.
     */
    private static boolean find(CommandSpec<?> command, KeySpec spec, Args args, List<Key> keys) {
        int begin = spec.begin();
        if (begin == 0) {
            if (spec.keyword().isEmpty()) {
                return false;
            }
            begin = afterKeyword(spec, args);
            if (begin == 0) {
                return true;
            }
        }
        int first = begin;
        int last;
        int step;
        if (spec.find() instanceof KeySpec.Range range) {
            step = range.step();
            last = lastOfRange(range, args, first);
            if (range.lastKey() == -1 && first == args.count() && !keys.isEmpty()) {
                return true; // further keys are optional, as the sources of PFMERGE are
            }
        } else if (spec.find() instanceof KeySpec.KeyNum keyNum) {
            int countArg = begin + keyNum.countIndex();
            if (countArg >= args.count() || !args.isInteger(countArg)) {
                return false;
            }
            step = keyNum.step();
            first = begin + keyNum.firstKey();
            long count = Math.clamp(args.integer(countArg), 0, args.count());
            last = (int) Math.min(Integer.MAX_VALUE, first + (count - 1) * step);
        } else {
            return false;
        }
        if (last >= args.count() || last < first) {
            return false;
        }
        List<String> flags = flags(command, spec, args);
        for (int arg = first; arg <= last; arg += step) {
            keys.add(new Key(arg, flags));
        }
        return true;
    }

    private static int lastOfRange(KeySpec.Range range, Args args, int first) {
        if (range.lastKey() >= 0) {
            return first + range.lastKey();
        }
        return range.limit() == 0
                ? args.count() + range.lastKey()
                : first + (args.count() - first) / range.limit() + range.lastKey();
    }

    /**
     * Returns the index after the keyword, or 0 if the keyword is absent. A negative start index searches backwards
     * from the end.
     */
    private static int afterKeyword(KeySpec spec, Args args) {
        boolean forward = spec.keywordFrom() > 0;
        int step = forward ? 1 : -1;
        String keyword = spec.keyword().toLowerCase(java.util.Locale.ROOT);
        for (int i = forward ? spec.keywordFrom() : args.count() + spec.keywordFrom();
                i >= 1 && i < args.count();
                i += step) {
            if (args.is(i, keyword)) {
                return i + 1;
            }
        }
        return 0;
    }
}
