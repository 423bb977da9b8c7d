package dev.vedette.system.console;

import dev.vedette.console.Browser;
import dev.vedette.demo.DemoPlan;
import dev.vedette.demo.InProcessRunner;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.OutputType;

/** Regenerates the console's screenshots in docs/images from a live deployment. Run it with {@code make screenshots}. */
class ManualScreenshots {
    private static final int DESKTOP = 1400;
    private static final int PHONE = 390;

    /** Long enough to fill the charts, which show at least a minute. */
    private static final long LOAD_MILLIS = 62_000;

    @Test
    void take(@TempDir Path directory) throws Exception {
        DemoPlan free = DemoPlan.onFreePorts(directory.resolve("deployment"), 2, 3);
        DemoPlan plan =
                new DemoPlan(free.directory(), free.masterPort(), 2, free.sentinelPort(), 3, Ports.reserve(), 4000);
        String master = "127.0.0.1:" + plan.masterPort();
        try (InProcessRunner family = InProcessRunner.start(plan);
                Browser browser = Browser.start(directory.resolve("profile"))) {
            fill(plan.masterPort());
            browser.open("http://127.0.0.1:" + plan.consolePort() + "/");
            Thread load = Thread.startVirtualThread(() -> runLoad(plan.masterPort()));
            long until = System.currentTimeMillis() + LOAD_MILLIS;
            Eventually.match("the charts are filled", System::currentTimeMillis, now -> now > until);
            browser.awaitText("#health", "Healthy");
            save(browser, "overview", DESKTOP, 900, false);

            browser.go("charts");
            browser.awaitText("[data-chart=hits] .legend", "%");
            save(browser, "charts", DESKTOP, 720, false);

            browser.go("keys/" + master + "?prefix=user:&key=user:1001");
            browser.click("[data-choice=json]");
            browser.awaitText("#elements", "theme");
            save(browser, "keys", DESKTOP, 780, true);

            browser.go("overview");
            family.stop(family.master());
            load.join();
            browser.awaitText("#failover-phase", "complete");
            browser.awaitText("#headline", "Node unreachable");
            Thread.startVirtualThread(() -> runLoad(family.master().port()));
            browser.awaitMatch(
                    "the load has resumed", () -> browser.text("[data-tile=ops] b"), ops -> ops.contains(","));
            save(browser, "failover", DESKTOP, 960, false);

            plan.sentinelNodes().subList(1, 3).forEach(family::stop);
            family.stop(family.master());
            browser.awaitText("#headline", "no failover can happen");
            save(browser, "phone", PHONE, 780, true);
        }
    }

    @Test
    void takeCluster(@TempDir Path directory) throws IOException {
        try (WatchedDeployment cluster =
                        WatchedDeployment.cluster(WatchedDeployment.quorum().setShards(10), directory);
                Browser browser = Browser.start(directory.resolve("profile"))) {
            cluster.fill(20_000);
            browser.open(cluster.console().url());
            browser.awaitText("#health", "Healthy");
            browser.awaitText(".voters", "Raft leader");
            browser.screenshots("thirty-nodes");
            save(browser, "cluster", DESKTOP, 960, false);
        }
    }

    @Test
    void takeBlockedGroup(@TempDir Path directory) throws IOException {
        try (WatchedDeployment group = WatchedDeployment.group(directory);
                Browser browser = Browser.start(directory.resolve("profile"))) {
            browser.open(group.console().url());
            browser.awaitText("#health", "Healthy");
            group.redis().replicas().forEach(VedetteNode::kill);
            browser.awaitText("#quorum-blocked", "cannot commit");
            browser.awaitText("#headline", "unreachable");
            save(browser, "blocked", DESKTOP, 1120, false);
        }
    }

    private static void fill(int port) {
        TestClient.text(port, "EVAL", """
                for i = 1, 9000 do redis.call('SET', 'session:' .. i, 'token', 'EX', 86400) end
                for i = 1001, 1004 do
                  redis.call('HSET', 'user:' .. i, 'name', '"Ada"', 'settings', '{"theme":"dark","languages":["en","zh"]}', 'reset-code', '482913')
                  redis.call('HEXPIRE', 'user:' .. i, 900, 'FIELDS', 1, 'reset-code')
                end
                redis.call('SADD', 'user:online', 1001, 1003)
                redis.call('ZADD', 'user:scores', 42, 1001)
                redis.call('RPUSH', 'user:signups', 1004)
                redis.call('SET', 'user:next-id', 1005)
                return redis.call('XADD', 'user:events', '*', 'login', 1001)""", "0");
    }

    /** Sends a varying mix of reads and writes until the server stops. */
    private static void runLoad(int port) {
        Random random = new Random(1);
        try (TestClient client = new TestClient(port)) {
            for (int round = 0; ; round++) {
                client.pipeline(IntStream.range(0, 220 + (int) (70 * Math.sin(round / 45.0)))
                        .mapToObj(i -> i % 5 == 0
                                ? "SET session:" + random.nextInt(9000) + " token EX 86400"
                                : "GET session:" + random.nextInt(9600))
                        .map(line -> Stream.of(line.split(" "))
                                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                                .toArray(byte[][]::new))
                        .toList());
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        } catch (IOException stopped) {
            // The load ends with its server.
        }
    }

    private static void save(Browser browser, String name, int width, int height, boolean dark) throws IOException {
        browser.resize(width, height);
        browser.dark(dark);
        browser.driver()
                .executeAsyncScript(
                        "document.activeElement.blur(); scrollTo(0, 0); setTimeout(arguments[0], 1200)"); // The page
        // redraws
        // once a
        // second.
        Files.write(
                Checkout.file("docs/images/console-" + name + ".png"),
                browser.driver().getScreenshotAs(OutputType.BYTES));
    }
}
