package dev.vedette.wire.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.wire.rdb.ModuleRecord.Content;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates records of every encoding version, together with the commands that they stand for. */
class RedisIndexReaderTest {

    private static long[] seeds() {
        Long replayed = Long.getLong("vedette.sim.seed");
        return replayed == null ? LongStream.range(0, 1000).toArray() : new long[] {replayed};
    }

    @Test
    void everyVersionTranslates() throws IOException {
        for (long seed : seeds()) {
            Sample sample = new Sample(seed);
            String commands = read(sample.encode(), seed).indexes().stream()
                    .flatMap(List::stream)
                    .flatMap(Stream::of)
                    .map(argument -> " " + new String(argument, ISO_8859_1))
                    .collect(Collectors.joining());
            assertEquals(sample.expected.toString(), commands, "seed " + seed);
        }
    }

    @Test
    void aRecordWithOneFieldTooManyIsNotTranslated() throws IOException {
        for (long seed : seeds()) {
            Sample sample = new Sample(seed);
            sample.fields.add(sample.random.nextInt(2, sample.fields.size() + 1), 0.5);
            assertEquals(Content.SEARCH_INDEXES, read(sample.encode(), seed).content(), "seed " + seed);
        }
    }

    @Test
    void aChangedRecordIsReadToItsEndAndATruncatedOneIsRejected() throws IOException {
        List<Object> replacements = List.of(0, 1, 2, -1, Integer.MAX_VALUE, Long.MIN_VALUE, "", Double.NaN);
        for (long seed : seeds()) {
            Sample sample = new Sample(seed);
            Random random = sample.random;
            sample.fields.set(
                    random.nextInt(sample.fields.size()), replacements.get(random.nextInt(replacements.size())));
            byte[] bytes = sample.encode();
            read(bytes, seed);
            byte[] truncated = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            assertThrows(RdbFormatException.class, () -> read(truncated, seed), "seed " + seed);
        }
    }

    private static ModuleRecord read(byte[] bytes, long seed) throws IOException {
        RdbInput in = new RdbInput((array, offset, length) -> -1, false, bytes, bytes.length);
        in.unsignedByte();
        ModuleRecord record = ModuleRecord.read(in.count64(), in);
        assertEquals(bytes.length, in.position(), "seed " + seed);
        return record;
    }

    private static final class Sample {
        final Random random;
        final int version;
        final List<Object> fields = new ArrayList<>();
        final StringBuilder expected = new StringBuilder();

        Sample(long seed) {
            random = new Random(seed);
            version = random.nextInt(17, 29);
            int indexes = random.nextInt(1, 4);
            put(indexes);
            for (int i = 0; i < indexes; i++) {
                index("index" + i);
            }
        }

        private void put(Object... values) {
            fields.addAll(List.of(values));
        }

        private void putIf(boolean present, Object... values) {
            if (present) {
                put(values);
            }
        }

        /** Stores one of several numbers, and returns the text that follows it in the arguments. */
        private String pick(Object... numbersAndTexts) {
            int at = 2 * random.nextInt(numbersAndTexts.length / 2);
            put(numbersAndTexts[at]);
            return (String) numbersAndTexts[at + 1];
        }

        private String optional(String keyword, String value) {
            String text = pick(0, "", 1, " " + keyword + " " + value);
            putIf(!text.isEmpty(), value + "\0");
            return text;
        }

