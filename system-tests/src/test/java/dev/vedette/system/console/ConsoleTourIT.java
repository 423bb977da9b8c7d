package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.Browser;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.access.Account;
import dev.vedette.console.access.UsersFile;
import dev.vedette.console.api.Role;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** Visits every view and action in each mode, before and after a failover. The screenshots are saved in {@code target/console-tour}. */
@CpuHeavy
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleTourIT {

    enum Mode {
        SENTINEL,
        QUORUM,
        CLUSTER
    }

    /** Collects the level and the code of every headline, and each alert's text, however briefly it is shown. */
    private static final String RECORD_HEADLINES = """
        window.headlines = new Set();
        new MutationObserver(() => document.querySelectorAll('#headline li').forEach(row => headlines.add(row.className).add(row.dataset.code).add(row.className === 'alert' && row.textContent)))
          .observe(document, {subtree: true, childList: true});""";

    private final Browser browser;

    ConsoleTourIT(@TempDir Path profile) {
        browser = Browser.start(profile);
        browser.driver().executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", RECORD_HEADLINES));
        browser.driver().executeCdpCommand("Browser.setDownloadBehavior", Map.of("behavior", "deny"));
    }

    @AfterAll
    void closeBrowser() {
        browser.close();
    }

    static List<Mode> modes() {
        return Round.choose(List.of(Mode.QUORUM), List.of(Mode.values()));
    }

    @ParameterizedTest
    @MethodSource("modes")
    void everyViewAndActionWorksBeforeAndAfterAFailover(Mode mode, @TempDir Path directory) {
        boolean sharded = mode == Mode.CLUSTER;
        try (WatchedDeployment watched = start(mode, directory);
                Tour tour = new Tour(browser, mode.name().toLowerCase(Locale.ROOT))) {
            VedetteDeployment redis = watched.redis();
            KeysTour keys = new KeysTour(tour, browser, redis);
            NodesTour nodes = new NodesTour(tour, browser, watched);
            tour.step("start", () -> {
                browser.open(watched.console().url());
                browser.resize(1280, 1000);
                browser.awaitText("#health", "Healthy");
                assertNoHeadline("alert");
            });
            redis.sentinels()
                    .forEach(sentinel -> TestClient.text(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "500"));
            keys.fill();
            nodes.visit(sharded);
            keys.visit(sharded);
            VedetteNode first = redis.master();
            tour.view("search", "search/" + first.address(), "#indexes", "no search indexes");
            crash(tour, redis, keys.prefixOf(first) + "kept");
            nodes.visit(sharded);
            keys.visit(sharded);
            failBack(tour, redis, first);
            if (mode != Mode.SENTINEL) {
                zones(tour, watched);
            }
            if (mode == Mode.QUORUM) {
                degradedQuorum(tour, redis);
                twoLosses(tour, redis);
                recovery(tour, redis);
            }
            // Requests fail while the master is down, and a renamed key is read once more under its old name.
            browser.noComplaints("api/keys/", "api/shell/status", "api/cluster/add-shard/plan");
        }
    }

    /** These pages do not depend on the deployment, so one visit covers all modes. */
    @Test
    void theLoginAndUsersPagesWork(@TempDir Path directory) throws IOException {
        Path users = directory.resolve("users");
        new UsersFile(users).put(Account.create("admin", Role.ADMINISTRATOR, "first password"));
        try (ConsoleClient console = ConsoleClient.withDefaultTiming(new ConsoleOptions()
                        .withHistoryFile(directory.resolve("failovers.json").toString())
                        .withAccess(new AccessOptions(users, null, null, false)));
                Tour tour = new Tour(browser, "access")) {
            tour.step("login", () -> {
                browser.open(console.url() + "#users");
                browser.type("#login [name=name]", "admin");
                browser.type("#login [name=password]", "first password");
            });
            tour.step("add-user", () -> {
                browser.click("#login button");
                browser.click("#add-user");
                browser.type("#edit-user [name=name]", "vera");
                browser.type("#edit-user [name=password]", "only looking");
                tour.press("#edit-user .primary");
                browser.awaitText("#users", "vera viewer");
            });
            tour.step("edit-user", () -> {
                tour.press("button:has(+ [data-remove=vera])");
                tour.fill("#edit-user [name=role]", "operator");
                tour.press("#edit-user .primary");
                browser.awaitText("#users", "vera operator");
            });
            tour.step("remove-user", () -> {
                tour.press("[data-remove=vera]");
                tour.press("#confirm-yes");
                browser.awaitEqual("the removed user", List.of(), () -> browser.all("[data-remove=vera]"));
            });
            tour.step("logout", () -> {
                tour.press("#user");
                browser.click("#logout button");
                browser.awaitText("#login", "Password");
            });
        }
    }

    private static WatchedDeployment start(Mode mode, Path directory) {
        return switch (mode) {
            case SENTINEL -> WatchedDeployment.group(new VedetteOptions().setReplicas(2), directory);
            case QUORUM -> WatchedDeployment.group(directory);
            case CLUSTER ->
                WatchedDeployment.cluster(new VedetteOptions().setShards(3).setReplicas(1), directory);
        };
    }

    private void crash(Tour tour, VedetteDeployment redis, String key) {
        VedetteNode old = redis.master();
        redis.awaitStable();
        tour.step("open-key-follows", () -> {
            browser.go("keys/" + old.address() + "?key=" + key + "&from=" + old.address());
            browser.awaitText("#elements", "kept value");
            old.kill();
            VedetteNode promoted = redis.awaitFailover();
            browser.awaitMatch(
                    "the key is read elsewhere",
                    () -> browser.text("#value"),
                    text -> text.contains("kept value") && !text.contains(old.address()));
            browser.awaitHolds("edits go to the new master", () -> {
                browser.script("document.getElementById('edit-cancel')?.click()");
                tour.press("[data-edit=replace]");
                assertTrue(browser.text("#edit").contains(promoted.address()));
            });
            tour.press("#edit-save");
            browser.awaitText("#value", "Sent:");
        });
        tour.step("crash", () -> {
            browser.go("overview");
            browser.awaitText(
                    "#failover .story", old.address() + " → " + redis.master().address());
            browser.awaitText("#failover-cause", "unreachable");
            assertNoHeadline("no-master", "master-replaced", "slots-unassigned", "outage");
        });
        old.restart();
        redis.awaitStable();
        tour.view("history", "activity", "#history [data-kind=failover]", "replaced " + old.address());
    }

    private void failBack(Tour tour, VedetteDeployment redis, VedetteNode first) {
        tour.step("planned-failover", () -> {
            browser.go("node/" + first.address() + "/operate");
            tour.operate("[data-operation=failover][data-node='" + first.address() + "']");
            browser.go("overview");
            browser.awaitText("#failover .new", first.address());
            browser.awaitMatch(
                    "the cause", () -> browser.text("#failover-cause"), cause -> cause.matches(".*(manual|planned).*"));
            redis.awaitStable();
            browser.awaitText("#health", "Healthy");
            assertNoHeadline("no-master", "slots-unassigned", "outage");
        });
    }

    /** Puts the first master and one of its replicas into one zone. */
    private void zones(Tour tour, WatchedDeployment watched) {
        VedetteDeployment redis = watched.redis();
        tour.step("zones", () -> {
            List<VedetteNode> together =
                    List.of(redis.master(), watched.replicasOf(redis.master()).getFirst());
            redis.servers()
                    .forEach(server -> configure(
                            server, "availability-zone", together.contains(server) ? "east" : "z" + server.port()));
            browser.awaitText("#nodes", "east");
            browser.awaitText("#headline [data-code=zone-risk]", "zone east");
        });
        redis.servers().forEach(server -> configure(server, "availability-zone", ""));
    }

    private void degradedQuorum(Tour tour, VedetteDeployment redis) {
        VedetteNode distant = redis.replicas().getLast();
        tour.step("never-counts", () -> {
            configure(distant, "write-quorum-member", "no");
            browser.awaitText("#headline [data-code=quorum-degraded]", "there is no spare");
            browser.awaitText("#not-counting", distant.address() + " never counts");
        });
        configure(distant, "write-quorum-member", "yes");
        tour.step("degraded", () -> {
            configure(redis.master(), "write-quorum", "5");
            browser.awaitText("#quorum", "Degraded");
            browser.awaitText("#headline [data-code=quorum-degraded]", "is not in force");
        });
        configure(redis.master(), "write-quorum", "majority");
        redis.awaitStable();
    }

    private void twoLosses(Tour tour, VedetteDeployment redis) {
        VedetteNode master = redis.master();
        VedetteNode replica = redis.replicas().getFirst();
        tour.step("no-spare", () -> {
            replica.shutdown();
            browser.awaitText("#quorum .panelhead", "The next loss stops writes");
            browser.awaitText("#headline [data-code=no-spare]", "Start " + replica.address());
        });
        tour.step("outage", () -> {
            master.shutdown();
            browser.awaitText("#failover-ongoing", "Writes are unavailable now");
            browser.awaitText("#history [data-kind=raised] .alert", "");
            assertFalse(browser.text("#failover").contains("unavailable for"));
        });
        replica.restart();
        master.restart();
        redis.awaitStable();
    }

    /** All servers crash, and keep only their snapshots. */
    private void recovery(Tour tour, VedetteDeployment redis) {
        redis.servers().forEach(VedetteNode::kill);
        redis.servers().forEach(VedetteNode::restart);
        tour.step(
                "recovery-preview",
                () -> browser.awaitHolds("a recovery is possible", () -> {
                    browser.script("document.getElementById('plan-close')?.click()");
                    tour.press("#quorum [data-operation=recover]");
                    assertTrue(browser.awaitText("#plan-status", ".").contains("preview"), () -> browser.text("#plan"));
                    assertEquals(3, browser.all("#candidates tbody tr").size());
                }));
        tour.step("recovery-in-shell", () -> {
            tour.shell(redis.sentinels().getLast(), "SENTINEL QUORUM RECOVER-SHARD " + redis.masterName());
            browser.awaitText("#shell-ask #candidates", "selected");
        });
        tour.step("recovered", () -> {
            String chosen = browser.text("#candidates tbody td").split(" ", 2)[0];
            browser.go("overview");
            tour.operate("#quorum [data-operation=recover]");
            browser.awaitText("#quorum", "Committing");
            browser.awaitEqual("the master", chosen, () -> redis.master().address());
        });
    }

    private static void configure(VedetteNode server, String name, String value) {
        try (Jedis client = WatchedDeployment.connect(server)) {
            client.configSet(name, value);
        }
    }

    private void assertNoHeadline(String... levelsOrCodes) {
        List<?> shown = assertInstanceOf(List.class, browser.script("return [...headlines]"));
        assertTrue(Collections.disjoint(shown, List.of(levelsOrCodes)), shown::toString);
    }
}
