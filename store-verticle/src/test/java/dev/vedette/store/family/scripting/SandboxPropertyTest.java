package dev.vedette.store.family.scripting;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.testkit.Round;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Calls every function that a script can reach with extreme and ill-typed arguments. Each call must end with a result or a
 * script error; an exception in Java code, a crash or a hang fails the test. {@code -Dvedette.seed} and {@code
 * -Dvedette.calls} select other and longer runs.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SandboxPropertyTest {

    private static final long SEED = Long.getLong("vedette.seed", 1);
    private static final int RANDOM_CALLS = Integer.getInteger("vedette.calls", Round.choose(25, 100));

    private static final String PRELUDE = """
            local function fill(n, v) local t = {} for i = 1, n do t[i] = v or n - i end return t end
            local function nested(n) local t = {} for i = 1, n do t = {t} end return t end
            local function cyclic() local t = {} t[1] = t return t end
            local function sparse()
              local t = {} for i = 1, 33 do t['k' .. i] = 1 end
              for i = 30, 0, -1 do t[2^i] = i end
              return t
            end
            local function hostile(f)
              return setmetatable({}, {__index = f, __newindex = f, __call = f, __tostring = f, __lt = f, __concat = f})
            end
            local function dead() local c = coroutine.create(function() end) coroutine.resume(c) return c end
            """;

    private static final List<String> NUMBERS = List.of(
            "0",
            "1",
            "-1",
            "2",
            "0.5",
            "255",
            "7999",
            "2^31-1",
            "2^31",
            "-2^31",
            "-2^31-1",
            "2^32",
            "-2^32+1",
            "2^53",
            "2^63",
            "-2^63",
            "1e308",
            "5e-324",
            "1/0",
            "-1/0",
            "0/0",
            "'2147483647'",
            "'-0x7fffffff'");

    private static final List<String> STRINGS = List.of(
            "''",
            "'a'",
            "'\\0'",
            "'\\255\\r\\n'",
            "'\\27Lua'",
            "('x'):rep(70000)",
            "('\\n'):rep(70000) .. 'x'",
            "'%'",
            "'['",
            "'(()'",
            "'%b'",
            "'%f['",
            "'%9'",
            "'(.-)%1$'",
            "'.'",
            "'%99.99f%s%q%c%d'",
            "'%999d'",
            "'c2147483647'",
            "'!1073741824 i32 c0 s'",
            "'bc0'",
            "'i0'",
            "('['):rep(5000)",
            "('('):rep(5000)",
            "'{\"a\":[1e999,\"\\\\ud800'",
            "('\\145'):rep(5000)",
            "'\\221\\255\\255\\255\\255'",
            "'\\219\\255\\255\\255\\255'",
            "('\\1'):rep(9000)",
            "'get'",
            "'step'",
            "'setpause'",
            "'#'");

    private static final List<String> OTHERS = List.of(
            "nil",
            "true",
            "false",
            "cjson.null",
            "{}",
            "{1, 2, 3}",
            "{1, 'a', {}, false}",
            "fill(1500)",
            "fill(9000, 'v')",
            "nested(9000)",
            "cyclic()",
            "sparse()",
            "{[2^31] = 1, [-2^31] = 1, [1/0] = 1}",
            "{err = {}}",
            "{map = cyclic()}",
            "_G",
            "redis",
            "hostile(error)",
            "hostile(coroutine.yield)",
            "hostile(function(t) return t end)",
            "function(...) return ... end",
            "function() return true end",
            "function() error({}) end",
            "function() coroutine.yield() end",
            "rawequal",
            "unpack",
            "dead()",
            "coroutine.create(function(...) coroutine.yield(...) end)",
            "unpack(fill(7000))");

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    @BeforeEach
    void limitMemory() {
        server.store.scripting.setMaxSandboxBytes(16 << 20);
    }

    @AfterEach
    void close() {
        server.store.scripting.close();
    }

    /** Finds the functions by iterating over the globals, so that a new one cannot be left out. */
    static List<String> functions() {
        MemoryServer server = new MemoryServer();
        Reply names = Objects.requireNonNull(server.client().command("EVAL", """
                local names = {}
                for name, value in pairs(_G) do
                  if type(value) == 'function' then
                    names[#names + 1] = name
                  elseif type(value) == 'table' and name ~= '_G' and name ~= 'server' then
                    for field, member in pairs(value) do
                      if type(member) == 'function' then names[#names + 1] = name .. '.' .. field end
                    end
                  end
                end
                table.sort(names)
                return names
                """, "0"));
        server.store.scripting.close();
        return names.elements().stream()
                .map(name -> String.valueOf(name.text()))
                .toList();
    }

    @Test
    void findsTheFunctionsOfEveryLibrary() {
        List<String> expected = List.of(
                "unpack",
                "string.gsub",
                "table.sort",
                "math.random",
                "coroutine.wrap",
                "redis.call",
                "cjson.decode",
                "cmsgpack.pack",
                "struct.unpack",
                "bit.tohex");
        assertTrue(functions().containsAll(expected), () -> functions().toString());
    }

    @ParameterizedTest
    @MethodSource("functions")
    void everyCallEndsWithAResultOrAnError(String function) {
        Random random = new Random(SEED + function.hashCode());
        for (String arguments : argumentLists(random)) {
            String call = function + "(" + arguments + ")";
            // Iterators and compiled chunks are called too.
            String body = random.nextBoolean()
                    ? "local r = " + call + " if type(r) == 'function' then return r() end return r"
                    : "return {pcall(function() return " + call + " end)}";
            assertSurvives(body, "EVAL", PRELUDE + body, "0");
        }
    }

    @Test
    void registerFunctionSurvivesAnyArguments() {
        Random random = new Random(SEED);
        // A library sees no standard functions while it loads.
        List<String> values = List.of(
                "nil",
                "true",
                "0/0",
                "2^63",
                "''",
                "'f'",
                "'\\0'",
                "{}",
                "{{}}",
                "{'no-writes', 1}",
                "function() end",
                "redis");
        List<String> keys = List.of("function_name", "callback", "flags", "description", "[1]", "[{}]");
        for (int i = 0; i < 4 * RANDOM_CALLS; i++) {
            boolean named = random.nextBoolean();
            StringJoiner arguments = named ? new StringJoiner(", ", "{", "}") : new StringJoiner(", ");
            for (int count = random.nextInt(5); count > 0; count--) {
                arguments.add((named ? pick(random, keys) + " = " : "") + pick(random, values));
            }
            String call = "redis.register_function(" + arguments + ")";
            assertSurvives(call, "FUNCTION", "LOAD", "REPLACE", "#!lua name=l\n" + call);
        }
    }

    private void assertSurvives(String code, String... command) {
        String context = "seed " + SEED + ": " + code;
        // The reply is not decoded, because it can exceed the decoder's limits on nesting and line length.
        Replies replies = client.session().replies();
        byte[][] words = Stream.of(command)
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        assertDoesNotThrow(() -> server.dispatcher.dispatch(client.session(), Args.of(words), null, 0, 0), context);
        String reply = new String(replies.toBytes(), StandardCharsets.ISO_8859_1);
        replies.clear();
        assertTrue(reply.endsWith("\r\n"), context);
        assertFalse(
                reply.contains("internal error") || reply.contains("Error compiling"), () -> context + ": " + reply);
        assertFalse(client.session().isClosing(), context);
        assertEquals(
                "1",
                Objects.requireNonNull(client.command("EVAL", "return 1", "0")).text(),
                context);
    }

    private static List<String> argumentLists(Random random) {
        List<String> lists = new ArrayList<>(List.of(""));
        List<List<String>> kinds = List.of(NUMBERS, STRINGS, OTHERS);
        kinds.forEach(lists::addAll);
        for (int i = 0; i < RANDOM_CALLS; i++) {
            StringJoiner arguments = new StringJoiner(", ");
            arguments.add(pick(random, pick(random, kinds)));
            // Later arguments are mostly sizes and positions.
            for (int more = 1 + random.nextInt(3); more > 0; more--) {
                arguments.add(pick(random, random.nextInt(3) == 0 ? NUMBERS : pick(random, kinds)));
            }
            lists.add(arguments.toString());
        }
        return lists;
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
