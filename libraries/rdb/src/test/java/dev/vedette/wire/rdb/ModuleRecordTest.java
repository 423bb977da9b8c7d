package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.wire.rdb.ModuleRecord.Content;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModuleRecordTest {

    /** Encodes integers below 64, doubles and short strings. */
    private static byte[] encode(String type, Object... fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(0x81);
        out.writeBytes(
                ByteBuffer.allocate(8).putLong(OpaqueData.moduleTypeId(type, 1)).array());
        out.writeBytes(new byte[] {2, 1});
        for (Object field : fields) {
            out.writeBytes(
                    switch (field) {
                        case Integer number -> new byte[] {2, number.byteValue()};
                        case String text ->
                            ("\5" + (char) (text.length() + 1) + text + "\0").getBytes(StandardCharsets.ISO_8859_1);
                        default -> Arrays.copyOf(new byte[] {4}, 9);
                    });
        }
        out.write(0);
        return out.toByteArray();
    }

    /** Also asserts that the reader stops exactly at the end of the record. */
    private static ModuleRecord read(byte[] bytes) throws IOException {
        RdbInput in = new RdbInput((array, offset, length) -> -1, false, bytes, bytes.length);
        ModuleRecord record = ModuleRecord.read(ModuleRecord.readHeader(in), in);
        assertEquals(bytes.length, in.position());
        return record;
    }

    @Test
    void onlyTheSearchModulesRecordsCanBeEmpty() throws IOException {
        for (byte[] bytes :
                List.of(encode("ft_index0", 0), encode("scdtype00"), encode("scdtype00", 1, "emptied", 0))) {
            assertEquals(Content.EMPTY, read(bytes).content());
        }
        for (byte[] bytes : List.of(
                encode("othertype", 0),
                encode("ft_index0", 0, "more"),
                encode("ft_index0", 1),
                encode("scdtype00", 1, "term", 1.0))) {
            assertEquals(Content.UNKNOWN, read(bytes).content());
        }
    }

    @Test
    void indexesAndDictionariesAreNamed() throws IOException {
        assertEquals(
                new ModuleRecord("ft_index0", Content.SEARCH_INDEXES, 2, List.of("users")),
                read(encode("ft_index0", 2, "users", 7, "field", 1.0, "orders", 7)));
        assertEquals(
                new ModuleRecord("scdtype00", Content.SEARCH_DICTIONARIES, 2, List.of("en", "de")),
                read(encode("scdtype00", 3, "none", 0, "en", 2, "a", 1.0, "b", 1.0, "de", 1, "c", 1.0)));
    }

    @Test
    void anyFieldsAreSkippedAndATruncatedRecordIsRejected() throws IOException {
        List<Object> choices = List.of(0, 1, 2, "name", "", 1.0);
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            Object[] fields = Stream.generate(() -> choices.get(random.nextInt(choices.size())))
                    .limit(random.nextInt(8))
                    .toArray();
            byte[] bytes = encode(random.nextBoolean() ? "ft_index0" : "scdtype00", fields);
            read(bytes);
            byte[] truncated = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            assertThrows(RdbFormatException.class, () -> read(truncated), "seed " + seed);
        }
    }
}
