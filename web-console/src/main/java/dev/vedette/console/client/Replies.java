package dev.vedette.console.client;

import dev.vedette.wire.resp.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Takes RESP2 replies apart. Their shapes vary between versions, so a missing part reads as empty. */
public final class Replies {

    private Replies() {}

    /** A string or number, one byte in each char. */
    public static String bytes(Reply reply) {
        return Objects.requireNonNullElse(reply.byteText(), "");
    }

    /** An integer reply; -1 for any other. */
    public static long number(Reply reply) {
        return reply instanceof Reply.Int(long value) ? value : -1;
    }

    /** A number that came as text; -1 if it is none. */
    public static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    public static Reply at(Reply array, int index) {
        return index < array.elements().size() ? array.elements().get(index) : new Reply.Null(false);
    }

    public static List<String> strings(Reply array) {
        return array.elements().stream().map(Replies::bytes).toList();
    }

    /** An array of alternating names and values, in its order. */
    public static Map<String, String> pairs(Reply array) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < array.elements().size(); i += 2) {
            pairs.put(bytes(at(array, i)), bytes(at(array, i + 1)));
        }
        return pairs;
    }
}
