package dev.vedette.console.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EscapesTest {

    private static final List<String> PIECES = List.of(
            "\\",
            "x",
            "\\x",
            "5c",
            "41",
            "$1",
            "\n",
            "\r",
            "\t",
            ByteText.encode("键"),
            ByteText.encode("😀"),
            ByteText.encode("\u202e"),
            "\u00ed\u00a0\u0080",
            "\u00f0\u009f");

    @Test
    void anyBytesSurviveTheRoundTrip() {
        for (int seed = 0; seed < 5000; seed++) {
            Random random = new Random(seed);
            String bytes = Stream.generate(() -> random.nextInt(4) == 0
                            ? Character.toString(random.nextInt(256))
                            : PIECES.get(random.nextInt(PIECES.size())))
                    .limit(random.nextInt(12))
                    .collect(Collectors.joining());

            assertEquals(bytes, Escapes.bytes(Escapes.line(bytes)), "seed " + seed);
            assertEquals(bytes, Escapes.bytes(Escapes.text(bytes)), "seed " + seed);
            assertTrue(Escapes.line(bytes).chars().noneMatch(Character::isISOControl), "seed " + seed);
        }
    }

    @Test
    void readableTextStaysAsItIs() {
        String json = "{\"路径\": \"C:\\\\xyz\\n\",\n\t\"a\": \"😀\"}";
        assertEquals(json, Escapes.text(ByteText.encode(json)));
    }

    @Test
    void invisibleCharactersAreSpelledOut() {
        assertEquals("a\\xe2\\x80\\xae\\x0d\\x0a", Escapes.line(ByteText.encode("a\u202e\r\n")));
    }

    @Test
    void jsonTextKeepsItsMeaningBothWays() {
        List<String> pieces = List.of(
                "\\", "x", "5c", "e2", "\"", "\r\n", "张", Character.toString(0x200b), Character.toString(0xe0001));
        for (int seed = 0; seed < 2000; seed++) {
            JsonArray document = JsonArray.of(new Random(seed)
                    .ints(12, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining()));
            String shown = Escapes.json(ByteText.encode(document.encode()));
            assertEquals(document, new JsonArray(shown), "seed " + seed);
            assertEquals(ByteText.encode(shown), Escapes.jsonBytes(shown), "seed " + seed);
        }
        assertEquals(ByteText.encode("\"é\""), Escapes.jsonBytes("\"\\xc3\\xa9\""));
    }
}
