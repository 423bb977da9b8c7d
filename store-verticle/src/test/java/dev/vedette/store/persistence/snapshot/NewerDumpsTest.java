package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads, saves and converts dumps that {@code dumps/record.sh} recorded from Redis 8.8 and Valkey 9.1. */
class NewerDumpsTest {

    @TempDir
    Path directory;

    private MemoryServer server;
    private MemoryClient client;

    @BeforeEach
    void start() {
        server = new MemoryServer("dir " + directory, "enable-debug-command yes", "rdbcompression no");
        client = server.client();
    }

    private static byte[] recorded(String name) throws IOException {
        try (InputStream in = NewerDumpsTest.class.getResourceAsStream("/dumps/" + name + ".rdb.bin")) {
            return Objects.requireNonNull(in, name).readAllBytes();
        }
    }

    private Reply call(String... command) {
        Reply reply = client.command(ByteText.bytes(List.of(command)));
        List<Reply> replies = new ArrayList<>(reply == null ? List.of() : List.of(reply));
        if (reply == null) {
            server.await(() -> replies.addAll(client.all()));
        }
        return replies.getFirst();
    }

    private String run(String command) {
        Reply reply = call(command.split(" "));
        assertFalse(reply.isError(), command + ": " + reply);
        return text(reply);
    }

