package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.JsonSettings.Setting;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** Implements {@code cjson.decode}. Error messages are those of lua-cjson. */
final class JsonDecoder {

    /** Token types. Their names appear in error messages. */
    private enum Token {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_COLON,
        T_COMMA,
        T_END,
        T_ERROR
    }

    private static final int OBJECT = 0;

    private final LuaState state;
    private final long thread;
    private final int maxDepth;
    private final boolean acceptsInvalidNumbers;
    private final boolean marksArrays;
    private final MemorySegment data;
    private int at;
    private int depth;
    /** For each open container, the index of its next element, or {@link #OBJECT}. */
    private int[] nextIndexes = new int[8];

    private Token token = Token.T_END;
    /** Offset of the current token, or of the error in it. */
    private int tokenStart;

    private String tokenError = "";
    private double number;
    private boolean bool;
    /** The current string token. It stays empty if the token has no escapes. */
    private final LuaBuffer text;

    JsonDecoder(LuaState state, long thread, JsonSettings settings, MemorySegment data) {
        this.state = state;
        this.thread = thread;
        this.maxDepth = settings.get(Setting.DECODE_MAX_DEPTH);
        this.acceptsInvalidNumbers = settings.get(Setting.DECODE_INVALID_NUMBERS) != 0;
        this.marksArrays = settings.get(Setting.MARK_ARRAYS) != 0;
        this.data = data;
        this.text = new LuaBuffer(state);
    }

    /** Parses the whole input and pushes the value. */
    void decode() throws LuaError {
        if (data.byteSize() >= 2 && (byteAt(0) == 0 || byteAt(1) == 0)) {
            throw LuaError.at("JSON parser does not support UTF-16 or UTF-32");
        }
        next();
        value();
        next();
        expect(Token.T_END, "the end");
    }

    private int byteAt(int index) {
        return index < data.byteSize() ? data.get(ValueLayout.JAVA_BYTE, index) & 0xff : 0;
    }

    // -------------------------------------------------------------- tokens

    private void next() throws LuaError {
        int c = byteAt(at);
        while (c == ' ' || c == '\t' || c == '\n' || c == '\r') {
            c = byteAt(++at);
        }
        tokenStart = at;
        switch (c) {
            case 0 -> token = Token.T_END;
            case '{' -> single(Token.T_OBJ_BEGIN);
            case '}' -> single(Token.T_OBJ_END);
            case '[' -> single(Token.T_ARR_BEGIN);
            case ']' -> single(Token.T_ARR_END);
            case ',' -> single(Token.T_COMMA);
            case ':' -> single(Token.T_COLON);
            case '"' -> string();
            default -> word(c);
        }
    }

    private void single(Token kind) {
        token = kind;
        at++;
    }

    private void fail(String what) {
        token = Token.T_ERROR;
        tokenStart = at;
        tokenError = what;
    }

    private void word(int c) {
        if (c == '-' || c >= '0' && c <= '9') {
            if (!acceptsInvalidNumbers && isInvalidNumber()) {
                fail("invalid number");
            } else {
                number();
            }
        } else if (isNext("true")) {
            bool(true, 4);
        } else if (isNext("false")) {
            bool(false, 5);
        } else if (isNext("null")) {
            token = Token.T_NULL;
            at += 4;
        } else if (acceptsInvalidNumbers && "iInN+".indexOf(c) >= 0 && isInvalidNumber()) {
            number();
        } else {
            fail("invalid token");
        }
    }

    private void bool(boolean value, int length) {
        token = Token.T_BOOLEAN;
        bool = value;
        at += length;
    }

