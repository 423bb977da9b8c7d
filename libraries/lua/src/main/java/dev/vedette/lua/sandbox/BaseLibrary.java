package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaCompiler;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;

/** Replaces {@code unpack} and {@code loadstring}, whose C versions are not memory-safe, and provides checks for sandbox.lua. */
final class BaseLibrary {

    /** Number of holes that a table function may visit in a sparse table. */
    private static final int MAX_HOLES = 1 << 16;

    private final LuaState state;

    BaseLibrary(LuaState state) {
        this.state = state;
    }

    /** Installs the global functions, and the checks in the table on top of the main stack. */
    void define() {
        // Entering any Java function checks the run's limits.
        state.define("check_limits", thread -> 0);
        state.define("check_range", this::checkRange);
        Lua.push(state.main(), LuaCompiler.MAX_SOURCE_BYTES);
        Lua.setField(state.main(), -2, "max_source_bytes");

        Lua.copy(state.main(), Lua.GLOBALS);
        state.define("unpack", BaseLibrary::unpack);
        state.define("loadstring", this::loadString);
        defineClock();
        Lua.setTop(state.main(), -2);
    }

    /** Defines the {@code os} table. Its only function, {@code clock}, measures elapsed seconds. */
    private void defineClock() {
        long start = System.nanoTime();
        Lua.createTable(state.main(), 0, 1);
        state.define("clock", thread -> {
            Lua.push(thread, (System.nanoTime() - start) / 1e9);
            return 1;
        });
        Lua.setField(state.main(), -2, "os");
    }

    /** Counts the results in 64 bits; the C version overflows (CVE-2025-46817). */
    private static int unpack(long thread) throws LuaError {
        Arguments.requireTable(thread, 1, "unpack");
        int first = Arguments.isAbsent(thread, 2) ? 1 : Arguments.integer(thread, 2, "unpack");
        long last =
                Arguments.isAbsent(thread, 3) ? Lua.objectLength(thread, 1) : Arguments.integer(thread, 3, "unpack");
        long count = Math.max(0, last - first + 1);
        if (count > Integer.MAX_VALUE || !Lua.checkStack(thread, (int) count)) {
            throw LuaError.at("too many results to unpack");
        }
        for (int i = 0; i < count; i++) {
            Lua.rawGet(thread, 1, first + i);
        }
        return (int) count;
    }

    private int loadString(long thread) throws LuaError {
        byte[] code = Arguments.bytes(thread, 1, "loadstring");
        byte[] name = Arguments.isAbsent(thread, 2) ? code : Arguments.bytes(thread, 2, "loadstring");
        String error = state.compile(code, 0, name);
        if (error == null) {
            Lua.moveTo(state.main(), thread, 1);
            return 1;
        }
        Lua.pushNil(thread);
        Lua.push(thread, error);
        return 2;
    }

    /**
     * Takes a table and a position, and raises an error if far more indexes lie between that position and the table's length
     * than there are values. The table functions visit each index in a loop that cannot be interrupted, and a table with 31
     * entries can have a length of 2^30. Arguments of the wrong type are left for the table function to report.
     */
    private int checkRange(long thread) throws LuaError {
        if (Lua.type(thread, 1) == Lua.TABLE && Lua.isNumeric(thread, 2)) {
            double position = Lua.number(thread, 2);
            // C's conversion of a number outside the int range depends on the CPU.
            if (!(Math.abs(position) <= Integer.MAX_VALUE)
                    || Lua.objectLength(thread, 1) - (long) position > state.maxStoredValues() + MAX_HOLES) {
                throw LuaError.at("position out of bounds");
            }
        }
        return 0;
    }
}
