package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Substring;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;

/** The string functions. As in Redis, lengths and offsets count bytes. */
final class StringFunctions {

    static final int RESULT_BYTES_MAX = 1 << 20;
    static final int PARTS_MAX = 16_384;

    private StringFunctions() {}

    /** Throws if a function's result would be too long. */
    static void checkLength(long bytes, String function) {
        if (bytes > RESULT_BYTES_MAX) {
            throw new SearchException(
                    "The result of `" + function + "` is longer than the limit of " + RESULT_BYTES_MAX + " bytes");
        }
    }

    /** Applies a case mapping to the decoded text. */
    static String map(String text, UnaryOperator<String> mapping, String function) {
        checkLength(text.length(), function);
        return ByteText.encode(mapping.apply(ByteText.decode(text)));
    }

    /** Counts occurrences, including overlapping ones. */
    static int count(String text, String part) {
        if (part.isEmpty()) {
            return text.length() + 1;
        }
        if (part.length() > RESULT_BYTES_MAX) {
            throw new SearchException(
                    "The pattern of `contains` is longer than the limit of " + RESULT_BYTES_MAX + " bytes");
        }
        return Substring.count(text, part);
    }

    /** As in Redis, a negative offset counts from the end, and a negative count omits that many bytes at the end. */
    static String substring(List<Object> arguments) {
        String text = Values.requireText(arguments.getFirst(), "substr");
        long offset = (int) Values.requireNumber(arguments.get(1), "substr");
        long count = (int) Values.requireNumber(arguments.get(2), "substr");
        if (offset < -text.length()) {
            return "";
        }
        int start = Math.clamp(offset < 0 ? text.length() + offset : offset, 0, text.length());
        int end = Math.clamp((count < 0 ? text.length() : start) + count, start, text.length());
        checkLength(end - start, "substr");
        return text.substring(start, end);
    }

    static String format(List<Object> arguments) {
        String format = Values.requireText(arguments.getFirst(), "format");
        checkLength(format.length(), "format");
        StringBuilder result = new StringBuilder();
        int next = 1;
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at++);
            if (c != '%') {
                result.append(c);
            } else if (format.startsWith("%", at)) {
                result.append(format.charAt(at++));
            } else if (!format.startsWith("s", at++)) {
                throw new SearchException(
                        "Unknown format specifier passed; `format` supports only the conversions s and %");
            } else if (next == arguments.size()) {
                throw new SearchException("Not enough arguments for format");
            } else {
                Object value = arguments.get(next++);
                String text = Values.isNull(value) ? "(null)" : Values.requireText(value, "format");
                checkLength((long) result.length() + text.length(), "format");
                result.append(text);
            }
        }
        checkLength(result.length(), "format");
        return result.toString();
    }

    /** Splits at any of the separators, strips characters from both ends of each part, and omits empty parts. */
    static List<Object> split(List<Object> arguments) {
        String text = Values.requireText(arguments.getFirst(), "split");
        checkLength(text.length(), "split");
        BitSet separators = characters(arguments.size() > 1 ? arguments.get(1) : ",");
        BitSet stripped = characters(arguments.size() > 2 ? arguments.get(2) : " ");
        List<Object> parts = new ArrayList<>();
        int next = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i < text.length() && !separators.get(text.charAt(i))) {
                continue;
            }
            int start = next;
            int end = i;
            next = i + 1;
            while (start < end && stripped.get(text.charAt(start))) {
                start++;
            }
            while (start < end && stripped.get(text.charAt(end - 1))) {
                end--;
            }
            if (start < end) {
                if (parts.size() == PARTS_MAX) {
                    throw new SearchException(
                            "The result of `split` has more than the limit of " + PARTS_MAX + " parts");
                }
                parts.add(text.substring(start, end));
            }
        }
        return parts;
    }

    private static BitSet characters(Object value) {
        BitSet set = new BitSet(256);
        Values.requireText(value, "split").chars().forEach(set::set);
        return set;
    }
}
