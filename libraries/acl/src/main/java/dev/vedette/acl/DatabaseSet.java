package dev.vedette.acl;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.DatabaseUse;
import dev.vedette.commands.KeyPositions;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The databases that a selector allows. Immutable.
 *
 * @param all true for {@code alldbs}
 * @param numbers otherwise the allowed numbers, in ascending order
 */
record DatabaseSet(boolean all, List<Integer> numbers) {

    static final DatabaseSet ALL = new DatabaseSet(true, List.of());
    static final DatabaseSet NONE = new DatabaseSet(false, List.of());

    /** Returns the error in the comma-separated list of a {@code db=} rule, or null. */
    static @Nullable RuleError validate(String list) {
        for (String number : list.split(",", -1)) {
            if (!number.matches("[+-]?[0-9]+")) {
                return RuleError.SYNTAX;
            }
            BigInteger value = new BigInteger(number);
            if (value.signum() < 0 || value.bitLength() >= Integer.SIZE) {
                return RuleError.DATABASE_OUT_OF_RANGE;
            }
        }
        return null;
    }

    /** Parses a list that {@link #validate} has accepted. */
    static DatabaseSet of(String list) {
        return new DatabaseSet(
                false,
                Arrays.stream(list.split(",", -1))
                        .map(Integer::valueOf)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /**
     * Checks every database that a command accesses. An argument that names no existing database passes, because the
     * command then fails with its own error.
     *
     * @param selected the client's selected database
     * @param count the number of databases that the server has
     * @return the index of the denied argument, 0 for a database that no argument names, or -1 if all are allowed
     */
    int denied(CommandSpec<?> command, Args args, int selected, IntSupplier count) {
        if (all) {
            return -1;
        }
        DatabaseUse use = command.databases();
        if (usesSelected(command) && !numbers.contains(selected)) {
            return 0;
        }
        if (use == null) {
            return -1;
        }
        int databases = count.getAsInt();
        if (use == DatabaseUse.ALL) {
            return IntStream.range(0, databases).allMatch(numbers::contains) ? -1 : 0;
        }
        for (int arg : use.arguments(args)) {
            long number = args.isInteger(arg) ? args.integer(arg) : -1;
            if (number >= 0 && number < databases && !numbers.contains((int) number)) {
                return arg;
            }
        }
        return -1;
    }

    private static boolean usesSelected(CommandSpec<?> command) {
        return KeyPositions.has(command)
                || command.databases() == null
                        && !Collections.disjoint(
                                command.categories(),
                                List.of(AclCategory.KEYSPACE, AclCategory.READ, AclCategory.WRITE));
    }

    /** Returns the rule that reproduces this set, or the empty string for no database. */
    String describe() {
        if (all || numbers.isEmpty()) {
            return all ? "alldbs" : "";
        }
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(",", "db=", ""));
    }
}
