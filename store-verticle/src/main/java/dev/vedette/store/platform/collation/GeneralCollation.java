package dev.vedette.store.platform.collation;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The default multilingual order of ISO 14651, used when the requested locale is not installed. Strings are compared by
 * letters and digits, then by accents, then by case (lower case first), and finally by punctuation and other
 * characters, which sort before letters.
 *
 * <pre>
 *   ab  a-b  AB  äb  ac      letters:  ab = ab = ab = ab &lt; ac
 *                            accents:  ab = ab = ab &lt; äb
 *                            case:     ab = ab &lt; AB
 *                            other:    a- &lt; ab                    result: a-b ab AB äb ac
 * </pre>
 */
final class GeneralCollation implements Collation {

    /** Decompositions of ligatures and stroked letters, which Unicode normalization does not provide. */
    private static final Map<Integer, String> PARTS = Map.of(
            (int) 'æ', "a\u0332e",
            (int) 'œ', "o\u0332e",
            (int) 'ß', "s\u0332s",
            (int) 'ø', "o\u0338",
            (int) 'đ', "d\u0335",
            (int) 'ð', "d\u0336",
            (int) 'ħ', "h\u0335",
            (int) 'ł', "l\u0335",
            (int) 'ŧ', "t\u0335");

    /** Letters that sort as distinct letters, directly after the letter that they map to. */
    private static final Map<Integer, Character> BEHIND =
            Map.of((int) 'ı', 'i', (int) 'ĸ', 'q', (int) 'ŋ', 'n', (int) 'ə', 'e', (int) 'й', 'и');

    /** Accents in sort order, starting with the marker for ligatures. Other accents follow by code point. */
    private static final String ACCENTS =
            "\u0332\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335\u0336";

    /** Hiragana and katakana write the same syllables, so they compare as equal letters. */
    private static final int HIRAGANA = 0x3041;

    private static final int KATAKANA = 0x30a1;
    private static final int KANA = 86;

    private static final int SMALL = 1;
    private static final int CAPITAL = 2;
    /** Case weight of a variant form of a letter or digit, such as ² or ª. */
    private static final int VARIANT = 3;
    /** Level separator. It has the lowest weight, so that a prefix sorts first. */
    private static final int END = 0;

    private static final int AFTER_ALL = 0x11_0000;

    private final Charset charset;

    /** Creates a collation for strings encoded in the given charset. */
    GeneralCollation(Charset charset) {
        this.charset = charset;
    }

    @Override
    public Texts texts() {
        return new Keys();
    }

    private final class Keys implements Texts {

        private final List<int[]> keys = new ArrayList<>();

        @Override
        public void add(byte[] text) {
            keys.add(key(new String(text, charset)));
        }

        @Override
        public int compare(int a, int b) {
            return Arrays.compare(keys.get(a), keys.get(b));
        }

        @Override
        public void close() {
            keys.clear();
        }
    }

    /** Builds the sort key: the weights of the letters, accents, case and other characters, in that order. */
    private static int[] key(String text) {
        Levels levels = new Levels(text.length());
        text.codePoints().forEach(levels::add);
        return levels.joined();
    }

    private static final class Levels {
        private final List<Integer> letters;
        private final List<Integer> accents;
        private final List<Integer> cases;
        private final List<Integer> rest;

        Levels(int size) {
            letters = new ArrayList<>(size + 1);
            accents = new ArrayList<>(size + 1);
            cases = new ArrayList<>(size + 1);
            rest = new ArrayList<>(size);
        }

        void add(int character) {
            if (!Character.isLetterOrDigit(character)
                    && Character.getType(character) != Character.CURRENCY_SYMBOL
                    && Character.getType(character) != Character.OTHER_NUMBER
                    && !isMark(character)) {
                rest.add(character);
                return;
            }
            rest.add(AFTER_ALL);
            int small = isKatakana(character) ? character - KATAKANA + HIRAGANA : Character.toLowerCase(character);
            if (BEHIND.containsKey(small)) {
                letter(small, small == character ? SMALL : CAPITAL);
                return;
            }
            String whole = Character.toString(small);
            String parts = PARTS.getOrDefault(small, Normalizer.normalize(whole, Normalizer.Form.NFD));
            String plain = Normalizer.normalize(parts, Normalizer.Form.NFKD);
            int way = !plain.equals(parts) ? VARIANT : small == character ? SMALL : CAPITAL;
            plain.codePoints().forEach(part -> {
                if (isMark(part)) {
                    int known = ACCENTS.indexOf(part);
                    accents.add(2 + (known < 0 ? part : known));
                } else {
                    letter(part, way);
                }
            });
        }

        private void letter(int letter, int way) {
            letters.add(primaryWeight(letter));
            accents.add(1);
            cases.add(way);
        }

        private static boolean isKatakana(int character) {
            return character >= KATAKANA && character < KATAKANA + KANA;
        }

        private static boolean isMark(int character) {
            return Character.getType(character) == Character.NON_SPACING_MARK;
        }

        /** Returns the primary weight: currency symbols first, then digits, then letters by script. */
        private static int primaryWeight(int part) {
            if (Character.getType(part) == Character.CURRENCY_SYMBOL) {
                return part == '$' ? 0xa2 : part;
            }
            Character before = BEHIND.get(part);
            int number = before == null ? part : before;
            return AFTER_ALL + 2 * number + (before == null ? 0 : 1);
        }

        int[] joined() {
            letters.add(END);
            accents.add(END);
            cases.add(END);
            int[] key = new int[letters.size() + accents.size() + cases.size() + rest.size()];
            int at = 0;
            for (List<Integer> level : List.of(letters, accents, cases, rest)) {
                for (int number : level) {
                    key[at++] = number;
                }
            }
            return key;
        }
    }
}
