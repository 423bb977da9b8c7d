package dev.vedette.system.console;

import static dev.vedette.system.console.ConsoleClient.column;
import static dev.vedette.system.console.ConsoleClient.id;
import static dev.vedette.system.console.ConsoleClient.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.access.Account;
import dev.vedette.console.access.UsersFile;
import dev.vedette.console.api.Role;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes for keys, traffic and configuration, against Vedette and against Redis. */
@ParameterizedClass
@MethodSource("makers")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // JUnit runs start() first.
class NodeApiIT {

    private static final String PASSWORD = "open-sesame";

    private static Node node;
    private static TestClient client;
    private static ConsoleOptions options;
    private static ConsoleClient console;

    @Parameter
    Maker maker;

    static List<Maker> makers() {
        return Need.REDIS.isMet() ? List.of(Maker.values()) : List.of(Maker.VEDETTE);
    }

    @BeforeParameterizedClassInvocation
    static void start(Maker maker, @TempDir Path home) throws Exception {
        node = Node.server(maker, home, "requirepass " + PASSWORD, "slowlog-log-slower-than 0");
        client = node.connect();
        client.text("AUTH", PASSWORD);
        options = new ConsoleOptions().withNodes(List.of(id(node))).withNodeLogin("", PASSWORD);
        console = ConsoleClient.start(options);
    }

    @AfterParameterizedClassInvocation
    static void stop() throws Exception {
        console.close();
        client.close();
        node.close();
    }

    @BeforeEach
    void empty() throws Exception {
        client.text("FLUSHALL");
    }

    private static List<JsonObject> allPages(String key) throws Exception {
        List<JsonObject> all = new ArrayList<>();
        String cursor = "";
        do {
            JsonObject page = console.post("keys/value", node, "key", key, "cursor", cursor);
            assertTrue(rows(page, "rows").size() < 100);
            all.addAll(rows(page, "rows"));
            cursor = page.getString("next");
        } while (!cursor.isEmpty());
        return all;
    }

    private static void edit(int status, String action, String type, JsonObject row, String value) throws Exception {
        console.expect(
                status,
                "keys/edit",
                node,
                "action",
                action,
                "type",
                type,
                "key",
                "k",
                "name",
                row.getString("name"),
                "digest",
                row.getString("digest", ""),
                "value",
                value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"string", "list", "hash", "set", "zset"})
    void anEditKeepsTheExpiryAndNeverOverwritesWhatWasNotSeen(String type) throws Exception {
        edit(200, "create", type, JsonObject.of("name", "\\xff"), "0.1");
        edit(409, "create", type, JsonObject.of("name", "other"), "2");
        console.post("keys/edit", node, "action", "expire", "key", "k", "seconds", 5000);
        JsonObject seen = allPages("k").getFirst();

        edit(200, "replace", type, seen, "22");
        edit(409, "replace", type, seen, "33");

        assertEquals(
                List.of("22"),
                allPages("k").stream()
                        .map(row -> row.getString(type.equals("set") ? "name" : "value"))
                        .toList());
        assertTrue(Long.parseLong(client.text("TTL", "k")) > 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "list | 'RPUSH', 'k', i % 2",
                "hash | 'HSET', 'k', i, i",
                "set | 'SADD', 'k', 'm' .. i",
                "zset | 'ZADD', 'k', i, i",
                "stream | 'XADD', 'k', '*', 'n', i"
            })
    void aLargeCollectionIsReadInPagesAndLosesOnlyWhatIsRemoved(String type, String add) throws Exception {
        client.text("EVAL", "for i = 1, 600 do redis.call(" + add + ") end return 1", "0");
        List<JsonObject> before = allPages("k");
        assertEquals(600, before.stream().distinct().count());

        edit(200, "remove", type, before.removeLast(), "");

        List<JsonObject> after = allPages("k");
        Stream.concat(before.stream(), after.stream()).forEach(row -> row.remove("guard"));
        assertEquals(Set.copyOf(before), Set.copyOf(after));
    }

    @ParameterizedTest
    @CsvSource({
        "list, RPUSH k x x x, LPOP k",
        "list, RPUSH k x, LPUSH k x",
        "list, RPUSH k x x y, LMOVE k k LEFT RIGHT",
        "list, RPUSH k x y, LPUSH k x",
        "list, RPUSH k x, SET k x",
        "hash, HSET k f 1, HSET k f 2",
        "zset, ZADD k 0.1 m, ZINCRBY k 1 m"
    })
    void aStaleRowIsNeitherEditedNorRemoved(String type, String fill, String change) throws Exception {
        client.text(fill.split(" "));
        JsonObject seen = allPages("k").getFirst();
        client.text(change.split(" "));
        List<JsonObject> changed = allPages("k");
        for (String action : List.of("replace", "remove")) {
            assertTrue(console.edit(409, id(node), action, type, seen, "7")
                    .getString("error")
                    .contains("has changed"));
        }
        assertEquals(changed, allPages("k"));
    }

