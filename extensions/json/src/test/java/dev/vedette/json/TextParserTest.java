package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded property tests of the JSON parser, with Gson as the reference. */
class TextParserTest {

    private static final Gson PRETTY =
            new GsonBuilder().setPrettyPrinting().serializeNulls().create();
    private static final Gson STRICT =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();

    private final RandomJson json = new RandomJson();

    private static Draft draft() {
        return new Draft(new JsonValue(), _ -> {}, new Budget(false, _ -> true, _ -> true));
    }

    private static String canonical(byte[] text) {
        return TextParser.parse(text, 0, text.length, draft()).node().flatten().toString();
    }

    private static String canonical(String text) {
        return canonical(text.getBytes(UTF_8));
    }

    @Test
    void whitespaceAndEscapesDoNotChangeTheDocument() {
        for (int run = 0; run < 500; run++) {
            JsonElement document = json.value(run % 25 == 0 ? 10_000 : 40);
            String text = PRETTY.toJson(document)
                    .replace("é", "\\u00E9")
                    .replace("/", "\\/")
                    .replace("😀", "\\ud83d\\ude00");
            assertEquals(document.toString(), canonical(" \t" + text + "\r\n"));
            assertEquals(document.toString(), canonical(document.toString()));
        }
    }

    private static @Nullable JsonElement reference(String text) {
        try {
            return STRICT.fromJson(text, JsonElement.class);
        } catch (JsonParseException invalid) {
            return null;
        }
    }

    @Test
    void damagedTextIsAcceptedExactlyIfItIsValid() {
        int accepted = 0;
        for (int run = 0; run < 20_000; run++) {
            byte[] bytes = json.damage(json.value(8).toString(), "{}[]\",:\\ 019.-+etnu\t")
                    .getBytes(UTF_8);
            String text = new String(bytes, UTF_8);
            JsonElement expected = reference(text);
            try {
                assertEquals(expected, JsonParser.parseString(canonical(bytes)), text);
                accepted++;
            } catch (Refusal refusal) {
                assertTrue(expected == null || refusal.unsupported, text);
            }
        }
        assertTrue(accepted > 1000 && accepted < 19_000, "accepted " + accepted);
    }

    private static String outcome(byte[] text) {
        try {
            return canonical(text);
        } catch (Refusal refusal) {
            return "refused";
        }
    }

    /** A trailing space makes the check for canonical text fail, so that Jackson parses the text. */
    @Test
    void theCheckForCanonicalTextAgreesWithTheParser() {
        int recognized = 0;
        for (int run = 0; run < 50_000; run++) {
            byte[] text =
                    json.damage(json.value(6).toString(), "{}[]\",:\\0.-eab").getBytes(UTF_8);
            for (int i = text.length == 0 ? 0 : json.random.nextInt(3); i > 0; i--) {
                text[json.random.nextInt(text.length)] = (byte) json.random.nextInt();
            }
            byte[] spaced = Arrays.copyOf(text, text.length + 1);
            spaced[text.length] = ' ';
            assertEquals(outcome(spaced), outcome(text), () -> HexFormat.of().formatHex(text));
            recognized += CanonicalCheck.depth(text, 0, text.length) == CanonicalCheck.FAILED ? 0 : 1;
        }
        assertTrue(recognized > 2000, "recognized " + recognized);
    }

    @Test
    void aDoubleHasOneTextHoweverItIsWritten() {
        Random random = json.random;
        for (int run = 0; run < 20_000; run++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(1, 25));
            String text = canonical(number.toPlainString());
            assertEquals(number.doubleValue(), Double.parseDouble(text));
            assertEquals(text, canonical(number.unscaledValue() + "e-" + number.scale()));
            assertEquals(text, canonical(text));
            assertEquals(number.doubleValue(), Numbers.toDouble(Packed.ascii(text)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1.50, 1.5",
        "1e3, 1000.0",
        "-0, -0.0",
        "1E15, 1000000000000000.0",
        "1e16, 1e16",
        "0.00001, 0.00001",
        "0.0000012, 1.2e-6",
        "1e-400, 0.0",
        "-9223372036854775808, -9223372036854775808",
        "18446744073709551615, 18446744073709551615",
        "18446744073709551616, 1.8446744073709552e19"
    })
    void numbersAreNormalized(String given, String expected) {
        assertEquals(expected, canonical(given));
    }

    @Test
    void aDuplicateMemberKeepsItsFirstPositionAndItsLastValue() {
        for (int members : List.of(2, 10, 60, 1000)) {
            StringBuilder text = new StringBuilder("{\"0\":{\"x\":1,\"x\":2}");
            for (int i = 0; i < members; i++) {
                text.append(",\"")
                        .append(json.random.nextInt(members / 2))
                        .append("\":")
                        .append(json.value(3));
            }
            text.append('}');
            assertEquals(JsonParser.parseString(text.toString()).toString(), canonical(text.toString()));
        }
    }

    /** Overlong forms, a surrogate, a value beyond Unicode, a truncated sequence, a byte order mark, and UTF-16. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "22c0af22",
                "22e080af22",
                "22f08080af22",
                "22eda08022",
                "22f490808022",
                "22e28222",
                "efbbbf31",
                "005b005d"
            })
    void onlyUtf8IsAccepted(String hex) {
        assertThrows(Refusal.class, () -> canonical(HexFormat.of().parseHex(hex)));
    }

    private static void assertSameInPieces(String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        CanonicalWriter.Parsed whole;
        try {
            whole = TextParser.canonical(bytes, 0, bytes.length, draft().budget);
        } catch (Refusal invalid) {
            assertThrows(Refusal.class, () -> PieceParser.parse(new ByteArrayInputStream(bytes), draft()), text);
            return;
        }
        CanonicalWriter.Parsed pieces = PieceParser.parse(new ByteArrayInputStream(bytes), draft());
        assertArrayEquals(whole.node().toArray(), pieces.node().toArray());
        assertEquals(whole.depth(), pieces.depth());
    }

    @Test
    void parsingInPiecesAgreesWithParsingAtOnce() throws IOException {
        for (int run = 0; run < 1500; run++) {
            JsonElement document = json.value(run % 99 == 0 ? 30_000 : 1 << (run % 8));
            String text = run % 2 == 0 ? document.toString() : PRETTY.toJson(document);
            assertSameInPieces(text);
            assertSameInPieces(json.damage(text, "{}[]\",:\\ 0e"));
        }
        for (int shift = 0; shift < 30; shift++) {
            String string = "\"" + "a".repeat(shift) + "\\ud83d\\ude00😀\\\\\\\"\\u0000é".repeat(2500) + "\"";
            assertSameInPieces("{" + string + " : " + string + "}");
        }
        for (int names : List.of(3, 300, 30_000)) {
            StringBuilder text = new StringBuilder("{");
            for (int i = 0; i < 30_000; i++) {
                text.append('"')
                        .append(json.random.nextInt(names))
                        .append("\":")
                        .append(i)
                        .append(',');
            }
            assertSameInPieces(text + "\"0\":null}");
        }
    }

    @Test
    void anErrorInALongTextHasItsLineAndColumn() {
        Refusal refusal = assertThrows(Refusal.class, () -> canonical("[" + "1,\n".repeat(100_000) + "1 2]"));
        assertEquals("expected `,` or `]` at line 100001 column 3", refusal.reply());
    }
}
