package dev.vedette.store.family.scripting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaState;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the sandbox's pattern functions with the C originals on seeded random patterns, including malformed ones. */
class StringLibraryTest {

    private static final long SEED = Long.getLong("vedette.seed", 1);

    private static final List<String> PATTERN_PARTS = List.of(
            "a", "a", "b", "1", " ", ".", ".", "*", "+", "-", "?", "(", ")", "()", "(.)", "(a*)", "^", "$", "[", "]",
            "[^", "[a-c]", "[^%s]", "[%]-]", "%", "%a", "%A", "%c", "%d", "%l", "%p", "%s", "%S", "%u", "%w", "%x",
            "%z", "%.", "%b", "%b()", "%f", "%f[%w]", "%0", "%1", "%2", "\\000", "\\200");
    private static final List<String> SUBJECT_PARTS =
            List.of("a", "a", "a", "b", "F", "1", " ", "\\t", "(", ")", "]", "-", "^", ".", "\\000", "\\200");
    private static final List<String> REPLACEMENT_PARTS = List.of("x", "%0", "%1", "%2", "%%", "%");

    /** Returns a script that describes all results, or each error without its location. */
    private static String script(String subject, String pattern, String replacement, int number) {
        return """
            local s, p, r, n = "%s", "%s", "%s", %d
            local out = {}
            local function add(ok, ...)
              for i = 1, select('#', ...) do
                local v = select(i, ...)
                out[#out + 1] = type(v) .. ' ' .. (ok and tostring(v) or v:gsub('^.-:%%d+: ', ''))
              end
              out[#out + 1] = ';'
            end
            add(pcall(string.find, s, p))
            add(pcall(string.find, s, p, n))
            add(pcall(string.find, s, p, n, true))
            add(pcall(string.match, s, p, n))
            add(pcall(string.gsub, s, p, r))
            add(pcall(string.gsub, s, p, r, n))
            add(pcall(string.gsub, s, p, {a = 1, b = false, F = {}, [2] = 'two'}))
            add(pcall(string.gsub, s, p, function(...) return table.concat({...}, '|') end, n))
            add(pcall(function() for a, b in s:gmatch(p) do add(true, a, b) end end))
            add(pcall(string.rep, s, n))
            return (table.concat(out, ','):gsub('[%%z\\128-\\255]', string.byte))
            """.formatted(subject, pattern, replacement, number);
    }

    @Test
    void resultsAndErrorsEqualThoseOfLuasOwnLibrary() {
        MemoryServer server = new MemoryServer();
        MemoryClient client = server.client();
        Random random = new Random(SEED);
        try (LuaState reference = LuaState.open(64 << 20)) {
            for (int i = 0; i < Integer.getInteger("vedette.calls", 4000); i++) {
                String script = script(
                        join(random, SUBJECT_PARTS, 10),
                        join(random, PATTERN_PARTS, 6),
                        join(random, REPLACEMENT_PARTS, 3),
                        random.nextInt(-4, 8));
                assertEquals(
                        run(reference, script),
                        Objects.requireNonNull(client.command("EVAL", script, "0"))
                                .text(),
                        "seed " + SEED + ": " + script.lines().findFirst().orElseThrow());
            }
        } finally {
            server.store.scripting.close();
        }
    }

    private static String run(LuaState state, String script) {
        assertNull(state.compile(
                script.getBytes(StandardCharsets.US_ASCII), 0, "=reference".getBytes(StandardCharsets.US_ASCII)));
        long thread = state.prepare();
        Lua.moveTo(state.main(), thread, 1);
        assertEquals(LuaState.Outcome.DONE, state.run(0, null));
        return String.valueOf(Lua.text(thread, 1));
    }

    private static String join(Random random, List<String> parts, int maxParts) {
        StringBuilder text = new StringBuilder();
        for (int count = random.nextInt(maxParts + 1); count > 0; count--) {
            text.append(parts.get(random.nextInt(parts.size())));
        }
        return text.toString();
    }
}
