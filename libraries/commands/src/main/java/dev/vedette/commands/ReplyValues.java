package dev.vedette.commands;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Factories for common replies, and a builder for map replies. */
public final class ReplyValues {

    public static final Reply OK = new Reply.Simple("OK");

    /** The null bulk string. */
    public static final Reply NULL = new Reply.Null(false);

    /** The null array. */
    public static final Reply NULL_LIST = new Reply.Null(true);

    private ReplyValues() {}

    /** Returns an error reply with the {@code ERR} prefix. */
    public static Reply error(String text) {
        return new Reply.Error("ERR " + ByteText.decode(text));
    }

    /** Returns an error reply from a byte string that starts with the error code. */
    public static Reply errorWithCode(String text) {
        return new Reply.Error(ByteText.decode(text));
    }

    /** Returns a bulk string. The text must have one byte per char. */
    public static Reply text(String text) {
        return new Reply.Bulk(ByteText.bytes(text));
    }

    /** Returns an array of bulk strings. */
    public static Reply texts(Collection<String> texts) {
        return array(texts, ReplyValues::text);
    }

    /** Returns an array with one reply for each element. */
    public static <T> Reply array(Collection<T> elements, Function<? super T, Reply> reply) {
        return new Reply.Array(elements.stream().map(reply).toList());
    }

    /** Returns a set with one reply for each element. */
    public static <T> Reply set(Collection<T> elements, Function<? super T, Reply> reply) {
        return new Reply.Set(elements.stream().map(reply).toList());
    }

    /** Returns a set of simple strings. */
    static Reply flags(Collection<String> words) {
        return set(words, Reply.Simple::new);
    }

    /** Returns the reply to a HELP subcommand: a heading, the given lines and the entry for HELP itself. */
    public static Reply help(String container, String... lines) {
        List<String> all = new ArrayList<>(List.of(lines));
        all.addFirst(container.toUpperCase(Locale.ROOT) + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        all.addAll(List.of("HELP", "    Print this help."));
        return array(all, Reply.Simple::new);
    }

    /** Builds a map reply. */
    public static final class Fields {
        private final List<Reply> keysAndValues = new ArrayList<>();

        public Fields put(String key, String value) {
            return put(key, text(value));
        }

        /** Adds a number as a bulk string, as in Redis Sentinel's replies. */
        public Fields put(String key, long value) {
            return put(key, text(String.valueOf(value)));
        }

        public Fields putIfPresent(String key, @Nullable String value) {
            return value == null ? this : put(key, value);
        }

        /** Adds a number as an integer. */
        public Fields integer(String key, long value) {
            return put(key, new Reply.Int(value));
        }

        public Fields put(String key, Reply value) {
            keysAndValues.add(text(key));
            keysAndValues.add(value);
            return this;
        }

        public Reply.Map build() {
            return new Reply.Map(keysAndValues);
        }
    }
}
