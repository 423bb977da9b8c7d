package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Browser;
import dev.vedette.demo.DemoPlan;
import dev.vedette.demo.InProcessRunner;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An operator's first day: the real console, started from one sentinel of a live family. Each test builds on those before. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Needs(Need.BROWSER)
@LongRound("the console's BrowserIT, FleetBrowserIT and RecorderIT")
class BrowserIT {

    private static final int PORT = Ports.reserve();
    private static final String URL = "http://127.0.0.1:" + PORT;
    private static final Path PROGRAM = Checkout.bin("vedette-console");
    private static final List<String> POSTED = new CopyOnWriteArrayList<>();

    @TempDir
    static Path directory;

    private static InProcessRunner family;
    private static Vertx vertx;
    private static HttpServer receiver;
    private static RunningProgram console;
    private static Browser browser;
    private static String password = "";

    @BeforeAll
    static void start() throws Exception {
        vertx = Vertx.vertx();
        receiver = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    POSTED.add(body.toJsonObject().getString("kind") + " "
                            + body.toJsonObject().getString("code"));
                    request.response().end();
                }))
                .listen(0, "127.0.0.1")
                .await();
        DemoPlan free = DemoPlan.onFreePorts(directory.resolve("family"), 2, 3);
        // Patient sentinels: a browser that starts on a busy machine must not cause a failover.
        family = InProcessRunner.start(
                new DemoPlan(free.directory(), free.masterPort(), 2, free.sentinelPort(), 3, 0, 60_000));
        console = startConsole("first");
        browser = Browser.start(directory.resolve("profile"));
    }

    /** The console has a password for all nodes, and none of them wants one. */
    private static RunningProgram startConsole(String run) throws IOException {
        RunningProgram started = Program.of(
                        PROGRAM,
                        "--port=" + PORT,
                        "--dir=" + directory,
                        "--users=" + directory.resolve("users"),
                        "--password=unneeded",
                        "--sentinel=127.0.0.1:" + family.plan().sentinelPort(),
                        "--webhook=http://127.0.0.1:" + receiver.actualPort())
                .in(Files.createDirectory(directory.resolve(run)))
                .start();
        started.awaitOutput("Console is at");
        return started;
    }

    @AfterAll
    static void stop() {
        console.close();
        browser.close();
        family.close();
        vertx.close().await();
    }

    private static void logIn(String name, String secret) {
        browser.type("#login [name=name]", name);
        browser.type("#login [name=password]", secret, Keys.ENTER);
        browser.awaitText("#user", name);
    }

    private static void awaitPosted(String alert) {
        browser.awaitMatch("the webhook gets " + alert, () -> POSTED, posted -> posted.contains(alert));
    }

    @Test
    @Order(1)
    void theFirstAdministratorLogsInAndAddsAUser() throws IOException {
        Path passwordFile = directory.resolve("console-admin-password");
        password = Files.readString(passwordFile).strip();
        assertTrue(console.out().contains(passwordFile.toString()), console.out());
        assertFalse(console.out().contains(password));
        assertFalse(Files.readString(directory.resolve("users")).contains(password));
        browser.open(URL + "/#users");
        browser.screenshots("login");
        browser.awaitText("#login", "Password");
        Accessibility.check(browser);
        logIn("admin", password);
        browser.click("#add-user");
        browser.type("#edit-user [name=name]", "vera");
        browser.screenshots("users");
        Accessibility.check(browser);
        browser.type("#edit-user [name=password]", "only looking", Keys.ENTER);
        browser.awaitText("#users", "vera viewer");
        browser.click("[data-remove=admin]");
        browser.click("#confirm-yes");
        browser.awaitText("#main .notice", "The last administrator");
        browser.go("overview");
        browser.awaitText("#counts", "2 replicas, 3 sentinels");
        browser.awaitText("#health", "Healthy");
        browser.screenshots("well");
        browser.noComplaints("api/users/remove");
    }

    @Test
    @Order(2)
    void refusedWritesReachHeadlineNotificationAndWebhook() {
        int master = family.master().port();
        browser.driver()
                .executeCdpCommand(
                        "Browser.grantPermissions", Map.of("origin", URL, "permissions", List.of("notifications")));
        browser.script("window.shown = []; window.Notification = class extends Notification {"
                + "constructor(title, options) { super(title, options); shown.push(this.title); } }");
        browser.go("history");
        browser.click("#notify");
        browser.go("shell/127.0.0.1:" + master);
        browser.type("#shell-line", "CONFIG SET min-replicas-to-write 5", Keys.ENTER);
        browser.awaitText("#shell-question", "Change min-replicas-to-write from 0 to 5?");
        browser.click("#shell-yes");
        browser.awaitText("#shell-output pre", "OK");
        browser.awaitText("#headline", "Writes are refused"); // Before any write has failed.
        browser.awaitHolds("the refusal is shown and announced", () -> {
            assertThrows(AssertionError.class, () -> TestClient.text(master, "SET", "k", "v"));
            assertTrue(browser.text("#headline p").contains("refuses writes with NOREPLICAS"));
            assertEquals(true, browser.script("return shown.includes('Writes are refused')"));
        });
        awaitPosted("raised writes-refused");
        TestClient.text(master, "CONFIG", "SET", "min-replicas-to-write", "0");
        browser.noComplaints();
    }

    @Test
    @Order(3)
    void aFailoverIsFollowedAndPosted() {
        browser.go("overview");
        DemoPlan.Node old = family.master();
        family.stop(old);
        family.plan()
                .sentinelNodes()
                .forEach(sentinel -> TestClient.text(
                        sentinel.port(), "SENTINEL", "SET", DemoPlan.MASTER_NAME, "down-after-milliseconds", "3000"));
        browser.awaitMatch("there is a new master", family::master, master -> !master.equals(old));
        family.plan()
                .sentinelNodes()
                .forEach(sentinel -> TestClient.text(
                        sentinel.port(), "SENTINEL", "SET", DemoPlan.MASTER_NAME, "down-after-milliseconds", "60000"));
        awaitPosted("failover failover");
        browser.awaitText("#failover-time", "after detection");
        browser.awaitText(".card.silent", ":" + old.port());
        Accessibility.check(browser);
        browser.awaitHolds(
                "the new master is shown",
                () -> assertTrue(browser.text(".card.master")
                        .contains(":" + family.master().port())));
        theNodesPageListsNoRateFor(old);
        browser.noComplaints("api/shell/status"); // The shell's connection to the old master is gone.
    }

    private static void theNodesPageListsNoRateFor(DemoPlan.Node stopped) {
        browser.click("header nav a[href='#node']");
        browser.awaitText("header nav [aria-current]", "Nodes");
        browser.awaitText("#nodes", ":" + family.master().port());
        String row = "#nodes [data-node$=':" + stopped.port() + "']";
        browser.awaitEqual("the stopped server's rate", "–", () -> String.valueOf(browser.script("""
                const column = [...document.querySelectorAll('#nodes th')].findIndex(th => th.textContent.includes('Ops/s'));
                return document.querySelector(arguments[0])?.cells[column].textContent""", row)));
        browser.screenshots("node-list");
        browser.click(row + " a");
        browser.awaitMatch(
                "its page has no rate",
                () -> browser.text("#node-head"),
                text -> text.matches("(?is).*Operations per second\\s+–.*"));
        browser.go("overview");
    }

    /** Versions of Preact with CVE-2026-22028 take such an object for an element. */
    @Test
    @Order(3)
    void jsonIsNotRenderedAsAnElement() {
        assertEquals("<p></p>", browser.script("""
                const parent = document.createElement('div');
                preact.render(preact.h('p', null, JSON.parse('{"type":"b","props":{},"constructor":null,"__v":1}')), parent);
                return parent.innerHTML"""));
    }

    @Test
    @Order(4)
    void afterARestartTheNightIsStillThere() throws Exception {
        browser.awaitHolds(
                "the failover is on disk",
                () -> assertTrue(Files.readString(directory.resolve("console-failovers.json"))
                        .contains("\"done\"")));
        console.signal("TERM");
        assertEquals(0, console.awaitExit());
        assertEquals("", console.err());
        family.plan().sentinelNodes().subList(1, 3).forEach(family::stop);
        TestClient.text(
                family.plan().sentinelPort(),
                "SENTINEL",
                "SET",
                DemoPlan.MASTER_NAME,
                "down-after-milliseconds",
                "5000");
        console = startConsole("second");
        assertFalse(console.out().contains("Password"), console.out());

        logIn("admin", password);
        browser.awaitText("#failover-cause", "the master was unreachable");
        browser.click(".recent a[href='#activity']");
        browser.awaitText("#history [data-code=writes-refused]", "NOREPLICAS");
        browser.awaitText("#history [data-kind=failover]", "replaced");
        browser.click("[data-tab=events]");
        browser.awaitText("#events", "+switch-master");
        browser.screenshots("history");
        browser.go("charts");
        browser.awaitText(
                "[data-chart=memory]:not([data-marks='0']) .legend",
                ":" + family.plan().masterPort());
        browser.screenshots("marks");
        browser.go("audit");
        browser.awaitText("#audit", "CONFIG SET min-replicas-to-write 5");
        browser.awaitText("#audit", "remove user admin refused");
        browser.screenshots("audit");
    }

    @Test
    @Order(5)
    void aViewerFromTheCommandLineSeesTheMissingQuorumButNoShell() throws Exception {
        Program.of(PROGRAM, "--users=" + directory.resolve("users"), "--set-user=walt:viewer")
                .in(directory)
                .input("night watch\n")
                .output();
        browser.awaitHolds(
                "the console knows him",
                () -> assertEquals(
                        true,
                        browser.script(
                                "return fetch('api/users').then(r => r.text()).then(text => text.includes('walt'))")));
        browser.go("overview");
        browser.click("#user");
        browser.click("#logout button");
        logIn("walt", "night watch");
        browser.awaitText("#headline", "No failover is possible");
        assertEquals(List.of(), browser.all("nav a[href='#shell'], nav a[href='#audit']"));

        family.stop(family.master());
        browser.awaitText("#headline h2", "Writes are down and no failover can happen");
        browser.awaitText("#headline .cause", "1 of 3 sentinels can vote");
        Accessibility.check(browser);
    }
}