        private void index(String name) {
            put(name + "\0");
            int flagsAt = fields.size();
            String flags = pick(
                    0x53,
                    "",
                    0x13,
                    " NOHL",
                    0,
                    " NOOFFSETS NOFIELDS NOFREQS",
                    0x10d3,
                    " MAXTEXTFIELDS",
                    0x5b,
                    " STOPWORDS 2 a 7",
                    0x253,
                    " TEMPORARY 60");
            int attributes = random.nextInt(1, 6);
            put(attributes);
            StringBuilder schema = new StringBuilder(" SCHEMA");
            for (int i = 0; i < attributes; i++) {
                schema.append(attribute("field" + i));
            }
            String keyType = random.nextBoolean() ? "HASH" : "JSON";
            String prefix = "\u00ff:".repeat(random.nextInt(40));
            put(keyType + "\0", 2, "a:\0", prefix + "\0");
            expected.append(" FT.CREATE " + name + " ON " + keyType + " PREFIX 2 a: " + prefix);
            expected.append(optional("FILTER", "@n<1") + optional("LANGUAGE_FIELD", "l"));
            expected.append(optional("SCORE_FIELD", "s") + optional("PAYLOAD_FIELD", "p"));
            put(0.25);
            expected.append(" SCORE 0.25 LANGUAGE " + pick(0, "english", 9, "german", 13, "italian", 28, "yiddish"));
            expected.append(flags).append(schema);
            putIf(version >= 24, random.nextInt(2));
            putIf(flags.contains("STOPWORDS"), 2, "a", "7");
            if (random.nextBoolean()) {
                fields.set(flagsAt, (int) fields.get(flagsAt) | 0x100);
                put(1, "term\0", 1, "group\0");
                expected.append(" FT.SYNUPDATE " + name + " group term");
            }
            put(60_000);
            String alias = optional("FT.ALIASADD", "alias");
            expected.append(alias.isEmpty() ? "" : alias + " " + name);
        }

        private String attribute(String name) {
            put(name + "\0");
            String path = version >= 18 ? pick(0, name, 1, "$.path") : name;
            putIf(!path.equals(name), path + "\0");
            String type = pick(1, "TEXT", 2, "NUMERIC", 4, "GEO", 8, "TAG", 16, "VECTOR", 32, "GEOSHAPE");
            String options = pick(
                    0x80,
                    "",
                    0x25,
                    " SORTABLE UNF NOINDEX",
                    0x102,
                    " NOSTEM INDEXEMPTY",
                    0x240,
                    " WITHSUFFIXTRIE INDEXMISSING");
            put(-1);
            return " " + path + " AS " + name + " " + type + parameters(type) + options;
        }

        private String parameters(String type) {
            putIf(type.equals("TEXT"), 3, 2.5);
            return switch (type) {
                case "TEXT" -> " WEIGHT 2.5";
                case "TAG" -> pick(6, "", 7, " CASESENSITIVE") + pick("\0", "", ";", " SEPARATOR ;");
                case "GEOSHAPE" -> version >= 23 ? pick(0, " FLAT", 1, " SPHERICAL") : " FLAT";
                case "VECTOR" -> vector();
                default -> "";
            };
        }

        private String vector() {
            int algorithm = List.of(0, 1, 3).get(random.nextInt(version >= 25 ? 3 : 2));
            boolean tiered = algorithm != 0 && version >= 22;
            putIf(version >= 20, 3072);
            putIf(tiered, 2);
            put(algorithm);
            putIf(tiered, 1024);
            String common = " TYPE "
                    + pick(0, "FLOAT32", 1, "FLOAT64", 2, "BFLOAT16", 3, "FLOAT16", 4, "INT8", 5, "UINT8") + " DIM "
                    + pick(2, "2", 768, "768") + " DISTANCE_METRIC " + pick(0, "L2", 1, "IP", 2, "COSINE");
            putIf(version >= 21, 0);
            putIf(version < 25, -1);
            if (algorithm == 0) {
                putIf(version < 25, 1024);
                return " FLAT 6" + common;
            } else if (algorithm == 3) {
                put(0, 32, 200, 0, 10, 0.01);
                return " SVS-VAMANA 6" + common;
            }
            put(24, 300, 15);
            putIf(version >= 25, 0.01);
            putIf(version >= 27, 1);
            return " HNSW 12" + common + " M 24 EF_CONSTRUCTION 300 EF_RUNTIME 15";
        }

        byte[] encode() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            RdbWriter rdb = new RdbWriter(bytes::write, true, false);
            ModuleWriter out = new ModuleWriter(rdb, "ft_index0", version);
            for (Object field : fields) {
                switch (field) {
                    case String text -> out.string(text.getBytes(ISO_8859_1));
                    case Double decimal -> out.doubleValue(decimal);
                    default -> out.unsigned(((Number) field).longValue());
                }
            }
            out.end();
            rdb.flush();
            return bytes.toByteArray();
        }
    }
}
