package dev.vedette.array;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.TypeFixture;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares an array with a sorted map, and checks its stored forms. */
class ArrayModelTest {

    private final Random random = new Random(TypeFixture.SEED);
    private final TypeFixture server = new TypeFixture();
    private final TreeMap<Long, String> model = new TreeMap<>(Long::compareUnsigned);

    private String value() {
        return switch (random.nextInt(8)) {
            case 0 -> "v".repeat(random.nextInt(480, 520));
            case 1 -> Double.toString(random.nextInt(100) / 4.0);
            default -> Integer.toString(random.nextInt(1000));
        };
    }

    private List<String> scan(long start, long end) {
        return server
                .run("ARSCAN k " + Long.toUnsignedString(start) + " " + Long.toUnsignedString(end))
                .elements()
                .stream()
                .map(pair -> pair.elements().getFirst().text() + "="
                        + pair.elements().getLast().text())
                .toList();
    }

    private static List<String> pairs(Map<Long, String> elements) {
        return elements.entrySet().stream()
                .map(each -> Long.toUnsignedString(each.getKey()) + "=" + each.getValue())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 1000", "0, 1000000", "9223372036854775000, 1", "-4000, 1"})
    void randomChangesMatchTheModel(long base, long gap) throws IOException {
        for (int step = 0; step < 3000; step++) {
            long low = base + random.nextInt(3000) * gap;
            int count = random.nextInt(10) == 0 ? random.nextInt(1, 300) : 1;
            long high = low + (count - 1) * gap;
            if (random.nextInt(5) < 2) {
                server.run("ARDELRANGE k " + Long.toUnsignedString(high) + " " + Long.toUnsignedString(low));
                model.subMap(low, true, high, true).clear();
            } else {
                StringBuilder command = new StringBuilder("ARMSET k");
                for (int i = 0; i < count; i++) {
                    long index = step % 2 == 0 ? low + i * gap : high - i * gap;
                    model.put(index, value());
                    command.append(' ')
                            .append(Long.toUnsignedString(index))
                            .append(' ')
                            .append(model.get(index));
                }
                server.run(command.toString());
            }
            assertEquals(
                    pairs(model.subMap(low, true, high + 200, true).descendingMap()),
                    scan(high + 200, low),
                    "step " + step);
            if (step % 50 == 0) {
                assertSlicesMatchTheModel("k");
            }
        }
        server.run("COPY k copy");
        assertSlicesMatchTheModel("copy");
        byte[] stored = TypeFixture.serialized(server.value("k"));
        assertEquals(pairs(model), scan(0, -2));
        server.restore("k", stored);
        assertEquals(pairs(model), scan(0, -2));
        assertEquals(new Reply.Int(model.size()), server.run("ARCOUNT k"));
        assertSlicesMatchTheModel("k");
    }

    private void assertSlicesMatchTheModel(String key) {
        if (!model.isEmpty()) {
            boolean hasBlocks = model.lastKey() >>> 23 > 0;
            assertEquals(new Reply.Int(distinctIndexes(12)), info(key, "slices"));
            assertEquals(new Reply.Int(hasBlocks ? distinctIndexes(23) : 0), info(key, "super-dir-entries"));
        }
    }

    private long distinctIndexes(int ignoredBits) {
        return model.keySet().stream()
                .map(index -> index >>> ignoredBits)
                .distinct()
                .count();
    }

    private Reply info(String key, String field) {
        List<Reply> fields = server.run("ARINFO " + key).elements();
        return fields.get(fields.indexOf(Reply.Bulk.of(field)) + 1);
    }

    @Test
    @Timeout(60)
    void theInfoOfASparseArrayVisitsNoSlice() {
        for (long i = 1; i <= 50_000; i++) {
            server.run("ARSET k " + i * 5000 + " x");
            assertEquals(new Reply.Int(i), info("k", "slices"));
        }
    }

    @Test
    void aResizedRingCountsOnlyItsOwnSlices() {
        server.run("ARMSET k 100000 a 90000000 b");
        server.run("ARSEEK k 9000");
        server.run("ARINSERT k c d");
        server.run("ARRING k 4 x");
        assertEquals(new Reply.Int(1), info("k", "slices"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fillingInEitherDirectionIsCompactAndDeletingFreesIt(boolean ascending) {
        server.run("ARSET k 0" + " x".repeat(128));
        IntStream.range(0, 10_000)
                .forEach(i -> server.run("ARSET k " + (ascending ? 1000 + i : 20_000 - i) + " 12345"));
        assertTrue(
                server.value("k").memoryBytes() < 10 * 10_000, server.value("k").memoryBytes() + " bytes");
        IntStream.range(0, 20_001).filter(i -> i % 200 != 0).forEach(i -> server.run("ARDEL k " + i));
        assertTrue(server.value("k").memoryBytes() < 3000, server.value("k").memoryBytes() + " bytes");
    }

    @Test
    void fillingTheGapsOfASparseArrayFreesItsIndexes() {
        IntStream.range(0, 100).forEach(i -> server.run("ARSET dense " + i + " x"));
        IntStream.range(0, 100).forEach(i -> server.run("ARSET k " + i * 37 % 100 + " x"));
        assertEquals(server.value("dense").memoryBytes(), server.value("k").memoryBytes());
    }

    @Test
    void writesLeaveAPinnedValueUnchanged() throws IOException {
        IntStream.range(0, 2000).forEach(i -> server.run("ARINSERT k " + value()));
        server.assertPinnedValueStays(
                "k",
                List.of(
                        "ARSET k 5 x",
                        "ARSET k 5 y",
                        "ARDEL k 300",
                        "ARSET k 300 " + "l".repeat(900),
                        "ARSEEK k 900",
                        "ARRING k 1500 z",
                        "ARDELRANGE k 10 800",
                        "ARMSET k 70000 a 20 b"));
        server.run("ARMSET sparse 0 a 100 b 200 c");
        server.assertPinnedValueStays("sparse", List.of("ARSET sparse 50 x", "ARSET sparse 300 y"));
    }

    @Test
    @Timeout(20)
    void aLongPartIsFoundInLinearTime() {
        server.run("ARSET k 0 " + "a".repeat(4_000_000) + " " + "a".repeat(1_000_000) + "b");
        assertEquals(List.of("1"), server.texts("ARGREP k - + MATCH " + "a".repeat(500_000) + "b"));
        assertEquals(List.of("1"), server.texts("ARGREP k 1 1 RE a{,2}b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fatal|Err", "err", "ERR|", "|", "r r", "x|y"})
    void alternativeWordsMatchAsTheyDoInParentheses(String words) {
        server.send("ARSET", "k", "0", "", "an Error", "FATAL", "fatal", "err r");
        for (String option : List.of("AND", "NOCASE")) {
            assertEquals(
                    server.send("ARGREP", "k", "-", "+", "RE", "(" + words + ")", option),
                    server.send("ARGREP", "k", "-", "+", "RE", words, option));
        }
    }

    @Test
    void aDamagedPayloadIsRefusedOrUsable() throws IOException {
        server.run("ARINSERT k a 12 1.5 a-longer-string 7 8");
        server.run("ARMSET k 5000 x 18446744073709551614 y");
        server.assertDamageIsRefusedOrHarmless(
                "k", 1, List.of("ARINFO k FULL", "ARLASTITEMS k 9", "AROP k 0 99 SUM", "ARRING k 4 x", "ARINSERT k y"));
    }

    @Test
    void randomRegularExpressionsMatchLikeJavasOrAreRefused() {
        List<String> texts = List.of("", "a", "ab", "abab", "b.a", "A1", "a\\b");
        server.send(Stream.concat(Stream.of("ARSET", "k", "0"), texts.stream()).toArray(String[]::new));
        List<String> common =
                List.of("a", "b", "a*", "b+", "(ab)?", ".", "\\.", "[ab]", "[^a]", "^", "$", "|", "(a|b){2}", "\\d");
        List<String> odd =
                List.of("(", ")", "[", "]", "{999}", "\\", "\\1", "\\x{1c80}", "[[:alpha:]", "*", "\\p", "\u00ff");
        for (int run = 0; run < 2000; run++) {
            StringBuilder expression = new StringBuilder();
            random.ints(random.nextInt(1, 5), 0, common.size()).forEach(i -> expression.append(common.get(i)));
            Pattern oracle = Pattern.compile(expression.toString());
            assertEquals(
                    IntStream.range(0, texts.size())
                            .filter(i -> oracle.matcher(texts.get(i)).find())
                            .mapToObj(Integer::toString)
                            .toList(),
                    server.texts("ARGREP k - + RE " + expression),
                    expression::toString);
            random.ints(3, 0, odd.size())
                    .forEach(i -> expression.insert(random.nextInt(expression.length() + 1), odd.get(i)));
            Reply reply = server.run("ARGREP k - + NOCASE RE " + expression);
            assertTrue(
                    !reply.isError() || String.valueOf(reply.text()).contains("regular expression"),
                    expression::toString);
        }
    }
}