    @ParameterizedTest
    @CsvSource({"hash, HSET k f 1 g 2", "zset, ZADD k 0.1 f 2 g", "stream, XADD k 1-1 f 1 g 2"})
    void anElementIsRemovedWithoutScripts(String type, String fill) throws Exception {
        client.text(fill.split(" "));
        List<JsonObject> shown = allPages("k");
        JsonObject row = shown.removeFirst();
        client.text("ACL", "SETUSER", "default", "-@scripting");
        try {
            console.edit(409, id(node), "remove", type, row.copy().put("digest", "stale"), "");
            assertFalse(console.edit(200, id(node), "remove", type, row, "")
                    .getString("sent")
                    .contains("EVAL"));
        } finally {
            client.text("ACL", "SETUSER", "default", "+@all");
        }
        assertEquals(shown, allPages("k"));
    }

    @Test
    void aMemberThatASearchHasFoundIsRemoved() throws Exception {
        // ZSCAN's digits depend on the encoding, and a long member forces a skip list.
        for (String member : List.of("m", "m".repeat(200))) {
            for (String score : List.of("0.1", "1e18")) {
                client.text("ZADD", "k", score, member);
                JsonObject found = rows(console.post("keys/value", node, "key", "k", "match", "m*"), "rows")
                        .getFirst();
                assertEquals(allPages("k"), List.of(found));
                console.edit(200, id(node), "remove", "zset", found, "");
            }
        }
    }

    @Test
    void aListThatHasNotShiftedIsEdited() throws Exception {
        client.text("RPUSH", "k", "a", "b");
        JsonObject seen = allPages("k").getLast();
        client.text("RPUSH", "k", "c", "a");
        console.edit(200, id(node), "replace", "list", seen, "a");
        console.edit(200, id(node), "remove", "list", allPages("k").getLast(), "");
        assertEquals(List.of("a", "a", "c"), column(console.post("keys/value", node, "key", "k"), "rows", "value"));
    }

    @Test
    void nothingIsTruncatedOrRounded() throws Exception {
        client.text("HSET", "k", "f", "x".repeat(40_000));
        JsonObject cut = allPages("k").getFirst();
        console.edit(409, id(node), "replace", "hash", cut, cut.getString("value"));
        console.edit(200, id(node), "remove", "hash", cut, "");
        client.text("SADD", "k", "x".repeat(40_000));
        cut = allPages("k").getFirst();
        client.text("SADD", "k", cut.getString("name"));
        console.edit(409, id(node), "remove", "set", cut, "");
        client.text("DEL", "k");
        edit(400, "create", "zset", JsonObject.of("name", "m"), "9007199254740993");
    }

    @Test
    void onePageOfALargeBinaryStringIsEdited() throws Exception {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        client.call(ByteText.bytes("SET"), ByteText.bytes("k"), bytes);
        JsonObject second = allPages("k").get(1);

        edit(200, "replace", "string", second, second.getString("value"));
        edit(200, "replace", "string", second, second.getString("value") + "\\x00!");

        assertEquals(
                new StringBuilder(ByteText.of(bytes)).insert(65536, "\0!").toString(),
                client.call("GET", "k").byteText());
    }

    @Test
    void aPrefixIsNoPatternAndStaysInItsDatabase() throws Exception {
        for (String key : List.of("a*[\\:\\xff", "a*[\\:b:1", "a*[\\:b:2", "ab[:c")) {
            console.post(
                    "keys/edit", node, "db", 3, "action", "create", "type", "stream", "key", key, "value", "a = 1");
        }
        JsonObject found = console.post("keys/browse", node, "db", 3, "prefix", "a*[\\:");

        assertEquals(List.of("a*[\\:\\xff"), column(found, "keys", "key"));
        assertEquals(List.of(JsonObject.of("name", "a*[\\:b:", "keys", 2)), rows(found, "prefixes"));
        assertEquals("0", client.text("DBSIZE"));
        assertTrue(console.get("audit").encode().contains(id(node) + "/3"));
    }

    @Test
    void badRequestsAreRefusedAndChangeNothing() throws Exception {
        client.text("MSET", "", "kept", "k", "kept");
        console.expect(400, "keys/edit", node, "action", "delete");
        console.expect(400, "keys/edit", node, "action", "expire", "key", "k", "seconds", 0);
        console.expect(409, "keys/edit", node, "action", "rename", "key", "k", "name", "");
        console.expect(409, "keys/edit", node, "action", "delete", "key", "k", "db", 99);
        console.expect(400, "keys/value", node, "key", "k", "cursor", "-1");
        console.expect(404, "keys/value", node, "key", "missing");
        console.expect(404, "keys/browse", node, "node", "nobody");
        console.expect(400, "traffic/monitor", node, "seconds", 61);
        assertEquals("2", client.text("DBSIZE"));
    }

