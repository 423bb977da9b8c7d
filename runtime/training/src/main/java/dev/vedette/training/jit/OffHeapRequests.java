package dev.vedette.training.jit;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Warm-up requests for values that are just large enough to be stored off-heap. */
final class OffHeapRequests {
    /** Above the default listpack limits of all types. */
    static final int ELEMENTS = 600;

    /** The memory for {@link #strings}, which holds about a third of their keys. */
    static final int CACHE_BYTES = 256 * 1024;

    private static final int STRING_KEYS = 64;
    private static final int STRING_BYTES_MIN = 5000;
    private static final int STRING_BYTES_MAX = 20_000;

    private OffHeapRequests() {}

    /** Returns commands that add the numbered element to one collection of each type. */
    static List<String> add(int number) {
        String value = "v".repeat(number % 16 == 0 ? 300 : number % 100) + number;
        return List.of(
                "HSET large:hash element:" + number + " " + value,
                "SADD large:set element:" + number,
                "ZADD large:sorted " + number + " element:" + number,
                "LPUSH large:list " + value,
                "XADD large:stream MAXLEN ~ " + ELEMENTS + " * field " + value);
    }

    /** Returns commands that read and write the filled collections without growing them. */
    static List<String> collections(Random random) {
        int number = random.nextInt(ELEMENTS);
        List<String> commands = new ArrayList<>(List.of(
                "HGET large:hash element:" + number,
                "SISMEMBER large:set element:" + number,
                "ZSCORE large:sorted element:" + number,
                "ZRANGE large:sorted " + number + " " + (number + 9),
                "ZRANGE large:sorted " + number + " +inf BYSCORE LIMIT 0 5 WITHSCORES",
                "ZADD large:sorted -1 element:" + number,
                "ZPOPMIN large:sorted",
                "LRANGE large:list " + number + " " + (number + 19),
                "RPOP large:list",
                "XRANGE large:stream - + COUNT 3"));
        commands.addAll(add(number));
        return commands;
    }

    /** Returns commands that write one large string and read another. */
    static List<String> strings(Random random) {
        String value = "v".repeat(random.nextInt(STRING_BYTES_MIN, STRING_BYTES_MAX));
        return List.of(
                "SET page:" + random.nextInt(STRING_KEYS) + " " + value, "GET page:" + random.nextInt(STRING_KEYS));
    }
}
