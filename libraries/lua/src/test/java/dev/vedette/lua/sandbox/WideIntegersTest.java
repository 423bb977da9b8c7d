package dev.vedette.lua.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaState;
import dev.vedette.syntax.ByteText;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the wrappers with the C functions, whose {@code long} has 64 bits on Linux and macOS. */
class WideIntegersTest {
    private static final int SEEDS = 5000;

    private final LuaState original = LuaState.open(64 << 20);
    private final LuaState wrapped = LuaState.open(64 << 20);

    @BeforeEach
    void wrap() {
        // Limits the C functions to 32 bits, as on Windows.
        wrapped.runTrusted(ByteText.bytes("""
                local format, tonumber = string.format, tonumber
                function string.format(...)
                  local text = format(...)
                  return (...):find('[diouxX]') and 'truncated' or text
                end
                function _G.tonumber(...)
                  local number, _, base = tonumber(...), ...
                  return number and base and base ~= 10 and math.min(number, 2^32 - 1) or number
                end
                """), "=test", 0, 0);
        WideIntegers.define(wrapped, "=test");
    }

    @AfterEach
    void close() {
        original.close();
        wrapped.close();
    }

    private static String evaluate(LuaState state, String expression) {
        assertNull(state.compile(ByteText.bytes("return (" + expression + ")"), 0, ByteText.bytes("=test")));
        long thread = state.prepare();
        Lua.moveTo(state.main(), thread, 1);
        return state.run(0, null) + " " + String.valueOf(Lua.text(thread, -1)).replaceFirst("^test:\\d+", "");
    }

    private static String any(Random random, String choices) {
        String[] all = choices.split(",", -1);
        return all[random.nextInt(all.length)];
    }

    private void compare(String expression, int seed) {
        assertEquals(evaluate(original, expression), evaluate(wrapped, expression), "seed " + seed + ": " + expression);
    }

    @Test
    void formatsLikeC() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            StringBuilder format = new StringBuilder();
            StringBuilder arguments = new StringBuilder();
            for (int i = random.nextInt(3); i >= 0; i--) {
                String conversion = any(random, "d,d,i,o,u,x,X,f,g,s,y");
                format.append(any(random, "%,$1%,%%%"));
                for (int flags = random.nextInt(7); flags > 0; flags--) {
                    format.append(any(random, "-,+, ,#,0"));
                }
                format.append(any(random, ",,,1,8,25,99,100"))
                        .append(any(random, ",,,,.,.0,.3,.99,.100"))
                        .append(conversion);
                // C leaves the conversion of a number outside the type's range undefined.
                String extremes = conversion.matches("[ouxX]") ? "2^63,2^64-2048" : "-2^63,-5e12";
                arguments.append(", ").append(any(random, "0,7.9,2^31,1700000000123,'5000000000',nil," + extremes));
            }
            compare("string.format('" + format + "'" + arguments + ")", seed);
        }
    }

    @Test
    void parsesLikeC() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String digits = new BigInteger(random.nextInt(70), random).toString(random.nextInt(2, 20));
            String text = any(random, ",, ,-,+,0x, -0X") + digits + any(random, ",, ,\\n,\\0z,.5");
            compare("tonumber('" + text + "', " + any(random, "nil,2,8,10,16,'16',36,37") + ")", seed);
        }
    }
}
