package dev.vedette.wire.resp;

import dev.vedette.syntax.ByteText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A RESP reply. Its byte arrays are shared without copying and must not be modified. */
public sealed interface Reply {

    /** A simple string, such as {@code +OK}. */
    record Simple(String value) implements Reply {}

    /** An error, such as {@code -ERR text}. The value includes the error code but not the dash. */
    @SuppressWarnings("JavaLangClash") // Named after the RESP type.
    record Error(String value) implements Reply {}

    /** An integer, such as {@code :42}. */
    record Int(long value) implements Reply {}

    /** A binary-safe bulk string, such as {@code $3 abc}. */
    @SuppressWarnings("ArrayRecordComponent") // Not copied, for speed; callers must not modify it.
    record Bulk(byte[] bytes) implements Reply {

        /** Creates a bulk string from the text's UTF-8 bytes. */
        public static Bulk of(String text) {
            return new Bulk(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Bulk bulk && Arrays.equals(bytes, bulk.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return "Bulk[" + new String(bytes, StandardCharsets.UTF_8) + "]";
        }
    }

    /**
     * A null: {@code _} in RESP3, {@code $-1} or {@code *-1} in RESP2.
     *
     * @param ofArray true for RESP2's null array, false for its null bulk string
     */
    record Null(boolean ofArray) implements Reply {}

    /** An array, such as {@code *2 ...}. */
    record Array(List<Reply> values) implements Reply {
        public Array {
            values = List.copyOf(values);
        }

        public static Array of(Reply... values) {
            return new Array(List.of(values));
        }
    }

    /**
     * A RESP3 map, such as {@code %1 key value}.
     *
     * @param keysAndValues alternating keys and values, in wire order
     */
    record Map(List<Reply> keysAndValues) implements Reply {
        public Map {
            keysAndValues = List.copyOf(keysAndValues);
            if (keysAndValues.size() % 2 != 0) {
                throw new IllegalArgumentException("a map needs an even number of elements");
            }
        }
    }

    /** A RESP3 set, such as {@code ~2 ...}. */
    record Set(List<Reply> values) implements Reply {
        public Set {
            values = List.copyOf(values);
        }
    }

    /** A RESP3 double, such as {@code ,1.5}. */
    @SuppressWarnings("JavaLangClash") // Named after the RESP type.
    record Double(double value) implements Reply {}

    /** A RESP3 boolean, such as {@code #t}. */
    record Bool(boolean value) implements Reply {}

    /** A RESP3 big number, such as {@code (12345678901234567890}, stored as its digits. */
    record BigNumber(String value) implements Reply {}

    /**
     * A RESP3 verbatim string, such as {@code =7 txt:abc}.
     *
     * @param format three characters: txt or mkd
     */
    record Verbatim(String format, String value) implements Reply {}

    /** A RESP3 push, such as {@code >2 ...}: an out-of-band message that is not the reply to a command. */
    record Push(List<Reply> values) implements Reply {
        public Push {
            values = List.copyOf(values);
        }
    }

    /** Returns a scalar reply as text, decoding bytes as UTF-8. Returns null for nulls and aggregates. */
    default @Nullable String text() {
        return switch (this) {
            case Simple(String value) -> value;
            case Error(String value) -> value;
            case Int(long value) -> Long.toString(value);
            case Bulk(byte[] bytes) -> new String(bytes, StandardCharsets.UTF_8);
            case Double(double value) -> RespEncoder.doubleText(value);
            case BigNumber(String value) -> value;
            case Verbatim(String format, String value) -> value;
            case Bool(boolean value) -> value ? "1" : "0";
            case Null n -> null;
            case Array a -> null;
            case Map m -> null;
            case Set s -> null;
            case Push p -> null;
        };
    }

    /** Like {@link #text}, but with one byte per char ({@link ByteText}). */
    default @Nullable String byteText() {
        if (this instanceof Bulk(byte[] bytes)) {
            return ByteText.of(bytes);
        }
        String text = text();
        return text == null ? null : ByteText.encode(text);
    }

    /** Returns the elements of an array, set or push, or a map's alternating keys and values. Empty for other types. */
    default List<Reply> elements() {
        return switch (this) {
            case Array(List<Reply> values) -> values;
            case Set(List<Reply> values) -> values;
            case Push(List<Reply> values) -> values;
            case Map(List<Reply> keysAndValues) -> keysAndValues;
            case Simple s -> List.of();
            case Error e -> List.of();
            case Int i -> List.of();
            case Bulk b -> List.of();
            case Null n -> List.of();
            case Double d -> List.of();
            case Bool b -> List.of();
            case BigNumber b -> List.of();
            case Verbatim v -> List.of();
        };
    }

    /** Returns the {@link #text} of elements that alternate between names and values. */
    @ApiStatus.Internal
    default java.util.Map<String, String> fields() {
        java.util.Map<String, String> fields = new HashMap<>();
        List<Reply> elements = elements();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            fields.put(
                    String.valueOf(elements.get(i).text()),
                    String.valueOf(elements.get(i + 1).text()));
        }
        return fields;
    }

    default boolean isError() {
        return this instanceof Error;
    }
}
