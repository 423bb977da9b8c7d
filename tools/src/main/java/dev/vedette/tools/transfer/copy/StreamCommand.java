package dev.vedette.tools.transfer.copy;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.transfer.destination.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command from a replication stream, and the positions of its keys. COMMAND GETKEYS cannot replace the table here: it
 * returns no positions, and the target may lack the command. A command that is not listed has one key, its first argument.
 */
final class StreamCommand {

    private static final Pattern SEARCH_STATE =
            Pattern.compile("_?ft\\._?(create|restore|alter|drop|alias|define|syn|dict|config)");

    /** The name and the arguments. */
    final byte[][] arguments;

    /** The name in lower case. */
    final String name;

    StreamCommand(byte[][] arguments) {
        this.arguments = arguments;
        name = ByteText.lower(ByteText.of(arguments[0]));
    }

    static StreamCommand of(String name, byte[]... arguments) {
        return new StreamCommand(Write.command(name, arguments));
    }

    /** Returns whether the command, named in lower case, changes the search module's state outside of keys. */
    static boolean isSearchState(String name) {
        return SEARCH_STATE.matcher(name).lookingAt();
    }

    /** Returns an argument in lower case, or an empty string if there are fewer. */
    String option(int index) {
        return index < arguments.length ? ByteText.lower(ByteText.of(arguments[index])) : "";
    }

    /** Returns the positions of the keys, with the destination first. Valid for the results of {@link #split}. */
    int[] keyPositions() {
        return switch (name) {
            case "rename", "renamenx", "copy", "lmove", "lmovem", "blmove", "rpoplpush", "brpoplpush" ->
                new int[] {2, 1};
            case "zrangestore", "geosearchstore", "ts.createrule", "ts.deleterule" -> new int[] {1, 2};
            case "sunionstore", "sinterstore", "sdiffstore", "pfmerge", "pfcount" ->
                IntStream.range(1, arguments.length).toArray();
            case "bitop" -> IntStream.range(2, arguments.length).toArray();
            case "zunionstore", "zinterstore", "zdiffstore", "cms.merge", "tdigest.merge" ->
                IntStream.concat(IntStream.of(1), countedAt(2)).toArray();
            case "eval", "evalsha" -> countedAt(2).toArray();
            case "sort" -> withDestination(2);
            case "georadius" -> withDestination(6);
            case "georadiusbymember" -> withDestination(5);
            case "xgroup", "pfdebug" -> new int[] {2};
            default -> arguments.length > 1 ? new int[] {1} : new int[0];
        };
    }

    /** Returns the keys in the order of {@link #keyPositions}. */
    List<byte[]> keys() {
        int[] positions = keyPositions();
        List<byte[]> keys = new ArrayList<>(positions.length);
        for (int position : positions) {
            keys.add(arguments[position]);
        }
        return keys;
    }

    /** Returns the keys that the command may change. Any others are only read. */
    List<byte[]> writtenKeys() {
        return switch (name) {
            case "rename",
                    "renamenx",
                    "lmove",
                    "lmovem",
                    "blmove",
                    "rpoplpush",
                    "brpoplpush",
                    "eval",
                    "evalsha",
                    "ts.createrule",
                    "ts.deleterule" -> keys();
            default -> keys().stream().limit(1).toList();
        };
    }

    /** Returns the command with the same effect on the key that this one moves data out of, or null if it moves none. */
    @Nullable
    StreamCommand removal() {
        return switch (name) {
            case "rename", "renamenx" -> of("UNLINK", arguments[1]);
            case "rpoplpush", "brpoplpush" -> of("RPOP", arguments[1]);
            case "lmove", "blmove" -> of(option(3).equals("left") ? "LPOP" : "RPOP", arguments[1]);
            default -> null;
        };
    }

    /** Returns whether this is a SORT that reads keys that it does not name. */
    boolean readsPatterns() {
        return name.equals("sort") && valueOf(2, Set.of("by", "get")) > 0;
    }

