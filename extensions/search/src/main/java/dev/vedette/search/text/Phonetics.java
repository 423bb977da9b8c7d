package dev.vedette.search.text;

import java.util.Objects;
import org.apache.commons.codec.language.DoubleMetaphone;

/** Encodes words by their sound, with Double Metaphone. Thread-safe. */
public final class Phonetics {

    private static final int INDEXED_LENGTH_MIN = 3;
    private static final DoubleMetaphone ENCODER = new DoubleMetaphone();

    private Phonetics() {}

    /** Returns the code of a query's word. It is empty if the word has none, such as a number. */
    public static String code(String word) {
        return Objects.requireNonNullElse(ENCODER.doubleMetaphone(word), "");
    }

    /** Returns the code of a document's word, which is also empty for a short word. */
    public static String indexedCode(String word) {
        return word.length() < INDEXED_LENGTH_MIN ? "" : code(word);
    }
}
