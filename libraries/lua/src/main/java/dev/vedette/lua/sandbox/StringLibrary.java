package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** Replaces the functions of Lua's {@code string} library whose C versions can overflow the stack or run without bound. */
final class StringLibrary {

    private static final String PATTERN_SYMBOLS = "^$*+?.([%-";

    // Upvalues of a gmatch iterator.
    private static final int SUBJECT = Lua.FIRST_UPVALUE;
    private static final int PATTERN = Lua.FIRST_UPVALUE - 1;
    private static final int OFFSET = Lua.FIRST_UPVALUE - 2;

    private final LuaState state;

    StringLibrary(LuaState state) {
        this.state = state;
    }

    /** Installs the functions in {@code string}, and the helpers of {@code gsub} in the table on top of the main stack. */
    void define() {
        state.define("gsub_string", this::replaceWithString);
        state.define("gsub_next", this::nextReplacement);

        long main = state.main();
        long iterator = state.callback(this::nextMatch);
        Lua.getField(main, Lua.GLOBALS, "string");
        state.define("find", this::find);
        state.define("match", this::match);
        state.define("gmatch", thread -> gmatch(thread, iterator));
        state.define("rep", this::repeat);
        Lua.getField(main, -1, "gmatch");
        Lua.setField(main, -2, "gfind");
        Lua.setTop(main, -2);
    }

    /** Converts the optional 1-based third argument, which counts from the end if negative, to an offset. */
    private static int startOffset(long thread, MemorySegment subject, String function) throws LuaError {
        long length = subject.byteSize();
        long position = Arguments.isAbsent(thread, 3) ? 1 : (long) Arguments.number(thread, 3, function);
        return Math.clamp(position < 0 ? position + length : position - 1, 0, (int) length);
    }

    private int find(long thread) throws LuaError {
        MemorySegment subject = Arguments.view(thread, 1, "find");
        MemorySegment pattern = Arguments.view(thread, 2, "find");
        int from = startOffset(thread, subject, "find");
        if (Lua.isTrue(thread, 4) || isLiteral(pattern)) {
            int start = PatternMatcher.findPlain(state, subject, pattern, from);
            if (start == PatternMatcher.NO_MATCH) {
                return noMatch(thread);
            }
            Lua.push(thread, start + 1);
            Lua.push(thread, (double) (start + pattern.byteSize()));
            return 2;
        }
        PatternMatcher matcher = new PatternMatcher(state, subject, Arguments.string(thread, 2), true);
        if (!matcher.find(from)) {
            return noMatch(thread);
        }
        Lua.push(thread, matcher.start() + 1);
        Lua.push(thread, matcher.end());
        return 2 + matcher.pushCaptures(thread);
    }

