package dev.vedette.sentinel.serve;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;

/** Factories for common replies, and a builder for map replies. */
final class Replies {

    static final Reply OK = new Reply.Simple("OK");

    /** The null bulk string. */
    static final Reply NULL = new Reply.Null(false);

    /** The null array. */
    static final Reply NULL_LIST = new Reply.Null(true);

    private Replies() {}

    /** Returns an error reply with the {@code ERR} prefix. */
    static Reply error(String text) {
        return new Reply.Error("ERR " + ByteText.decode(text));
    }

    /** Returns a bulk string. The text must have one byte per char. */
    static Reply text(String text) {
        return new Reply.Bulk(ByteText.bytes(text));
    }

    /** Returns an array of bulk strings. */
    static Reply texts(List<String> texts) {
        return new Reply.Array(asReplies(texts));
    }

    /** Converts each text to a bulk string. */
    static List<Reply> asReplies(List<String> texts) {
        List<Reply> replies = new ArrayList<>();
        texts.forEach(text -> replies.add(text(text)));
        return replies;
    }

    /** Builds a map reply. */
    static final class Fields {
        private final List<Reply> keysAndValues = new ArrayList<>();

        Fields put(String key, String value) {
            return put(key, text(value));
        }

        /** Adds a number as a bulk string, as in Redis Sentinel's replies. */
        Fields put(String key, long value) {
            return put(key, text(String.valueOf(value)));
        }

        Fields put(String key, Reply value) {
            keysAndValues.add(text(key));
            keysAndValues.add(value);
            return this;
        }

        Reply.Map build() {
            return new Reply.Map(keysAndValues);
        }
    }
}
