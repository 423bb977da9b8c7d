package dev.vedette.replication.primary;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbFormat;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which commands disconnect which replica versions. */
class StreamScannerTest {

    private static final List<String> SERVERS =
            List.of("redis-7.0", "redis-7.4", "redis-8.2", "redis-8.8", "valkey-8.1", "valkey-9.1");

    private static byte[] command(String... args) {
        return RespEncoder.commandBytes(ByteText.bytes(List.of(args)));
    }

    private static StreamScanner scanner(String server) {
        return new StreamScanner(1000, Objects.requireNonNull(ServerVersion.parse(server))::meets);
    }

    private static String serversThatAccept(byte[] command) {
        return SERVERS.stream()
                .filter(server -> {
                    StreamScanner scanner = scanner(server);
                    scanner.scan(Unpooled.wrappedBuffer(command));
                    assertEquals(scanner.obstacle() == null ? 1000 + command.length : 1000, scanner.cleared());
                    return scanner.obstacle() == null;
                })
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SET ifeq ifeq PXAT 5 | all",
                "set k v ifeq ifne | redis-8.8 valkey-8.1 valkey-9.1",
                "SET k v IFNE old | redis-8.8",
                "DELIFEQ k v | valkey-9.1",
                "msetex 1 k v PXAT 5 | redis-8.8 valkey-9.1",
                "HPEXPIREAT h 70368744177663 GT FIELDS 1 nx | redis-7.4 redis-8.2 redis-8.8 valkey-9.1",
                "HPEXPIREAT h 70368744177664 FIELDS 1 f | valkey-9.1",
                "HPEXPIREAT h 5 XX GT FIELDS 1 f | valkey-9.1",
                "HSETEX h FNX PXAT 5 FIELDS 1 f 99999999999999999 | redis-8.2 redis-8.8 valkey-9.1",
                "HSETEX h FIELDS 1 f v PXAT 5 | redis-8.8",
                "XADD acked NOMKSTREAM MAXLEN = 5 1-1 acked idmp | all",
                "XADD s MAXLEN ~ 5 LIMIT 9 ACKED 1-1 f v | redis-8.2 redis-8.8",
                "XADD s IDMP p i 1-1 f v | redis-8.8",
                "XTRIM s MINID 5 DELREF | redis-8.2 redis-8.8",
                "XNACK s g FAIL IDS 1 1-1 | redis-8.8",
                "bf.add k item | redis-8.2 redis-8.8",
                "JSON.SET k $ 1 | redis-8.2 redis-8.8",
                "SET bf.add json.set PXAT 5 | all",
                "COPY replace replace DB 1 REPLACE | all",
                "COPY a b DB 0 REPLACE REPLACE | ''",
                "BITOP xor d a | all",
                "BITOP DIFF d a b | redis-8.2 redis-8.8",
                "ZUNIONSTORE d 2 aggregate count AGGREGATE MAX | all",
                "ZINTERSTORE d 1 a AGGREGATE COUNT | redis-8.8",
                "GEOSEARCHSTORE d s FROMMEMBER bypolygon BYRADIUS 1 km | all",
                "GEOSEARCHSTORE d s BYPOLYGON 3 0 0 1 1 0 1 | valkey-9.1",
                "FUNCTION LOAD #!lua_name=long_enough;redis.register_function('a_function',f) | all",
                "FUNCTION LOAD #!lua_name=long_enough;server.register_function('a_function',f) | valkey-8.1 valkey-9.1"
            })
    void commandsAndOptions(String command, String servers) {
        assertEquals(
                servers.equals("all") ? String.join(" ", SERVERS) : servers,
                serversThatAccept(command(command.split(" "))));
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7_2, redis-7.4 redis-8.2 redis-8.8 valkey-8.1 valkey-9.1",
        "REDIS_7_4, redis-7.4 redis-8.2 redis-8.8",
        "REDIS_8_8, redis-8.8",
        "VALKEY_9, valkey-9.1"
    })
    void restoreNeedsThePayloadsVersion(RdbVersion version, String servers) {
        byte[] payload = DumpPayload.write(false, version, out -> out.string(new byte[500], 0, 500));
        assertEquals(servers, serversThatAccept(command("RESTORE", "k", "0", ByteText.of(payload), "REPLACE")));
    }

    @Test
    void restoreOfAVectorSetNeedsRedis8() {
        byte[] value = HexFormat.of().parseHex("81bde72da2bb1eb400" + "0201".repeat(30) + "00");
        byte[] payload = DumpPayload.write(false, out -> out.opaque(RdbFormat.TYPE_MODULE_2, value, 0, value.length));
        assertEquals("redis-8.2 redis-8.8", serversThatAccept(command("RESTORE", "k", "0", ByteText.of(payload))));
    }

    @Test
    void stopsExactlyBeforeTheCommandHoweverTheStreamIsSliced() {
        String lookalike = ByteText.of(command("XNACK", "s"));
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            for (int i = random.nextInt(20); i > 0; i--) {
                String value = lookalike.repeat(random.nextInt(4)) + "x".repeat(random.nextInt(30));
                stream.writeBytes(
                        switch (random.nextInt(5)) {
                            case 0 -> command("SET", value, value, "PXAT", "5");
                            case 1 -> command("RPUSH", "l", value, "");
                            case 2 -> command("XADD", value, "1-1", value, value);
                            case 3 -> command("PING");
                            default -> ByteText.bytes("\n");
                        });
            }
            int expected = 1000 + stream.size();
            stream.writeBytes(command("hpersist", "h", "FIELDS", "1", "f"));
            stream.writeBytes(command("PING"));
            ByteBuf bytes = Unpooled.wrappedBuffer(stream.toByteArray());
            StreamScanner scanner = scanner("redis-7.0");
            while (bytes.isReadable()) {
                scanner.scan(bytes.readSlice(Math.min(bytes.readableBytes(), 1 + random.nextInt(60))));
            }
            assertEquals(expected, scanner.cleared(), "seed " + seed);
            assertEquals("HPERSIST, which needs Redis 7.4 or Valkey 9.0", String.valueOf(scanner.obstacle()));
        }
    }

    @Test
    void malformedCommandsNeverThrow() {
        List<String> names = List.of("SET", "XADD", "BITOP", "ZUNIONSTORE", "HSETEX", "RESTORE", "FUNCTION");
        List<String> words = List.of("", "FIELDS", "MAXLEN", "IDMP", "LOAD", "RESTORE", "-1", "9".repeat(19), "2");
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            List<String> args = new ArrayList<>(List.of(names.get(random.nextInt(names.size()))));
            random.ints(random.nextInt(6), 0, words.size()).mapToObj(words::get).forEach(args::add);
            byte[] bytes = command(args.toArray(String[]::new));
            if (random.nextBoolean()) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            StreamScanner scanner = scanner("redis-7.0");
            assertDoesNotThrow(() -> scanner.scan(Unpooled.wrappedBuffer(bytes)), "seed " + seed);
        }
    }

    @Test
    void theProbeFindsModulesWhateverTheVersion() {
        List<Reply> replies = ReplicaProbe.commands(List.of()).stream()
                .<Reply>map(command -> new Reply.Error(
                        command.equals(List.of("JSON.GET"))
                                ? "NOAUTH Authentication required."
                                : "ERR unknown command 'x'"))
                .toList();
        assertEquals(ServerVersion.redis(7, 0), ReplicaProbe.version(replies));
        assertEquals(Set.of(BundledModule.JSON), ReplicaProbe.modules(replies));
    }

    @Test
    void theProbeFindsTheNewestVersionWhoseCommandsExist() {
        List<Reply> replies = new ArrayList<>(Collections.nCopies(
                ReplicaProbe.commands(List.of()).size(), new Reply.Error("ERR unknown command 'x'")));
        assertEquals(ServerVersion.redis(7, 0), ReplicaProbe.version(replies));
        Collections.fill(replies.subList(0, 2), new Reply.Error("ERR wrong number of arguments for 'x' command"));
        assertEquals(ServerVersion.redis(7, 4), ReplicaProbe.version(replies));
        replies.set(0, new Reply.Error("DENIED Redis is running in protected mode"));
        assertThrows(IllegalArgumentException.class, () -> ReplicaProbe.version(replies));
    }
}
