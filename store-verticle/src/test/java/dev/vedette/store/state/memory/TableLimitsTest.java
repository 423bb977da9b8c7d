package dev.vedette.store.state.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Grows each table that is not data, and checks that it counts in used_memory and stops at its limit. */
class TableLimitsTest {

    private static final Reply OK = new Reply.Simple("OK");
    private static final int MB = 1 << 20;
    private static final long HEAP_BYTES = 32 * MB;
    private static final String LONG = "n".repeat(10_000);

    private final RecordingLog log = new RecordingLog();
    private final MemoryServer server = new MemoryServer(log);
    private final MemoryClient client = server.client();

    @BeforeEach
    void limit() {
        server.store.memory.headroom.setBounds(new MemoryBounds(HEAP_BYTES, 512 * MB));
    }

    @AfterEach
    void release() {
        server.release();
    }

    private long usedBytes() {
        server.store.memory.clients.measure();
        return server.store.memory.usage.usedBytes();
    }

    private void assertCountedAndBounded(long bytesMin) {
        long bytes = usedBytes() - server.store.memory.usage.startupBytes();
        assertTrue(bytes > bytesMin && bytes < HEAP_BYTES / 4 + MB, bytes + " bytes are counted");
        assertEquals(OK, server.client().command("SET", "other", "client"));
    }

    private void assertRefused(String table, @Nullable Reply reply) {
        assertTrue(
                reply instanceof Reply.Error(String text)
                        && text.startsWith("OOM ")
                        && text.contains(table)
                        && text.contains(" MB"),
                String.valueOf(reply));
        assertTrue(log.toString().contains(table), log.toString());
    }

    private Reply firstError(IntFunction<String[]> command) {
        for (int i = 0; i < 10_000; i++) {
            Reply reply = Objects.requireNonNull(client.command(command.apply(i)));
            if (reply.isError()) {
                return reply;
            }
        }
        throw new AssertionError("never refused");
    }

    private static String[] repeated(String head, int count, IntFunction<String> words, String tail) {
        return Stream.of(Stream.of(head), IntStream.range(0, count).mapToObj(words), Stream.of(tail))
                .flatMap(part -> part)
                .filter(part -> !part.isEmpty())
                .flatMap(part -> Stream.of(part.split(" ", -1)))
                .toArray(String[]::new);
    }

    // ------------------------------------------------------------------ the state of one client

    @ParameterizedTest
    @CsvSource({
        "watched keys, PING, WATCH @",
        "subscriptions, PING, SUBSCRIBE @",
        "subscriptions, PING, PSUBSCRIBE @",
        "subscriptions, PING, SSUBSCRIBE @",
        "queued commands, MULTI, GET @",
        "ACL users, PING, ACL SETUSER @ on",
        "ACL users, PING, ACL SETUSER one ~@",
        "loaded scripts, PING, SCRIPT LOAD --@"
    })
    void manyCommandsAreRefusedAtTheLimit(String table, String first, String command) {
        client.command(first);
        String name = command.startsWith("ACL SETUSER one") ? LONG.repeat(20) : LONG;
        assertRefused(table, firstError(i -> command.replace("@", i + name).split(" ", -1)));
        assertCountedAndBounded(4 * MB);
        server.store.memory.clients.evict();
        assertFalse(client.isClosed());
    }

    @ParameterizedTest
    @CsvSource({
        "watched keys, WATCH, k@, ''",
        "subscriptions, SUBSCRIBE, k@, ''",
        "blocked keys, BLPOP, k@, 0",
        "tracking prefixes, CLIENT TRACKING ON BCAST, PREFIX k@:, ''",
        "ACL users, ACL SETUSER u, (~k@), ''"
    })
    void oneHugeCommandIsRefusedAsAWhole(String table, String head, String words, String tail) {
        assertRefused(table, client.command(repeated(head, 50_000, i -> words.replace("@", "" + i), tail)));
        assertEquals(0, client.session().heldBytes());
        assertFalse(client.session().isBlocked());
    }

