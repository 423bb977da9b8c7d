package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/**
 * Matches a Lua 5.1 pattern against a string by backtracking. Unlike the C implementation, it can be interrupted, and its
 * recursion depth and running time are bounded. Character classes are those of the C locale. Offsets start at 0.
 */
final class PatternMatcher {

    static final int NO_MATCH = -1;

    private static final int MAX_CAPTURES = 32;
    /** Each quantifier and parenthesis can add a level of recursion. */
    private static final int MAX_RECURSIVE_ITEMS = 1000;
    /** Step budget of one call, a few seconds. A long subject adds {@link #STEPS_PER_BYTE}. */
    private static final long BASE_STEPS = 1L << 28;

    private static final long STEPS_PER_BYTE = 64;

    // Special values of a capture's length.
    private static final int OPEN = -1;
    private static final int POSITION = -2;

    private final LuaState state;
    private final MemorySegment subject;
    private final int subjectLength;
    private final byte[] pattern;
    /** In Lua 5.1 a pattern ends at its first zero byte. */
    private final int patternLength;

    private final boolean anchored;
    private long stepsLeft;

    private int[] captureStarts = {};
    private int[] captureLengths = {};
    private int captures;
    private int matchStart;
    private int matchEnd;

    /**
     * Creates a matcher for one call of a string function.
     *
     * @param caretAnchors whether a leading {@code ^} is an anchor; in {@code gmatch} it is a literal
     */
    PatternMatcher(LuaState state, MemorySegment subject, byte[] pattern, boolean caretAnchors) throws LuaError {
        this.state = state;
        this.subject = subject;
        this.subjectLength = (int) subject.byteSize();
        this.pattern = pattern;
        int length = 0;
        int recursiveItems = 0;
        for (; length < pattern.length && pattern[length] != 0; length++) {
            switch (pattern[length]) {
                case '*', '+', '?', '-', '(', ')' -> recursiveItems++;
                default -> {}
            }
        }
        if (recursiveItems > MAX_RECURSIVE_ITEMS) {
            throw tooComplex();
        }
        this.patternLength = length;
        this.anchored = caretAnchors && length > 0 && pattern[0] == '^';
        this.stepsLeft = stepBudget(subjectLength);
    }

    private static long stepBudget(long subjectLength) {
        return BASE_STEPS + STEPS_PER_BYTE * subjectLength;
    }

    private static LuaError tooComplex() {
        return LuaError.at("pattern too complex");
    }

    /** Returns the offset of the first occurrence of {@code needle} at or after {@code from}, or {@link #NO_MATCH}. */
    static int findPlain(LuaState state, MemorySegment subject, MemorySegment needle, int from) throws LuaError {
        long length = needle.byteSize();
        if (length == 0) {
            return from;
        }
        long budget = stepBudget(subject.byteSize());
        byte first = needle.get(ValueLayout.JAVA_BYTE, 0);
        int last = (int) (subject.byteSize() - length);
        for (int at = from; at <= last; at++) {
            if (subject.get(ValueLayout.JAVA_BYTE, at) == first) {
                long equalBytes = MemorySegment.mismatch(subject, at, at + length, needle, 0, length);
                if (equalBytes < 0) {
                    return at;
                }
                long steps = 1 + equalBytes / 64;
                state.countWork(steps);
                budget -= steps;
                if (budget < 0) {
                    throw tooComplex();
                }
            }
        }
        return NO_MATCH;
    }

    // ------------------------------------------------------------------ results

    /** Searches for the first match that starts at or after {@code from}; an anchored pattern only at {@code from}. */
    boolean find(int from) throws LuaError {
        for (int start = from; start <= subjectLength; start++) {
            captures = 0;
            int end = match(start, anchored ? 1 : 0);
            if (end != NO_MATCH) {
                matchStart = start;
                matchEnd = end;
                return true;
            }
            if (anchored) {
                break;
            }
        }
        return false;
    }

    int start() {
        return matchStart;
    }

    int end() {
        return matchEnd;
    }

    /** Returns the offset for the next {@link #find} of a global search. It is beyond the subject if the search is over. */
    int nextSearchOffset() {
        return anchored ? subjectLength + 1 : Math.max(matchEnd, matchStart + 1);
    }

    /** Pushes the captures of the last match and returns their number. */
    int pushCaptures(long thread) throws LuaError {
        if (!Lua.checkStack(thread, captures)) {
            throw LuaError.at("stack overflow (too many captures)");
        }
        for (int i = 0; i < captures; i++) {
            pushCapture(thread, i);
        }
        return captures;
    }

    /** Like {@link #pushCaptures}, but pushes the whole match if the pattern has no captures. */
    int pushCapturesOrMatch(long thread) throws LuaError {
        return captures > 1 ? pushCaptures(thread) : pushFirstCaptureOrMatch(thread);
    }

