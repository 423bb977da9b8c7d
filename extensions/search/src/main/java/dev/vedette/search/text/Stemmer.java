package dev.vedette.search.text;

import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tartarus.snowball.SnowballStemmer;
import org.tartarus.snowball.ext.EnglishStemmer;

/** Snowball stemming of words in lower case. The static methods are thread-safe, and an instance is not. */
public final class Stemmer {

    private static final int STEMMED_LENGTH_MIN = 4;

    /** Some algorithms take quadratic time, and no natural word is this long. */
    private static final int STEMMED_LENGTH_MAX = 256;

    private static final Map<String, Constructor<?>> ALGORITHMS = new ConcurrentHashMap<>();

    private final String language;
    private @Nullable SnowballStemmer stemmer;

    public Stemmer(String language) {
        this.language = language;
    }

    public static boolean supports(String language) {
        return Languages.NAMES.contains(language);
    }

    /** Returns the stem of a document's word. As in Redis, short words are stemmed only in queries. */
    public String indexedStem(String word) {
        return word.length() < STEMMED_LENGTH_MIN ? word : stem(word);
    }

    /** Returns the word itself if it has no stem, or the language is not supported. */
    public static String stem(String word, String language) {
        return new Stemmer(language).stem(word);
    }

    private String stem(String word) {
        if (word.length() > STEMMED_LENGTH_MAX || !supports(language)) {
            return word;
        }
        if (stemmer == null) {
            stemmer = create(language);
        }
        stemmer.setCurrent(word);
        stemmer.stem();
        String stem = stemmer.getCurrent();
        return stem.isEmpty() ? word : stem;
    }

    /** Lucene names each algorithm's class after its language. */
    private static SnowballStemmer create(String language) {
        try {
            Constructor<?> algorithm = ALGORITHMS.get(language);
            if (algorithm == null) {
                String name = Character.toUpperCase(language.charAt(0)) + language.substring(1) + "Stemmer";
                algorithm = Class.forName(EnglishStemmer.class.getPackageName() + "." + name)
                        .getConstructor();
                ALGORITHMS.put(language, algorithm);
            }
            return (SnowballStemmer) algorithm.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Lucene has no stemmer for " + language, e);
        }
    }
}