    @Test
    void aRefusedStreamReadSchedulesNoClaim() {
        String key = "s".repeat(5 * MB);
        client.command("XGROUP", "CREATE", key, "g", "$", "MKSTREAM");
        assertRefused(
                "blocked keys",
                client.command("XREADGROUP", "GROUP", "g", "c", "BLOCK", "0", "CLAIM", "10", "STREAMS", key, ">"));
        assertFalse(client.isClosed());
    }

    @Test
    void aRefusedWatchOrQueuedCommandFailsTheTransaction() {
        client.command(repeated("WATCH", 50_000, i -> "k" + i, ""));
        client.command("MULTI");
        client.command("SET", "a", "1");
        assertEquals(new Reply.Null(true), client.command("EXEC"));

        client.command("MULTI");
        firstError(_ -> new String[] {"SET", "a", LONG});
        assertTrue(client.command("EXEC") instanceof Reply.Error(String text) && text.startsWith("EXECABORT"));
        assertEquals(new Reply.Int(0), client.command("EXISTS", "a"));
    }

    @ParameterizedTest
    @CsvSource({"CLIENT SETNAME @", "CLIENT SETINFO lib-name @", "HELLO 2 SETNAME @"})
    void namesAreCountedAndLimited(String command) {
        client.command(command.replace("@", "n".repeat(2 * MB)).split(" ", -1));
        assertRefused(
                "names", client.command(command.replace("@", "n".repeat(9 * MB)).split(" ", -1)));
        assertCountedAndBounded(2 * MB);
    }

    // ------------------------------------------------------------------ tracking

