package dev.vedette.system.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The expected content of one hash or JSON document, and the generator of its values. */
final class ModelDocument {

    /** The fields that writes change. Each document also has {@code version} and {@code noise}. */
    static final List<String> FIELDS = List.of("title", "body", "tags", "price", "rank", "place", "vector");

    /** The words of one list have the same stem. */
    static final List<List<String>> STEM_GROUPS = List.of(
            List.of("walk", "walking", "walks"),
            List.of("garden", "gardens"),
            List.of("jump", "jumped"),
            List.of("wall"),
            List.of("reef"),
            List.of("red"),
            List.of("ring"),
            List.of("\u00e9lan"));

    static final List<String> TAGS = List.of("new", "sale", "news", "two words", "a-b", "\u00fcber");

    /** A price that excludes its document from the index. */
    private static final String INVALID_PRICE = "free";

    record Place(double longitude, double latitude) {}

    final boolean json;

    /** Words, tags, numbers, places or vector elements, by field. No list is empty. */
    private final Map<String, List<?>> fields = new LinkedHashMap<>();

    ModelDocument(boolean json) {
        this.json = json;
    }

    /** Returns an empty list for a missing field. */
    <T> List<T> values(String field, Class<T> type) {
        return fields.getOrDefault(field, List.of()).stream().map(type::cast).toList();
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    boolean isValid() {
        return !values("price", Object.class).contains(INVALID_PRICE);
    }

    void remove(String field) {
        fields.remove(field);
    }

    void setVersion(int version) {
        fields.put("version", List.of(version));
    }

    void randomize(String field, Random random) {
        int several = json ? 1 + random.nextInt(2) : 1;
        List<?> values = switch (field) {
            case "title", "body" -> repeat(1 + random.nextInt(5), () -> word(random));
            case "tags" -> repeat(1 + random.nextInt(3), () -> pick(random, TAGS));
            case "price" -> random.nextInt(12) == 0 ? List.of(INVALID_PRICE) : repeat(several, () -> price(random));
            case "rank" -> List.of(random.nextInt(12) - 3);
            case "place" -> repeat(several, () -> place(random));
            case "vector" -> vector(random);
            default -> throw new IllegalArgumentException(field);
        };
        fields.put(field, values);
    }

    static String word(Random random) {
        return pick(random, pick(random, STEM_GROUPS));
    }

    static Double price(Random random) {
        return random.nextInt(-10, 30) / 2.0;
    }

    /** Returns a place near the antimeridian, on either side. */
    static Place place(Random random) {
        return new Place((random.nextBoolean() ? 1 : -1) * (179.75 - random.nextInt(4)), 40 + random.nextInt(5));
    }

    /** The first element is never 0, so that the cosine is defined. */
    static List<Integer> vector(Random random) {
        return List.of(pick(random, List.of(-2, -1, 1, 3)), random.nextInt(-4, 5), random.nextInt(-4, 5));
    }

    static byte[] blob(List<Integer> vector) {
        ByteBuffer blob = ByteBuffer.allocate(Float.BYTES * vector.size()).order(ByteOrder.LITTLE_ENDIAN);
        vector.forEach(element -> blob.putFloat(element));
        return blob.array();
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static <T> List<T> repeat(int count, Supplier<T> supplier) {
        return Stream.generate(supplier).limit(count).toList();
    }

    /** Returns the arguments of HSET for these fields. */
    List<Object> hashArguments(List<String> names) {
        List<Object> arguments = new ArrayList<>();
        for (String field : names) {
            arguments.add(field);
            arguments.add(
                    field.equals("vector")
                            ? blob(values(field, Integer.class))
                            : hashValue(field).getBytes(UTF_8));
        }
        return arguments;
    }

    private String hashValue(String field) {
        // Case, punctuation and stop words must not affect a match.
        String separator = switch (field) {
            case "title" -> " ";
            case "body" -> ", the ";
            default -> " , ";
        };
        return texts(field).collect(Collectors.joining(separator));
    }

    /** Returns a JSON object with these fields. A missing field is null, which JSON.MERGE removes. */
    String jsonObject(List<String> names) {
        return names.stream()
                .map(field -> quote(field) + ":" + jsonValue(field))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private String jsonValue(String field) {
        if (!has(field)) {
            return "null";
        }
        if (field.equals("title") || field.equals("body")) {
            return quote(hashValue(field));
        }
        boolean numbers = values(field, Object.class).getFirst() instanceof Number;
        List<String> elements =
                texts(field).map(text -> numbers ? text : quote(text)).toList();
        return elements.size() == 1 ? elements.getFirst() : elements.toString();
    }

    private Stream<String> texts(String field) {
        return values(field, Object.class).stream().map(value -> switch (value) {
            case Place(double longitude, double latitude) -> longitude + "," + latitude;
            case String text -> Character.toUpperCase(text.charAt(0)) + text.substring(1);
            default -> value.toString();
        });
    }

    private static String quote(String text) {
        return '"' + text + '"';
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
