package dev.vedette.store.state.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After random writes, a copy that follows the reported changes equals the keys, and each view equals the keys of its time. */
class KeyChangeReportsTest {

    private static final List<String> WATCHED = List.of("a:1", "a:2", "a:3", "b", "bb");
    private static final List<String> KEYS = List.of("a:1", "a:2", "a:3", "b", "bb", "a", "c");
    private static final String MISSING = "missing";

    /** K is a key, F a field, V a value and T a time in milliseconds. */
    private static final List<String> COMMANDS = List.of(
            "HSET K F V",
            "HSET K F V F V F V",
            "HSET K F V F V F V F V F V F V",
            "HSETNX K F V",
            "HINCRBY K n 1",
            "HINCRBYFLOAT K x 0.5",
            "HDEL K F F",
            "HGETDEL K FIELDS 1 F",
            "HGETEX K PX T FIELDS 1 F",
            "HSETEX K PX T FIELDS 1 F V",
            "HPEXPIRE K T FIELDS 2 F F",
            "HPERSIST K FIELDS 1 F",
            "HGET K F",
            "HGETALL K",
            "PEXPIRE K T",
            "PERSIST K",
            "DEL K",
            "UNLINK K",
            "SET K V",
            "SET K 7",
            "SUNIONSTORE K K",
            "RENAME K K",
            "RENAMENX K K",
            "COPY K K REPLACE",
            "COPY K K DB 1 REPLACE",
            "MOVE K 1");

    private record OpenView(KeyView view, Map<String, String> expected) {}

    private final MemoryServer server = new MemoryServer();
    private final ProbeExtension probe = new ProbeExtension(server);
    private final MemoryClient client = server.client();
    private final Keyspace keyspace = server.store.dataset.keyspace;

    @AfterEach
    void release() {
        server.release();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void noChangeIsMissedAndViewsKeepTheOldContent(long seed) {
        Random random = new Random(seed);
        client.command("PROBE.WATCH", "a:");
        client.command("PROBE.WATCH", "b");
        client.command("PROBE.WATCH", "a:1");
        Map<String, String> copy = contents(probe.host()::read);
        probe.onChange = key -> copy.put(key, describe(probe.host().read(ByteText.bytes(key))));
        List<OpenView> views = new ArrayList<>();
        for (int step = 0; step < 2500; step++) {
            String where = "seed " + seed + ", step " + step + ": " + change(random);
            probe.host().reportChanges();
            Map<String, String> now = contents(probe.host()::read);
            assertEquals(now, copy, where);
            for (OpenView open : views) {
                assertEquals(open.expected, contents(open.view::read), where);
            }
            if (random.nextInt(8) == 0 && views.size() < 4) {
                views.add(new OpenView(probe.host().openView(), now));
            } else if (random.nextInt(8) == 0 && !views.isEmpty()) {
                views.remove(random.nextInt(views.size())).view.close();
            }
        }
        views.forEach(open -> open.view.close());
        assertEquals(0, server.store.dataset.extensions.viewBytes());
        assertFalse(client.isClosed());
        assertTrue(probe.reported.containsAll(WATCHED));
        client.command("FLUSHALL");
        keyspace.defragment(System.nanoTime() + 5_000_000_000L);
        assertEquals(0, keyspace.allocatedBlobBytes(), "no pin is left");
    }

    private String change(Random random) {
        switch (random.nextInt(16)) {
            case 0 -> {
                server.advance(random.nextInt(600));
                return "time passes";
            }
            case 1 -> {
                keyspace.setExpiryMode(ExpiryMode.DELETE);
                keyspace.database(0).expireDue(System.nanoTime() + 1_000_000_000L);
                keyspace.defragment(System.nanoTime() + 1_000_000_000L);
                return "housekeeping";
            }
            case 2 -> {
                if (client.command("DUMP", key(random)) instanceof Reply.Bulk dump) {
                    client.command("RESTORE", key(random), "0", ByteText.of(dump.bytes()), "REPLACE");
                }
                return "RESTORE";
            }
            case 3 -> {
                client.command("SELECT", "1");
                client.command("MOVE", key(random), "0");
                client.command("SELECT", "0");
                return "MOVE from database 1";
            }
            case 4 -> {
                client.command("MULTI");
                String commands = send(random) + ", " + send(random) + ", " + send(random);
                client.command("EXEC");
                return commands;
            }
            default -> {
                return send(random);
            }
        }
    }

    private String send(Random random) {
        String pattern = COMMANDS.get(random.nextInt(COMMANDS.size()));
        client.command(Arrays.stream(pattern.split(" "))
                .map(word -> switch (word) {
                    case "K" -> key(random);
                    case "F" -> "f" + random.nextInt(8);
                    case "V" -> value(random);
                    case "T" -> Integer.toString(1 + random.nextInt(2000));
                    default -> word;
                })
                .toArray(String[]::new));
        return pattern;
    }

    private static String key(Random random) {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    /** The lengths give listpacks, tables in cells, and tables with off-heap blobs. */
    private static String value(Random random) {
        int kind = random.nextInt(20);
        return Integer.toString(random.nextInt(1000)).repeat(kind == 0 ? 3000 : kind == 1 ? 50 : 1);
    }

    private static Map<String, String> contents(Function<byte[], @Nullable KeyContent> reader) {
        Map<String, String> contents = new HashMap<>();
        WATCHED.forEach(key -> contents.put(key, describe(reader.apply(ByteText.bytes(key)))));
        return contents;
    }

    private static String describe(@Nullable KeyContent content) {
        if (content == null) {
            return MISSING;
        }
        Map<String, String> fields = new TreeMap<>();
        content.forEachField(0, (name, value) -> {
            assertTrue(Arrays.equals(value, content.field(name, 0)));
            fields.put(ByteText.of(name), Arrays.hashCode(value) + "@" + content.fieldExpireAtMillis(name));
        });
        return fields + "@" + content.expireAtMillis();
    }
}
