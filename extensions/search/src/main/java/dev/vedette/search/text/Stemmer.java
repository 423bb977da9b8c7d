package dev.vedette.search.text;

import org.jspecify.annotations.Nullable;
import org.tartarus.snowball.SnowballStemmer;
import org.tartarus.snowball.ext.ArabicStemmer;
import org.tartarus.snowball.ext.ArmenianStemmer;
import org.tartarus.snowball.ext.BasqueStemmer;
import org.tartarus.snowball.ext.CatalanStemmer;
import org.tartarus.snowball.ext.DanishStemmer;
import org.tartarus.snowball.ext.DutchStemmer;
import org.tartarus.snowball.ext.EnglishStemmer;
import org.tartarus.snowball.ext.FinnishStemmer;
import org.tartarus.snowball.ext.FrenchStemmer;
import org.tartarus.snowball.ext.GermanStemmer;
import org.tartarus.snowball.ext.GreekStemmer;
import org.tartarus.snowball.ext.HindiStemmer;
import org.tartarus.snowball.ext.HungarianStemmer;
import org.tartarus.snowball.ext.IndonesianStemmer;
import org.tartarus.snowball.ext.IrishStemmer;
import org.tartarus.snowball.ext.ItalianStemmer;
import org.tartarus.snowball.ext.LithuanianStemmer;
import org.tartarus.snowball.ext.NepaliStemmer;
import org.tartarus.snowball.ext.NorwegianStemmer;
import org.tartarus.snowball.ext.PortugueseStemmer;
import org.tartarus.snowball.ext.RomanianStemmer;
import org.tartarus.snowball.ext.RussianStemmer;
import org.tartarus.snowball.ext.SerbianStemmer;
import org.tartarus.snowball.ext.SpanishStemmer;
import org.tartarus.snowball.ext.SwedishStemmer;
import org.tartarus.snowball.ext.TamilStemmer;
import org.tartarus.snowball.ext.TurkishStemmer;
import org.tartarus.snowball.ext.YiddishStemmer;

/** Snowball stemming of words in lower case. Thread-safe. */
public final class Stemmer {

    private static final int STEMMED_LENGTH_MIN = 4;

    /** Some algorithms take quadratic time, and no natural word is this long. */
    private static final int STEMMED_LENGTH_MAX = 256;

    private Stemmer() {}

    public static boolean supports(String language) {
        return Languages.NAMES.contains(language);
    }

    /** Returns the word itself if it has no stem, has fewer than four characters, or the language is not supported. */
    public static String stem(String word, String language) {
        if (word.length() < STEMMED_LENGTH_MIN || word.length() > STEMMED_LENGTH_MAX) {
            return word;
        }
        SnowballStemmer stemmer = Algorithms.create(language);
        if (stemmer == null) {
            return word;
        }
        stemmer.setCurrent(word);
        stemmer.stem();
        String stem = stemmer.getCurrent();
        return stem.isEmpty() ? word : stem;
    }

    /** A separate class, because verifying it loads every algorithm. */
    private static final class Algorithms {

        static @Nullable SnowballStemmer create(String language) {
            return switch (language) {
                case "arabic" -> new ArabicStemmer();
                case "armenian" -> new ArmenianStemmer();
                case "basque" -> new BasqueStemmer();
                case "catalan" -> new CatalanStemmer();
                case "danish" -> new DanishStemmer();
                case "dutch" -> new DutchStemmer();
                case "english" -> new EnglishStemmer();
                case "finnish" -> new FinnishStemmer();
                case "french" -> new FrenchStemmer();
                case "german" -> new GermanStemmer();
                case "greek" -> new GreekStemmer();
                case "hindi" -> new HindiStemmer();
                case "hungarian" -> new HungarianStemmer();
                case "indonesian" -> new IndonesianStemmer();
                case "irish" -> new IrishStemmer();
                case "italian" -> new ItalianStemmer();
                case "lithuanian" -> new LithuanianStemmer();
                case "nepali" -> new NepaliStemmer();
                case "norwegian" -> new NorwegianStemmer();
                case "portuguese" -> new PortugueseStemmer();
                case "romanian" -> new RomanianStemmer();
                case "russian" -> new RussianStemmer();
                case "serbian" -> new SerbianStemmer();
                case "spanish" -> new SpanishStemmer();
                case "swedish" -> new SwedishStemmer();
                case "tamil" -> new TamilStemmer();
                case "turkish" -> new TurkishStemmer();
                case "yiddish" -> new YiddishStemmer();
                default -> null;
            };
        }
    }
}
