package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import java.lang.foreign.MemorySegment;
import java.util.Objects;

/** Reads the arguments of library functions, and reports wrong types in the words of Lua's standard library. */
public final class Arguments {

    private static final String[] TYPE_NAMES = {
        "nil", "boolean", "userdata", "number", "string", "table", "function", "userdata", "thread"
    };

    private Arguments() {}

    /** Returns whether an argument is missing or nil. */
    static boolean isAbsent(long thread, int argument) {
        return argument > Lua.top(thread) || Lua.type(thread, argument) == Lua.NIL;
    }

    /** Returns a number argument, converting a numeric string. */
    static double number(long thread, int argument, String function) throws LuaError {
        if (argument > Lua.top(thread) || !Lua.isNumeric(thread, argument)) {
            throw expected("number", thread, argument, function);
        }
        return Lua.number(thread, argument);
    }

    /** Returns a copy of a string argument, converting a number. */
    static byte[] bytes(long thread, int argument, String function) throws LuaError {
        byte[] bytes = argument > Lua.top(thread) ? null : Lua.bytes(thread, argument);
        if (bytes == null) {
            throw expected("string", thread, argument, function);
        }
        return bytes;
    }

    /** Like {@link #bytes}, without copying. See {@link Lua#view}. */
    static MemorySegment view(long thread, int argument, String function) throws LuaError {
        MemorySegment view = argument > Lua.top(thread) ? null : Lua.view(thread, argument);
        if (view == null) {
            throw expected("string", thread, argument, function);
        }
        return view;
    }

    /** Returns a number argument truncated to 32 bits. Large values wrap around, as in C. */
    public static int integer(long thread, int argument, String function) throws LuaError {
        return (int) (long) number(thread, argument, function);
    }

    static void requireTable(long thread, int argument, String function) throws LuaError {
        if (argument > Lua.top(thread) || Lua.type(thread, argument) != Lua.TABLE) {
            throw expected("table", thread, argument, function);
        }
    }

    /** Returns a copy of a value that is known to be a string or a number. */
    public static byte[] string(long thread, int index) {
        byte[] bytes = Lua.bytes(thread, index);
        if (bytes == null) {
            throw new IllegalStateException("the value is not a string");
        }
        return bytes;
    }

    /** Like {@link #string}, without copying. See {@link Lua#view}. */
    public static MemorySegment stringView(long thread, int index) {
        return Objects.requireNonNull(Lua.view(thread, index), "the value is not a string");
    }

    /** Returns the name of a value's type, like Lua's {@code type}. */
    static String typeName(long thread, int index) {
        return TYPE_NAMES[Lua.type(thread, index)];
    }

    private static LuaError expected(String type, long thread, int argument, String function) {
        String actual = argument > Lua.top(thread) ? "no value" : typeName(thread, argument);
        return LuaError.argument(argument, function, type + " expected, got " + actual);
    }
}
