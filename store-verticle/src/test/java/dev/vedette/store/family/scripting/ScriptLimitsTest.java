package dev.vedette.store.family.scripting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts that exhaust the stack or the memory get an error, and the server keeps running. */
class ScriptLimitsTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private Reply eval(String script) {
        return Objects.requireNonNull(client.command("EVAL", script, "0"));
    }

    private void assertFails(String expected, String script) {
        Reply reply = eval(script);
        assertTrue(reply.isError(), () -> script + " gave " + reply);
        String text = String.valueOf(reply.text());
        assertTrue(text.contains(expected), text);
        assertEquals("1", eval("return 1").text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return string.find(string.rep('a', 30000), string.rep('a?', 30000))",
                "return string.match('a', string.rep('a*', 1000000))",
                "return string.gsub('a', string.rep('a-', 30000), '')",
                "for x in string.gmatch('a', string.rep('(a)', 30000)) do end",
                "return ('a'):find(string.rep('a+', 30000))"
            })
    void aPatternThatWouldFillTheStackIsTooComplex(String script) {
        assertFails("pattern too complex", script);
    }

    @Test
    void aLongPatternWithoutRepetitionsIsNot() {
        assertEquals(
                "1",
                eval("local s = string.rep('a', 100000) return (string.find(s, s))")
                        .text());
        assertEquals(
                "1",
                eval("local s = string.rep('a?', 100000) return (string.find(s, s, 1, true))")
                        .text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stack overflow | local function f(n) return 1 + f(n + 1) end return f(1)",
                "stack overflow | local function f() return (string.gsub('a', 'a', f)) end return f()",
                "stack overflow | local t = setmetatable({}, {}) getmetatable(t).__index = function(t, k) return t[k + 1] end"
                        + " return t[1]",
                "stack overflow | return cmsgpack.unpack(string.rep('\\145', 100000) .. '\\1')",
                "stack overflow | cjson.decode_max_depth(1e9) return cjson.decode(string.rep('[', 1e6))",
                "nest | return cjson.decode(string.rep('[', 1e6))",
                "nest | local t = {} t[1] = t return cjson.encode(t)",
            })
    void recursionEndsWithAnError(String expected, String script) {
        assertFails(expected, script);
    }

    @Test
    void aStringThatWouldTakeTheMemoryIsNotMade() {
        assertFails("not enough memory", "return #string.rep('x', 1e12)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0, 2147483647", "-2, 2147483647", "-2147483648, 2147483647", "1, 1e6"})
    void unpackRefusesAWideRange(String range) { // CVE-2025-46817
        assertFails("too many results to unpack", "return {unpack({1, 2, 3}, " + range + ")}");
    }

    @Test
    void unpackAcceptsANarrowRangeAtTheIntLimits() {
        assertEquals("7", eval("return unpack({[2^31-1] = 7}, 2^31-1, 2^31-1)").text());
        assertEquals("7", eval("return unpack({1, [-2^31] = 7}, -2^31, -2^31)").text());
    }

    @Test
    void varargFunctionsCanBeCalledWithFewArguments() { // CVE-2014-5461
        // Each depth puts the call at another distance from the end of a new coroutine's stack.
        assertEquals("table", eval("""
                local names = {}
                for i = 1, 150 do names[i] = 'a' .. i end
                local f = loadstring('return function(' .. table.concat(names, ',') .. ', ...) return type(arg), ... end')()
                local function descend(n) if n == 0 then return (f()) end return (descend(n - 1)) end
                for depth = 0, 300 do coroutine.wrap(descend)(depth) end
                return f()
                """).text());
        assertEquals(
                "1,2,3,4",
                eval("local function f(a, b, ...) return table.concat({a, b, ...}, ',') end return f(1, 2, 3, 4)")
                        .text());
    }

    @Test
    void aCollectionInALoadReaderDoesNotFreeTheChunkName() { // CVE-2025-49844
        assertEquals("chunk1:1: x", eval("""
                local pieces, i = {'e', 'rror("x")'}, 0
                local f = load(function() collectgarbage() i = i + 1 return pieces[i] end, '=chunk' .. 1)
                collectgarbage()
                return select(2, pcall(f))
                """).text());
    }

    @Test
    void nestedCoroutinesCannotOverflowTheCStack() { // CVE-2021-43519
        assertFails("C stack overflow", "local function f() return coroutine.wrap(f)() end return f()");
    }

    @Test
    void sizesAtTheIntLimitsDoNotOverflow() { // CVE-2024-31449, CVE-2020-14147, CVE-2018-11219
        assertEquals("0000FFFF", eval("return bit.tohex(65535, -2^31)").text());
        assertFails("integral size overflow", "return struct.pack('>I2147483648', 10)");
        assertFails("data string too short", "return struct.unpack('bc0', '\\255')");
        assertFails("data string too short", "return struct.unpack('!8 i8', 'abc', 2^63)");
    }

    @Test
    void hugeSourceCodeIsRefused() { // CVE-2025-46819
        assertFails("source code is longer than", "assert(loadstring('return [' .. ('='):rep(2^25) .. '['))");
        assertFails("source code is longer than", "local s = (' '):rep(1000) assert(load(function() return s end))");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "readonly table | getmetatable('').__index = {}",
                "readonly table | getmetatable('').__index.len = 1",
                "readonly table | rawset(getmetatable(''), '__call', error)",
                "readonly table | setmetatable(_G, nil)",
                "readonly table | server.call = error",
                "table expected | setmetatable(1, {})",
                "table expected | setmetatable(cjson.null, {__gc = error})",
                "nonexistent global | return getfenv(0)",
                "nonexistent global | return setfenv(1, {})",
                "nonexistent global | return newproxy(true)",
                "nonexistent global | return debug",
                "nonexistent global | return package"
            })
    void sharedStateCannotBeChanged(String expected, String script) { // CVE-2025-46818, CVE-2024-46981
        assertFails(expected, script);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"return redis.error_reply('a\\r\\n+OK')", "error('a\\r\\n+OK')", "error({err = 'a\\r\\n+OK'})"})
    void anErrorCannotInjectAReply(String script) { // CVE-2025-67733
        assertFails("a  +OK", script);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "pattern too complex | return ('a'):rep(300):find(('.-'):rep(20) .. 'b')",
                "position out of bounds | table.insert({}, -2^31 + 1, 1)",
                "too many values | local t = {} for i = 1, 8 do t[i] = t end return cmsgpack.pack(t)",
                "too many values | local t = {1} for i = 1, 99 do t = {t, t} end return cjson.encode(t)",
                "too many values | cjson.encode_sparse_array(false, 0) return cjson.encode({[2^31 - 1] = 1})",
                "reply is too large | local t = {} t[1], t[2] = t, t return t"
            })
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSingleCallCannotRunWithoutBound(String expected, String script) {
        assertFails(expected, script);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis.call('echo', unpack(t))",
                "redis.log(redis.LOG_DEBUG, unpack(t))",
                "cjson.encode(t)",
                "cmsgpack.pack(t)",
                "struct.pack(('s'):rep(#t), unpack(t))",
                "string.format(('%s'):rep(#t), unpack(t))",
                "s:gsub('.', s)",
                "s:gsub('.', {x = s})",
                "for i = 1, 1e9 do t[i] = cjson.new() end",
                "cjson.decode('[' .. ('[],'):rep(1e6) .. '1]')"
            })
    void libraryFunctionsRespectTheMemoryLimit(String call) {
        server.store.scripting.setMaxSandboxBytes(16 << 20);
        assertFails("not enough memory", "local s, t = ('x'):rep(1e5), {} for i = 1, 5000 do t[i] = s end " + call);
    }

    @Test
    void longArgumentsResultsAndGarbageAreFreedAfterTheRun() {
        client.command("EVAL", "return ARGV[1] .. 'y'", "0", "x".repeat(12 << 20));
        assertTrue(server.store.scripting.scriptMemoryBytes() < 3 << 20);
        client.command("EVAL", "local s = ARGV[1] error('failed')", "0", "x".repeat(12 << 20));
        assertTrue(server.store.scripting.scriptMemoryBytes() < 3 << 20);
    }

    @Test
    void longRepliesDoNotAccumulateDuringARun() {
        client.command("SETRANGE", "long", "1000000", "x");
        assertEquals("1", eval("""
                for i = 1, 100 do
                  redis.call('getrange', 'long', i, -1)
                  if collectgarbage('count') > 8192 then return 0 end
                end
                return 1
                """).text());
    }

    @Test
    void aReplyInManyPartsReachesLuaIntact() {
        assertEquals("300", eval("""
                local function element(i) return (i .. ','):rep(i % 50 == 0 and i * 500 or i * 3) end
                for i = 1, 300 do redis.call('rpush', 'list', element(i)) end
                local all = redis.call('lrange', 'list', 0, -1)
                for i = 1, 300 do assert(all[i] == element(i)) end
                return #all
                """).text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return #redis.call('get', 'long')",
                "return #redis.call('srandmember', 'set', -1e6)",
                "return #('x'):rep(2e7)",
                "local s = ('x'):rep(5e6) return #(s .. s .. s .. s)",
                "return #cjson.decode('[' .. ('[],'):rep(5e5) .. '1]')",
                "local s = ('x'):rep(1e6) for i = 1, 100 do redis.call('set', i, s) end"
            })
    void aScriptGetsOnlyTheMemoryThatTheDataLeaves(String script) {
        client.command("SET", "long", "x".repeat(20 << 20));
        client.command("SADD", "set", "m".repeat(100));
        server.store.memory.headroom.setBounds(new MemoryBounds(1 << 30, 200 << 20));
        assertFails("process_memory_limit", script);
        assertEquals(
                "1000000",
                eval("return #redis.call('getrange', 'long', 1, 1e6)").text());
        assertEquals("1", eval("return redis.call('del', 'long')").text());
    }

    @Test
    void aScriptCannotStopTheCollector() {
        eval("collectgarbage('stop') collectgarbage('setpause', 1e9)");
        assertEquals(
                "1",
                eval("for i = 1, 500000 do local t = {} end return collectgarbage('count') < 4096")
                        .text());
    }

    @Test
    void theLibraryIsAlsoNamedServer() {
        client.command(
                "FUNCTION",
                "LOAD",
                "#!lua name=l\nserver.register_function('f', function() return server.call('echo', 1) end)");
        assertEquals(
                "1", Objects.requireNonNull(client.command("FCALL", "f", "0")).text());
        assertEquals("1", eval("return server == redis").text());
    }

    @Test
    void codeThatWasCompiledElsewhereIsRefused() {
        assertFails("unexpected symbol near 'char(27)'", "\u001bLuaQ");
        Reply loaded = Objects.requireNonNull(client.command("SCRIPT", "LOAD", "\u001bLuaQ"));
        assertTrue(loaded.isError());
    }

    @Test
    void whatIsToBeDebuggedDoesNotRun() {
        client.command("SET", "account", "100");
        MemoryClient debugger = server.client();
        assertTrue(Objects.requireNonNull(debugger.command("SCRIPT", "DEBUG", "YES"))
                .isError());
        String script = "return redis.call('del', 'account')";
        Reply end = Objects.requireNonNull(debugger.command("EVAL", script, "0"));
        assertEquals("<endsession>", end.elements().getLast().text());
        assertTrue(Objects.requireNonNull(debugger.next()).isError());
        assertTrue(debugger.session().isClosing());
        assertEquals(
                "100", Objects.requireNonNull(client.command("GET", "account")).text());
        client.command("SCRIPT", "DEBUG", "YES");
        client.command("SCRIPT", "DEBUG", "NO");
        assertEquals("1", eval(script).text());
    }
}
