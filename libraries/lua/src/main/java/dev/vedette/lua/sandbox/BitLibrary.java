package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import java.nio.charset.StandardCharsets;
import java.util.function.IntBinaryOperator;

/** The {@code bit} library: 32-bit operations with signed results. */
final class BitLibrary {

    /** Adding this to a double moves its rounded integer value into the low bits of the mantissa. */
    private static final double SHIFT = 0x1.8p52;

    private static final int HEX_DIGITS = 8;

    private final LuaState state;
    private final long main;

    BitLibrary(LuaState state) {
        this.state = state;
        this.main = state.main();
    }

    /** Defines the global variable. */
    void define() {
        Lua.createTable(main, 0, 12);
        fold("tobit", (a, b) -> a, 1);
        fold("band", (a, b) -> a & b, Integer.MAX_VALUE);
        fold("bor", (a, b) -> a | b, Integer.MAX_VALUE);
        fold("bxor", (a, b) -> a ^ b, Integer.MAX_VALUE);
        shift("lshift", (a, n) -> a << n);
        shift("rshift", (a, n) -> a >>> n);
        shift("arshift", (a, n) -> a >> n);
        shift("rol", Integer::rotateLeft);
        shift("ror", Integer::rotateRight);
        state.define("bnot", thread -> result(thread, ~bits(thread, 1, "bnot")));
        state.define("bswap", thread -> result(thread, Integer.reverseBytes(bits(thread, 1, "bswap"))));
        state.define("tohex", BitLibrary::hex);
        Lua.setField(main, Lua.GLOBALS, "bit");
    }

    private void fold(String name, IntBinaryOperator operation, int argumentsMax) {
        state.define(name, thread -> {
            int value = bits(thread, 1, name);
            for (int i = Math.min(argumentsMax, Lua.top(thread)); i > 1; i--) {
                value = operation.applyAsInt(value, bits(thread, i, name));
            }
            return result(thread, value);
        });
    }

    private void shift(String name, IntBinaryOperator operation) {
        state.define(
                name,
                thread -> result(thread, operation.applyAsInt(bits(thread, 1, name), bits(thread, 2, name) & 31)));
    }

    private static int bits(long thread, int argument, String function) throws LuaError {
        double number = Arguments.number(thread, argument, function);
        return (int) Double.doubleToRawLongBits(number + SHIFT);
    }

    private static int result(long thread, int value) {
        Lua.push(thread, value);
        return 1;
    }

    private static int hex(long thread) throws LuaError {
        int value = bits(thread, 1, "tohex");
        int digits = Lua.top(thread) < 2 ? HEX_DIGITS : bits(thread, 2, "tohex");
        String all = String.format(digits < 0 ? "%08X" : "%08x", value);
        int shown = digits == Integer.MIN_VALUE ? HEX_DIGITS : Math.min(HEX_DIGITS, Math.abs(digits));
        Lua.push(thread, all.substring(HEX_DIGITS - shown).getBytes(StandardCharsets.ISO_8859_1));
        return 1;
    }
}
