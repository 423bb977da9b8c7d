package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests hashes with field TTLs, in the encodings of Redis 7.4 and later and of Valkey 9. */
class ExpiringFieldsTest {

    private static final List<String> IN_FIXTURE = List.of(
            "hash large = f1:v1 until 33000000000123 f2:v2 f3:v3 f4:v4 f5:v5 f6:v6 until 33000000000123",
            "hash small = a:1 until 33000000000000 b:two c:3 until 33000000000500");

    private static List<String> hashes(byte[] dump) throws IOException {
        return Transcript.of(dump).lines.stream()
                .filter(line -> line.contains(" until "))
                .sorted()
                .toList();
    }

    private static DumpBytes valkey() {
        return new DumpBytes().raw(DumpBytes.ascii("VALKEY080")).raw(254).length(0);
    }

    @Test
    void aDumpOfRedis8() throws IOException {
        assertEquals(IN_FIXTURE, hashes(RdbEncodingsTest.fixture("redis-8.0-expiring-fields")));
    }

    @Test
    void whatIsWrittenIsReadAgain() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RdbWriter writer = new RdbWriter(out::write, true, true);
        new RdbReader(RdbSource.of(RdbEncodingsTest.fixture("redis-8.0-expiring-fields")))
                .read(new Transcriber(writer));
        assertTrue(out.toString(java.nio.charset.StandardCharsets.ISO_8859_1).startsWith("REDIS0012"));
        assertEquals(IN_FIXTURE, hashes(out.toByteArray()));
    }

    @Test
    void aDumpOfValkey9() throws IOException {
        byte[] dump = valkey().key(RdbFormat.TYPE_HASH_VALKEY, "h")
                .length(2)
                .string("a")
                .string("1")
                .raw(DumpBytes.little(-1, 8))
                .string("b")
                .string("2")
                .raw(DumpBytes.little(1_900_000_000_000L, 8))
                .end();
        assertEquals(List.of("hash h = a:1 b:2 until 1900000000000"), hashes(dump));
    }

    @Test
    void aPayloadTellsItsOwnVersion() throws IOException {
        byte[] payload = DumpPayload.write(true, writer -> {
            writer.beginExpiringHash(1, 5000);
            writer.fieldExpireAt(5000);
            writer.element(DumpBytes.ascii("f"), 0, 1);
            writer.element(DumpBytes.ascii("v"), 0, 1);
        });
        assertEquals(RdbFormat.VERSION_WITH_EXPIRING_FIELDS, payload[payload.length - 10]);
        Transcript transcript = new Transcript();
        DumpPayload.read(payload, true, transcript);
        assertEquals(List.of("hash  = f:v until 5000"), transcript.lines);
    }

    @Test
    void aTimeOutOfRangeIsCorrupt() {
        byte[] dump = valkey().key(RdbFormat.TYPE_HASH_VALKEY, "h")
                .length(1)
                .string("a")
                .string("1")
                .raw(DumpBytes.little(-2, 8))
                .end();
        RdbFormatException failure = assertThrows(RdbFormatException.class, () -> Transcript.of(dump));
        assertEquals(RdbFormatException.Kind.CORRUPT, failure.kind());
    }
}
