package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.JsonSettings.Setting;
import dev.vedette.syntax.NumberText;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

/** Implements {@code cjson.encode}. Error messages are those of lua-cjson. */
final class JsonEncoder {
    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private final long thread;
    private final JsonSettings settings;
    private final int maxDepth;
    private final LuaBuffer out;
    private final TraversalBudget budget;

    JsonEncoder(LuaState state, long thread, JsonSettings settings) {
        this.thread = thread;
        this.settings = settings;
        this.maxDepth = settings.get(Setting.ENCODE_MAX_DEPTH);
        this.out = new LuaBuffer(state);
        this.budget = new TraversalBudget(state);
    }

    /** Encodes the value on top of the stack and pushes the JSON text. */
    void encode() throws LuaError {
        if (!addScalar()) {
            addTable(1);
        }
        out.push(thread);
    }

    private LuaError unserializable(int index, String why) {
        return LuaError.at("Cannot serialise " + Arguments.typeName(thread, index) + ": " + why);
    }

    /** Appends the top value without popping it. Returns false, and appends nothing, if it is a table. */
    private boolean addScalar() throws LuaError {
        budget.visit();
        switch (Lua.type(thread, -1)) {
            case Lua.STRING -> string(-1);
            case Lua.NUMBER -> number(-1);
            case Lua.BOOLEAN -> out.add(Lua.isTrue(thread, -1) ? "true" : "false");
            case Lua.TABLE -> {
                return false;
            }
            case Lua.NIL -> out.add("null");
            case Lua.LIGHT_USERDATA -> {
                if (Lua.address(thread, -1) != 0) {
                    throw unserializable(-1, "type not supported");
                }
                out.add("null");
            }
            default -> throw unserializable(-1, "type not supported");
        }
        return true;
    }

    private void string(int index) throws LuaError {
        MemorySegment text = Arguments.stringView(thread, index);
        int length = Math.toIntExact(text.byteSize());
        out.add('"');
        int copied = 0;
        for (int i = 0; i < length; i++) {
            byte b = text.get(ValueLayout.JAVA_BYTE, i);
            char escape = escape(b);
            if (escape != 0) {
                out.add(text, copied, i - copied);
                copied = i + 1;
                out.add('\\');
                out.add(escape);
                if (escape == 'u') {
                    out.add("00");
                    out.add(HEX[b >> 4]);
                    out.add(HEX[b & 0xf]);
                }
            }
        }
        out.add(text, copied, length - copied);
        out.add('"');
    }

    private static char escape(byte b) {
        return switch (b) {
            case '"', '\\', '/' -> (char) b;
            case '\b' -> 'b';
            case '\t' -> 't';
            case '\n' -> 'n';
            case '\f' -> 'f';
            case '\r' -> 'r';
            case 127 -> 'u';
            default -> b >= 0 && b < ' ' ? 'u' : 0;
        };
    }

    private void number(int index) throws LuaError {
        double number = Lua.number(thread, index);
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            switch (settings.get(Setting.ENCODE_INVALID_NUMBERS)) {
                case 0 -> throw unserializable(index, "must not be NaN or Inf");
                case 1 -> out.add(Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf");
                default -> out.add("null");
            }
            return;
        }
        out.add(NumberText.of(number, settings.get(Setting.PRECISION)));
    }

    /** Appends the table on top. Native calls stay out of this method, because inlining them makes its frame large. */
    private void addTable(int depth) throws LuaError {
        int length = openTable(depth);
        for (int done = 0; length >= 0 ? nextElement(done, length) : nextField(done); done++) {
            if (!addScalar()) {
                addTable(depth + 1);
            }
        }
    }

    /** Appends the opening bracket, pushes nil as the initial value, and returns the {@link #arrayLength}. */
    private int openTable(int depth) throws LuaError {
        if (depth > maxDepth || !Lua.checkStack(thread, 4)) {
            throw LuaError.at("Cannot serialise, excessive nesting (" + depth + ")");
        }
        TraversalBudget.checkDepth(depth);
        int length = arrayLength();
        out.add(length >= 0 ? '[' : '{');
        Lua.pushNil(thread);
        return length;
    }

    /** Replaces the top value with the next array element. At the end, pops it, closes the array and returns false. */
    private boolean nextElement(int done, int length) throws LuaError {
        Lua.setTop(thread, -2);
        if (done == length) {
            out.add(']');
            return false;
        }
        if (done > 0) {
            out.add(',');
        }
        Lua.rawGet(thread, -1, done + 1);
        return true;
    }

    /** Like {@link #nextElement} for an object. Appends the key, which stays on the stack below the value. */
    private boolean nextField(int done) throws LuaError {
        if (done > 0) {
            Lua.setTop(thread, -2);
        }
        if (!Lua.next(thread, -2)) {
            out.add('}');
            return false;
        }
        if (done > 0) {
            out.add(',');
        }
        switch (Lua.type(thread, -2)) {
            case Lua.NUMBER -> {
                out.add('"');
                number(-2);
                out.add('"');
            }
            case Lua.STRING -> string(-2);
            default -> throw unserializable(-2, "table key must be a number or string");
        }
        out.add(':');
        return true;
    }

    private boolean isMarkedAsArray() {
        if (!Lua.pushMetatable(thread, -1)) {
            return false;
        }
        Lua.getField(thread, -1, JsonSettings.ARRAY_MARK);
        boolean marked = Lua.isTrue(thread, -1);
        Lua.setTop(thread, -3);
        return marked;
    }

    /**
     * Returns the table's length as an array, or -1 for an object. An array is marked as one, or has only positive integer
     * keys, at least one, that are not too sparse.
     */
    private int arrayLength() throws LuaError {
        if (isMarkedAsArray()) {
            return (int) Lua.objectLength(thread, -1);
        }
        double max = 0;
        long items = 0;
        Lua.pushNil(thread);
        while (Lua.next(thread, -2)) {
            double key = Lua.type(thread, -2) == Lua.NUMBER ? Lua.number(thread, -2) : 0;
            Lua.setTop(thread, -2);
            if (key < 1 || Math.floor(key) != key) {
                Lua.setTop(thread, -2);
                return -1;
            }
            max = Math.max(max, key);
            items++;
        }
        if (settings.get(Setting.SPARSE_RATIO) > 0
                && max > items * (double) settings.get(Setting.SPARSE_RATIO)
                && max > settings.get(Setting.SPARSE_SAFE)) {
            if (settings.get(Setting.SPARSE_BECOMES_OBJECT) == 0) {
                throw unserializable(-1, "excessively sparse array");
            }
            return -1;
        }
        return items == 0 ? -1 : (int) max;
    }
}