    /** Like Lua 5.1, looks for pattern symbols only up to the first zero byte. */
    private static boolean isLiteral(MemorySegment pattern) {
        for (long i = 0; i < pattern.byteSize() && pattern.get(ValueLayout.JAVA_BYTE, i) != 0; i++) {
            if (PATTERN_SYMBOLS.indexOf(pattern.get(ValueLayout.JAVA_BYTE, i) & 0xff) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static int noMatch(long thread) {
        Lua.pushNil(thread);
        return 1;
    }

    private int match(long thread) throws LuaError {
        MemorySegment subject = Arguments.view(thread, 1, "match");
        byte[] pattern = Arguments.bytes(thread, 2, "match");
        int from = startOffset(thread, subject, "match");
        PatternMatcher matcher = new PatternMatcher(state, subject, pattern, true);
        return matcher.find(from) ? matcher.pushCapturesOrMatch(thread) : noMatch(thread);
    }

    private static int gmatch(long thread, long iterator) throws LuaError {
        Arguments.view(thread, 1, "gmatch");
        Arguments.view(thread, 2, "gmatch");
        Lua.setTop(thread, 2);
        Lua.push(thread, 0);
        Lua.pushClosure(thread, iterator, 3);
        return 1;
    }

    private int nextMatch(long thread) throws LuaError {
        MemorySegment subject = Arguments.view(thread, SUBJECT, "gmatch");
        PatternMatcher matcher = new PatternMatcher(state, subject, Arguments.string(thread, PATTERN), false);
        if (!matcher.find((int) Lua.number(thread, OFFSET))) {
            return 0;
        }
        Lua.push(thread, matcher.nextSearchOffset());
        Lua.replace(thread, OFFSET);
        return matcher.pushCapturesOrMatch(thread);
    }

    /** Implements {@code gsub} unless the replacement is a function or a table, and reports invalid arguments. */
    private int replaceWithString(long thread) throws LuaError {
        MemorySegment subject = Arguments.view(thread, 1, "gsub");
        byte[] pattern = Arguments.bytes(thread, 2, "gsub");
        long max = maxReplacements(thread);
        if (!Lua.isText(thread, 3)) {
            throw LuaError.argument(3, "gsub", "string/function/table expected");
        }
        byte[] replacement = Arguments.string(thread, 3);
        PatternMatcher matcher = new PatternMatcher(state, subject, pattern, true);
        LuaBuffer out = new LuaBuffer(state);
        int count = 0;
        int copied = 0;
        for (int from = 0; count < max && matcher.find(from); from = matcher.nextSearchOffset()) {
            out.add(subject, copied, matcher.start() - copied);
            expand(replacement, matcher, out);
            copied = matcher.end();
            count++;
        }
        out.add(subject, copied, (int) subject.byteSize() - copied);
        out.push(thread);
        Lua.push(thread, count);
        return 2;
    }

    private static long maxReplacements(long thread) throws LuaError {
        return Arguments.isAbsent(thread, 4) ? Long.MAX_VALUE : Arguments.integer(thread, 4, "gsub");
    }

    private static void expand(byte[] replacement, PatternMatcher matcher, LuaBuffer out) throws LuaError {
        matcher.spend(replacement.length);
        int at = 0;
        while (at < replacement.length) {
            int c = replacement[at++];
            if (c == '%') {
                // In Lua 5.1 a trailing '%' escapes the string's terminating zero.
                c = at < replacement.length ? replacement[at++] : 0;
                if (c >= '0' && c <= '9') {
                    matcher.appendCapture(out, c - '0');
                    continue;
                }
            }
            out.add(c);
        }
    }

    /**
     * Finds one match for the {@code gsub} loop in sandbox.lua, which calls the replacement function. Takes the subject, the
     * pattern, the search offset, the maximum count, the count so far and the replacement. Returns the start and end offsets, the next search
     * offset and the captures, or three nils.
     */
    private int nextReplacement(long thread) throws LuaError {
        MemorySegment subject = Arguments.view(thread, 1, "gsub");
        PatternMatcher matcher = new PatternMatcher(state, subject, Arguments.bytes(thread, 2, "gsub"), true);
        if (Lua.number(thread, 5) >= (double) maxReplacements(thread) || !matcher.find((int) Lua.number(thread, 3))) {
            Lua.setTop(thread, 0);
            Lua.setTop(thread, 3);
            return 3;
        }
        boolean forTable = Lua.type(thread, 6) == Lua.TABLE;
        Lua.push(thread, matcher.start());
        Lua.push(thread, matcher.end());
        Lua.push(thread, matcher.nextSearchOffset());
        return 3 + (forTable ? matcher.pushFirstCaptureOrMatch(thread) : matcher.pushCapturesOrMatch(thread));
    }

    private int repeat(long thread) throws LuaError {
        MemorySegment text = Arguments.view(thread, 1, "rep");
        // This cast saturates, so a huge count is an error instead of wrapping around.
        int count = (int) Arguments.number(thread, 2, "rep");
        LuaBuffer out = new LuaBuffer(state);
        if (count > 0 && text.byteSize() > 0) {
            out.add(text, 0, (int) text.byteSize());
            out.repeatTo(count * text.byteSize());
        }
        out.push(thread);
        return 1;
    }
}
