package dev.vedette.search.suggest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.vedette.search.SearchServer;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestionsTest {

    /** The type's ID in a dump, without the last byte, which is the version. */
    private static final String TYPE_ID = "81b6b89eb72a5ed0";

    /** One suggestion, "hi", with the score 2. */
    private static final String ENTRY = "0201" + "0503686900" + "040000000000000040";

    private final long seed = Long.getLong("vedette.sim.seed", 1);
    private final Random random = new Random(seed);

    private String word(int lengthMax) {
        return random.ints(1 + random.nextInt(lengthMax), 0, 7)
                .mapToObj(i -> "abcdefA".substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void lookupsAgreeWithAScanOfAllSuggestions() {
        Map<String, Integer> scores = new HashMap<>();
        try (SearchServer server = new SearchServer()) {
            for (int step = 0; step < 6000; step++) {
                String word = word(7);
                if (random.nextInt(4) == 0) {
                    assertEquals(scores.remove(word) == null ? "0" : "1", server.run("FT.SUGDEL k " + word));
                } else {
                    int score = random.nextInt(40) == 0 ? random.nextInt(-9, 99) | 1 : 1;
                    scores.put(word, score);
                    assertEquals("" + scores.size(), server.run("FT.SUGADD k " + word + " " + score));
                }
                if (step % 20 == 0) {
                    String prefix = word(5).toLowerCase(Locale.ROOT);
                    int typos = random.nextInt(2);
                    int count = 1 << random.nextInt(10);
                    String command = "FT.SUGGET k " + prefix + " MAX " + count + " FUZZY".repeat(typos);
                    assertEquals(
                            scan(scores, prefix, typos, count), server.run(command), "seed " + seed + ": " + command);
                }
            }
        }
    }

    private static String scan(Map<String, Integer> scores, String prefix, int typosMax, int count) {
        Map<String, Float> ranks = new HashMap<>();
        scores.forEach((word, score) -> {
            int typos = typos(word.toLowerCase(Locale.ROOT), prefix);
            if (typos <= typosMax) {
                float base = (float) ((word.equals(prefix) ? Integer.MAX_VALUE : score) * Math.exp(-2 * typos));
                ranks.put(word, (float) (-base / Math.sqrt(1 + Math.abs(word.length() - prefix.length()))));
            }
        });
        return ranks.keySet().stream()
                .sorted(Comparator.<String, Float>comparing(ranks::get)
                        .thenComparing(String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(Comparator.naturalOrder()))
                .limit(count)
                .collect(Collectors.joining(" "));
    }

    /** Returns the least Levenshtein distance between the prefix and a start of the word. */
    private static int typos(String word, String prefix) {
        int[] row = IntStream.rangeClosed(0, word.length()).toArray();
        for (int wanted : prefix.chars().toArray()) {
            int[] above = row.clone();
            row[0]++;
            for (int i = 1; i < row.length; i++) {
                row[i] = Math.min(
                        Math.min(above[i], row[i - 1]) + 1, above[i - 1] + (word.charAt(i - 1) == wanted ? 0 : 1));
            }
        }
        return IntStream.of(row).min().orElseThrow();
    }

    @Test
    void aLookupReadsOnlyAPartOfALargeDictionary() {
        Dictionary dictionary = new Dictionary();
        for (int i = 0; i < 251_000; i++) {
            byte[] text = ByteText.bytes("w" + (100_000 + i));
            dictionary.compute(text, _ -> Suggestion.of(text, 1, new byte[0]));
        }
        long ofAll = lookUp(dictionary, "w", false, 1_000_000, 251_000);
        assertTrue(lookUp(dictionary, "w", false, 5, 5) < ofAll / 4);
        assertTrue(lookUp(dictionary, "x", true, 5, 5) < ofAll / 4);
        assertTrue(lookUp(dictionary, "x123456", true, 5, 1) < ofAll / 4);
    }

    /** Returns the allocated bytes, which grow with the suggestions that are read. */
    private static long lookUp(Dictionary dictionary, String prefix, boolean fuzzy, int count, int expected) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(
                expected,
                new Completion(prefix, prefix.length(), fuzzy)
                        .best(dictionary, count)
                        .size());
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void memoryFollowsThePayloadsWhichHaveALimit() {
        try (SearchServer server = new SearchServer()) {
            server.run("FT.SUGADD k a 1");
            String small = server.run("MEMORY USAGE k");
            String add = "FT.SUGADD k b 1 PAYLOAD " + "p".repeat(1 << 20);
            assertEquals("ERR PAYLOAD exceeds the limit of 1048576 bytes", server.run(add + "p"));
            assertEquals("2", server.run(add));
            assertEquals(1 << 20, Double.parseDouble(server.run("MEMORY USAGE k")), 200_000);
            server.run("FT.SUGDEL k b");
            assertEquals(Double.parseDouble(small), Double.parseDouble(server.run("MEMORY USAGE k")), 64);
        }
    }

    @Test
    void writesRedissVersion1() {
        try (SearchServer server = new SearchServer()) {
            server.run("FT.SUGADD k hi 2 PAYLOAD p");
            String dump = HexFormat.of().formatHex(((Reply.Bulk) server.call("DUMP", "k")).bytes());
            assertTrue(dump.startsWith("07" + TYPE_ID + "01" + ENTRY + "05027000" + "00"), dump);
        }
    }

    @ParameterizedTest
    @CsvSource({"00, '', ''", "01, 05027000, p", "02, 050270000200, p"})
    void readsEachOfRedissVersions(String version, String furtherFields, String payload) throws IOException {
        ModuleReader in = new ModuleReader(HexFormat.of().parseHex(TYPE_ID + version + ENTRY + furtherFields + "00"));
        Dictionary read = (Dictionary) Objects.requireNonNull(new DictionaryType(List.of()).readFields(in, _ -> {}));
        in.end();
        Suggestion only = new Completion("h", 1, false).best(read, 1).getFirst().item();
        assertEquals(
                "hi 2.0 " + payload, ByteText.of(only.text()) + " " + only.score() + " " + ByteText.of(only.payload()));
    }
}
