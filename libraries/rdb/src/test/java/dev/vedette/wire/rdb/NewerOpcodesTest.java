package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The opcodes and types that only modules, cluster nodes or servers after Redis 8.8 and Valkey 9 produce. */
class NewerOpcodesTest {

    private static final int CLASS_ABCD = 0x001083 << 8;

    private static DumpBytes metadata(DumpBytes before, int flags) {
        return before.raw(243, 1).raw(DumpBytes.little(CLASS_ABCD | flags, 4)).raw(2, 5, 0);
    }

    private static byte[] annotatedString(int flags) {
        return metadata(DumpBytes.version(13), flags).key(0, "k").string("v").end();
    }

    @Test
    void optionalKeyMetadataIsSkipped() throws IOException {
        assertEquals(
                Transcript.of(DumpBytes.version(13).key(0, "k").string("v").end()).lines,
                Transcript.of(annotatedString(1)).lines);
    }

    @Test
    void requiredKeyMetadataNamesTheKeyAndTheClass() {
        String message = assertThrows(RdbFormatException.class, () -> Transcript.of(annotatedString(0)))
                .getMessage();
        assertTrue(message.contains("key 'k' has metadata of the module class 'ABCD'"), message);
    }

    @Test
    void aSlotImportOfValkeyDoesNotHideTheKeys() throws IOException {
        byte[] dump = new DumpBytes()
                .raw(DumpBytes.ascii("VALKEY080"))
                .raw(243)
                .string("a".repeat(40))
                .raw(1, 1, 5)
                .key(0, "k")
                .string("v")
                .end();
        assertTrue(
                Transcript.of(dump).lines.contains("string k = v"),
                Transcript.of(dump).lines.toString());
    }

    @Test
    void typesOfRedisAreUnknownInTheFormatOfValkey() {
        byte[] dump = new DumpBytes()
                .raw(DumpBytes.ascii("VALKEY080"))
                .key(RdbFormat.TYPE_ARRAY, "a")
                .raw(1, 0, 0, 3)
                .string("x")
                .end();
        assertThrows(RdbFormatException.class, () -> Transcript.of(dump));
    }

    @ParameterizedTest
    @CsvSource({"16, 15", "81, 80"})
    void aLaterPayloadGetsAKnownVersionOnlyIfItIsIntact(int version, int known) throws IOException {
        byte[] content = {0, 1, 'v', (byte) version, 0};
        byte[] payload = DumpBytes.join(content, DumpBytes.little(Crc64.update(0, content, 0, content.length), 8));
        assertEquals(known, DumpPayload.knownVersion(payload));
        payload[2] = 'w';
        assertThrows(RdbFormatException.class, () -> DumpPayload.knownVersion(payload));
    }

    private static DumpBytes oneKey(String header, int type) {
        return new DumpBytes().raw(DumpBytes.ascii(header)).key(type, "k").string("v");
    }

    @ParameterizedTest
    @CsvSource({"REDIS0015, false", "REDIS0016, true", "REDIS0079, true", "VALKEY081, true"})
    void aLaterVersionNeedsAMatchingChecksumWhateverTheSetting(String header, boolean later) throws IOException {
        byte[] dump = oneKey(header, 0).end();
        assertTrue(Transcript.of(dump).lines.contains("string k = v"));
        Executable unchecked = () -> new RdbReader(RdbSource.of(dump), false).read(new Transcript());
        assertDoesNotThrow(unchecked);
        for (byte checksum : new byte[] {0, 1}) {
            Arrays.fill(dump, dump.length - 8, dump.length, checksum);
            if (later) {
                assertThrows(RdbFormatException.class, unchecked);
            } else {
                assertDoesNotThrow(unchecked);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS0015, 242, hash templates",
        "REDIS0015, 30, hash templates",
        "REDIS0016, 40, type 40",
        "VALKEY081, 28, type 28"
    })
    void aNewEncodingIsNamedAndIsNoDamage(String header, int type, String name) {
        RdbFormatException refusal = assertThrows(
                RdbFormatException.class,
                () -> Transcript.of(oneKey(header, type).end()));
        assertTrue(refusal.isUnsupported() && refusal.getMessage().contains(name), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "redis-5.0, 9", "redis-6.2.14, 9", "redis-7, 10", "Redis-7.2, 11", "redis-7.4, 12", "redis-8.4, 12",
        "redis-8.6, 13", "redis-8.10, 14", "valkey-7.2, 11", "valkey-8.1, 11", "valkey-9.1.0, 80", "vedette, 14"
    })
    void eachServerHasItsFormat(String name, int version) {
        assertEquals(
                version,
                RdbVersion.of(Objects.requireNonNull(ServerVersion.parse(name))).number());
    }

    @ParameterizedTest
    @CsvSource({"redis", "redis-4.0", "valkey-7.0", "7.4", "redis-7.x", "keydb-6.3", "redis-99999999999"})
    void otherServerNamesAreInvalid(String name) {
        assertNull(ServerVersion.parse(name));
    }
}
