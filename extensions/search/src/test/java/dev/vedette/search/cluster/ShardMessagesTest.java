package dev.vedette.search.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ShardMessagesTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final List<String> TEXTS = List.of("", "a", "title", "é\0ÿ", "😀", "x".repeat(300));
    private static final List<Double> NUMBERS =
            List.of(0.0, -0.0, 1.0, 0.1, Double.NEGATIVE_INFINITY, Double.MIN_VALUE);

    private final Random random = new Random(SEED);

    @Test
    void messagesSurviveEncoding() {
        for (int i = 0; i < 300; i++) {
            check(request(), ShardRequest::encode, ShardRequest::decode);
            check(new Rows(count(), some(this::row)), ShardReplies::encodeRows, ShardReplies::decodeRows);
            check(some(this::text), ShardReplies::encodeTags, ShardReplies::decodeTags);
            check(status(), ShardReplies::encodeStatus, ShardReplies::decodeStatus);
        }
    }

    @Test
    void aRequestForTooManyRowsIsInvalid() {
        byte[] message =
                request(new ShardRequest.Fetch(rows(Integer.MAX_VALUE))).encode();
        assertThrows(SearchException.class, () -> ShardRequest.decode(message));
    }

    @Test
    void aDigestMatchesOnlyTheSameOrAnAlteredIndex() {
        DefinitionDigest digest = DefinitionDigest.of(index("PREFIX 1 a SCHEMA t TEXT n NUMERIC"));
        assertTrue(digest.matches(index("PREFIX 1 a SKIPINITIALSCAN SCHEMA t TEXT n NUMERIC")));
        assertTrue(digest.matches(index("PREFIX 1 a SCHEMA t TEXT n NUMERIC g TAG")));
        assertFalse(digest.matches(index("PREFIX 1 a SCHEMA t TEXT")));
        assertFalse(digest.matches(index("PREFIX 1 a SCHEMA t TEXT n TAG")));
        assertFalse(digest.matches(index("PREFIX 1 b SCHEMA t TEXT n NUMERIC")));
    }

    private static IndexDefinition index(String definition) {
        return DefinitionParser.create(Args.of(("FT.CREATE idx " + definition).split(" ")), path -> null);
    }

    /** Checks the round trip, and that a damaged message gives no exception but the expected one. */
    private <T> void check(T value, Function<T, byte[]> encoder, Function<byte[], T> decoder) {
        String seed = "seed " + SEED;
        byte[] message = encoder.apply(value);
        assertEquals(show(value), show(decoder.apply(message)), seed);
        for (int length : List.of(random.nextInt(message.length), message.length + 1)) {
            assertThrows(SearchException.class, () -> decoder.apply(Arrays.copyOf(message, length)), seed);
        }
        message[random.nextInt(message.length)] = (byte) random.nextInt();
        try {
            var _ = decoder.apply(message);
        } catch (SearchException invalid) {
            assertEquals(Decoder.invalid().reply(), invalid.reply(), seed);
        }
    }

    /** Unlike equals, this compares arrays by their content. */
    private static String show(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case byte[] bytes -> Arrays.toString(bytes);
            case List<?> list ->
                list.stream().map(ShardMessagesTest::show).toList().toString();
            case Map<?, ?> map -> show(List.copyOf(map.keySet())) + show(List.copyOf(map.values()));
            case Record fields ->
                fields.getClass().getSimpleName()
                        + Stream.of(fields.getClass().getRecordComponents())
                                .map(component -> show(read(fields, component)))
                                .toList();
            default -> value.getClass().getSimpleName() + value;
        };
    }

    private static @Nullable Object read(Record fields, RecordComponent component) {
        try {
            return component.getAccessor().invoke(fields);
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError(component.toString(), failure);
        }
    }

    private ShardRequest request() {
        return request(
                switch (random.nextInt(4)) {
                    case 0 -> new ShardRequest.Status();
                    case 1 -> new ShardRequest.TagValues(text());
                    default -> new ShardRequest.Fetch(rows(random.nextInt(1_000_000)));
                });
    }

    private ShardRequest request(ShardRequest.Operation operation) {
        BitSet slots = new BitSet();
        some(() -> random.nextInt(ShardRequest.SLOTS)).forEach(first -> slots.flip(first, ShardRequest.SLOTS));
        return new ShardRequest(slots, 1 + count(), new DefinitionDigest(random.nextInt(1024), count()), operation);
    }

    private RowRequest rows(int count) {
        QueryText query = new QueryText(
                text(),
                1 + random.nextInt(2),
                map(this::bytes),
                random.nextBoolean(),
                random.nextBoolean(),
                some(this::text),
                random.nextInt(4) - 1,
                random.nextBoolean());
        return new RowRequest(
                query,
                random.nextBoolean() ? text() : null,
                text(),
                random.nextBoolean() ? some(this::bytes) : null,
                random.nextBoolean() ? text() : null,
                random.nextBoolean(),
                0,
                count,
                random.nextBoolean(),
                some(() -> new RowRequest.Load(text(), text())));
    }

    private Rows.Row row() {
        Object sortValue = random.nextBoolean() ? text() : number();
        return new Rows.Row(
                bytes(), number(), random.nextBoolean() ? sortValue : null, map(this::number), map(this::bytes));
    }

    private IndexStatus status() {
        List<IndexStatus.Failure> failures = some(() -> new IndexStatus.Failure(text(), text()));
        IndexSizes sizes = new IndexSizes(
                count(), count(), count(), count(), new IndexSizes.Bytes(count(), count(), count(), count(), count()));
        return new IndexStatus(count(), sizes, count(), random.nextBoolean(), number(), count(), failures);
    }

    private <T> SequencedMap<String, T> map(Supplier<T> values) {
        SequencedMap<String, T> map = new LinkedHashMap<>();
        some(this::text).forEach(name -> map.put(name, values.get()));
        return map;
    }

    private <T> List<T> some(Supplier<T> values) {
        return Stream.generate(values).limit(random.nextInt(4)).toList();
    }

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private double number() {
        return NUMBERS.get(random.nextInt(NUMBERS.size()));
    }

    private long count() {
        return random.nextLong() >>> (2 + random.nextInt(62));
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(10)];
        random.nextBytes(bytes);
        return bytes;
    }
}
