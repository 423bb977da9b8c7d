package dev.vedette.search.suggest;

import dev.vedette.keyspace.Blob;
import dev.vedette.syntax.ByteText;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** A view of one entry: a header, the text and the payload. It is valid until its dictionary changes. */
record Suggestion(Blob blob, int at) {

    private static final int SCORE_AT = 4;
    private static final int CHARACTERS_AT = 8;
    private static final int TEXT_BYTES_AT = 10;
    private static final int TEXT_AT = 12;

    /** Returns whether Redis stores this text. It ignores all others. */
    static boolean isStorable(byte[] text) {
        return text.length > 0 && text.length <= 512 && new String(text, StandardCharsets.UTF_8).length() < 256;
    }

    static Suggestion of(byte[] text, float score, byte[] payload) {
        Blob blob = Blob.wrap(new byte[TEXT_AT + text.length + payload.length]);
        blob.setInt(0, blob.length());
        blob.setInt(SCORE_AT, Float.floatToIntBits(score));
        blob.setChar(CHARACTERS_AT, (char) new String(text, StandardCharsets.UTF_8).length());
        blob.setChar(TEXT_BYTES_AT, (char) text.length);
        blob.write(TEXT_AT, text, 0, text.length);
        blob.write(TEXT_AT + text.length, payload, 0, payload.length);
        return new Suggestion(blob, 0);
    }

    /** Returns the text in lower case, without the special form of a final sigma. */
    static String fold(byte[] text) {
        return new String(text, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT).replace('ς', 'σ');
    }

    /** Returns the sort key. Texts that differ only in case are distinct and adjacent. */
    String key() {
        byte[] text = text();
        return fold(text) + '\0' + ByteText.of(text);
    }

    int bytes() {
        return blob.getInt(at);
    }

    float score() {
        return Float.intBitsToFloat(blob.getInt(at + SCORE_AT));
    }

    int characters() {
        return blob.getChar(at + CHARACTERS_AT);
    }

    byte[] text() {
        return blob.toArray(at + TEXT_AT, blob.getChar(at + TEXT_BYTES_AT));
    }

    byte[] payload() {
        int offset = TEXT_AT + blob.getChar(at + TEXT_BYTES_AT);
        return blob.toArray(at + offset, bytes() - offset);
    }
}