    @Test
    void monitorTakesLongCommandsAndStopsAtItsLimit() throws Exception {
        try (Stream<String> body = console.open("traffic/monitor", node, "seconds", 60, "filter", "needle")
                .body()) {
            client.text("SET", "needle", "x".repeat(200_000));
            client.text("EVAL", "for i = 1, 3000 do redis.call('INCR', 'needles') end return 1", "0");
            List<JsonObject> lines =
                    body.filter(line -> !line.isEmpty()).map(JsonObject::new).toList();

            assertEquals("SET needle " + "x".repeat(160) + "…", lines.getFirst().getString("text"));
            assertEquals(List.of(JsonObject.of("end", "full")), lines.subList(2000, lines.size()));
        }
    }

    @Test
    void monitorFiltersWholeCommandsAndRedactsNoData() throws Exception {
        try (Stream<String> body = console.open("traffic/monitor", node, "seconds", 60, "filter", "Needle")
                .body()) {
            client.text("SET", "long", "x".repeat(5000) + "needle");
            client.text(("DEL" + " k".repeat(40) + " needle").split(" "));
            client.text("DEL", "compass", "needle");
            assertEquals(
                    List.of("SET long " + "x".repeat(160) + "…", "DEL" + " k".repeat(31) + " …", "DEL compass needle"),
                    body.filter(line -> !line.isEmpty())
                            .limit(3)
                            .map(line -> new JsonObject(line).getString("text"))
                            .toList());
        }
        assertTrue(console.post("node/slowlog", node).encode().contains("DEL compass needle"));
    }

