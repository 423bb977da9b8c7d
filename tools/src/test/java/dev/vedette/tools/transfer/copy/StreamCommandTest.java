package dev.vedette.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.servers.ServerConnections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamCommandTest {

    private static StreamCommand parse(String line) {
        return new StreamCommand(ByteText.bytes(List.of(line.split(" "))));
    }

    private static String text(List<byte[]> arguments) {
        return arguments.stream().map(ByteText::of).collect(Collectors.joining(" "));
    }

    private static List<String> split(String line) {
        return parse(line).split().stream()
                .map(part -> text(List.of(part.arguments)))
                .toList();
    }

    @Test
    void keysMayLookLikeOptions() {
        assertEquals(
                "2 1 weights",
                text(parse("ZUNIONSTORE 2 2 1 weights WEIGHTS 1 2").keys()));
        assertEquals("by get", text(parse("SORT get STORE by ALPHA").keys()));
        assertFalse(parse("SORT get STORE by ALPHA").readsPatterns());
        assertTrue(parse("SORT a LIMIT 0 1 GET store STORE b").readsPatterns());
        assertEquals(
                "b a", text(parse("GEORADIUSBYMEMBER a store 1 km STOREDIST b").keys()));
        assertEquals("d a b", text(parse("TDIGEST.MERGE d 2 a b OVERRIDE").keys()));
        assertEquals(0, parse("COPY db 1 REPLACE").destinationDatabase(0));
        assertEquals(2, parse("COPY a b REPLACE DB 2").destinationDatabase(0));
    }

    @Test
    void splittingKeepsExpiriesAndDropsConditions() {
        assertEquals(List.of("SET a nx PXAT 9", "SET a 2 PXAT 9"), split("MSETEX 2 a nx a 2 NX PXAT 9"));
        assertEquals(List.of("json.mset a $ {} a $.x 2", "json.mset b $ 1"), split("JSON.MSET a $ {} b $ 1 a $.x 2"));
        assertEquals(List.of("ts.madd a 1 1 a 2 3", "ts.madd b 1 2"), split("TS.MADD a 1 1 b 1 2 a 2 3"));
    }

    @ParameterizedTest
    @CsvSource({
        "xadd s MAXLEN = 5 LIMIT 9 1-1 limit 2, xadd s MAXLEN = 5 1-1 limit 2",
        "xadd s LIMIT 9 NOMKSTREAM MINID = 1-0 ACKED 1-1 f v, xadd s NOMKSTREAM MINID = 1-0 ACKED 1-1 f v",
        "xtrim limit MINID = 1-0 LIMIT 9, xtrim limit MINID = 1-0",
        "xadd s IDMPAUTO limit 1-1 f v, xadd s 1-1 f v",
        "xadd s IDMPAUTO p * f v, ''",
        "xadd s MAXLEN ~ 0 IDMP p i * f v, ''",
        "xadd s KEEPREF IDMP p * 1-1 f v, XADD s 1-1 f v;XIDMPRECORD s p * 1-1",
        "xadd s MAXLEN = 0 LIMIT 9 IDMP p i 1-1 f v, XADD s 1-1 f v;XIDMPRECORD s p i 1-1;XTRIM s MAXLEN = 0"
    })
    void streamCommandsTakeTheFormsThatAClientMaySend(String replicated, String expected) {
        assertEquals(expected, String.join(";", split(replicated)));
    }

    @Test
    void anySequenceOfStreamOptionsKeepsItsKeyAndEntry() {
        List<String> tokens = List.of("MAXLEN", "MINID", "=", "~", "LIMIT", "IDMP", "IDMPAUTO", "ACKED", "7");
        for (int seed = 0; seed < 2000; seed++) {
            String options = new Random(seed)
                    .ints(seed % 8, 0, tokens.size())
                    .mapToObj(i -> " " + tokens.get(i))
                    .collect(Collectors.joining());
            for (StreamCommand part : parse("XADD key" + options).split()) {
                assertEquals("key", text(part.keys()), "seed " + seed);
            }
            assertTrue(
                    split("XADD key" + options + " 1-1 f v LIMIT 1").getFirst().endsWith(" v LIMIT 1"), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FT.SUGADD k a😀 1, true",
        "FT.SUGDEL k 😀, true",
        "FT.SUGADD k é日я 1 PAYLOAD 😀, false",
        "TS.INCRBY k 1, true",
        "TS.DECRBY k 1 TIMESTAMP *, true",
        "TS.INCRBY k 1 TIMESTAMP 5, false"
    })
    void aResultThatOnlyTheSourceKnowsIsReadFromIt(String command, boolean expected) {
        assertEquals(expected, new StreamCommand(ServerConnections.utf8(command.split(" "))).isIrreproducible());
    }
}
