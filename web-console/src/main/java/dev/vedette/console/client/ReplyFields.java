package dev.vedette.console.client;

import dev.vedette.wire.resp.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Extracts values from RESP2 replies. Reply shapes vary between versions, so a missing part is treated as empty. */
public final class ReplyFields {

    private ReplyFields() {}

    /** Returns a string or number reply as text, one byte per char. */
    public static String bytes(Reply reply) {
        return Objects.requireNonNullElse(reply.byteText(), "");
    }

    /** Returns the value of an integer reply, or -1 for any other type. */
    public static long number(Reply reply) {
        return reply instanceof Reply.Int(long value) ? value : -1;
    }

    /** Parses a non-negative integer; returns -1 if the text is missing or invalid. */
    public static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    public static Reply at(Reply array, int index) {
        return index < array.elements().size() ? array.elements().get(index) : new Reply.Null(false);
    }

    /** Returns the value with this name in an array of alternating names and values. */
    public static Reply field(Reply array, String name) {
        for (int i = 0; i < array.elements().size(); i += 2) {
            if (bytes(at(array, i)).equals(name)) {
                return at(array, i + 1);
            }
        }
        return new Reply.Null(false);
    }

    public static List<String> strings(Reply array) {
        return array.elements().stream().map(ReplyFields::bytes).toList();
    }

    /** Converts an array of alternating names and values to a map, preserving the order. */
    public static Map<String, String> pairs(Reply array) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < array.elements().size(); i += 2) {
            pairs.put(bytes(at(array, i)), bytes(at(array, i + 1)));
        }
        return pairs;
    }
}
