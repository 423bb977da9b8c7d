package dev.vedette.console;

import static dev.vedette.console.SimulatedCluster.real;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Tests the page's live updates in a real browser, without reloading it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Needs(Need.BROWSER)
class BrowserIT {

    @TempDir
    static Path profile = Path.of("");

    private static Browser browser;

    private final Vertx vertx = Vertx.vertx();
    private final SimulatedCluster cluster = new SimulatedCluster();
    private volatile String extraInfo = "";
    private String deployment = "";

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void startBrowser() {
        browser = Browser.start(profile);
    }

    @AfterAll
    static void closeBrowser() {
        browser.close();
    }

    @BeforeEach
    void open() {

        vertx.setPeriodic(1, 500, fired -> {
            cluster.second();
            report();
        });
        SimulatedSentinels.serve(vertx, () -> cluster.reports(0));
        startConsole();
        browser.awaitText("#counts", "3 replicas, 3 sentinels");
        browser.awaitText("#health", "Healthy");
        browser.script("window.neverReloaded = true");
    }

    private void startConsole() {
        ConsoleVerticle console = new ConsoleVerticle(
                new ConsoleOptions()
                        .withPort(0)
                        .withHistoryFile(directory.resolve("failovers.json").toString()),
                System.getLogger("console"));
        deployment = vertx.deployVerticle(console).await();
        browser.open("http://127.0.0.1:" + console.port() + "/");
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private WebElement find(String css) {
        return browser.find(css);
    }

    private String text(String css) {
        return browser.text(css);
    }

    private void report() {
        cluster.reports(System.currentTimeMillis())
                .forEach(r -> vertx.eventBus()
                        .publish(
                                NodeStatus.ADDRESS,
                                new NodeStatus(r.node(), r.kind(), r.timeMillis(), r.info() + extraInfo)));
    }

    private void play(SimulatedCluster.Step step) {
        vertx.runOnContext(now -> {
            step.change().run();
            report();
            step.events().forEach(e -> vertx.eventBus().publish(SentinelEvent.ADDRESS, e));
        });
    }

    private String role(String node) {
        return String.valueOf(find(".card[data-node='" + node + "']").getDomAttribute("data-role"));
    }

    @Test
    void aSlowReplicaIsMarked() {
        String master = real("127.0.0.1:6379");
        String slow = real("127.0.0.1:6380");
        extraInfo = "quorum_status:ok\r\nquorum_in_sync:" + master + "\r\nquorum_slow_replicas:" + slow
                + "\r\nquorum_advice:Check its CPU.\r\n";
        browser.awaitText("#headline [data-code=quorum-degraded]", "Check its CPU.");
        browser.awaitText("#not-counting", slow + " slow");
        browser.awaitText(".card[data-node='" + slow + "'] .badge", "slow");
    }

    @Test
    void aFailoverIsShownAsItHappens() {
        assertEquals("master", role(real("127.0.0.1:6379")));
        assertEquals("replica", role(real("127.0.0.1:6380")));
        assertEquals("replica", role(real("127.0.0.1:6382")));
        assertTrue(
                text(real(".card[data-node='127.0.0.1:6381'] + ul .edge[data-to='127.0.0.1:6382']"))
                        .startsWith("lag"),
                "a chain");
        assertEquals(3, browser.all(".guard[data-opinion=ok]").size());

        List<SimulatedCluster.Step> steps = cluster.failover();
        play(steps.get(0));
        browser.awaitMatch(
                "the lost master is shown as such",
                () -> text(real(".card[data-node='127.0.0.1:6379']")),
                card -> card.contains("Unreachable for"));
        play(steps.get(1));
        browser.awaitHolds("a sentinel's suspicion is shown", () -> {
            assertEquals("Master unreachable", text("#headline h2"));
            assertEquals(
                    "sdown", find(real(".guard[data-node='127.0.0.1:26380']")).getDomAttribute("data-opinion"));
        });
        play(steps.get(2));
        play(steps.get(3));
        browser.awaitEqual("the headline", "Electing a leader", () -> text("#headline h2"));
        steps.subList(4, 7).forEach(this::play);
        browser.awaitHolds("the promotion is shown", () -> {
            assertEquals("Promoting a replica", text("#headline h2"));
            assertTrue(text("#headline p").contains(real("127.0.0.1:6380")));
        });
        browser.screenshots("failover");
        steps.subList(7, steps.size()).forEach(this::play);
        browser.awaitHolds("news stand behind trouble", () -> {
            assertEquals("Node unreachable", text("#headline h2"));
            assertTrue(text("#headline [data-code=failover] p").startsWith(real("127.0.0.1:6380 replaced")));
        });
        vertx.runOnContext(now -> cluster.revive(6379, 6380));
        browser.awaitHolds("the end of the failover is shown", () -> {
            assertEquals("Failover complete", text("#headline h2"));
            assertEquals("complete", text("#failover-phase"));
            assertEquals("master", role(real("127.0.0.1:6380")));
            assertEquals(6, browser.all("#failover li[data-reached=true]").size());
            assertTrue(
                    text(real("#nodes tr[data-node='127.0.0.1:6381']")).contains(real("127.0.0.1:6380")),
                    "follows the new one");
            assertTrue(browser.all(".timeline li[data-type='+switch-master']").size() == 3);
        });
        assertEquals(true, browser.script("return window.neverReloaded"));
        browser.noComplaints();
    }

    @Test
    void aRestartKeepsAnAlertAndMarksItsGap() {
        List<SimulatedCluster.Step> failover = cluster.failover();
        failover.forEach(this::play);
        browser.awaitText("#failover .new", real("127.0.0.1:6380"));
        browser.awaitText("#history [data-code=node-silent]", "ongoing");

        vertx.undeploy(deployment).await();
        play(new SimulatedCluster.Step(0, () -> cluster.promote(6381), List.of()));
        startConsole();

        browser.awaitText("#failover-master", "The master is now " + real("127.0.0.1:6381"));
        browser.awaitText("#failover-gap", "The console was not running from");
        browser.awaitText("#headline [data-code=node-silent]", real("127.0.0.1:6379"));
        assertEquals(List.of(), browser.all("#headline [data-code=failover]"));
        browser.go("activity");
        browser.awaitText("#history [data-code=node-silent]", "ongoing");
    }

    @Test
    void anAttemptThatIsGivenUpWhileTheMasterAnswersIsNoTrouble() {
        String master = "master mymaster 127.0.0.1 6379";
        play(new SimulatedCluster.Step(
                0,
                () -> {},
                List.of(
                        cluster.event(26379, "#", "+try-failover", master),
                        cluster.event(26379, "#", "-failover-abort-no-good-slave", master + " #<img src=x>"))));
        browser.go("events");
        browser.awaitText("#events", "No replica can be promoted: <img src=x>");
        browser.awaitText("#health", "Healthy");
        browser.noComplaints();
    }

    @Test
    void infoIsLiveSearchableAndHarmless() {
        String hostile = "127.0.0.1:" + Ports.reserve();
        vertx.eventBus()
                .publish(NodeStatus.ADDRESS, new NodeStatus(hostile, NodeStatus.SERVER, 0, Simulation.HOSTILE_INFO));
        browser.go("info/" + hostile);
        browser.awaitHolds(
                "markup is shown as text",
                () -> assertEquals(
                        "<img src=x onerror=\"window.owned=1\">",
                        text("tr[data-field=hostile] td"),
                        String.valueOf(find("section.info").getDomProperty("outerHTML"))));
        assertEquals(true, browser.script("return window.owned === undefined"));

        browser.script(real("location.hash = 'info/' + encodeURIComponent('127.0.0.1:6379')"));
        browser.awaitEqual(
                "the search is there", true, () -> find("#info-search").isDisplayed());
        find("#info-search").sendKeys("repl_offset");
        browser.awaitEqual(
                "the number of fields found",
                1,
                () -> browser.all(".fields tbody tr").size());
        String before = text("tr[data-field=master_repl_offset] td");
        browser.awaitMatch(
                "the offset goes on", () -> text("tr[data-field=master_repl_offset] td"), now -> !now.equals(before));
        browser.awaitMatch(
                "the change is marked",
                () -> browser.all("tr[data-field=master_repl_offset] td.changed"),
                marked -> !marked.isEmpty());
        browser.noComplaints();
    }

    @Test
    void aCommandIsTypedAndAnswered() {
        vertx.eventBus()
                .<NodeCommand>consumer(
                        new NodeAddresses(real("127.0.0.1:6379")).command(),
                        message -> message.reply(Buffer.buffer("$" + 5 + "\r\nhello\r\n")));
        find("nav a[href='#shell']").click();
        browser.awaitEqual(
                "the prompt is there", true, () -> find("#shell-line").isDisplayed());
        find("#shell-line").sendKeys("GET greeting", Keys.ENTER);
        browser.awaitEqual("the output", "\"hello\"", () -> text("#shell-output pre"));
        browser.awaitText("#shell-bus", "each command runs on its own");
        find("#shell-line").sendKeys(Keys.ARROW_UP);
        browser.awaitEqual(
                "the line",
                "GET greeting",
                () -> String.valueOf(find("#shell-line").getDomProperty("value")));
        browser.noComplaints();
    }

    /** The master is replaced while a command for it is typed, and the new one must not get it. */
    @Test
    void theShellStaysWhereItIsAndAsksBeforeHarm() {
        List<NodeCommand> taken = new CopyOnWriteArrayList<>();
        for (int port : List.of(6379, 6380)) {
            vertx.eventBus().<NodeCommand>consumer(new NodeAddresses(real("127.0.0.1:" + port)).command(), message -> {
                if (!message.body().arguments().getFirst().equals("COMMAND")) {
                    taken.add(message.body());
                }
                message.reply(Buffer.buffer("+" + port + "\r\n"));
            });
        }
        find("nav a[href='#shell']").click();
        browser.awaitEqual("the prompt", real("master 127.0.0.1:6379[0]>"), () -> text("label[for=shell-line]"));
        find("#shell-line").sendKeys("FLUSHALL");
        vertx.runOnContext(now -> {
            cluster.follow(6380, 0);
            cluster.follow(6379, 6380);
        });
        browser.awaitEqual("the prompt", real("replica 127.0.0.1:6379[0]>"), () -> text("label[for=shell-line]"));
        assertTrue(text("#shell-role").startsWith(real("127.0.0.1:6379 changed from master to replica")));
        find("#shell-line").sendKeys(Keys.ENTER);
        browser.awaitEqual(
                "the question",
                real("127.0.0.1:6379 (replica): Delete every key of every database?"),
                () -> text("#shell-question"));
        browser.driver().switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.awaitEqual(
                "the line", "FLUSHALL", () -> String.valueOf(find("#shell-line").getDomProperty("value")));
        assertEquals(List.of(), taken, "Enter alone does no harm");
        find("#shell-line").sendKeys(Keys.ENTER);
        browser.awaitEqual(
                "the question is there", true, () -> find("#shell-yes").isDisplayed());
        find("#shell-yes").click();
        browser.awaitEqual("the answer", "6379", () -> text("#shell-output pre"));
        assertEquals(1, taken.size());
        browser.noComplaints();
    }

    @Test
    void aHiddenPageKeepsItsTitleTrue() throws Exception {
        browser.script("Object.defineProperty(document, 'hidden', {value: true});"
                + "document.dispatchEvent(new Event('visibilitychange'))");
        play(cluster.failover().get(0));
        browser.awaitMatch("the title tells of it", browser.driver()::getTitle, title -> title.startsWith("🔴 "));
        vertx.close().toCompletionStage().toCompletableFuture().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        browser.awaitMatch(
                "the title tells of the end", browser.driver()::getTitle, title -> title.startsWith("⚫ Not connected"));
    }

    @Test
    void anAddressOfTheShellOrInfoShowsThatNodeOrNone() {
        for (String odd : List.of("info/10.9.9.9%3A1", "info/%zz", "shell/10.9.9.9%3A1", "shell/%", "nonsense/%/x")) {
            browser.script("location.hash = arguments[0]", odd);
            browser.awaitMatch("there is a page for " + odd, () -> text("#main"), shown -> !shown.isBlank());
        }
        browser.awaitText("#main", "There is no such page.");
        browser.go("overview/other");
        browser.awaitText("#main", "Unknown replication group other.");
        assertEquals(List.of(), browser.all(".topology"));
        browser.script("location.hash = 'info/10.9.9.9%3A1'");
        browser.awaitEqual("the page", "Unknown node 10.9.9.9:1.", () -> text("#info-none"));
        browser.script(real("location.hash = 'info/127.0.0.1%3A6381'"));
        browser.awaitEqual("the port", real("6381"), () -> text("tr[data-field=tcp_port] td"));
        browser.noComplaints();
    }

    @Test
    void thePageSaysThatTheConsoleIsGone() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);

        browser.awaitMatch("the page says so", () -> text("#health"), text -> text.startsWith("Not connected"));
        browser.awaitEqual("the headline", "Not connected to the console", () -> text("#headline h2"));
        browser.awaitEqual(
                "the title",
                "⚫ Not connected to the console · Vedette",
                () -> browser.driver().getTitle());
    }
}
