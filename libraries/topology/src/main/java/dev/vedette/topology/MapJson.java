package dev.vedette.topology;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of maps, changes, reports and any record made of them, in files and on the wire. Field names are the
 * records' component names. Unknown fields are ignored. A missing field is an error unless it is primitive or nullable,
 * so a field added in a later version must be one of those.
 */
public final class MapJson {

    private static final String TYPE = "type";

    private static final Gson GSON = new GsonBuilder()
            .setStrictness(Strictness.STRICT)
            .disableHtmlEscaping()
            .registerTypeAdapter(SlotSet.class, new Slots().nullSafe())
            .registerTypeAdapterFactory(new Records())
            .create();

    private MapJson() {}

    /** Returns the record as one line of JSON. */
    public static String write(Object value) {
        return GSON.toJson(value);
    }

    /** Parses text from {@link #write}. Throws IllegalArgumentException if it is not a valid value of this type. */
    public static <T> T read(String json, Class<T> type) {
        try {
            return Objects.requireNonNull(GSON.fromJson(json, type), "the text is empty");
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            String reason =
                    String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
            throw new IllegalArgumentException("invalid " + type.getSimpleName() + ": " + reason, e);
        }
    }

    /** Writes slots as one string, because a set can have thousands of ranges. Also reads a list of ranges. */
    private static final class Slots extends TypeAdapter<SlotSet> {

        record Listed(List<SlotRange> ranges) {}

        @Override
        public void write(JsonWriter out, SlotSet slots) throws IOException {
            out.value(slots.toString());
        }

        @Override
        public SlotSet read(JsonReader in) throws IOException {
            return in.peek() == JsonToken.STRING
                    ? SlotSet.parse(in.nextString())
                    : new SlotSet(GSON.getAdapter(Listed.class).read(in).ranges());
        }
    }

    /** Tags each change with its type, and rejects records with a missing field. */
    private static final class Records implements TypeAdapterFactory {

        private static final Map<String, Class<?>> CHANGES = Stream.of(MapChange.class.getPermittedSubclasses())
                .collect(Collectors.toUnmodifiableMap(Class::getSimpleName, type -> type));

        @Override
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
            Class<? super T> type = token.getRawType();
            if (!type.isRecord() && type != MapChange.class) {
                return null;
            }
            return new TypeAdapter<T>() {
                private final Map<Class<?>, TypeAdapter<?>> delegates = new ConcurrentHashMap<>();
                private final boolean tagged = MapChange.class.isAssignableFrom(type);

                @Override
                public void write(JsonWriter out, T value) throws IOException {
                    TypeAdapter<T> fields = delegate(value.getClass());
                    if (tagged) {
                        JsonObject tree = fields.toJsonTree(value).getAsJsonObject();
                        tree.addProperty(TYPE, value.getClass().getSimpleName());
                        gson.getAdapter(JsonElement.class).write(out, tree);
                    } else {
                        fields.write(out, value);
                    }
                }

                @Override
                public T read(JsonReader in) throws IOException {
                    if (!tagged) {
                        return complete(delegate(type).read(in));
                    }
                    JsonObject tree =
                            gson.getAdapter(JsonElement.class).read(in).getAsJsonObject();
                    Class<?> actual =
                            tree.has(TYPE) ? CHANGES.get(tree.get(TYPE).getAsString()) : null;
                    if (actual == null) {
                        throw new JsonParseException("unknown change " + tree.get(TYPE));
                    }
                    return complete(delegate(actual).fromJsonTree(tree));
                }

                @SuppressWarnings("unchecked") // actual is T or one of its subtypes
                private TypeAdapter<T> delegate(Class<?> actual) {
                    return (TypeAdapter<T>) delegates.computeIfAbsent(
                            actual, key -> gson.getDelegateAdapter(Records.this, TypeToken.get(key)));
                }
            }.nullSafe();
        }

        private static final ClassValue<List<RecordComponent>> REQUIRED = new ClassValue<>() {
            @Override
            protected List<RecordComponent> computeValue(Class<?> type) {
                return Stream.of(type.getRecordComponents())
                        .filter(field -> !field.getType().isPrimitive()
                                && !field.getAnnotatedType().isAnnotationPresent(Nullable.class))
                        .peek(field -> field.getAccessor().setAccessible(true))
                        .toList();
            }
        };

        private static <T> T complete(T value) {
            for (RecordComponent field : REQUIRED.get(value.getClass())) {
                try {
                    if (field.getAccessor().invoke(value) == null) {
                        throw new JsonParseException(field.getName() + " is missing");
                    }
                } catch (ReflectiveOperationException e) {
                    throw new JsonParseException(e);
                }
            }
            return value;
        }
    }

    /** Parses a prefix and the text from {@link #write}. Returns null for any other text. */
    static <T> @Nullable T readTagged(String prefix, String text, Class<T> type) {
        try {
            return text.startsWith(prefix) ? read(text.substring(prefix.length()), type) : null;
        } catch (IllegalArgumentException other) {
            return null;
        }
    }
}