    private boolean isNext(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (byteAt(at + i) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private boolean isNextInAnyCase(int from, String word) {
        for (int i = 0; i < word.length(); i++) {
            if (Character.toLowerCase(byteAt(from + i)) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the input starts with a number that C's strtod accepts but JSON does not. */
    private boolean isInvalidNumber() {
        int from = at;
        if (byteAt(from) == '+') {
            return true;
        }
        if (byteAt(from) == '-') {
            from++;
        }
        int first = byteAt(from);
        if (first == '0') {
            int second = byteAt(from + 1);
            return (second | 0x20) == 'x' || second >= '0' && second <= '9';
        }
        return first > '9' && (isNextInAnyCase(from, "inf") || isNextInAnyCase(from, "nan"));
    }

    private void number() {
        int end = numberEnd();
        if (end == at) {
            fail("invalid number");
            return;
        }
        String digits = new String(
                        data.asSlice(at, end - at).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT);
        token = Token.T_NUMBER;
        number = parse(digits);
        at = end;
    }

    private static double parse(String digits) {
        int sign = digits.charAt(0) == '-' || digits.charAt(0) == '+' ? 1 : 0;
        if (digits.startsWith("inf", sign)) {
            return digits.charAt(0) == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        if (digits.startsWith("nan", sign)) {
            return Double.NaN;
        }
        boolean hex = digits.startsWith("0x", sign);
        return Double.parseDouble(hex && digits.indexOf('p') < 0 ? digits + "p0" : digits);
    }

    /** Returns the end offset of the number that strtod would read, or the current offset if there is no number. */
    private int numberEnd() {
        int from = byteAt(at) == '-' || byteAt(at) == '+' ? at + 1 : at;
        if (isNextInAnyCase(from, "infinity")) {
            return from + 8;
        }
        if (isNextInAnyCase(from, "inf") || isNextInAnyCase(from, "nan")) {
            return from + 3;
        }
        boolean hex = byteAt(from) == '0' && (byteAt(from + 1) | 0x20) == 'x';
        int start = hex ? from + 2 : from;
        int whole = digits(start, hex);
        int end = whole;
        if (byteAt(end) == '.') {
            end = digits(end + 1, hex);
        }
        boolean any = whole > start || end > whole + 1;
        if (!any) {
            return hex ? from + 1 : at;
        }
        if ((byteAt(end) | 0x20) == (hex ? 'p' : 'e')) {
            int exponent = byteAt(end + 1) == '-' || byteAt(end + 1) == '+' ? end + 2 : end + 1;
            int exponentEnd = digits(exponent, false);
            if (exponentEnd > exponent) {
                end = exponentEnd;
            }
        }
        return end;
    }

    private int digits(int from, boolean hex) {
        int to = from;
        while (Character.digit(byteAt(to), hex ? 16 : 10) >= 0) {
            to++;
        }
        return to;
    }

    private void string() throws LuaError {
        text.clear();
        int copied = ++at;
        for (int c = byteAt(at); c != '"'; c = byteAt(at)) {
            if (c == 0) {
                fail("unexpected end of string");
                return;
            }
            if (c != '\\') {
                at++;
                continue;
            }
            text.add(data, copied, at - copied);
            boolean isUnicode = byteAt(at + 1) == 'u';
            if (!(isUnicode ? codePoint() : escape())) {
                fail(isUnicode ? "invalid unicode escape code" : "invalid escape code");
                return;
            }
            copied = at;
        }
        if (text.length() > 0) {
            text.add(data, copied, at - copied);
        }
        at++;
        token = Token.T_STRING;
    }

    private void pushString() throws LuaError {
        if (text.length() > 0) {
            text.push(thread);
        } else {
            state.memory().reserve(at - tokenStart);
            Lua.push(thread, data, tokenStart + 1, at - tokenStart - 2);
        }
    }

    /** Decodes an escape of one character. Returns false if it is invalid. */
    private boolean escape() throws LuaError {
        int c = escaped(byteAt(at + 1));
        if (c == 0) {
            return false;
        }
        text.add(c);
        at += 2;
        return true;
    }

    private static int escaped(int c) {
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'f' -> '\f';
            case 'r' -> '\r';
            default -> 0;
        };
    }

    private int hex4(int from) {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(byteAt(from + i), 16);
            if (digit < 0) {
                return -1;
            }
            value = value << 4 | digit;
        }
        return value;
    }

    /** Decodes a Unicode escape or a surrogate pair. Returns false if it is invalid. */
    private boolean codePoint() throws LuaError {
        int unit = hex4(at + 2);
        if (unit < 0) {
            return false;
        }
        int point = unit;
        int length = 6;
        if (Character.isSurrogate((char) unit)) {
            int low = hex4(at + 8);
            if (!Character.isHighSurrogate((char) unit)
                    || byteAt(at + 6) != '\\'
                    || byteAt(at + 7) != 'u'
                    || low < 0
                    || !Character.isLowSurrogate((char) low)) {
                return false;
            }
            point = Character.toCodePoint((char) unit, (char) low);
            length = 12;
        }
        text.add(Character.toString(point).getBytes(StandardCharsets.UTF_8));
        at += length;
        return true;
    }

    // -------------------------------------------------------------- values

    private LuaError expected(String what) {
        String found = token == Token.T_ERROR ? tokenError : token.name();
        return LuaError.at("Expected " + what + " but found " + found + " at character " + (tokenStart + 1));
    }

    private void expect(Token kind, String what) throws LuaError {
        if (token != kind) {
            throw expected(what);
        }
    }

    /** Pushes the value that starts at the current token. Open containers wait on the Lua stack; there is no recursion. */
    private void value() throws LuaError {
        do {
            state.countWork(1);
            boolean complete = startValue();
            while (complete && depth > 0) {
                complete = storeElement();
            }
        } while (depth > 0);
    }

    /** Pushes a scalar or a new table. Returns false if the table has elements; the current token then starts the first. */
    private boolean startValue() throws LuaError {
        switch (token) {
            case T_STRING -> pushString();
            case T_NUMBER -> Lua.push(thread, number);
            case T_BOOLEAN -> Lua.push(thread, bool);
            case T_NULL -> Lua.pushAddress(thread, 0);
            case T_OBJ_BEGIN, T_ARR_BEGIN -> {
                return openContainer(token == Token.T_OBJ_BEGIN);
            }
            case T_OBJ_END, T_ARR_END, T_COLON, T_COMMA, T_END, T_ERROR -> throw expected("value");
        }
        return true;
    }

    private boolean openContainer(boolean isObject) throws LuaError {
        depth++;
        if (depth > maxDepth || !Lua.checkStack(thread, 4)) {
            throw LuaError.at("Found too many nested data structures (" + depth + ") at character " + at);
        }
        TraversalBudget.checkDepth(depth);
        if (depth == nextIndexes.length) {
            nextIndexes = Arrays.copyOf(nextIndexes, 2 * depth);
        }
        nextIndexes[depth] = isObject ? OBJECT : 1;
        Lua.createTable(thread, 0, 0);
        if (marksArrays && !isObject) {
            Lua.getField(thread, Lua.REGISTRY, JsonSettings.ARRAY_MARK);
            Lua.setMetatable(thread, -2);
        }
        next();
        if (token == (isObject ? Token.T_OBJ_END : Token.T_ARR_END)) {
            depth--;
            return true;
        }
        if (isObject) {
            key();
        }
        return false;
    }

    /** Pops a value into the innermost container. Returns true if that ends the container. */
    private boolean storeElement() throws LuaError {
        boolean isObject = nextIndexes[depth] == OBJECT;
        if (isObject) {
            Lua.rawSet(thread, -3);
        } else {
            Lua.rawSet(thread, -2, nextIndexes[depth]++);
        }
        next();
        if (token == (isObject ? Token.T_OBJ_END : Token.T_ARR_END)) {
            depth--;
            return true;
        }
        expect(Token.T_COMMA, isObject ? "comma or object end" : "comma or array end");
        next();
        if (isObject) {
            key();
        }
        return false;
    }

    /** Pushes an object key and advances to the first token of its value. */
    private void key() throws LuaError {
        expect(Token.T_STRING, "object key string");
        pushString();
        next();
        expect(Token.T_COLON, "colon");
        next();
    }
}