    @ParameterizedTest
    @CsvSource({"100, 3000", "20000, 15"})
    void theTrackingTableInvalidatesItsOldestKeys(int keysPerCommand, int commands) {
        MemoryClient listener = server.client();
        listener.command("SUBSCRIBE", "__redis__:invalidate");
        client.command(
                "CLIENT", "TRACKING", "ON", "REDIRECT", "" + listener.session().id());
        List<Reply> messages = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            int first = i * keysPerCommand;
            client.command(repeated("MGET", keysPerCommand, k -> "key:" + (first + k), ""));
            client.command("PING");
            messages.addAll(listener.all());
        }
        assertEquals(commands * keysPerCommand, messages.size() + server.store.clients.tracking.keys());
        assertEquals(
                Reply.Array.of(
                        Reply.Bulk.of("message"),
                        Reply.Bulk.of("__redis__:invalidate"),
                        Reply.Array.of(Reply.Bulk.of("key:0"))),
                messages.getFirst());
        assertCountedAndBounded(6 * MB);
        assertTrue(log.toString().contains("tracking table has reached its memory limit of 8 MB"), log.toString());
    }

    @Test
    void oneHugeReadInvalidatesAllKeysAfterItsReply() {
        client.command("HELLO", "3");
        client.command("CLIENT", "TRACKING", "ON");
        assertEquals(new Reply.Int(0), client.command(repeated("EXISTS", 1000, i -> i + LONG, "")));
        assertEquals(1, client.all().size());
        assertTrue(server.store.clients.tracking.heapBytes() < 5 * MB);
    }

    // ------------------------------------------------------------------ scripts and functions

    @Test
    void loadedScriptsStillRunAtTheLimit() {
        IntFunction<String> source = i -> "local s = '" + i + LONG + "' return " + i;
        String first = Objects.requireNonNull(Objects.requireNonNull(client.command("SCRIPT", "LOAD", source.apply(0)))
                .text());
        server.store.memory.headroom.setBounds(new MemoryBounds(4 * HEAP_BYTES, 512 * MB));
        firstError(i -> new String[] {"SCRIPT", "LOAD", source.apply(i)});
        assertTrue(server.store.scripting.scriptMemoryBytes() < server.store.scripting.scriptBytes() / 2);
        assertEquals(new Reply.Int(0), client.command("EVALSHA", first, "0"));
        assertEquals(Reply.Bulk.of(first), client.command("SCRIPT", "LOAD", source.apply(0)));
        assertEquals(new Reply.Int(7), client.command("EVAL", "return 7", "0"));

        client.command("SCRIPT", "FLUSH");
        assertTrue(usedBytes() < 2 * MB);
    }

    @Test
    void longScriptsFromEvalAreEvictedBySize() {
        for (int i = 0; i < 100; i++) {
            assertEquals(new Reply.Int(i), client.command("EVAL", "return " + i + " --" + LONG.repeat(20), "0"));
        }
        assertCountedAndBounded(2 * MB);
    }

    @ParameterizedTest
    @CsvSource({"SCRIPT, ''", "FUNCTION, #!lua name=l"})
    void compilationGetsOnlyTheFreeMemory(String command, String firstLine) {
        server.store.memory.headroom.setBounds(new MemoryBounds(HEAP_BYTES, 150 * MB));
        String code = firstLine + "\n"
                + ("do local f = function() " + "a = function() end ".repeat(1000) + "end end ").repeat(200);
        Reply reply = client.command(command, "LOAD", code);
        assertTrue(reply instanceof Reply.Error(String text) && text.contains("not enough memory"), "" + reply);
        assertTrue(log.toString().contains("not enough memory"), log.toString());
        assertTrue(server.store.scripting.scriptMemoryBytes() + server.store.scripting.functionMemoryBytes() < 4 * MB);
    }

    @Test
    void deletingFunctionLibrariesAdmitsNewOnes() {
        IntFunction<String[]> load = i -> new String[] {
            "FUNCTION",
            "LOAD",
            "#!lua name=l" + i + "\nredis.register_function('f" + i + "', function() return #'" + i + LONG + "' end)"
        };
        assertRefused("function libraries", firstError(load));
        assertCountedAndBounded(2 * MB);
        assertEquals(new Reply.Int(LONG.length() + 1), client.command("FCALL", "f0", "0"));
        for (int i = 0; i < 5; i++) {
            client.command("FUNCTION", "DELETE", "l" + i);
        }
        assertEquals(Reply.Bulk.of("l0"), client.command(load.apply(0)));
    }

    // ------------------------------------------------------------------ users, logs and statistics

    @Test
    void usersCanBeRevokedAtTheLimit() {
        client.command("ACL", "SETUSER", "app", "on", ">secret", "+@all");
        firstError(i -> new String[] {"ACL", "SETUSER", i + LONG});
        assertEquals(OK, client.command("ACL", "SETUSER", "app", "off", "<secret", "-@dangerous"));
        client.command("ACL", "DELUSER", 0 + LONG, 1 + LONG);
        assertEquals(OK, client.command("ACL", "SETUSER", "another" + LONG));
    }

    @Test
    void logsAreLimitedBySizeAsWellAsLength() {
        for (String length : List.of("acllog", "slowlog", "commandlog-large-request", "commandlog-large-reply")) {
            assertEquals(OK, client.command("CONFIG", "SET", length + "-max-len", "1000000"));
        }
        for (String threshold :
                List.of("slowlog-log-slower-than", "commandlog-request-larger-than", "commandlog-reply-larger-than")) {
            assertEquals(OK, client.command("CONFIG", "SET", threshold, "0"));
        }
        for (int i = 0; i < 1000; i++) {
            client.command("CLIENT", "SETNAME", i + LONG);
            client.command("AUTH", i + LONG, "password");
        }
        assertCountedAndBounded(MB);
        assertTrue(usedBytes() < 3 * MB);
    }

    @Test
    void errorStatisticsKeepNoLongCodes() {
        client.command("EVAL", "return {err = ARGV[1] .. ' text'}", "0", LONG);
        List<String> codes = new ArrayList<>();
        server.store.stats.forEachError((code, _) -> codes.add(code));
        assertEquals(List.of("ERR"), codes);
    }

    @Test
    void hotKeysKeepFewLongKeys() {
        assertEquals(OK, client.command("HOTKEYS", "START", "METRICS", "1", "NET"));
        for (int i = 0; i < 1000; i++) {
            client.command("GET", i + LONG);
        }
        var keys = Objects.requireNonNull(Objects.requireNonNull(server.store.stats.hotKeys()).byBytes);
        assertTrue(keys.top(1000).size() < 250);
    }
}