    private static String text(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> values)
                ? values.stream().map(NewerDumpsTest::text).collect(Collectors.joining(" "))
                : String.valueOf(reply.byteText());
    }

    private void load(byte[] dump) throws IOException {
        Files.write(directory.resolve("dump.rdb"), dump);
        run("DEBUG RELOAD NOSAVE");
    }

    private String save() throws IOException {
        run("SAVE");
        return ByteText.of(Files.readAllBytes(directory.resolve("dump.rdb")));
    }

    private String savedHeader() throws IOException {
        return save().substring(0, 9);
    }

    /** Returns a key's type byte, name and value as they appear in a file. */
    private String record(String key) {
        String payload = run("DUMP " + key);
        return payload.charAt(0) + "" + (char) key.length() + key + payload.substring(1, payload.length() - 10);
    }

    @ParameterizedTest
    @CsvSource({"redis-8.8", "valkey-9.1"})
    void commonTypesLoadAndSurviveASave(String name) throws IOException {
        load(recorded(name));
        for (int round = 0; round < 2; round++) {
            assertEquals("hello 33000000000000", run("GET string") + " " + run("PEXPIRETIME string"));
            assertEquals("a 1 b", run("LRANGE list 0 -1"));
            assertEquals("1 1", run("SMISMEMBER set a b"));
            assertEquals("1.5", run("ZSCORE zset a"));
            assertEquals("33000000000000", run("HPEXPIRETIME field-ttl FIELDS 1 a"));
            assertEquals("1 1-1 1-1 reader 1", run("XPENDING stream g"));
            run("DEBUG RELOAD");
        }
    }

    @Test
    void newerValuesAreWrittenExactlyAsRedisWroteThem() throws IOException {
        byte[] dump = recorded("redis-8.8");
        load(dump);
        String saved = save();
        for (String key : List.of("nacked", "array", "vectors")) {
            assertTrue(ByteText.of(dump).contains(record(key)), key);
            assertTrue(saved.contains(record(key)), key);
        }
        // Without groups, the stream types of versions 13 and 14 differ only in their number.
        assertTrue(ByteText.of(dump).contains(record("idempotent").substring(1)));
        assertEquals("array vectorset", run("TYPE array") + " " + run("TYPE vectors"));
        assertEquals("0 array", run("SCAN 0 COUNT 1000 TYPE array"));
        assertTrue(call("GET", "array").isError());
    }

    @Test
    void theFormatDropsBackWhenTheLastNewerKeyIsGone() throws IOException {
        load(recorded("redis-8.8"));
        run("DEL array");
        assertEquals("REDIS0014", savedHeader());
        run("XACK nacked g 1-1 3-1");
        assertEquals("REDIS0013", savedHeader());
        run("SET idempotent overwritten");
        assertEquals("REDIS0012", savedHeader());
        run("HPERSIST field-ttl FIELDS 1 a");
        assertEquals("REDIS0009", savedHeader());
    }

    @ParameterizedTest
    @CsvSource({
        "XADD s IDMP producer message * f v, REDIS0013, REDIS0009",
        "XIDMPRECORD s producer message 33000000000000-1, REDIS0013, REDIS0013",
        "XCFGSET s IDMP-MAXSIZE 5, REDIS0013, REDIS0013",
        "XNACK s g FAIL IDS 1 1-1 FORCE, REDIS0014, REDIS0014"
    })
    void commandsRaiseTheFormatUntilTheirStateExpires(String command, String header, String later) throws IOException {
        run("XADD s 1-1 f v");
        run("XGROUP CREATE s g 0");
        if (command.startsWith("XIDMPRECORD")) {
            run("XADD s 33000000000000-1 f v");
        }
        assertEquals("REDIS0009", savedHeader());
        run(command);
        assertEquals(header, savedHeader());
        server.advance(101_000);
        assertEquals(later, savedHeader());
    }

    @Test
    void theFormatFollowsKeysThatMove() throws IOException {
        List<String> moves =
                List.of("RENAME %s other", "COPY %s other DB 3", "MOVE %s 2", "SWAPDB 0 5", "EXPIRE %s 5000");
        Map<String, String> headers = Map.of(
                "array", "REDIS0014", "nacked", "REDIS0014", "idempotent", "REDIS0013", "field-ttl", "REDIS0012");
        load(recorded("redis-8.8"));
        Map<String, String> payloads = new HashMap<>();
        headers.keySet().forEach(key -> payloads.put(key, run("DUMP " + key)));
        for (String move : moves) {
            for (String key : headers.keySet()) {
                run("FLUSHALL");
                assertEquals("OK", text(call("RESTORE", key, "0", Objects.requireNonNull(payloads.get(key)))));
                run(move.replace("%s", key));
                if (!move.startsWith("EXPIRE")) {
                    run("DEL " + key);
                }
                assertEquals(headers.get(key), savedHeader(), move + " " + key);
            }
        }
    }

    @Test
    void farFieldTtlsOfValkeyKeepTheirExactTime() throws IOException {
        byte[] dump = recorded("valkey-9.1");
        load(dump);
        assertEquals("VALKEY080", savedHeader());
        run("DEBUG RELOAD");
        assertEquals("9223372036854775001", run("HPEXPIRETIME far FIELDS 1 a"));
        assertTrue(ByteText.of(dump).contains(record("far")));
        run("DEL far");
        assertEquals("REDIS0012", savedHeader());
        run("DEBUG RELOAD");
        assertEquals("253402300799000", run("HPEXPIRETIME year-9999 FIELDS 1 a"));
    }

    @Test
    void dumpUsesTheEncodingOfValkeyOnRequest() throws IOException {
        byte[] dump = recorded("valkey-9.1");
        load(dump);
        assertFalse(ByteText.of(dump).contains(record("field-ttl")));
        run("CONFIG SET dump-payload-format valkey");
        assertTrue(ByteText.of(dump).contains(record("field-ttl")));
        run("CONFIG SET dump-payload-format redis");
        run("REPLCONF VERSION 9.0.0");
        assertTrue(ByteText.of(dump).contains(record("field-ttl")));
        assertEquals(9, DumpPayload.version(ByteText.bytes(run("DUMP hash"))));
        assertTrue(call("REPLCONF", "VERSION", "9.0").isError());
    }

    @Test
    void aNewerPayloadIsPropagatedInAFormatThatAllReplicasRead() {
        String payload = ByteText.of(DumpPayload.write(false, RdbVersion.VALKEY_9, out -> {
            out.beginExpiringHash(1, 33_000_000_000_000L);
            out.fieldExpireAt(33_000_000_000_000L);
            out.element(1);
            out.element(2);
        }));
        run("HSET plain 1 2");
        server.takeChanges();
        call("RESTORE", "h", "0", payload);
        String expected = Stream.of(
                        List.of("MULTI"),
                        List.of("RESTORE", "h", "0", run("DUMP plain")),
                        List.of("HPEXPIREAT", "h", "33000000000000", "FIELDS", "1", "1"),
                        List.of("EXEC"))
                .map(command -> ByteText.of(RespEncoder.commandBytes(ByteText.bytes(command))))
                .collect(Collectors.joining());
        assertEquals(expected, ByteText.of(server.takeChanges()));
    }

    @Test
    void serializedLengthIsTheLengthInADump() throws IOException {
        load(recorded("redis-8.8"));
        assertTrue(run("DEBUG OBJECT string").contains(" serializedlength:6 "));
        for (String key : run("KEYS *").split(" ")) {
            int length = run("DUMP " + key).length() - 11;
            assertTrue(run("DEBUG OBJECT " + key).contains(" serializedlength:" + length + " "), key);
        }
    }

    /** Returns the converted dump, and adds the descriptions of the omitted parts to the list. */
    private byte[] convert(byte[] dump, String target, List<String> omitted) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        DumpConverter.Findings findings = new DumpConverter.Findings() {
            @Override
            public void omitted(String description) {
                omitted.add(description);
            }

            @Override
            public void note(String description) {}
        };
        ServerVersion version = Objects.requireNonNull(ServerVersion.parse(target));
        new RdbReader(RdbSource.of(dump), false)
                .read(new DumpConverter(ServerConfig.defaults(directory), version, out::write, findings, 0));
        return out.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({
        "redis-8.8, redis-6.2, REDIS0009, array field-ttl idempotent nacked vectors",
        "redis-8.8, redis-7.0, REDIS0010, array field-ttl idempotent nacked vectors",
        "redis-8.8, redis-7.4, REDIS0012, array idempotent nacked vectors",
        "redis-8.8, redis-8.6, REDIS0013, array nacked",
        "redis-8.8, redis-8.8, REDIS0014, ''",
        "redis-8.8, valkey-9.1, VALKEY080, array idempotent nacked vectors",
        "valkey-9.1, redis-8.8, REDIS0014, far peeking",
        "valkey-9.1, valkey-8.1, REDIS0011, far field-ttl year-9999",
        "valkey-9.1, vedette, REDIS0014, ''"
    })
    void conversionNamesWhatItOmitsAndKeepsTheRest(String source, String target, String header, String names)
            throws IOException {
        List<String> omitted = new ArrayList<>();
        byte[] converted = convert(recorded(source), target, omitted);
        assertEquals(header, ByteText.of(converted).substring(0, 9));
        assertEquals(
                names,
                omitted.stream().map(text -> text.split("\"")[1]).sorted().collect(Collectors.joining(" ")));
        load(recorded(source));
        run("DEL none " + names);
        String expected = run("DEBUG DIGEST");
        load(converted);
        assertEquals(expected, run("DEBUG DIGEST"));
    }

    @ParameterizedTest
    @CsvSource({"redis-8.8", "valkey-9.1"})
    void aDamagedDumpIsEitherRejectedOrConvertedToALoadableOne(String name) throws IOException {
        byte[] intact = recorded(name);
        int rejected = 0;
        for (int seed = 0; seed < 1500; seed++) {
            Random random = new Random(seed);
            byte[] dump = intact.clone();
            for (int i = random.nextInt(3); i >= 0; i--) {
                dump[random.nextInt(dump.length)] = (byte) random.nextInt(random.nextBoolean() ? 4 : 256);
            }
            try {
                byte[] converted = convert(dump, "vedette", new ArrayList<>());
                assertDoesNotThrow(() -> convert(converted, "redis-7.0", new ArrayList<>()), "seed " + seed);
            } catch (RdbFormatException expected) {
                rejected++;
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + seed, bug);
            }
        }
        assertTrue(rejected > 300 && rejected < 1400, "rejected " + rejected);
    }

    @Test
    void aPayloadWithoutAChecksumIsPropagatedWithOne() {
        MemoryClient writer = server.client();
        writer.command("FUNCTION", "LOAD", "#!lua name=a\nredis.register_function('f', function() end)");
        writer.command("SET", "k", "v");
        for (List<String> command : List.of(List.of("RESTORE", "k", "0"), List.of("FUNCTION", "RESTORE"))) {
            Reply dumped = command.size() == 3 ? writer.command("DUMP", "k") : writer.command("FUNCTION", "DUMP");
            String payload = String.valueOf(Objects.requireNonNull(dumped).byteText());
            List<String> restore = new ArrayList<>(command);
            restore.addAll(List.of(payload.substring(0, payload.length() - 8) + "\0".repeat(8), "REPLACE"));
            server.takeChanges();
            assertEquals(new Reply.Simple("OK"), writer.command(ByteText.bytes(restore)));
            assertTrue(ByteText.of(server.takeChanges()).contains(payload), command::toString);
        }
    }
}