    /** Pushes one value and returns 1. */
    int pushFirstCaptureOrMatch(long thread) throws LuaError {
        if (captures == 0) {
            Lua.push(thread, subject, matchStart, matchEnd - matchStart);
        } else {
            pushCapture(thread, 0);
        }
        return 1;
    }

    private void pushCapture(long thread, int capture) throws LuaError {
        if (closedLength(capture) == POSITION) {
            Lua.push(thread, captureStarts[capture] + 1);
        } else {
            Lua.push(thread, subject, captureStarts[capture], captureLengths[capture]);
        }
    }

    /** Appends the text that {@code %0} to {@code %9} stands for in a replacement string. */
    void appendCapture(LuaBuffer out, int number) throws LuaError {
        if (number == 0 || number == 1 && captures == 0) {
            out.add(subject, matchStart, matchEnd - matchStart);
        } else if (number > captures) {
            throw LuaError.at("invalid capture index");
        } else if (closedLength(number - 1) == POSITION) {
            out.add(Integer.toString(captureStarts[number - 1] + 1));
        } else {
            out.add(subject, captureStarts[number - 1], captureLengths[number - 1]);
        }
    }

    private int closedLength(int capture) throws LuaError {
        if (captureLengths[capture] == OPEN) {
            throw LuaError.at("unfinished capture");
        }
        return captureLengths[capture];
    }

