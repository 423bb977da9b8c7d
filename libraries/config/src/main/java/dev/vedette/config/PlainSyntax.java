package dev.vedette.config;

import dev.vedette.config.ParsedValue.Accepted;
import dev.vedette.config.ParsedValue.Refused;
import dev.vedette.syntax.Quoting;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Syntaxes for the common value types: yes/no, text, enumerations and numbers. */
sealed interface PlainSyntax extends Syntax {

    /** {@code yes} or {@code no}; the value is a Boolean. */
    record YesNo() implements PlainSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            boolean yes = words.getFirst().equalsIgnoreCase("yes");
            if (!yes && !words.getFirst().equalsIgnoreCase("no")) {
                return new Refused("argument must be 'yes' or 'no'");
            }
            return new Accepted(yes);
        }

        @Override
        public String show(Object value) {
            return (Boolean) value ? "yes" : "no";
        }
    }

    /**
     * Free text.
     *
     * @param emptyIsAbsent whether the empty string means unset, in which case CONFIG REWRITE omits the line
     * @param check returns an error message for invalid text, or null
     */
    record Text(boolean emptyIsAbsent, Function<String, @Nullable String> check) implements PlainSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            String refusal = check.apply(words.getFirst());
            return refusal != null ? new Refused(refusal) : new Accepted(words.getFirst());
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            if (emptyIsAbsent && ((String) value).isEmpty()) {
                return List.of();
            }
            return List.of(new RewriteLine(name + " " + Quoting.quote((String) value), !value.equals(defaultValue)));
        }
    }

    /**
     * One word from a fixed list, ignoring case. The value is the word as spelled in {@code choices}.
     *
     * @param choices the valid words, in the order that error messages list them
     * @param synonyms maps each synonym to its canonical word
     */
    record Choice(List<String> choices, Map<String, String> synonyms) implements PlainSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            String choice = words.size() == 1 ? choiceOf(choices, words.getFirst()) : null;
            if (choice == null) {
                return new Refused(refusal(choices));
            }
            return new Accepted(synonyms.getOrDefault(choice, choice));
        }

        static @Nullable String choiceOf(List<String> choices, String word) {
            for (String choice : choices) {
                if (choice.equalsIgnoreCase(word)) {
                    return choice;
                }
            }
            return null;
        }

        static String refusal(List<String> choices) {
            return "argument(s) must be one of the following: " + String.join(", ", choices);
        }
    }

    /**
     * Any combination of words from a fixed list, whose first entry means "none". The value is the chosen words in list
     * order, separated by single spaces.
     */
    record Choices(List<String> choices, Function<Set<String>, @Nullable String> check) implements PlainSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            Set<String> chosen = new LinkedHashSet<>();
            for (String word : words) {
                String choice = Choice.choiceOf(choices, word);
                if (choice == null) {
                    return new Refused(Choice.refusal(choices));
                }
                chosen.add(choice);
            }
            if (chosen.isEmpty()) {
                return new Refused(Choice.refusal(choices));
            }
            chosen.remove(choices.getFirst());
            String refusal = check.apply(chosen);
            if (refusal != null) {
                return new Refused(refusal);
            }
            List<String> ordered = new ArrayList<>(choices);
            ordered.retainAll(chosen);
            return new Accepted(ordered.isEmpty() ? choices.getFirst() : String.join(" ", ordered));
        }
    }

    /** The format of a number. */
    enum Notation {
        /** Plain decimal. */
        DECIMAL,
        /** Octal, as for file modes. */
        OCTAL,
        /** Decimal with an optional unit: {@code b k kb m mb g gb}. */
        MEMORY,
        /** Like {@link #MEMORY}, or a percentage, which is stored as a negative number. */
        MEMORY_OR_PERCENT
    }

    /**
     * A number. The value is a Long, interpreted as unsigned if {@code unsigned} is set.
     *
     * @param min inclusive; for {@link Notation#MEMORY_OR_PERCENT}, the negated maximum percentage
     * @param max inclusive
     * @param clampTo the range to which an accepted value is silently clamped, or null
     */
    record Numeric(
            Notation notation,
            boolean unsigned,
            long min,
            long max,
            @Nullable Range clampTo) implements PlainSyntax {

        /** A range, both ends inclusive. */
        record Range(long low, long high) {}

        @Override
        public ParsedValue read(List<String> words, Object current) {
            String word = words.getFirst();
            Long number = switch (notation) {
                case DECIMAL -> decimal(word);
                case OCTAL -> octal(word);
                case MEMORY -> memory(word);
                case MEMORY_OR_PERCENT -> memoryOrPercent(word);
            };
            if (number == null) {
                return new Refused(
                        switch (notation) {
                            case DECIMAL -> "argument couldn't be parsed into an integer";
                            case OCTAL -> "argument couldn't be parsed as an octal number";
                            case MEMORY -> "argument must be a memory value";
                            case MEMORY_OR_PERCENT -> "argument must be a memory or percent value";
                        });
            }
            String refusal = outOfBounds(number);
            if (refusal != null) {
                return new Refused(refusal);
            }
            return new Accepted(clampTo == null ? number : Math.clamp(number, clampTo.low(), clampTo.high()));
        }

        private @Nullable String outOfBounds(long number) {
            if (notation == Notation.MEMORY_OR_PERCENT && number < 0) {
                return number < min ? "percentage argument must be less or equal to " + -min : null;
            }
            boolean outside = unsigned
                    ? Long.compareUnsigned(number, min) < 0 || Long.compareUnsigned(number, max) > 0
                    : number < min || number > max;
            return outside ? "argument must be between " + bound(min) + " and " + bound(max) + " inclusive" : null;
        }

        private String bound(long number) {
            if (notation == Notation.OCTAL) {
                return Long.toOctalString(number);
            }
            return unsigned ? Long.toUnsignedString(number) : Long.toString(number);
        }

        @Override
        public String show(Object value) {
            long number = (Long) value;
            return switch (notation) {
                case DECIMAL -> Long.toString(number);
                case OCTAL -> Long.toOctalString(number);
                case MEMORY -> Long.toUnsignedString(number);
                case MEMORY_OR_PERCENT -> number < 0 ? -number + "%" : Long.toString(number);
            };
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            long number = (Long) value;
            boolean bytes = notation == Notation.MEMORY || (notation == Notation.MEMORY_OR_PERCENT && number >= 0);
            String text = bytes ? bytesWithUnit(number) : show(value);
            return List.of(new RewriteLine(name + " " + text, !value.equals(defaultValue)));
        }

        /** Formats an unsigned size with the largest of gb, mb and kb that represents it exactly, or as plain bytes. */
        static String bytesWithUnit(long bytes) {
            if (bytes != 0 && bytes % (1L << 30) == 0) {
                return (bytes >>> 30) + "gb";
            }
            if (bytes != 0 && bytes % (1L << 20) == 0) {
                return (bytes >>> 20) + "mb";
            }
            if (bytes != 0 && bytes % (1L << 10) == 0) {
                return (bytes >>> 10) + "kb";
            }
            return Long.toUnsignedString(bytes);
        }

        /**
         * Parses a strict decimal: an optional minus, and no plus sign, leading zero or whitespace. Returns null if
         * invalid.
         */
        static @Nullable Long decimal(String word) {
            Long number = fitting(word, 10);
            return number != null && number.toString().equals(word) ? number : null;
        }

        private static @Nullable Long octal(String word) {
            String digits = word.startsWith("-") || word.startsWith("+") ? word.substring(1) : word;
            if (digits.isEmpty()) {
                return 0L;
            }
            return fitting(word, 8);
        }

        /** Returns null unless the word is a number that fits into a long. */
        static @Nullable Long fitting(String word, int radix) {
            try {
                return Long.valueOf(word, radix);
            } catch (NumberFormatException tooBig) {
                return null;
            }
        }

        /**
         * Parses digits with an optional unit. Overflow wraps around at 64 bits, as in Redis. Returns null if invalid.
         */
        static @Nullable Long memory(String word) {
            int end = 0;
            while (end < word.length() && word.charAt(end) >= '0' && word.charAt(end) <= '9') {
                end++;
            }
            long multiplier = switch (word.substring(end).toLowerCase(Locale.ROOT)) {
                case "", "b" -> 1L;
                case "k" -> 1_000L;
                case "kb" -> 1L << 10;
                case "m" -> 1_000_000L;
                case "mb" -> 1L << 20;
                case "g" -> 1_000_000_000L;
                case "gb" -> 1L << 30;
                default -> -1L;
            };
            if (multiplier < 0 || end >= 128) {
                return null;
            }
            if (end == 0) {
                return 0L;
            }
            if (end < 19) {
                return Long.parseLong(word, 0, end, 10) * multiplier;
            }
            BigInteger digits = new BigInteger(word.substring(0, end));
            return (digits.bitLength() > 64 ? -1L : digits.longValue()) * multiplier;
        }

        private static @Nullable Long memoryOrPercent(String word) {
            Long bytes = memory(word);
            if (bytes != null) {
                return bytes;
            }
            Long percent =
                    word.length() > 1 && word.endsWith("%") ? decimal(word.substring(0, word.length() - 1)) : null;
            return percent == null || percent < 0 ? null : Long.valueOf(-percent);
        }
    }
}
