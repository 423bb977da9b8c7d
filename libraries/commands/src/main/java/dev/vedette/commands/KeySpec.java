package dev.vedette.commands;

import java.util.List;

/**
 * A key specification, as reported by COMMAND INFO: it describes which arguments of a command are keys.
 *
 * @param begin the argument index at which the search starts, or 0 if it starts after {@code keyword}
 * @param keyword the argument that precedes the keys, or empty
 * @param keywordFrom the index from which to search for the keyword; negative to search backwards from the end
 * @param find how to find the keys from the start position
 * @param flags the access flags: RO, RW, OW, RM, access, update, insert, delete and so on
 */
public record KeySpec(int begin, String keyword, int keywordFrom, Find find, List<String> flags) {

    /** The method of finding the keys. */
    public sealed interface Find {}

    /**
     * The keys form a range that begins at the start position.
     *
     * @param lastKey the last key's index relative to the first, or negative to count from the last argument
     * @param step the distance between keys
     * @param limit if not 0, only the first {@code 1/limit} of the remaining arguments are keys
     */
    public record Range(int lastKey, int step, int limit) implements Find {}

    /**
     * An argument gives the number of keys.
     *
     * @param countIndex the index of that argument, relative to the start position
     * @param firstKey the first key's index, relative to the start position
     * @param step the distance between keys
     */
    public record KeyNum(int countIndex, int firstKey, int step) implements Find {}

    /** The positions of the keys cannot be described. */
    public record Unknown() implements Find {}

    /** Flags of a key that is only read. */
    public static final List<String> READ = List.of("RO", "access");
    /** Flags of a key of which only the existence or metadata is read. */
    public static final List<String> PROBE = List.of("RO");
    /** Flags of a key whose value is replaced. */
    public static final List<String> OVERWRITE = List.of("OW", "update");
    /** Flags of a key that is written only if it does not exist yet. */
    public static final List<String> OVERWRITE_INSERT = List.of("OW", "insert");
    /** Flags of a key whose access depends on the arguments. */
    public static final List<String> VARIABLE_UPDATE = List.of("RW", "access", "update", "variable_flags");
    /** Flags of a key whose value is updated. */
    public static final List<String> UPDATE = List.of("RW", "update");
    /** Flags of a key whose value is read and updated. */
    public static final List<String> ACCESS_UPDATE = List.of("RW", "access", "update");
    /** Flags of a key that is read, and may be written without changing its logical content. */
    public static final List<String> ACCESS = List.of("RW", "access");
    /** Flags of a key that is read and has elements added. */
    public static final List<String> ACCESS_INSERT = List.of("RW", "access", "insert");
    /** Flags of a key that has elements added. */
    public static final List<String> INSERT = List.of("RW", "insert");
    /** Flags of a key that has elements removed. */
    public static final List<String> DELETE = List.of("RW", "delete");
    /** Flags of a key that has elements removed and returned. */
    public static final List<String> ACCESS_DELETE = List.of("RW", "access", "delete");
    /** Flags of a key that is deleted. */
    public static final List<String> REMOVE = List.of("RM", "delete");

    /** Flags for arguments that are positioned like keys but are not keys (shard channels). */
    public static final List<String> NOT_KEY = List.of("not_key");

    /** Specifies a single key at the argument index. */
    public static KeySpec at(int index, List<String> flags) {
        return new KeySpec(index, "", 0, new Range(0, 1, 0), flags);
    }

    /**
     * Specifies a range of keys from index {@code first}. {@code last} is relative to {@code first}, or counts from the
     * end if negative: -1 is the last argument.
     */
    public static KeySpec range(int first, int last, int step, List<String> flags) {
        return new KeySpec(first, "", 0, new Range(last, step, 0), flags);
    }

    /** Specifies a key count at the argument index, followed by that many keys. */
    public static KeySpec counted(int countIndex, List<String> flags) {
        return new KeySpec(countIndex, "", 0, new KeyNum(0, 1, 1), flags);
    }

    /** Specifies keys that can be determined only by the command's code or from the data. */
    public static KeySpec unknown(List<String> flags) {
        return new KeySpec(0, "", 0, new Unknown(), flags);
    }

    /** Specifies a single key after a keyword, which is searched for from index {@code from}. */
    public static KeySpec after(String keyword, int from, List<String> flags) {
        return new KeySpec(0, keyword, from, new Range(0, 1, 0), flags);
    }
}
