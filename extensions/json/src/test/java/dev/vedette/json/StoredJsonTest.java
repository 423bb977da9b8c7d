package dev.vedette.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.resp.Reply;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored forms of a document, and commands that another server has already accepted. */
class StoredJsonTest {

    private static final HexFormat HEX = HexFormat.of();

    private final RandomJson json = new RandomJson();
    private final JsonServer server = new JsonServer();

    private static byte[] payload(int version, byte[] field) {
        return DumpPayload.write(false, out -> {
            ModuleWriter fields = new ModuleWriter(out, JsonType.NAME, version);
            fields.string(field);
            fields.end();
        });
    }

    private Reply restore(byte[] payload) {
        return server.run("RESTORE", "k", 0, payload, "REPLACE");
    }

    private byte[] dump() {
        return assertInstanceOf(Reply.Bulk.class, server.run("DUMP", "k")).bytes();
    }

    @Test
    void aDumpHasOneStringOfVersion3() {
        server.set("[ true ]");
        byte[] dump = dump();
        assertEquals(
                "07" + "8145e25238df912c03" + "05" + "065b747275655d" + "00",
                HEX.formatHex(Arrays.copyOf(dump, dump.length - 10)));
    }

    @Test
    void dumpsRoundTrip() {
        for (int run = 0; run < 100; run++) {
            JsonElement document = json.value(1 << (run % 13));
            server.set(document);
            assertEquals("OK", restore(dump()).text());
            assertEquals(document.toString(), server.get());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a26161830120f66162f5 | {\"a\":[1,-1,null],\"b\":true}",
                "bf61619f62c3a9ffff | {\"a\":[\"é\"]}",
                "821bffffffffffffffff3b7fffffffffffffff | [18446744073709551615,-9223372036854775808]",
                "83f93e00fa47c35000fb3ff199999999999a | [1.5,100000.0,1.1]",
                "3bffffffffffffffff | -1.8446744073709552e19",
                "d8404201ff | [1,255]",
                "d84d44feff0001 | [-2,256]",
                "d85442662e | [0.0999755859375]",
                "d85442b15c | [300.25]",
                "d85544cdcccc3d | [0.10000000149011612]",
                "d856489a9999999999b93f | [0.1]",
                "da0001000042c03f | [1.5]"
            })
    void version4IsCbor(String hex, String expected) {
        assertEquals("OK", restore(payload(4, HEX.parseHex(hex))).text());
        assertEquals(expected, server.get());
    }

    @ParameterizedTest
    @CsvSource({
        "'', empty",
        "8201, truncated",
        "0101, trailing item",
        "f7, undefined",
        "e1, simple value",
        "4101, byte string",
        "a10101, integer name",
        "62c080, overlong UTF-8",
        "a164f020202001, invalid UTF-8 in a name",
        "d84001, typed array without bytes",
        "d8405a7fffffff00, length beyond the end",
        "9affffffff01ff, count beyond the end"
    })
    void cborThatIsNotJsonIsRefused(String hex, String fault) {
        assertEquals(new Reply.Error("ERR Bad data format"), restore(payload(4, HEX.parseHex(hex))), fault);
    }

    @Test
    void damagedCborIsLoadedOrRefused() {
        byte[] valid = HEX.parseHex("a36161830120f66162d85544cdcccc3d61639f62c3a9fb3ff199999999999aff");
        int refused = 0;
        for (int run = 0; run < 5000; run++) {
            byte[] damaged = valid.clone();
            damaged[json.random.nextInt(damaged.length)] = (byte) json.random.nextInt();
            if (restore(payload(4, damaged)).isError()) {
                refused++;
            } else if (server.value() instanceof JsonValue) {
                String text = server.get();
                assertEquals("OK", restore(dump()).text(), text);
            }
        }
        assertTrue(refused > 0 && refused < 5000, "refused " + refused);
    }

    @Test
    void malformedTextIsRefused() {
        assertEquals(new Reply.Error("ERR Bad data format"), restore(payload(3, "[1,".getBytes(ISO_8859_1))));
    }

    @Test
    void anUnsupportedDocumentIsKeptUnchanged() {
        List<byte[]> payloads = List.of(
                payload(5, "1".getBytes(ISO_8859_1)),
                payload(4, HEX.parseHex("c101")),
                payload(4, HEX.parseHex("c24101")),
                payload(4, HEX.parseHex("81".repeat(2000) + "01")),
                payload(3, "\"\377\"".getBytes(ISO_8859_1)),
                payload(3, "\"\\ud800\"".getBytes(ISO_8859_1)),
                payload(3, "1e999".getBytes(ISO_8859_1)),
                payload(3, ("[" + "1,".repeat(100_000) + "1e999" + ",1".repeat(100_000) + "]").getBytes(ISO_8859_1)),
                payload(3, ("[".repeat(513) + "]".repeat(513)).getBytes(ISO_8859_1)));
        for (byte[] payload : payloads) {
            assertEquals("OK", restore(payload).text());
            assertInstanceOf(OpaqueValue.class, server.value());
            assertArrayEquals(payload, dump());
            assertTrue(server.error("JSON.GET", "k").contains("unsupported version or content"));
        }
    }

    @Test
    void aHugeTextIsLoadedOrKeptUnchanged() {
        String entry = "{\"a\":\"" + "x".repeat(40_000) + "\",\"b\":[1,2]},";
        String start = "[" + entry.repeat(450);
        byte[] supported = (start + "1]").getBytes(ISO_8859_1);
        assertEquals("OK", restore(payload(3, supported)).text());
        assertEquals("OK", restore(dump()).text());
        assertArrayEquals(supported, server.get().getBytes(ISO_8859_1));

        byte[] unsupported = payload(3, (start + "1e999]").getBytes(ISO_8859_1));
        assertEquals("OK", restore(unsupported).text());
        assertInstanceOf(OpaqueValue.class, server.value());
        assertArrayEquals(unsupported, dump());
    }

    @Test
    void commandsFromAMasterAreExemptFromTheRulesForClients() {
        server.client.session().becomeMaster();
        String deep = "[".repeat(500) + "]".repeat(500);
        server.set(deep);
        assertEquals(deep, server.get());
        server.set("{\"a\":{},\"b\":{}}");
        server.text("JSON.SET", "k", "$.*.n", Long.MAX_VALUE);
        server.text("JSON.NUMINCRBY", "k", "$.a.n", 1);
        assertEquals("{\"a\":{\"n\":9.223372036854776e18},\"b\":{\"n\":9223372036854775807}}", server.get());
        server.text("JSON.DEL", "k", "$.*");
        assertEquals("{}", server.get());
    }
}
