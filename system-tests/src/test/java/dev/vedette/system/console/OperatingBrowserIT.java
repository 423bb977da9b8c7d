package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Browser;
import dev.vedette.demo.DemoPlan;
import dev.vedette.demo.InProcessRunner;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** An operator's jobs on the pages for nodes, operations and keys, against a live family that is heard on the bus. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // JUnit runs start() first.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs(Need.BROWSER)
class OperatingBrowserIT {

    /** Without blanks, so that it is also a valid client name. */
    private static final String MARKUP = "<img/src=x/onerror=alert(1)>";

    private static InProcessRunner family;
    private static Browser browser;
    private static Path downloads;

    private int master;
    private int replica;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        DemoPlan free = DemoPlan.onFreePorts(folder.resolve("family"), 2, 3);
        family = InProcessRunner.start(
                new DemoPlan(free.directory(), free.masterPort(), 2, free.sentinelPort(), 3, Ports.reserve(), 30_000));
        for (DemoPlan.Node server : free.servers()) {
            ask(server.port(), "CONFIG", "SET", "save", "");
        }
        for (DemoPlan.Node sentinel : free.sentinelNodes()) {
            ask(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000");
        }
        ask(free.masterPort(), "EVAL", """
                for i = 1, 2000 do redis.call('SET', 'session:' .. i, 'token', 'EX', 86400) end
                for i = 1, 300 do redis.call('RPUSH', 'queue', 'job ' .. i) end
                for i = 1, 5 do redis.call('SET', 'cache:page:' .. i, string.rep('x', i * 100000)) end
                return redis.call('HSET', ARGV[1] .. '\\255', ARGV[1], ARGV[1] .. '\\0', '名字', '张三')""", "0", MARKUP);
        browser = Browser.start(folder.resolve("profile"));
        downloads = Files.createDirectory(folder.resolve("downloads"));
        browser.driver()
                .executeCdpCommand(
                        "Browser.setDownloadBehavior",
                        Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        browser.driver()
                .executeCdpCommand(
                        "Browser.grantPermissions",
                        Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        browser.open("http://127.0.0.1:" + family.plan().consolePort() + "/");
    }

    @AfterAll
    static void stop() {
        family.close();
        browser.close();
    }

    @BeforeEach
    void findRoles() {
        master = family.master().port();
        replica = family.plan().servers().stream()
                .mapToInt(DemoPlan.Node::port)
                .filter(port -> port != master)
                .max()
                .orElseThrow();
        open(master, "operate");
        browser.awaitText("#replicas h2", id(master));
        browser.awaitEqual(
                "replicas that are up",
                2L,
                () -> browser.all("#replica-list [data-label=Link]").stream()
                        .filter(cell -> cell.getText().equals("up"))
                        .count());
    }

    @AfterEach
    void noScriptFailed() {
        browser.noComplaints("api/keys/value", "409 (Conflict)", "502 (Bad Gateway)", "410 (Gone)");
    }

    private static String id(int port) {
        return "127.0.0.1:" + port;
    }

    private static String ask(int port, String... command) throws IOException {
        try (TestClient connection = new TestClient(port)) {
            return connection.text(command);
        }
    }

    private static void open(int port, String tab) {
        browser.go("node/" + id(port) + "/" + tab);
    }

    /** No data has become markup, the page fits a phone, and axe-core finds nothing serious. */
    private static void look(String name) {
        assertEquals(List.of(), browser.all(".operating img, dialog img"));
        browser.resize(390);
        browser.assertFits();
        browser.resize(1400);
        Accessibility.check(browser);
        browser.screenshots(name);
    }

    private static void rehearse(String operation, int port) {
        browser.click("[data-operation=" + operation + "][data-node='" + id(port) + "']");
    }

    private static void run(String command) {
        browser.awaitText("#plan-steps", command);
        browser.click("#plan-run");
        browser.awaitText("#plan", "Done.");
        browser.click("#plan-close");
    }

    private static void overwrite(String css, CharSequence text) {
        browser.type(css, Keys.chord(Keys.CONTROL, "a"), text);
    }

    @Test
    void theMemoryTabNamesTheCulpritWithoutAClick() {
        open(master, "memory");
        assertFalse(browser.awaitText("#blame", "Measured on").contains(id(master)));
        browser.awaitText("#blame", "cache:page:5");
        browser.awaitText("#largest-keys", MARKUP + "\\xff");
        browser.awaitText("#by-prefix", "2,000");
        browser.awaitText("#by-type", "LIST");
        look("memory");

        browser.click("#blame a");
        browser.awaitText("#by-prefix", "cache:page:");
    }

    @Test
    @LongRound("ConsoleTourIT")
    void aSlowClientIsFoundAndKilled() throws Exception {
        try (TestClient client = new TestClient(replica)) {
            client.text("CLIENT", "SETNAME", MARKUP);
            client.text("CONFIG", "SET", "latency-monitor-threshold", "1", "slowlog-log-slower-than", "1000");
            client.text("EVAL", "for i = 1, 5e6 do end return 1", "0", MARKUP);
            open(replica, "slowlog");
            browser.awaitText("#slow-list", "0 " + MARKUP);
            look("slowlog");
            browser.click("[data-tab=latency]");
            browser.awaitText("#spikes", "command");
            browser.awaitText("#command-times", "eval");
            look("latency");
            browser.click("[data-tab=clients]");
            browser.awaitText("#client-list", MARKUP);
            look("clients");

            browser.click("[data-kill='" + client.text("CLIENT", "ID") + "']");
            browser.awaitText("#confirm", "CLIENT KILL ID");
            browser.click("#confirm-yes");
            assertEquals("", client.readToEnd());
        }
    }

    @Test
    void configurationShowsDriftButNoSecret() throws Exception {
        ask(replica, "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "tls-key-file-pass", "open-sesame");
        open(master, "config");
        browser.awaitText("#settings", id(replica) + " allkeys-lfu");
        assertFalse(browser.awaitText("#settings", "tls-key-file-pass differs").contains("open-sesame"));
        look("config");

        open(family.plan().sentinelPort(), "config");
        browser.awaitText("#node-head h1", id(family.plan().sentinelPort()));
        browser.type("#config input", "quorum");
        browser.awaitText("#settings", "quorum mymaster");
        browser.go("node/nobody");
        browser.awaitText("#no-node", "Unknown node nobody.");
    }

    @Test
    @LongRound("ConsoleTourIT")
    void filesAreSavedAndWritesPaused() throws Exception {
        try (TestClient writer = new TestClient(master)) {
            overwrite("#pause-seconds", "300" + Keys.ENTER);
            run("CLIENT PAUSE 300000 WRITE");
            writer.send("SET", "paused", "1");
            assertEquals("0", ask(master, "EXISTS", "paused"));
            browser.awaitText("#headline", "Writes are paused");
            rehearse("resume", master);
            run("CLIENT UNPAUSE");
            assertEquals("OK", writer.read().text());
            browser.awaitMatch("the headline", () -> browser.text("#main"), text -> !text.contains("paused"));
        }
        browser.click("[data-tab=persistence]");
        browser.awaitText("#snapshot", "dump.rdb");
        rehearse("save", master);
        run("BGSAVE");
        browser.awaitText("#snapshot", "succeeded");
        rehearse("rewrite", master);
        run("BGREWRITEAOF");
        browser.awaitText("#append-only", "succeeded");
        look("persistence");
    }

    /** Failovers come late, because they disconnect clients. */
    @Test
    @Order(Order.DEFAULT + 1)
    void aReplicaIsTakenOutPutBackAndPromoted() throws Exception {
        rehearse("take-out", replica);
        run("CONFIG SET replica-announced no");
        browser.awaitText("#replica-list", "excluded from failover");
        look("operate");
        rehearse("failover", replica);
        browser.awaitText("#checks", "Include it first.");
        assertEquals(List.of(), browser.all("#plan-run"));
        browser.click("#plan-close");
        rehearse("put-back", replica);
        run("CONFIG SET replica-priority 100");

        rehearseUntilPossible("failover", replica);
        assertEquals(4, browser.all("#checks [data-verdict=ok]").size());
        assertEquals(master, family.master().port());
        look("rehearsal");
        ask(master, "CLIENT", "PAUSE", "120000", "WRITE");
        run("FAILOVER TO 127.0.0.1 " + replica);

        awaitMaster(replica);
        browser.go("overview");
        browser.awaitText("#failover-cause", "manual");
        browser.awaitEqual("its data", "300", () -> ask(replica, "LLEN", "queue"));

        ask(replica, "SET", "after", "the failover");
        open(replica, "operate");
        rehearse("resume", replica);
        run("CLIENT UNPAUSE");
        browser.awaitEqual("the old master catches up", "1", () -> ask(master, "EXISTS", "after"));
        browser.go("events");
        assertTrue(browser.awaitText("#events tbody time", ":").matches("\\d+ \\p{L}+ [\\d:.]+"), "with its date");
        look("events");
    }

    /** Sentinels take a while to notice a change. */
    private static void rehearseUntilPossible(String operation, int port) {
        browser.awaitHolds(operation + " is possible", () -> {
            browser.all("#plan-close").forEach(WebElement::click);
            rehearse(operation, port);
            assertTrue(browser.awaitText("#plan-status", ".").contains("preview"), browser.text("#plan"));
        });
    }

    private static void awaitMaster(int port) {
        browser.awaitEqual("the master", port, () -> family.master().port());
        for (DemoPlan.Node server : family.plan().servers()) {
            if (server.port() != port) {
                browser.awaitMatch(
                        server + " follows",
                        () -> ask(server.port(), "INFO"),
                        info -> info.contains("master_port:" + port + "\r\nmaster_link_status:up"));
            }
        }
    }

    @Test
    @LongRound("ConsoleTourIT")
    void keysAreReadFromAReplicaAndEditedAtTheMaster() throws Exception {
        browser.go("keys/" + id(master));
        browser.click("#key-rows a[href*=onerror]");
        assertFalse(browser.awaitText("#value", MARKUP + "\\x00").contains(id(master)));
        look("keys");

        browser.click("#key-rows a[href$=queue]");
        browser.click("#next-page");
        browser.awaitText("#elements", "job 51");
        browser.click("#elements [data-edit=replace]");
        overwrite("#edit-value", "第51\\x00");
        browser.click("#edit-escapes");
        look("edit");
        browser.click("#edit-save");
        assertTrue(browser.awaitText("#value", "Sent:").contains("LSET"));
        browser.awaitText("#elements", "第51\\x00");
        assertEquals("第51\0", ask(master, "LINDEX", "queue", "50"));

        browser.click("#elements [data-edit=remove]");
        ask(master, "LSET", "queue", "50", "changed meanwhile");
        browser.click("#edit-save");
        browser.awaitText("#edit", "The value has changed");
        browser.go("audit");
        browser.awaitText("#audit tbody tr", "refused: changed");
        look("audit");
    }

    @Test
    void aKeyIsCreatedExpiredRenamedAndDeletedByKeyboard() throws Exception {
        browser.go("keys/" + id(master));
        browser.type("#new-key", Keys.ENTER);
        browser.type("#edit-key", "draft", Keys.TAB, Keys.TAB, "hello", Keys.TAB, Keys.TAB, Keys.TAB, Keys.ENTER);
        browser.awaitText("#elements", "hello");
        browser.type("[data-edit=expire]", Keys.ENTER);
        browser.type("#edit-seconds", "3000", Keys.ENTER);
        browser.awaitText("#ttl", "min");
        browser.type("[data-edit=rename]", Keys.ENTER);
        overwrite("#edit-name", "final" + Keys.ENTER);
        browser.awaitText("#key-rows", "final");
        browser.type("[data-edit=delete]", Keys.ENTER);
        browser.type("#edit-cancel:focus", Keys.TAB, Keys.ENTER);
        browser.awaitText("#value", "UNLINK final");
        assertEquals("0", ask(master, "EXISTS", "draft", "final"));
    }

    @Test
    void trafficIsWatchedAndTheHottestKeyFound() throws Exception {
        open(master, "traffic");
        for (String panel : List.of("#monitor", "#pubsub")) {
            overwrite(panel + " [type=number]", "60" + Keys.ENTER);
            browser.awaitText(panel, "Listening");
        }
        browser.type("#channel", "news", Keys.TAB, MARKUP, Keys.ENTER);
        browser.awaitText("#pubsub .heard", "news " + MARKUP);
        browser.awaitText("#monitor .heard", "PUBLISH news " + MARKUP);
        look("traffic");

        browser.go("keys/" + id(replica) + "?view=hottest");
        overwrite("#hottest input", "1");
        browser.awaitEqual("the hottest key", "session:7", () -> {
            ask(master, "EXISTS", "session:1", "session:7", "session:7");
            if (browser.all("#hot-keys a").isEmpty()) {
                browser.click("#sample");
            }
            return browser.text("#hot-keys a");
        });
        look("hottest");
    }

    @Test
    void aNodeThatTakesNoConnectionIsAskedOverTheBus() throws Exception {
        try (TestClient last = new TestClient(replica)) {
            last.text("CONFIG", "SET", "maxclients", "1");
            try {
                browser.go("keys/" + id(replica) + "?key=queue");
                browser.awaitText("#elements", "job 1");
                browser.go("keys/" + id(replica) + "?db=1");
                browser.awaitText("#key-list", "only over the event bus");
            } finally {
                last.text("CONFIG", "SET", "maxclients", "500");
            }
        }
    }

    @Test
    void aRehearsalSpeaksChinese() {
        speak("zh");
        try {
            rehearse("failover", replica);
            assertFalse(
                    browser.awaitText("#plan", "检查").matches("(?s).*[a-z]+ [a-z]+ [a-z]+.*"), browser.text("#plan"));
            look("rehearsal-zh");
        } finally {
            speak("en");
        }
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void anEditThatAFailoverOvertakesGoesNowhere() throws Exception {
        browser.go("keys/" + id(master) + "?key=queue");
        browser.click("[data-edit=delete]");
        browser.awaitText("#edit", id(master));
        browser.awaitHolds(
                "a failover starts",
                () -> ask(family.plan().sentinelPort(), "SENTINEL", "FAILOVER", DemoPlan.MASTER_NAME));
        int successor =
                browser.awaitMatch("another master", () -> family.master().port(), port -> port != master);
        awaitMaster(successor);

        browser.click("#edit-save");

        browser.awaitText("#edit .failure", id(master));
        browser.awaitEqual("the key", "1", () -> ask(successor, "EXISTS", "queue"));
        browser.go("audit");
        browser.awaitText("#audit tbody tr", "UNLINK queue refused: not-master");
    }

    private static void command(String line, String reply) {
        int before = browser.all("#shell-output .entry").size();
        browser.type("#shell-line", line, Keys.ENTER);
        browser.awaitText("#shell-output .entry:nth-child(" + (before + 1) + ") pre", reply);
    }

    private static String download(String button, String file) {
        browser.type(button, Keys.ENTER);
        return browser.awaitMatch(
                file + " is downloaded", () -> Files.readString(downloads.resolve(file)), text -> !text.isEmpty());
    }

    @Test
    void theOverviewIsQuietAndLeadsWithFigures() throws Exception {
        browser.go("overview");
        browser.awaitText("#health", "Healthy");
        browser.awaitHolds("the hit rate is shown", () -> {
            ask(master, "EXISTS", "queue", "absent");
            assertTrue(browser.text("[data-tile=hits] b").endsWith("%"));
        });
        browser.awaitMatch(
                "a sparkline",
                () -> String.valueOf(browser.find("[data-tile=memory] .line").getDomAttribute("d")),
                path -> path.startsWith("M"));
        assertEquals(
                3,
                browser.all(".connectors .monitors[d^=M][data-link$=' " + id(master) + "']")
                        .size());
        assertEquals(
                List.of("Overview", "Nodes", "Keys", "Search", "Charts", "Activity", "Shell"),
                browser.all("header nav a").stream().map(WebElement::getText).toList());
        look("overview");
        Accessibility.checkContrast(browser);
        assertEquals(
                List.of(),
                browser.script(
                        "return performance.getEntriesByType('resource').map(e => e.name).filter(url => !url.startsWith(location.origin))"));
    }

    @Test
    void listsThatAreLoadingDoNotClaimToBeEmpty() {
        browser.driver()
                .executeCdpCommand(
                        "Fetch.enable",
                        Map.of(
                                "patterns",
                                Stream.of("alerts", "audit", "history")
                                        .map(route -> Map.of("urlPattern", "*/api/" + route + "*"))
                                        .toList()));
        try {
            browser.driver().navigate().refresh();
            Map.of("activity", "#history", "audit", "#audit", "charts", "[data-chart=ops]")
                    .forEach((page, list) -> {
                        browser.go(page);
                        browser.awaitText(list, "Loading");
                    });
        } finally {
            browser.driver().executeCdpCommand("Fetch.disable", Map.of());
            browser.driver().navigate().refresh();
        }
    }

    @Test
    void theShellKeepsItsDatabaseAndTransactionAndReportsTheirLoss() throws Exception {
        ask(master, "SET", "both", "zero");
        browser.go("shell/" + id(master));
        command("SELECT 1", "OK");
        command("SET both one", "OK");
        command("MULTI", "OK");
        browser.awaitText("#shell-prompt", id(master) + "[1](TX)>");
        command("DEL both", "QUEUED");
        command("EXEC", "(integer) 1");
        assertEquals("zero", ask(master, "GET", "both"));
        command("SUBSCRIBE news", "was not sent");
        command("CLIENT ID", "(integer)");
        String client = browser.text("#shell-output .entry:last-child pre").replace("(integer) ", "");
        command("MULTI", "OK");
        ask(master, "CLIENT", "KILL", "ID", client);
        browser.awaitText("#shell-lost", "The open transaction was discarded.");
        look("shell");
        browser.type("#shell-reconnect", Keys.ENTER);
        browser.awaitText("#shell-prompt", id(master) + "[1]>");
        command("GET both", "(nil)");
    }

    @Test
    void theShellCompletesCommandsAndFitsAPhone() {
        browser.go("shell/" + id(replica));
        browser.resize(390, 660);
        browser.type("#shell-line", "client getn");
        browser.awaitText("#shell-suggestions", "GETNAME");
        browser.type("#shell-line", Keys.TAB);
        assertEquals("client GETNAME ", browser.find("#shell-line").getDomProperty("value"));
        overwrite("#shell-line", "set k v e");
        browser.awaitText("#shell-syntax", "SET key value [NX | XX");
        browser.type("#shell-line", Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ENTER);
        assertEquals("set k v EXAT ", browser.find("#shell-line").getDomProperty("value"));
        assertEquals(
                true,
                browser.script(
                        "return scrollY + document.querySelector('#shell-line').getBoundingClientRect().bottom < document.querySelector('header nav').getBoundingClientRect().top"));
        browser.resize(1400);
    }

    @Test
    void keysAreFilteredAndDeletedExactlyAsPreviewed() throws Exception {
        ask(
                master,
                "EVAL",
                "for i = 1, 700 do redis.call('SET', 'tmp:' .. i .. ':old', 1) end return redis.call('SADD', 'tmp:set:old', 1)",
                "0");
        browser.go("keys/" + id(master) + "?from=" + id(master));
        browser.type("#match", "tmp:*:old", Keys.ENTER);
        browser.choose("#type", "set");
        browser.awaitEqual(
                "the keys",
                List.of("tmp:set:old"),
                () -> browser.all("#key-rows a").stream()
                        .map(WebElement::getText)
                        .toList());
        browser.choose("#type", "string");
        browser.awaitText("#key-rows .key-type", "STRING");
        assertEquals(
                701, download("#key-list [data-export=csv]", "keys.csv").lines().count());
        browser.type("#delete-matching", Keys.ENTER);
        browser.awaitText("#bulk-delete", "700 keys match");
        look("bulk-delete");
        assertEquals("1", ask(master, "EXISTS", "tmp:1:old"));
        ask(master, "SET", "tmp:late:old", "1");
        browser.type("#delete-run", Keys.ENTER);
        browser.awaitText("#delete-status", "Deleted 700 keys.");
        assertEquals(Set.of("tmp:late:old", "tmp:set:old"), Set.copyOf(TestClient.list(master, "KEYS", "tmp:*")));

        browser.go("audit");
        browser.awaitText("#audit tbody tr", "[MATCH tmp:*:old TYPE string] UNLINK tmp:");
        assertEquals(700L, browser.script("""
                return new Set(document.querySelector('#audit').textContent.match(/tmp:\\d+:old/g)).size"""));
        look("audit-bulk-delete");
    }

    @Test
    void valuesAreShownCopiedAndExportedAsText() throws Exception {
        String json = "{\"id\":12345678901234567890,\"html\":\"" + MARKUP + "\"}";
        ask(master, "SET", "document", json);
        browser.go("keys/" + id(master) + "?key=document&from=" + id(master));
        browser.type("[data-choice=json]", Keys.ENTER);
        browser.awaitText("#elements", "{\n  \"id\": 12345678901234567890,\n");
        browser.type("[data-choice=hex]", Keys.ENTER);
        browser.awaitText("#elements", "00000000  7b 22 69 64");
        browser.type("#copy-value", Keys.ENTER);
        browser.awaitEqual(
                "the clipboard", json, () -> String.valueOf(browser.script("return navigator.clipboard.readText()")));

        ask(master, "HSET", "sheet", "=1+1", "@SUM(A1)", "note", "a;=1+1", "html", MARKUP, "long", "x".repeat(40_000));
        browser.go("keys/" + id(master) + "?key=sheet&from=" + id(master));
        browser.awaitText("#elements", "@SUM");
        String csv = download("#value [data-export=csv]", "sheet.csv");
        assertTrue(
                csv.contains("\"'=1+1\",\"'@SUM(A1)\"") && !csv.contains(";=") && csv.contains("x".repeat(40_000)),
                csv);
        String exported = download("#value [data-export=json]", "sheet.json");
        assertFalse(exported.contains("<"));
        assertTrue(
                new JsonArray(exported).stream().anyMatch(row -> MARKUP.equals(((JsonObject) row).getString("value"))));
    }

    /** Returns the selector of the tree's row with this JSONPath. */
    private static String jsonRow(String path) {
        return "[data-path='" + path.replace("\\", "\\\\") + "'] ";
    }

    private static void saveEdit(String value) {
        overwrite("#edit-value", value);
        browser.click("#edit-save");
    }

    @Test
    void aJsonDocumentIsEditedAsATree() throws Exception {
        ask(master, "JSON.SET", "order:1", "$", """
                {"id":9007199254740993,"paid":false,"note":null,"a \\"b\\".*":"%s","empty":{},
                 "customer":{"name":"张三","tags":["new","vip"]},"scan":"%s","lines":[%s0]}""".formatted(MARKUP, "x".repeat(40_000), "1.5,".repeat(50)));
        browser.go("keys/" + id(master) + "?prefix=order:&key=order:1&from=" + id(master));
        browser.awaitText(jsonRow("$[\"id\"]"), "9007199254740993");
        browser.awaitText(jsonRow("$[\"scan\"]"), "string of 39");
        browser.click(jsonRow("$[\"customer\"]") + "[aria-expanded]");
        String tags = "$[\"customer\"][\"tags\"]";
        browser.type(jsonRow(tags) + "[aria-expanded]", Keys.ENTER);
        browser.awaitText(jsonRow(tags + "[1]"), "vip");
        look("json");
        assertEquals(
                new JsonObject(ask(master, "JSON.GET", "order:1")),
                new JsonObject(download("#value [data-export=json]", "order_1.json")));

        String quoted = jsonRow("$[\"a \\\"b\\\".*\"]");
        browser.click(quoted + "[data-edit=replace]");
        saveEdit("not JSON");
        browser.awaitText("#edit [role=alert]", "line 1");
        saveEdit("[1]");
        browser.awaitText(quoted, "[1]");
        browser.click(jsonRow(tags) + "[data-edit=add]");
        saveEdit("\"third\"");
        browser.awaitText(jsonRow(tags + "[2]"), "third");
        browser.click(jsonRow("$[\"empty\"]") + "[data-edit=add]");
        browser.type("#edit-name", "inner");
        look("json-add");
        saveEdit("true");
        browser.awaitText(jsonRow("$[\"empty\"][\"inner\"]"), "true");
        browser.click(jsonRow("$[\"lines\"]") + "[aria-expanded]");
        browser.click("#json-tree [data-page=right]");
        browser.click(jsonRow("$[\"lines\"][50]") + "[data-edit=remove]");
        browser.click("#edit-save");
        browser.awaitText(jsonRow("$[\"lines\"][49]"), "1.5");
        browser.click(jsonRow("$[\"customer\"]") + "[data-edit=replace]");
        browser.awaitMatch(
                "the editor shows the value",
                () -> String.valueOf(browser.find("#edit-value").getDomProperty("value")),
                value -> value.startsWith("{\n  \"name\": \"张三\""));
        ask(master, "JSON.ARRPOP", "order:1", "$.customer.tags", "0");
        saveEdit("{}");
        browser.awaitText("#edit", "The value has changed");
        assertEquals("[[\"vip\",\"third\"]]", ask(master, "JSON.GET", "order:1", "$.customer.tags"));
        browser.go("audit");
        assertTrue(browser.awaitText("#audit tbody tr", "refused: changed").contains("JSON.SET"));
    }

    @Test
    void filtersAndSketchesAreSummarized() throws Exception {
        ask(master, "EVAL", """
                redis.call('BF.RESERVE', 'sketch:bf', 0.01, 4321) redis.call('CF.RESERVE', 'sketch:cf', 100)
                redis.call('CMS.INITBYDIM', 'sketch:cms', 765, 3) redis.call('TDIGEST.CREATE', 'sketch:td')
                redis.call('TDIGEST.ADD', 'sketch:td', 1, 2, 987.5) redis.call('TOPK.RESERVE', 'sketch:top', 3)
                return redis.call('TOPK.INCRBY', 'sketch:top', ARGV[1], 42, 'second', 7)""", "0", MARKUP);
        browser.go("keys/" + id(master) + "?prefix=sketch:&from=" + id(master));
        for (String pair : List.of("bf 4321", "cf Bucket size", "cms 765", "td 987.5", "top " + MARKUP)) {
            String[] keyAndText = pair.split(" ", 2);
            browser.click("#key-rows a[href$=" + keyAndText[0] + "]");
            browser.awaitText("#value", keyAndText[1]);
        }
        look("sketch");
        browser.type("#type", "bloom");
        browser.awaitMatch(
                "the keys",
                () -> browser.text("#key-rows"),
                text -> text.contains("BLOOM") && !text.contains("CUCKOO"));
    }

    @Test
    void aTimeSeriesIsDrawnAsAChart() throws Exception {
        ask(master, "EVAL", """
                redis.call('TS.CREATE', 'heat', 'LABELS', ARGV[1], 'hall') redis.call('TS.CREATE', 'heat:hourly')
                redis.call('TS.CREATERULE', 'heat', 'heat:hourly', 'AGGREGATION', 'max', 3600000)
                for i = 0, 2400 do redis.call('TS.ADD', 'heat', 1700000000000 + i * 120000, 20 + math.sin(i / 115)) end""", "0", MARKUP);
        browser.go("keys/" + id(master) + "?key=heat&from=" + id(master));
        browser.awaitText("[data-chart=series] .legend", "Mean per 480,001 ms");
        browser.awaitText("#series-labels", MARKUP);
        browser.awaitText("#series-rules", "heat:hourly");
        look("time-series");
    }

    @Test
    void aChartShowsExactSamplesAndTheirYears() throws Exception {
        ask(master, "EVAL", """
                for i = 0, 1095 do redis.call('TS.ADD', 'daily', 1600000000000 + i * 86400000, 1234616) end""", "0");
        browser.go("keys/" + id(master) + "?key=daily&from=" + id(master));
        assertTrue(browser.awaitText("[data-chart=series] .legend", "Mean per").endsWith("1234616"));
        String chart = "const chart = Chart.getChart(document.querySelector('[data-chart=series] canvas')); return ";
        browser.awaitEqual(
                "every date has its year",
                "true",
                () -> String.valueOf(browser.script(
                        chart + "chart?.scales.x.ticks.filter(tick => / 202\\d$/.test(tick.label)).length > 2")));
        look("series-years");

        new Actions(browser.driver())
                .clickAndHold(browser.find("[data-chart=series] canvas"))
                .moveByOffset(12, 0)
                .release()
                .perform();
        browser.awaitText("[data-chart=series] .legend", "Value");
        browser.awaitEqual(
                "the points are the samples",
                "true",
                () -> String.valueOf(
                        browser.script(
                                chart
                                        + "chart?.data.datasets[0]?.data.every(p => p.y === 1234616 && (p.x - 1600000000000) % 86400000 === 0)")));
        look("series-zoomed");
        ask(master, "DEL", "daily");
    }

    private static void paste(String css, String text) {
        browser.script("return navigator.clipboard.writeText(arguments[0])", text);
        browser.type(css, Keys.chord(Keys.CONTROL, "v"));
    }

    @Test
    void pastedLinesAreSeparateCommandsAndNeverOneName() throws Exception {
        ask(master, "MSET", "a", "first", "b", "second");
        browser.go("shell/" + id(replica));
        browser.awaitText("#shell-prompt", id(replica));
        browser.go("shell/" + id(master));
        browser.awaitText("#shell-prompt", id(master) + "[0]>");
        browser.type("#shell-line", Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
        paste("#shell-line", "DEL a\r\nGET b\nSET c 'x\ny'\nINCR b\nDEL b\n");
        browser.awaitText("#confirm pre", "DEL a\nGET b");
        look("shell-paste");
        browser.click("#confirm-yes");
        assertTrue(browser.awaitText("#shell-output", "DEL b\nNot sent.").contains("\"second\""));
        look("shell-pasted");
        assertEquals(List.of("second", "x\ny"), TestClient.list(master, "MGET", "b", "c"));
        assertEquals("0", ask(master, "EXISTS", "a"));

        browser.go("keys/" + id(master));
        browser.click("#new-key");
        paste("#edit-key", "one\ntwo");
        browser.awaitMatch(
                "the field refuses it",
                () -> String.valueOf(browser.find("#edit-key").getDomProperty("validationMessage")),
                message -> message.contains("several lines"));
        assertEquals("", browser.find("#edit-key").getDomProperty("value"));
        browser.click("#edit-cancel");
    }

    @Test
    void aFieldIsNotAddedToAHashThatHasExpired() throws Exception {
        ask(master, "HSET", "cart", "item", "1");
        browser.go("keys/" + id(master) + "?key=cart&from=" + id(master));
        browser.click("[data-edit=add]");
        browser.type("#edit-name", "other");
        ask(master, "PEXPIREAT", "cart", "1");
        saveEdit("2");
        browser.awaitText("#edit .failure", "It no longer exists");
        assertEquals("0", ask(master, "EXISTS", "cart"));
        browser.go("audit");
        browser.awaitText("#audit tbody tr", "HSETNX cart other 2 refused: missing");
    }

    @Test
    void aSlowWriteIsReportedAfterItsDialogHasClosed() throws Exception {
        ask(master, "SET", "slow", "old");
        browser.go("keys/" + id(master) + "?key=slow&from=" + id(master));
        browser.click("[data-edit=replace]");
        ask(master, "CLIENT", "PAUSE", "30000", "WRITE");
        try {
            saveEdit("new");
            browser.awaitText("#edit", "cannot be cancelled");
            browser.click("#edit-cancel");
            browser.awaitText("#late-writes", "slow: The change was sent");
        } finally {
            ask(master, "CLIENT", "UNPAUSE");
        }
        browser.awaitText("#late-writes", "was applied");
        browser.awaitText("#elements", "new");
        look("late-write");
        browser.click("#late-writes button");
    }

    @Test
    void anArrayAndAVectorSetShowTheirFirstElements() throws Exception {
        ask(master, "ARMSET", "seats", "3", MARKUP, "18446744073709551614", "last");
        ask(master, "VADD", "places", "VALUES", "2", "1", "2", "harbour", "SETATTR", MARKUP);
        browser.go("keys/" + id(master) + "?key=seats&from=" + id(master));
        browser.awaitText("#elements", MARKUP);
        browser.awaitText("#elements", "18446744073709551614");
        browser.go("keys/" + id(master) + "?key=places&from=" + id(master));
        browser.awaitText("#elements", "harbour");
        browser.awaitText("#elements", MARKUP);
        browser.awaitText("#parameters", "int8");
        look("vector-set");
        ask(master, "DEL", "seats", "places");
    }

    @Test
    void fieldTtlsAndConsumerGroupsAreShown() throws Exception {
        ask(master, "HSET", "login", "token", "t");
        browser.go("keys/" + id(master) + "?key=login&from=" + id(master));
        browser.type("[data-edit=expire-field]", Keys.ENTER);
        browser.type("#edit-seconds", "3000", Keys.ENTER);
        browser.awaitText("#elements [data-label=TTL]", "min");

        ask(master, "EVAL", """
          for i = 1, 60 do redis.call('XADD', 'jobs', '1-' .. i, 'n', i) end
          redis.call('XGROUP', 'CREATE', 'jobs', 'workers', 0)
          return #redis.call('XREADGROUP', 'GROUP', 'workers', ARGV[1], 'COUNT', 55, 'STREAMS', 'jobs', '>')""", "0", MARKUP);
        browser.go("keys/" + id(master) + "?key=jobs&from=" + id(master));
        browser.type("[data-choice=groups]", Keys.ENTER);
        browser.awaitText("#consumer-groups", "1 55 5 1-55");
        browser.awaitText("#consumers", MARKUP);
        browser.type("#next-pending", Keys.ENTER);
        browser.awaitText("#pending-entries tbody tr", "1-51");
        look("consumer-groups");
    }

    @Test
    void aNodeHasChartsThatZoom() {
        open(master, "charts");
        for (String chart : List.of("latency", "cpu", "hits", "evictions", "input", "output")) {
            browser.awaitHolds(chart + " has a line", () -> {
                ask(master, "EXISTS", "queue", "absent");
                assertTrue(
                        browser.text("[data-chart=" + chart + "] .legend").matches("(?s)" + id(master) + "\\s+\\d.*"));
            });
        }
        look("node-charts");
        double whole = shownMillis();
        browser.type("#zoom-in", Keys.ENTER);
        browser.awaitMatch("the keyboard zooms", OperatingBrowserIT::shownMillis, shown -> shown < 0.7 * whole);
        browser.type("#zoom-reset", Keys.ENTER);
        browser.awaitMatch("the zoom is reset", OperatingBrowserIT::shownMillis, shown -> shown >= whole);
        new Actions(browser.driver())
                .clickAndHold(browser.find("canvas"))
                .moveByOffset(60, 0)
                .release()
                .perform();
        browser.awaitMatch("dragging zooms all charts", OperatingBrowserIT::shownMillis, shown -> shown < 0.4 * whole);
    }

    private static double shownMillis() {
        return Double.parseDouble(
                String.valueOf(
                        browser.script(
                                "const {min, max} = Chart.getChart(document.querySelector('[data-chart=keys] canvas')).scales.x; return max - min")));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void quorumModeIsShownAndFailsOverThroughTheVoters() throws Exception {
        for (DemoPlan.Node server : family.plan().servers()) {
            ask(server.port(), "CONFIG", "SET", "write-quorum", "majority");
        }
        browser.go("overview");
        browser.awaitText("#quorum", "Committing");
        browser.awaitText("#quorum-voters", "3 of 3 reachable");
        browser.awaitEqual("the in-sync set", 3, () -> browser.all("#in-sync a").size());
        browser.awaitText("#health", "Healthy");
        String epoch = browser.text("#quorum-epoch");
        String offset = browser.text("#quorum-offset");
        ask(master, "SET", "committed", "1");
        browser.awaitMatch(
                "the committed offset", () -> browser.text("#quorum-offset"), shown -> !shown.equals(offset));
        look("quorum");

        open(master, "operate");
        rehearseUntilPossible("failover", replica);
        browser.awaitText("#checks", "is in the in-sync set");
        run("SENTINEL FAILOVER");
        awaitMaster(replica);
        browser.go("overview");
        browser.awaitMatch("the epoch", () -> browser.text("#quorum-epoch"), shown -> !shown.equals(epoch));
    }

    /** Late, because the sentinels never forget a replica. */
    @Test
    @Order(Order.DEFAULT + 4)
    void aReplicaIsAdded(@TempDir Path home) throws Exception {
        try (Node newcomer = Node.server(Maker.REDIS, home)) {
            ask(newcomer.port(), "SET", "old", "data");
            // Redis 7.0 cannot replicate a dataset with field TTLs or module types.
            ask(master, "DEL", "login", "order:1", "sketch:bf", "sketch:cf", "sketch:cms", "sketch:td", "sketch:top");
            ask(master, "DEL", "heat", "heat:hourly");
            browser.type("#new-replica", id(newcomer.port()), Keys.ENTER);
            browser.awaitText("#checks", "will be lost: 1");
            browser.awaitText("#checks", "only Vedette replicas join the in-sync set");
            run("REPLICAOF 127.0.0.1 " + master);
            browser.awaitText("#replica-list", id(newcomer.port()));
            browser.awaitEqual("its copy", "300", () -> ask(newcomer.port(), "LLEN", "queue"));
        }
    }

    /** Last, because it stops most of the nodes. */
    @Test
    @Order(Order.DEFAULT + 5)
    void quorumModeSaysWhyWritesAreBlocked() {
        browser.go("overview");
        browser.awaitEqual("the in-sync set", 3, () -> browser.all("#in-sync a").size());
        family.plan().sentinelNodes().subList(1, 3).forEach(family::stop);
        browser.awaitText("#headline", "No failover is possible");
        browser.awaitText("#quorum", "No failover is possible");
        browser.awaitText("#quorum", "1 of 3 reachable");
        family.plan().servers().stream()
                .filter(server -> server.port() == replica)
                .forEach(family::stop);
        browser.awaitText("#quorum-blocked", "majority of the sentinels");
        browser.awaitText("#headline h2", "Writes are blocked");
        look("quorum-blocked");
    }

    private static void speak(String language) {
        browser.script("localStorage.setItem('language', arguments[0])", language);
        browser.driver().navigate().refresh();
    }
}
