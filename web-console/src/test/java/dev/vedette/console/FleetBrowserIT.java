package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.console.api.Role;
import dev.vedette.console.history.Recorder;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the page with fifty servers, many alerts and a day of history. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Needs(Need.BROWSER)
class FleetBrowserIT {

    private static final System.Logger LOG = System.getLogger("console");
    private static final SimulatedFleet FLEET = new SimulatedFleet();

    @TempDir
    static Path directory;

    private static Vertx vertx;
    private static Browser browser;
    private static String url;

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        ConsoleOptions options = new ConsoleOptions()
                .withPort(0)
                .withHistoryFile(directory.resolve("failovers.json").toString())
                .withAccess(new AccessOptions(null, new MockProvider().start(vertx), Role.VIEWER, false));
        recordYesterday(options);
        ConsoleVerticle console = new ConsoleVerticle(options, LOG);
        vertx.deployVerticle(console).await();
        vertx.setPeriodic(
                1,
                1000,
                fired -> FLEET.reports(System.currentTimeMillis())
                        .forEach(report -> vertx.eventBus().publish(NodeStatus.ADDRESS, report)));
        SimulatedSentinels.serve(vertx, () -> FLEET.reports(0));
        url = "http://127.0.0.1:" + console.port() + "/";
        browser = Browser.start(directory.resolve("profile"));
    }

    private static void recordYesterday(ConsoleOptions options) {
        long nowMillis = System.currentTimeMillis();
        DeploymentState state = new DeploymentState(3500, 0, host -> true);
        Recorder recorder = new Recorder(vertx, options, 0, LOG);
        Context loop = vertx.getOrCreateContext();
        for (long at = nowMillis - Duration.ofHours(23).toMillis(); at < nowMillis; at += 240_000) {
            for (NodeStatus report : FLEET.reports(at)) {
                state.reported(report, NodeView.Via.BUS, at);
            }
            DeploymentView view = state.view(at);
            Future.<Void>future(done ->
                            loop.runOnContext(now -> recorder.record(view).onComplete(done)))
                    .await();
        }
    }

    @AfterAll
    static void stop() {
        browser.close();
        vertx.close().await();
    }

    @BeforeEach
    void open() {
        browser.open(url);
        browser.awaitText("#headline h2", "Writes are refused");
    }

    @AfterEach
    void forget() {
        browser.script("localStorage.clear()");
        browser.noComplaints();
        assertEquals(List.of(), browser.all("main img, #headline img"), "markup stays text");
        browser.driver().manage().deleteAllCookies();
    }

    private static void awaitAllConditions() {
        browser.click("#headline summary");
        browser.awaitEqual(
                "the conditions",
                Set.of(
                        "writes-refused",
                        "save-failed",
                        "replica-behind",
                        "replica-unlinked",
                        "memory-short",
                        "writes-lost",
                        "versions-differ",
                        "sentinel-dissents",
                        "node-unheard"),
                () -> browser.all("#headline li").stream()
                        .map(item -> String.valueOf(item.getDomAttribute("data-code")))
                        .collect(Collectors.toSet()));
    }

    private static void press(CharSequence... keys) {
        browser.driver().switchTo().activeElement().sendKeys(keys);
    }

    @Test
    void theHeadlineNamesEachTroubleWithWhatToDo() {
        browser.awaitText("#headline p", "NOREPLICAS: it has 0 good replicas");
        browser.awaitText("#headline .advice", "Bring replicas back");
        awaitAllConditions();
        browser.awaitText("#headline [data-code=save-failed]", "2 nodes cannot save");
        browser.awaitText("#headline [data-code=replica-behind]", "(3.7 MiB) behind");
        browser.awaitText("#headline [data-code=writes-lost]", SimulatedFleet.MARKUP);
        browser.awaitText("#headline [data-code=memory-short] a[href$='/memory']", "Memory usage");
        browser.click("#headline summary");
        browser.awaitText("[data-family=geo]", "Sentinels disagree on the master");
        browser.awaitText("[data-family=cache]", "Healthy");
        browser.screenshots("fleet");

        browser.click("#language");
        browser.awaitText("#headline h2", "写入被拒绝");
        awaitAllConditions();
        browser.screenshots("chinese");
        for (String view : List.of("overview", "activity", "charts")) {
            browser.go(view);
            browser.awaitText("nav [aria-current][href='#" + view + "']", "");
            String page = browser.text("body");
            assertFalse(
                    Pattern.compile("[a-z]{2,} [a-z]{2,} [a-z]{2,}")
                            .matcher(page)
                            .find(),
                    "English is left in " + page);
        }
    }

    @Test
    void familiesAreSortedFilteredAndOpenedByKeyboard() {
        browser.awaitText("#families tbody tr", "queue");
        browser.awaitText("#topology-title", "queue");
        browser.type("#families [data-sort=memory]", Keys.ENTER);
        browser.awaitText("#families tbody tr", SimulatedFleet.MARKUP);
        press("/");
        press("feeds");
        browser.awaitEqual(
                "the families shown", 1, () -> browser.all("#families tbody tr").size());
        browser.type("#families tbody a", Keys.ENTER);
        browser.awaitText(".behind > .edge[data-to='" + FLEET.id("feeds", 2) + "']", "3.7 MiB");
        browser.awaitText("#nodes tbody tr", FLEET.id("feeds", 2));
        assertEquals(8, browser.all("#nodes tbody tr").size());
        browser.screenshots("family");
        press("?");
        browser.awaitText("#shortcuts", "Go to a page");
        press(Keys.ESCAPE);
        browser.awaitEqual("the dialogs", List.of(), () -> browser.all("dialog"));
        press("4");
        browser.awaitText("#history [data-code=writes-refused]", "ongoing");
    }

    @Test
    void aDayOfChartsNamesFiveServersAndSumsUpTheRest() {
        browser.click("a[href='#charts/day']");
        browser.awaitText("[data-chart=ops] .legend", "highest of 45 others");
        browser.awaitText("[data-chart=lag] .legend", FLEET.id("feeds", 2));
        assertEquals(
                true,
                browser.script("const {data} = Chart.getChart(document.querySelector('canvas')).data.datasets[0];"
                        + "return data.at(-1).x - data[0].x > 22 * 3600_000"));
        browser.screenshots("charts");
        browser.choose("#chart-family", "cache");
        browser.awaitText("[data-chart=ops] .legend", FLEET.id("cache", 4));
    }

    @Test
    void nothingIsCutOffOnASmallScreen() {
        for (int width : List.of(1024, 390)) {
            browser.resize(width);
            for (String view : List.of("charts", "activity", "events", "info", "node", "overview")) {
                browser.go(view);
                browser.awaitText("#view .panel", "");
                browser.assertFits();
            }
        }
        browser.awaitEqual(
                "what overflows",
                "[]",
                () -> String.valueOf(
                        browser.script("return [...document.querySelectorAll('.scroll, .drawing, .card, .guard')]"
                                + ".filter(e => e.scrollWidth > e.clientWidth).map(e => e.className)")));
    }

    @Test
    void singleSignOnMakesAViewerAnOperator() {
        browser.go("shell");
        browser.awaitText("#main", "This page needs the role operator.");
        browser.click("a[href='#login']");
        browser.click("#sso");
        browser.awaitText("#user", "sso:ann");
        browser.click("nav a[href='#shell']");
        browser.awaitText("label[for=shell-line]", "master");
        browser.resize(390);
        browser.assertFits();
        assertEquals(List.of(), browser.all("nav a[href='#users']"));
    }
}