    @Test
    void theAuditLogNamesEveryKeyAndNoPassword() throws Exception {
        String keys = "compass x " + "k".repeat(300) + " a".repeat(50);
        console.post("command", node, "line", "DEL " + keys);
        console.post("command", node, "line", "CONFIG SET masterauth '' hz 10");
        console.expect(400, "command", node, "line", "DEL a\nGET b");
        edit(200, "create", "hash", JsonObject.of("name", "password"), "v");
        assertEquals(
                List.of("HSETNX k password v", "CONFIG SET masterauth (redacted) hz 10", "DEL " + keys),
                column(console.get("audit"), "entries", "action").subList(0, 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+@all", "-@scripting"})
    void anAdditionDoesNotRecreateAKey(String permission) throws Exception {
        client.text("ACL", "SETUSER", "default", permission);
        try {
            for (String fill : List.of(
                    "list RPUSH k a", "hash HSET k a 1", "set SADD k a", "zset ZADD k 1 a", "stream XADD k * a 1")) {
                String[] words = fill.split(" ");
                String value = words[0].equals("stream") ? "f = 1" : "1";
                edit(409, "add", words[0], JsonObject.of("name", "f"), value);
                console.expect(409, "keys/edit", node, "action", "expire", "key", "k");
                assertEquals("0", client.text("EXISTS", "k"));
                client.text(Arrays.copyOfRange(words, 1, words.length));
                console.post("keys/edit", node, "action", "expire", "key", "k");
                edit(200, "add", words[0], JsonObject.of("name", "f"), value);
                assertEquals(2, allPages("k").size());
                client.text("DEL", "k");
            }
        } finally {
            client.text("ACL", "SETUSER", "default", "+@all");
        }
    }

    @Test
    void anOperatorsPermissionsFollowTheCommandTable() throws Exception {
        List<String> allowed = new ArrayList<>(List.of("""
                get k;DEL k;SORT k;RESTORE k;KEYS *;LASTSAVE;ROLE;INFO;CLIENT KILL ID 999999;SLOWLOG LEN;ACL WHOAMI;ACL GENPASS;\
                EVAL_RO s 0;FCALL_RO f 0;SCRIPT EXISTS x;FUNCTION DUMP;CONFIG HELP;CLUSTER COUNTKEYSINSLOT 1;CLUSTER LINKS;\
                CLUSTER REPLICAS x;PUBLISH news x""".split(";")));
        List<String> refused = new ArrayList<>(List.of("""
                flushall;FLUSHDB;SWAPDB 0 1;SHUTDOWN ABORT;REPLICAOF NO ONE;CONFIG GET *;ACL LIST;ACL;DEBUG HELP;MIGRATE;\
                MODULE LOAD;EVAL s 0;EVALSHA s 0;FCALL f 0;FUNCTION LOAD x;FUNCTION FLUSH;SCRIPT FLUSH;PFDEBUG;CLUSTER RESET;\
                CLUSTER IMPORTSLOTS;FT.DROPINDEX i;FT.DROP i;FT.CONFIG SET TIMEOUT 0;_FT.DEFINE x;PUBLISH __sentinel__:hello x;\
                NOSUCH""".split(";")));
        (maker == Maker.VEDETTE ? allowed : refused).addAll(List.of("""
                JSON.DEL k;bf.add k v;ft.search i *;FT._LIST;FT.CURSOR READ i 1;FT.CREATE;FT.ALIASUPDATE a i;VCARD k;\
                TS.QUERYINDEX a=b""".split(";")));
        try (ConsoleClient operator =
                ConsoleClient.start(options.withAccess(new AccessOptions(null, null, Role.OPERATOR, false)))) {
            for (String line : allowed) {
                operator.expect(200, "command", node, "line", line);
            }
            for (String line : refused) {
                operator.expect(403, "command", node, "line", line);
            }
        }
    }

    @Test
    void aStreamEndsWhenItsUserIsRemoved(@TempDir Path home) throws Exception {
        UsersFile users = new UsersFile(home.resolve("users"));
        users.put(Account.create("admin", Role.ADMINISTRATOR, PASSWORD));
        users.put(Account.create("ann", Role.OPERATOR, PASSWORD));
        AccessOptions access = new AccessOptions(home.resolve("users"), null, Role.ADMINISTRATOR, false);
        try (ConsoleClient guarded = ConsoleClient.start(options.withAccess(access))) {
            guarded.logIn("ann", PASSWORD);
            try (Stream<String> monitor = guarded.open("traffic/monitor", node, "seconds", 60, "filter", "secret")
                            .body();
                    Stream<String> messages = guarded.open("traffic/subscribe", node, "seconds", 60, "pattern", "*")
                            .body()) {
                guarded.logIn("admin", PASSWORD);
                guarded.post("users/remove", node, "name", "ann");
                client.text("SET", "secret", "1");
                for (Stream<String> lines : List.of(monitor, messages)) {
                    assertEquals("{\"end\":\"revoked\"}", lines.collect(Collectors.joining()));
                }
            }
        }
    }

    @Test
    void anEditThatTimesOutMayStillBeApplied() throws Exception {
        try (ConsoleClient impatient = ConsoleClient.start(options.withCommandTimeoutMillis(1000))) {
            client.text("CLIENT", "PAUSE", "30000", "WRITE");
            assertTrue(impatient
                    .expect(502, "keys/edit", node, "action", "delete", "key", "k")
                    .getString("error")
                    .contains("may still run"));
        } finally {
            client.text("CLIENT", "UNPAUSE");
        }
    }

    @Test
    void aSubscriptionEndsWithTheBrowser() throws Exception {
        Stream<String> body = console.open("traffic/subscribe", node, "seconds", 60, "pattern", "*")
                .body();
        assertEquals("1", client.text("PUBSUB", "NUMPAT"));
        body.close();
        Eventually.holds(
                Duration.ofSeconds(45),
                "it ends before its time",
                () -> assertEquals("0", client.text("PUBSUB", "NUMPAT")));
    }

    /** Keeps the console's defaults.properties true. */
    @Test
    void onlyWhatWasConfiguredDiffersFromTheDefaults() throws Exception {
        JsonObject config = console.post("node/config", node);

        assertEquals(
                List.of("bind", "port", "requirepass", "slowlog-log-slower-than"),
                rows(config, "settings").stream()
                        .filter(row -> row.getBoolean("changed"))
                        .map(row -> row.getString("name"))
                        // Tests turn the warm-up off, and the limit on open files may lower maxclients.
                        .filter(name -> !name.equals("warm-up") && !name.equals("maxclients"))
                        .toList());
        assertFalse(config.encode().contains(PASSWORD));
    }

    @Test
    void aReadOnlyConsoleChangesNothingAndNamesNoKey() throws Exception {
        client.text("SET", "private:key", "private value");
        try (ConsoleClient viewer = ConsoleClient.start(options.withReadOnly(true))) {
            assertTrue(console.post("node/slowlog", node).encode().contains("private"));
            assertFalse(viewer.post("node/slowlog", node).encode().contains("private"));
            JsonObject usage = viewer.post("keys/usage", node);
            assertEquals(List.of("string"), column(usage, "types", "name"));
            assertFalse(usage.encode().contains("private"));
            for (String path : List.of(
                    "node/clients/kill",
                    "operations/rehearse",
                    "operations/run",
                    "keys/usage",
                    "keys/browse",
                    "keys/value",
                    "keys/edit",
                    "keys/hottest",
                    "traffic/monitor",
                    "traffic/subscribe",
                    "traffic/publish")) {
                viewer.expect(403, path, node, "prefix", "p");
            }
        }
    }
}
