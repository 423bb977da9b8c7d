package dev.vedette.commands;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The databases that a command accesses other than through the client's selection. ACL rules must allow them. */
public final class DatabaseUse {

    /** The command accesses every database. */
    public static final DatabaseUse ALL = new DatabaseUse(args -> List.of());

    private final Function<Args, List<Integer>> finder;

    private DatabaseUse(Function<Args, List<Integer>> finder) {
        this.finder = finder;
    }

    /** Specifies database numbers at fixed argument indexes. */
    public static DatabaseUse at(Integer... indexes) {
        return new DatabaseUse(args -> List.of(indexes));
    }

    /** Specifies a database number after each occurrence of a lower-case keyword, from index {@code from}. */
    public static DatabaseUse after(String keyword, int from) {
        return new DatabaseUse(args -> IntStream.range(from + 1, args.count())
                .filter(i -> args.is(i - 1, keyword))
                .boxed()
                .toList());
    }

    /** Returns the indexes of the arguments that name a database. The command's arity must be satisfied. */
    public List<Integer> arguments(Args args) {
        return finder.apply(args);
    }
}
