package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Browser;
import dev.vedette.launcher.family.FamilyPlan;
import dev.vedette.launcher.family.VedetteFamily;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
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

/** An operator's jobs on the pages for nodes, operations and keys, against a live family that is heard on the bus. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // JUnit runs start() first.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatingBrowserIT {

    /** Without blanks, so that it is also a valid client name. */
    private static final String MARKUP = "<img/src=x/onerror=alert(1)>";

    private static VedetteFamily family;
    private static Browser browser;

    private int master;
    private int replica;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        FamilyPlan free = FamilyPlan.onFreePorts(folder.resolve("family"), 2, 3);
        family = VedetteFamily.start(new FamilyPlan(
                free.directory(), free.masterPort(), 2, free.sentinelPort(), 3, Ports.reserve(), 30_000));
        for (FamilyPlan.Node server : free.servers()) {
            ask(server.port(), "CONFIG", "SET", "save", "");
        }
        for (FamilyPlan.Node sentinel : free.sentinelNodes()) {
            ask(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000");
        }
        ask(free.masterPort(), "EVAL", """
                for i = 1, 2000 do redis.call('SET', 'session:' .. i, 'token', 'EX', 86400) end
                for i = 1, 300 do redis.call('RPUSH', 'queue', 'job ' .. i) end
                for i = 1, 5 do redis.call('SET', 'cache:page:' .. i, string.rep('x', i * 100000)) end
                return redis.call('HSET', ARGV[1] .. '\\255', ARGV[1], ARGV[1] .. '\\0', '名字', '张三')""", "0", MARKUP);
        browser = Browser.start(folder.resolve("profile"));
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
                .mapToInt(FamilyPlan.Node::port)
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
        browser.noComplaints("api/keys/value", "409 (Conflict)", "502 (Bad Gateway)");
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

    /** No data has become markup, and the page fits a phone. */
    private static void look(String name) {
        assertEquals(List.of(), browser.all(".operating img, dialog img"));
        browser.resize(390);
        browser.assertFits();
        browser.resize(1400);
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
        assertFalse(browser.awaitText("#blame", "Measured at").contains(id(master)));
        browser.awaitText("#blame", "cache:page:5");
        browser.awaitText("#largest-keys", MARKUP + "\\xff");
        browser.awaitText("#by-prefix", "2,000");
        browser.awaitText("#by-type", "list");
        look("memory");

        browser.click("#blame a");
        browser.awaitText("#by-prefix", "cache:page:");
    }

    @Test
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
        browser.awaitText("#node-head h2", id(family.plan().sentinelPort()));
        browser.type("#config input", "quorum");
        browser.awaitText("#settings", "quorum mymaster");
        browser.go("node/nobody");
        browser.awaitText("#no-node", "No node nobody is known.");
    }

    @Test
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
            browser.awaitMatch("the headline", () -> browser.text("#headline"), text -> !text.contains("paused"));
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
        browser.awaitText("#replica-list", "taken out");
        look("operate");
        rehearse("failover", replica);
        browser.awaitText("#checks", "Put it back first.");
        assertEquals(List.of(), browser.all("#plan-run"));
        browser.click("#plan-close");
        rehearse("put-back", replica);
        run("CONFIG SET replica-priority 100");

        rehearseUntilPossible("failover", replica);
        assertEquals(4, browser.all("#checks [data-verdict=ok]").size());
        assertEquals(master, family.master().port());
        look("rehearsal");
        run("FAILOVER TO 127.0.0.1 " + replica);

        awaitMaster(replica);
        browser.awaitEqual("its data", "300", () -> ask(replica, "LLEN", "queue"));
    }

    /** Sentinels take a while to notice a change. */
    private static void rehearseUntilPossible(String operation, int port) {
        browser.awaitHolds(operation + " is possible", () -> {
            browser.all("#plan-close").forEach(WebElement::click);
            rehearse(operation, port);
            assertTrue(browser.awaitText("#plan-status", ".").contains("rehearsal"), browser.text("#plan"));
        });
    }

    private static void awaitMaster(int port) {
        browser.awaitEqual("the master", port, () -> family.master().port());
        for (FamilyPlan.Node server : family.plan().servers()) {
            if (server.port() != port) {
                browser.awaitMatch(
                        server + " follows",
                        () -> ask(server.port(), "INFO"),
                        info -> info.contains("master_port:" + port + "\r\nmaster_link_status:up"));
            }
        }
    }

    @Test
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
        look("edit");
        browser.click("#edit-save");
        assertTrue(browser.awaitText("#value", "Sent:").contains("LSET"));
        browser.awaitText("#elements", "第51\\x00");
        assertEquals("第51\0", ask(master, "LINDEX", "queue", "50"));

        browser.click("#elements [data-edit=remove]");
        ask(master, "LSET", "queue", "50", "changed meanwhile");
        browser.click("#edit-save");
        browser.awaitText("#edit", "The value has changed");
    }

    @Test
    void aKeyIsCreatedExpiredRenamedAndDeletedByKeyboard() throws Exception {
        browser.go("keys/" + id(master));
        browser.type("#new-key", Keys.ENTER);
        browser.type("#edit-key", "draft", Keys.TAB, Keys.TAB, "hello", Keys.TAB, Keys.TAB, Keys.ENTER);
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
                () -> ask(family.plan().sentinelPort(), "SENTINEL", "FAILOVER", FamilyPlan.MASTER_NAME));
        int successor =
                browser.awaitMatch("another master", () -> family.master().port(), port -> port != master);
        awaitMaster(successor);

        browser.click("#edit-save");

        browser.awaitText("#edit .failure", id(master));
        browser.awaitEqual("the key", "1", () -> ask(successor, "EXISTS", "queue"));
    }

    /** Last, because the sentinels never forget a replica. */
    @Test
    @Order(Order.DEFAULT + 3)
    void aReplicaIsAdded(@TempDir Path home) throws Exception {
        try (Node newcomer = Node.server(Maker.REDIS, home)) {
            ask(newcomer.port(), "SET", "old", "data");
            browser.type("#new-replica", id(newcomer.port()), Keys.ENTER);
            browser.awaitText("#checks", "will be lost: 1");
            run("REPLICAOF 127.0.0.1 " + master);
            browser.awaitText("#replica-list", id(newcomer.port()));
            browser.awaitEqual("its copy", "300", () -> ask(newcomer.port(), "LLEN", "queue"));
        }
    }

    private static void speak(String language) {
        browser.script("localStorage.setItem('language', arguments[0])", language);
        browser.driver().navigate().refresh();
    }
}