    /** Charges steps to the budget of this call. */
    void spend(long steps) throws LuaError {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw tooComplex();
        }
        state.countWork(steps);
    }

    // ------------------------------------------------------------------ matching

    private int subjectAt(int offset) {
        return subject.get(ValueLayout.JAVA_BYTE, offset) & 0xff;
    }

    /** Returns 0 at the end of the pattern. */
    private int patternAt(int offset) {
        return offset < patternLength ? pattern[offset] & 0xff : 0;
    }

    /** Matches the pattern from {@code firstItem} at {@code from}. Returns the end of the match, or {@link #NO_MATCH}. */
    private int match(int from, int firstItem) throws LuaError {
        int at = from;
        int item = firstItem;
        while (at != NO_MATCH) {
            spend(1);
            int symbol = patternAt(item);
            int escaped = symbol == '%' ? patternAt(item + 1) : 0;
            if (symbol == 0) {
                return at;
            } else if (symbol == '(') {
                return openCapture(at, item);
            } else if (symbol == ')') {
                return closeCapture(at, item);
            } else if (symbol == '$' && item + 1 == patternLength) {
                return at == subjectLength ? at : NO_MATCH;
            } else if (escaped == 'b') {
                at = matchBalanced(at, patternAt(item + 2), patternAt(item + 3));
                item += 4;
            } else if (escaped == 'f') {
                at = isFrontier(at, item + 2) ? at : NO_MATCH;
                item = classEnd(item + 2);
            } else if (escaped >= '0' && escaped <= '9') {
                at = matchBackReference(at, escaped - '1');
                item += 2;
            } else {
                int classEnd = classEnd(item);
                int quantifier = patternAt(classEnd);
                if (quantifier == '*' || quantifier == '+' || quantifier == '?') {
                    return matchGreedy(at, item, classEnd, quantifier);
                } else if (quantifier == '-') {
                    return matchLazy(at, item, classEnd);
                }
                at = matchesByte(at, item, classEnd) ? at + 1 : NO_MATCH;
                item = classEnd;
            }
        }
        return NO_MATCH;
    }

    private int matchGreedy(int at, int item, int classEnd, int quantifier) throws LuaError {
        int max = quantifier == '?' ? 1 : Integer.MAX_VALUE;
        int count = 0;
        while (count < max && matchesByte(at + count, item, classEnd)) {
            count++;
        }
        for (int min = quantifier == '+' ? 1 : 0; count >= min; count--) {
            int end = match(at + count, classEnd + 1);
            if (end != NO_MATCH) {
                return end;
            }
        }
        return NO_MATCH;
    }

    private int matchLazy(int from, int item, int classEnd) throws LuaError {
        for (int at = from; ; at++) {
            int end = match(at, classEnd + 1);
            if (end != NO_MATCH || !matchesByte(at, item, classEnd)) {
                return end;
            }
        }
    }

    private int openCapture(int at, int item) throws LuaError {
        if (captures == MAX_CAPTURES) {
            throw LuaError.at("too many captures");
        }
        if (captures == captureStarts.length) {
            captureStarts = Arrays.copyOf(captureStarts, captures + 4);
            captureLengths = Arrays.copyOf(captureLengths, captures + 4);
        }
        boolean position = patternAt(item + 1) == ')';
        captureStarts[captures] = at;
        captureLengths[captures++] = position ? POSITION : OPEN;
        int end = match(at, item + (position ? 2 : 1));
        if (end == NO_MATCH) {
            captures--;
        }
        return end;
    }

    private int closeCapture(int at, int item) throws LuaError {
        int capture = captures - 1;
        while (capture >= 0 && captureLengths[capture] != OPEN) {
            capture--;
        }
        if (capture < 0) {
            throw LuaError.at("invalid pattern capture");
        }
        captureLengths[capture] = at - captureStarts[capture];
        int end = match(at, item + 1);
        if (end == NO_MATCH) {
            captureLengths[capture] = OPEN;
        }
        return end;
    }

    private int matchBalanced(int from, int opening, int closing) throws LuaError {
        if (opening == 0 || closing == 0) {
            throw LuaError.at("unbalanced pattern");
        }
        if (from == subjectLength || subjectAt(from) != opening) {
            return NO_MATCH;
        }
        int depth = 1;
        for (int at = from + 1; at < subjectLength; at++) {
            spend(1);
            int c = subjectAt(at);
            if (c == closing) {
                if (--depth == 0) {
                    return at + 1;
                }
            } else if (c == opening) {
                depth++;
            }
        }
        return NO_MATCH;
    }

    private boolean isFrontier(int at, int set) throws LuaError {
        if (patternAt(set) != '[') {
            throw LuaError.at("missing '[' after '%f' in pattern");
        }
        int setEnd = classEnd(set);
        return !isInSet(at == 0 ? 0 : subjectAt(at - 1), set, setEnd)
                && isInSet(at == subjectLength ? 0 : subjectAt(at), set, setEnd);
    }

    private int matchBackReference(int at, int capture) throws LuaError {
        if (capture < 0 || capture >= captures || captureLengths[capture] == OPEN) {
            throw LuaError.at("invalid capture index");
        }
        int length = captureLengths[capture];
        if (length == POSITION || length > subjectLength - at) {
            return NO_MATCH;
        }
        long start = captureStarts[capture];
        long difference = MemorySegment.mismatch(subject, start, start + length, subject, at, (long) at + length);
        spend((difference < 0 ? length : difference) / 64);
        return difference < 0 ? at + length : NO_MATCH;
    }

    // ------------------------------------------------------------------ character classes

    /** Returns the pattern offset after the single character, escape or set that starts at {@code item}. */
    private int classEnd(int item) throws LuaError {
        if (pattern[item] == '%') {
            if (item + 1 == patternLength) {
                throw LuaError.at("malformed pattern (ends with '%')");
            }
            return item + 2;
        }
        if (pattern[item] != '[') {
            return item + 1;
        }
        // The first member of a set may be ']'.
        int at = patternAt(item + 1) == '^' ? item + 2 : item + 1;
        do {
            if (at >= patternLength) {
                throw LuaError.at("malformed pattern (missing ']')");
            }
            at += pattern[at] == '%' ? 2 : 1;
        } while (patternAt(at) != ']');
        spend(at - item);
        return at + 1;
    }

    private boolean matchesByte(int at, int item, int classEnd) throws LuaError {
        if (at >= subjectLength) {
            return false;
        }
        spend(classEnd - item);
        int c = subjectAt(at);
        return switch (pattern[item]) {
            case '.' -> true;
            case '%' -> isInClass(c, patternAt(item + 1));
            case '[' -> isInSet(c, item, classEnd);
            default -> patternAt(item) == c;
        };
    }

    private boolean isInSet(int c, int set, int setEnd) {
        boolean negated = pattern[set + 1] == '^';
        int closingBracket = setEnd - 1;
        int at = negated ? set + 2 : set + 1;
        while (at < closingBracket) {
            boolean found;
            if (pattern[at] == '%') {
                found = isInClass(c, patternAt(at + 1));
                at += 2;
            } else if (pattern[at + 1] == '-' && at + 2 < closingBracket) {
                found = patternAt(at) <= c && c <= patternAt(at + 2);
                at += 3;
            } else {
                found = patternAt(at++) == c;
            }
            if (found) {
                return !negated;
            }
        }
        return negated;
    }

    /** Tests {@code c} against {@code %name}. An upper-case name is the complement; an unknown name is a literal. */
    private static boolean isInClass(int c, int name) {
        boolean complement = name >= 'A' && name <= 'Z';
        boolean member;
        switch (complement ? name | 0x20 : name) {
            case 'a' -> member = isLetter(c);
            case 'c' -> member = c < ' ' || c == 127;
            case 'd' -> member = isDigit(c);
            case 'l' -> member = c >= 'a' && c <= 'z';
            case 'p' -> member = c > ' ' && c < 127 && !isLetter(c) && !isDigit(c);
            case 's' -> member = c == ' ' || c >= '\t' && c <= '\r';
            case 'u' -> member = c >= 'A' && c <= 'Z';
            case 'w' -> member = isLetter(c) || isDigit(c);
            case 'x' -> member = isDigit(c) || (c | 0x20) >= 'a' && (c | 0x20) <= 'f';
            case 'z' -> member = c == 0;
            default -> {
                return c == name;
            }
        }
        return member != complement;
    }

    private static boolean isLetter(int c) {
        return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }
}