    /** Returns whether the result depends on the server's C library, its clock, its random numbers or the reads that it has served. */
    boolean isIrreproducible() {
        return switch (name) {
            case "topk.add", "topk.incrby", "tdigest.add", "tdigest.merge" -> true;
            case "ts.incrby", "ts.decrby" ->
                !option(valueOf(3, Set.of("timestamp"))).matches("\\d+");
            // Redis truncates the characters that have four bytes in UTF-8.
            case "ft.sugadd", "ft.sugdel" -> option(2).chars().anyMatch(first -> first >= 0xF0);
            case "geosearchstore", "georadius", "georadiusbymember" ->
                IntStream.range(3, arguments.length).anyMatch(i -> option(i).equals("storedist"));
            default -> false;
        };
    }

    /** Returns the database that the command writes to, given the selected one. */
    long destinationDatabase(long selected) {
        int position = switch (name) {
            case "move" -> 2;
            case "copy" -> valueOf(3, Set.of("db"));
            default -> 0;
        };
        return position > 0 ? number(position) : selected;
    }

    long number(int index) {
        return InfoFields.whole(option(index), -1);
    }

    /**
     * Returns commands that a client may send for the same effect: one per key if the arguments determine the effect on each.
     * Conditions are dropped, because a master propagates only the commands that met them.
     */
    List<StreamCommand> split() {
        return switch (name) {
            case "del", "unlink" ->
                Stream.of(arguments).skip(1).map(key -> of(name, key)).toList();
            case "mset", "msetnx" -> sets(1, arguments.length);
            case "msetex" -> sets(2, Math.clamp(2 + 2 * number(1), 0, arguments.length));
            case "smove" -> List.of(of("SREM", arguments[1], arguments[3]), of("SADD", arguments[2], arguments[3]));
            case "json.mset", "ts.madd" -> triplesByKey();
            case "xadd", "xtrim" -> arguments.length > 2 ? StreamEntryCommands.forClient(this) : List.of(this);
            default -> List.of(this);
        };
    }

    /** Returns a SET for each pair in the range, with the options that follow the range. */
    private List<StreamCommand> sets(int from, int to) {
        List<byte[]> options = IntStream.range(to, arguments.length)
                .filter(i -> !option(i).equals("nx") && !option(i).equals("xx"))
                .mapToObj(i -> arguments[i])
                .toList();
        List<StreamCommand> sets = new ArrayList<>();
        for (int i = from; i + 1 < to; i += 2) {
            sets.add(of(
                    "SET",
                    Stream.concat(Stream.of(arguments[i], arguments[i + 1]), options.stream())
                            .toArray(byte[][]::new)));
        }
        return sets;
    }

    /** Keeps the changes of one key together, because they may depend on each other. */
    private List<StreamCommand> triplesByKey() {
        Map<String, List<byte[]>> byKey = new LinkedHashMap<>();
        for (int i = 1; i + 2 < arguments.length; i += 3) {
            byKey.computeIfAbsent(ByteText.of(arguments[i]), _ -> new ArrayList<>())
                    .addAll(Arrays.asList(arguments).subList(i, i + 3));
        }
        return byKey.values().stream()
                .map(changes -> of(name, changes.toArray(byte[][]::new)))
                .toList();
    }

    private IntStream countedAt(int index) {
        return IntStream.range(index + 1, arguments.length).limit(Math.max(0, number(index)));
    }

    private int[] withDestination(int firstOption) {
        int destination = valueOf(firstOption, Set.of("store", "storedist"));
        return destination > 0 ? new int[] {destination, 1} : new int[] {1};
    }

    /** Returns the position of the value of the last of these options, or 0. A value may look like an option. */
    private int valueOf(int firstOption, Set<String> names) {
        int found = 0;
        for (int i = firstOption; i + 1 < arguments.length; i++) {
            if (names.contains(option(i))) {
                found = i + 1;
            }
            if (option(i).matches("store|storedist|by|get")) {
                i++;
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return Write.describe(arguments);
    }
}
