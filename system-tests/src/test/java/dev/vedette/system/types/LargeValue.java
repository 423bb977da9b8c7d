package dev.vedette.system.types;

import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Commands that build, modify and read one large value of each type. They may contain these placeholders:
 *
 * <ul>
 *   <li>{@code <n>}: the number of an element, from 1
 *   <li>{@code <offset>}, {@code <iterator>}: the element's position for SETRANGE and for LOADCHUNK
 *   <li>{@code <text>}: an element of random letters
 *   <li>{@code <numbers>}: a few random integers, as separate arguments
 *   <li>{@code <samples>}: the arguments of TS.MADD for one element
 *   <li>{@code <bytes>}, {@code <size>}: the value's size in bytes, and in the type's unit
 * </ul>
 */
enum LargeValue {
    STRING("string", 1, "SETRANGE k <size> x", "SETRANGE k <offset> <text>", "SETRANGE k <offset> <text>", "GET k"),
    LIST("list", 0, "RPUSH k first", "RPUSH k <text>", "LSET k <n> <text>", "LRANGE k 0 -1"),
    HASH("hash", 0, "HSET k 0 first", "HSET k <n> <text>", "HSET k <n> <text>", "HGETALL k"),
    SET("set", 0, "SADD k first", "SADD k <text>", "SPOP k", "SMEMBERS k"),
    SORTED_SET("zset", 0, "ZADD k 0 first", "ZADD k <n> <text>", "ZREMRANGEBYSCORE k <n> <n>", "ZRANGE k 0 -1"),
    STREAM("stream", 0, "XGROUP CREATE k g 0 MKSTREAM", "XADD k <n>-0 f <text>", "XDEL k <n>-0", "XRANGE k - +"),
    JSON(
            "ReJSON-RL",
            0,
            "JSON.SET k $ [0]",
            "JSON.ARRAPPEND k $ \"<text>\"",
            "JSON.SET k $[<n>] \"<text>\"",
            "JSON.GET k"),
    // Loading chunks makes the filter as incompressible as millions of items would.
    BLOOM(
            "MBbloom--",
            1.378,
            "BF.RESERVE k 0.01 <size>",
            "BF.LOADCHUNK k <iterator> <text>",
            "BF.MADD k <numbers>",
            "BF.SCANDUMP k 1"),
    // The number of buckets is rounded to a power of two, so the bucket size sets the size.
    CUCKOO(
            "MBbloomCF",
            1 << 20,
            "CF.RESERVE k <bytes> BUCKETSIZE <size>",
            "CF.INSERT k ITEMS <numbers>",
            "CF.INSERT k ITEMS <numbers>",
            "CF.SCANDUMP k 1"),
    COUNT_MIN(
            "CMSk-TYPE",
            16,
            "CMS.INITBYDIM k <size> 4",
            "CMS.INCRBY k <numbers>",
            "CMS.INCRBY k <numbers>",
            "CMS.QUERY k 1"),
    TOP_K("TopK-TYPE", 32, "TOPK.RESERVE k 1000 <size> 4 0.9", "TOPK.ADD k <text>", "TOPK.ADD k <text>", "TOPK.LIST k"),
    SUGGESTIONS(
            "trietype0",
            0,
            "FT.SUGADD k first 1",
            "FT.SUGADD k <n> 1 PAYLOAD <text>",
            "FT.SUGADD k <n> 1 INCR",
            "FT.SUGGET k 1 MAX 100000 WITHPAYLOADS"),
    // An element is a run of uncompressed samples. A write replaces the first of them.
    TIME_SERIES(
            "TSDB-TYPE",
            0,
            "TS.CREATE k ENCODING UNCOMPRESSED",
            "TS.MADD <samples>",
            "TS.ADD k <n>00 0.5 ON_DUPLICATE SUM",
            "TS.RANGE k - + AGGREGATION max 10000"),
    ARRAY("array", 0, "ARSET k 0 first", "ARSET k <n> <text>", "ARSET k <n> <text>", "ARGETRANGE k 0 20000"),
    VECTOR_SET(
            "vectorset",
            0,
            "VADD k VALUES 1 1 first M 4",
            "VADD k VALUES 1 <n> <n> M 4 EF 4 SETATTR <text>",
            "VSETATTR k <n> <text>",
            "VRANGE k - +"),
    // The limit on compression keeps a digest below 10 MB. Ascending observations fill it without moving centroids.
    T_DIGEST(
            "TDIS-TYPE",
            0,
            "TDIGEST.CREATE k COMPRESSION 100000",
            "TDIGEST.ADD k" + " <n>".repeat(30),
            "TDIGEST.ADD k <n>",
            "TDIGEST.QUANTILE k 0.5");

    static final String KEY = "k";

    /** The size to which a value is filled. */
    static final int BYTES = 16 << 20;

    static final int ELEMENT_BYTES = 1000;

    private static final int NUMBERS = 6;

    final String type;
    final String create;
    final String fill;
    final String write;
    final String read;

    /** The bytes per unit of {@code <size>}, or 0 for a value that grows. */
    private final double unitBytes;

    LargeValue(String type, double unitBytes, String create, String fill, String write, String read) {
        this.type = type;
        this.unitBytes = unitBytes;
        this.create = create;
        this.fill = fill;
        this.write = write;
        this.read = read;
    }

    boolean grows() {
        return unitBytes == 0;
    }

    /** Replaces the placeholders. */
    byte[][] command(String template, int element, RandomGenerator random) {
        List<String> words = new ArrayList<>();
        for (String word : template.split(" ", -1)) {
            switch (word) {
                case "<numbers>" ->
                    random.ints(NUMBERS, 0, 1 << 24).forEach(number -> words.add(Integer.toString(number)));
                case "<samples>" -> {
                    for (int i = 0; i < ELEMENT_BYTES / 16; i++) {
                        words.addAll(
                                List.of(KEY, Integer.toString(100 * element + i), Integer.toString(random.nextInt())));
                    }
                }
                case "<offset>" -> words.add(Integer.toString((element - 1) * ELEMENT_BYTES));
                case "<iterator>" -> words.add(Integer.toString(element * ELEMENT_BYTES + 1));
                case "<bytes>" -> words.add(Integer.toString(BYTES));
                case "<size>" -> words.add(Integer.toString((int) (BYTES / unitBytes)));
                default ->
                    words.add(
                            word.contains("<text>")
                                    ? word.replace("<text>", text(random))
                                    : word.replace("<n>", Integer.toString(element)));
            }
        }
        return ByteText.bytes(words);
    }

    private static String text(RandomGenerator random) {
        byte[] letters = new byte[ELEMENT_BYTES];
        random.nextBytes(letters);
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (byte) ('a' + (letters[i] & 15));
        }
        return ByteText.of(letters);
    }
}
