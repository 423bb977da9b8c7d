package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RecordFields.require;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Translates one index of the Redis search module's record {@code ft_index0} to commands. Options that Vedette lacks are
 * translated too, so that FT.CREATE's parser alone decides which are supported. Pure tuning is dropped.
 *
 * <pre>
 *   name | flags | attributes | key type | prefixes | filter | language, score and payload fields | score | language
 *        | INDEXALL | stop words | synonyms | timeout | aliases
 * </pre>
 *
 * <p>An encoding version after 27 is read like 27. Any unknown field, constant or flag is a layout error.
 */
final class RedisIndexReader {

    // The encoding versions that changed the layout.
    private static final int OLDEST = 17;
    private static final int WITH_PATHS = 18;
    private static final int WITH_VECTOR_SIZE = 20;
    private static final int WITH_MULTI_VALUE = 21;
    private static final int WITH_TIERS = 22;
    private static final int WITH_COORDINATES = 23;
    private static final int WITH_INDEXALL = 24;
    private static final int WITH_EPSILON = 25;
    private static final int WITH_RERANK = 27;

    // The flags of an index. The other known ones follow from the attributes, or concern only the initial scan.
    private static final int TERM_OFFSETS = 0x1;
    private static final int FIELD_BITS = 0x2;
    private static final int STOP_WORDS = 0x8;
    private static final int FREQUENCIES = 0x10;
    private static final int BYTE_OFFSETS = 0x40;
    private static final int MANY_TEXT_FIELDS = 0x80;
    private static final int SYNONYMS = 0x100;
    private static final int TEMPORARY = 0x200;
    private static final long KNOWN_FLAGS = 0xFFFFF;

    // The types of an attribute.
    private static final int TEXT = 0x1;
    private static final int NUMERIC = 0x2;
    private static final int GEO = 0x4;
    private static final int TAG = 0x8;
    private static final int VECTOR = 0x10;
    private static final int GEOSHAPE = 0x20;

    private record Option(int bit, String keyword) {}

    /** In the order that Redis's FT.CREATE demands. */
    private static final List<Option> OPTIONS = List.of(
            new Option(0x2, "NOSTEM"),
            new Option(0x40, "WITHSUFFIXTRIE"),
            new Option(0x100, "INDEXEMPTY"),
            new Option(0x200, "INDEXMISSING"),
            new Option(0x1, "SORTABLE"),
            new Option(0x20, "UNF"),
            new Option(0x4, "NOINDEX"));

    private static final int PHONETIC = 0x8;
    private static final long KNOWN_OPTIONS = 0x3EF;
    private static final int TAG_CASE_SENSITIVE = 0x1;

    // Constants, by their stored number.
    private static final List<String> ALGORITHMS = List.of("FLAT", "HNSW", "TIERED", "SVS-VAMANA");
    private static final List<String> ELEMENT_TYPES =
            List.of("FLOAT32", "FLOAT64", "BFLOAT16", "FLOAT16", "INT8", "UINT8");
    private static final List<String> METRICS = List.of("L2", "IP", "COSINE");
    private static final List<String> COORDINATES = List.of("FLAT", "SPHERICAL");
    private static final List<String> LANGUAGES = List.of(
            ("english arabic basque catalan chinese danish dutch finnish french german greek hindi hungarian italian"
                            + " indonesian irish lithuanian nepali norwegian portuguese romanian russian spanish swedish"
                            + " tamil turkish armenian serbian yiddish tagalog malay")
                    .split(" "));

    private final RecordFields in;
    private final int version;
    private final String name;
    private final Arguments create = new Arguments();
    private final Arguments schema = new Arguments();
    private final List<byte[][]> commands = new ArrayList<>();

    /** The index's name has been read. */
    RedisIndexReader(RecordFields in, int version, String name) {
        this.in = in;
        this.version = version;
        this.name = name;
    }

    /** Returns FT.CREATE, followed by any FT.SYNUPDATE and FT.ALIASADD. */
    List<byte[][]> read() throws IOException {
        long flags = in.integer();
        require(version >= OLDEST && (flags & ~KNOWN_FLAGS) == 0);
        for (long left = in.count(); left > 0; left--) {
            attribute();
        }
        create.add("FT.CREATE", name);
        documentOptions();
        create.addIf((flags & MANY_TEXT_FIELDS) != 0, "MAXTEXTFIELDS");
        create.addIf((flags & BYTE_OFFSETS) == 0, (flags & TERM_OFFSETS) == 0 ? "NOOFFSETS" : "NOHL");
        create.addIf((flags & FIELD_BITS) == 0, "NOFIELDS");
        create.addIf((flags & FREQUENCIES) == 0, "NOFREQS");
        if ((flags & STOP_WORDS) != 0) {
            counted("STOPWORDS");
        }
        if ((flags & SYNONYMS) != 0) {
            synonyms();
        }
        long timeoutMillis = in.integer();
        create.addIf((flags & TEMPORARY) != 0, "TEMPORARY", timeoutMillis / 1000);
        for (long left = in.count(); left > 0; left--) {
            addCommand("FT.ALIASADD", in.text(), name);
        }
        create.add("SCHEMA");
        create.values.addAll(schema.values);
        commands.addFirst(create.toArray());
        return List.copyOf(commands);
    }

