package dev.vedette.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.lua.LuaState.Outcome;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LuaStateTest {

    private static Outcome run(LuaState state, String source) {
        assertNull(state.compile(source.getBytes(StandardCharsets.US_ASCII), 0, new byte[0]));
        long thread = state.prepare();
        Lua.moveTo(state.main(), thread, 1);
        return state.run(0, () -> true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local t, i = {}, 0 while true do i = i + 1 t[i] = {} end",
                "local s = 'x' for i = 1, 40 do s = s .. s end",
                "local s = string.rep('x', 1e6) return #(s..s..s..s..s..s..s..s..s..s..s..s..s..s..s..s..s..s..s..s)",
                "local s, t = string.rep('x', 1e6), {} for i = 1, 1000 do t[i] = s end return #table.concat(t)"
            })
    void aRunThatTakesTooMuchMemoryEndsAndTheNextDoesNot(String source) {
        try (LuaState state = LuaState.open(8 << 20)) {
            assertEquals(Outcome.OUT_OF_MEMORY, run(state, source));
            state.collectGarbage(1);
            assertEquals(Outcome.DONE, run(state, "local i = 0 while i < 1000000 do i = i + 1 end"));
        }
    }

    @Test
    void aTableCannotDoubleBeyondTheMemoryOfTheHost() {
        try (LuaState state = LuaState.open(64 << 20)) {
            state.memory().limitBy(() -> (10 << 20) - state.usedBytes());
            assertEquals(Outcome.OUT_OF_MEMORY, run(state, "local t = {} for i = 1, 1e7 do t[i] = i end"));
            assertTrue(state.usedBytes() < 10 << 20);
        }
    }

    @Test
    void largeGarbageDoesNotCountAsUse() {
        try (LuaState state = LuaState.open(8 << 20)) {
            assertEquals(
                    Outcome.DONE, run(state, "local s = string.rep('x', 1e6) for i = 1, 200 do local t = s .. i end"));
        }
    }
}
