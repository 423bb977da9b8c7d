package dev.vedette.json;

import dev.vedette.keyspace.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Recognizes text that is already canonical, as most serializers produce it, so that it can be stored without parsing.
 * The check is conservative: on any doubt it fails, and {@link TextParser} converts the text or reports the error.
 *
 * <p>Each method takes the offset of a token, and returns the offset after it or {@link #FAILED}.
 */
final class CanonicalCheck {

    static final int FAILED = -1;

    /** The search for duplicate names is quadratic, so larger objects fail. */
    private static final int MEMBERS_MAX = 128;
    /** An integer with up to this many characters fits into a long. */
    private static final int LONG_DIGITS = 18;
    /** A number below 1 with more zeros after its point has an exponent. */
    private static final int LEADING_ZEROS_MAX = 4;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;

    private final byte[] text;
    private final int end;
    /** The name hashes of the members of all open objects. */
    private int[] hashes = new int[24];

    private int members;
    private int deepest;

    private CanonicalCheck(byte[] text, int end) {
        this.text = text;
        this.end = end;
    }

    /** Returns the nesting depth if the range is one canonical value, and {@link #FAILED} otherwise. */
    static int depth(byte[] text, int from, int to) {
        CanonicalCheck check = new CanonicalCheck(text, to);
        return check.value(from, 0) == to ? check.deepest : FAILED;
    }

    /** Returns the byte at this offset, or 0 past the end. */
    private static int peek(byte[] text, int at, int end) {
        return at < end ? text[at] & 0xff : 0;
    }

    private int peek(int at) {
        return peek(text, at, end);
    }

    private int value(int at, int depth) {
        return switch (peek(at)) {
            case '"' -> string(at);
            case '{' -> container(at, '}', depth + 1);
            case '[' -> container(at, ']', depth + 1);
            case 't' -> literal(at, Packed.TRUE);
            case 'f' -> literal(at, Packed.FALSE);
            case 'n' -> literal(at, Packed.NULL);
            default -> number(text, at, end);
        };
    }

    private int literal(int at, Packed word) {
        int to = Math.min(at + word.length(), end);
        return Arrays.equals(text, at, to, word.bytes, word.from, word.to) ? to : FAILED;
    }

    private int container(int from, char closing, int depth) {
        if (depth > Budget.DEPTH_MAX) {
            return FAILED;
        }
        deepest = Math.max(deepest, depth);
        if (peek(from + 1) == closing) {
            return from + 2;
        }
        int firstMember = members;
        int at = from;
        do {
            at = closing == '}' ? name(at + 1, firstMember) : at + 1;
            at = at == FAILED ? FAILED : value(at, depth);
            if (at == FAILED) {
                return FAILED;
            }
        } while (peek(at) == ',');
        members = firstMember;
        return peek(at) == closing ? at + 1 : FAILED;
    }

    /** Checks a member's name and its colon. */
    private int name(int from, int firstMember) {
        int to = peek(from) == '"' ? string(from) : FAILED;
        if (to == FAILED || peek(to) != ':' || members - firstMember == MEMBERS_MAX) {
            return FAILED;
        }
        int hash = (int) KeyHash.of(text, from, to - from);
        for (int i = firstMember; i < members; i++) {
            if (hashes[i] == hash) {
                return FAILED;
            }
        }
        if (members == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * members);
        }
        hashes[members++] = hash;
        return to + 1;
    }

    private int string(int from) {
        int at = from + 1;
        while (at != FAILED) {
            at = skipPlain(at);
            int b = peek(at);
            if (b == '"') {
                return at + 1;
            } else if (b == '\\') {
                at = Strings.ESCAPES.indexOf(peek(at + 1)) >= 0 ? at + 2 : FAILED;
            } else {
                at = b < ' ' ? FAILED : b < 0x80 ? at + 1 : multibyte(at, b);
            }
        }
        return FAILED;
    }

    /** Skips, eight at a time, the bytes that are neither a quote, a backslash, a control character nor outside ASCII. */
    private int skipPlain(int from) {
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = (long) LONGS.get(text, at);
            // Each subtraction sets the top bit of the first byte that it looks for.
            long quotes = (word ^ ('"' * EACH_BYTE)) - EACH_BYTE;
            long backslashes = (word ^ ('\\' * EACH_BYTE)) - EACH_BYTE;
            long special = (word | quotes | backslashes | (word - ' ' * EACH_BYTE)) & (EACH_BYTE << 7);
            if (special != 0) {
                return at + Long.numberOfTrailingZeros(special) / Byte.SIZE;
            }
        }
        return at;
    }

    /** Checks a UTF-8 sequence. The range of its second byte excludes overlong forms, surrogates and values beyond Unicode. */
    private int multibyte(int from, int first) {
        int secondMin = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
        int secondMax = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
        if (first < 0xc2 || first > 0xf4 || peek(from + 1) < secondMin || peek(from + 1) > secondMax) {
            return FAILED;
        }
        int to = from + (first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4);
        for (int at = from + 2; at < to; at++) {
            if ((peek(at) & 0xc0) != 0x80) {
                return FAILED;
            }
        }
        return to;
    }

    /** Checks a number up to its exponent, if any. */
    static int number(byte[] text, int from, int end) {
        int first = peek(text, from, end) == '-' ? from + 1 : from;
        int point = skipDigits(text, first, end);
        if (point == first || (text[first] == '0' && point > first + 1)) {
            return FAILED;
        }
        boolean belowOne = text[first] == '0';
        if (peek(text, point, end) != '.') {
            return point - from <= LONG_DIGITS && !(belowOne && first > from) ? point : FAILED;
        }
        int to = skipDigits(text, point + 1, end);
        if (to == point + 1 || to - from > Numbers.EXACT_DIGITS + 1 || (text[to - 1] == '0' && to > point + 2)) {
            return FAILED;
        }
        int zeros = 0;
        while (belowOne && peek(text, point + 1 + zeros, to) == '0') {
            zeros++;
        }
        return zeros <= LEADING_ZEROS_MAX ? to : FAILED;
    }

    private static int skipDigits(byte[] text, int from, int end) {
        int at = from;
        while (at < end && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        return at;
    }
}