    private void documentOptions() throws IOException {
        create.add("ON", in.text());
        counted("PREFIX");
        for (String option : List.of("FILTER", "LANGUAGE_FIELD", "SCORE_FIELD")) {
            if (in.flag()) {
                create.add(option, in.text());
            }
        }
        if (in.flag()) {
            // Old releases store this default even if FT.CREATE named no field.
            String field = in.text();
            create.addIf(!field.equals("__payload"), "PAYLOAD_FIELD", field);
        }
        create.add("SCORE", in.decimal(), "LANGUAGE", in.oneOf(LANGUAGES));
        skipIf(version >= WITH_INDEXALL);
    }

    private void counted(String keyword) throws IOException {
        long count = in.count();
        create.add(keyword, count);
        for (long i = 0; i < count; i++) {
            create.add(in.text());
        }
    }

    private void synonyms() throws IOException {
        for (long terms = in.count(); terms > 0; terms--) {
            String term = in.text();
            for (long groups = in.count(); groups > 0; groups--) {
                addCommand("FT.SYNUPDATE", name, in.text(), term);
            }
        }
    }

    private void attribute() throws IOException {
        String attribute = in.text();
        // AS also keeps a name such as "weight" from being parsed as an option of the previous attribute.
        schema.add(version >= WITH_PATHS && in.flag() ? in.text() : attribute, "AS", attribute);
        int type = Math.clamp(in.integer(), 0, Integer.MAX_VALUE);
        long options = in.integer();
        require((options & ~KNOWN_OPTIONS) == 0);
        in.skipIntegers(1); // the position among the sortable attributes
        switch (type) {
            case TEXT -> {
                in.skipIntegers(1); // the position among the text attributes
                schema.add("TEXT", "WEIGHT", in.decimal());
                // The record does not store the matcher's language.
                schema.addIf((options & PHONETIC) != 0, "PHONETIC", "dm:en");
            }
            case NUMERIC -> schema.add("NUMERIC");
            case GEO -> schema.add("GEO");
            case TAG -> {
                schema.add("TAG");
                schema.addIf((in.integer() & TAG_CASE_SENSITIVE) != 0, "CASESENSITIVE");
                String separator = in.text();
                schema.addIf(!separator.isEmpty(), "SEPARATOR", separator);
            }
            case VECTOR -> vector();
            case GEOSHAPE -> schema.add("GEOSHAPE", version >= WITH_COORDINATES ? in.oneOf(COORDINATES) : "FLAT");
            default -> throw new RecordFields.LayoutException();
        }
        OPTIONS.forEach(option -> schema.addIf((options & option.bit()) != 0, option.keyword()));
    }

    private void vector() throws IOException {
        skipIf(version >= WITH_VECTOR_SIZE);
        String algorithm = in.oneOf(ALGORITHMS);
        if (version >= WITH_TIERS && algorithm.equals("TIERED")) {
            algorithm = in.oneOf(ALGORITHMS);
            in.skipIntegers(1); // a threshold for background work
        }
        schema.add("VECTOR", algorithm, algorithm.equals("HNSW") ? 12 : 6);
        schema.add("TYPE", in.oneOf(ELEMENT_TYPES), "DIM", in.count(), "DISTANCE_METRIC", in.oneOf(METRICS));
        skipIf(version >= WITH_MULTI_VALUE);
        skipIf(version < WITH_EPSILON); // INITIAL_CAP
        switch (algorithm) {
            case "FLAT" -> skipIf(version < WITH_EPSILON); // BLOCK_SIZE
            case "HNSW" -> {
                schema.add("M", in.count(), "EF_CONSTRUCTION", in.count(), "EF_RUNTIME", in.count());
                if (version >= WITH_EPSILON) {
                    in.decimal();
                }
                skipIf(version >= WITH_RERANK);
            }
            case "SVS-VAMANA" -> {
                in.skipIntegers(5); // compression and the sizes of the graph
                in.decimal(); // EPSILON
            }
            default -> throw new RecordFields.LayoutException();
        }
    }

    private void skipIf(boolean present) throws IOException {
        in.skipIntegers(present ? 1 : 0);
    }

    private void addCommand(String... arguments) throws IOException {
        in.reserve(Stream.of(arguments).mapToLong(String::length).sum());
        commands.add(Stream.of(arguments).map(RedisIndexReader::bytes).toArray(byte[][]::new));
    }

    private static byte[] bytes(Object argument) {
        return argument.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static final class Arguments {
        final List<byte[]> values = new ArrayList<>();

        void add(Object... arguments) {
            Stream.of(arguments).map(RedisIndexReader::bytes).forEach(values::add);
        }

        void addIf(boolean condition, Object... arguments) {
            if (condition) {
                add(arguments);
            }
        }

        byte[][] toArray() {
            return values.toArray(byte[][]::new);
        }
    }
}
