package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.Browser;
import dev.vedette.console.api.Role;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.LongRound;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.args.ClientPauseMode;

/** The console in a browser, against a quorum group and clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ModesBrowserIT {

    private static final int KEYS = 60;

    private final Browser browser;

    @TempDir
    Path directory;

    ModesBrowserIT(@TempDir Path profile) {
        browser = Browser.start(profile);
    }

    @AfterAll
    void closeBrowser() {
        browser.close();
    }

    @Test
    @LongRound("ConsoleTourIT")
    void aQuorumGroupIsHealthyBlockedAndFailsOver() {
        try (WatchedDeployment group = WatchedDeployment.group(directory)) {
            browser.open(group.console().url());
            awaitHealthy();
            browser.awaitText("#quorum-voters", "3 of 3");
            look("group-healthy");
            block(group, "group");
            failOver(group.redis(), "group");
            browser.awaitText("#headline", "The next loss stops writes");
            browser.noComplaints();
        }
    }

    @Test
    void aClusterIsHealthyBlockedAndFailsOver() throws Exception {
        try (WatchedDeployment cluster =
                WatchedDeployment.cluster(WatchedDeployment.quorum().setShards(3), directory)) {
            browser.open(cluster.console().url());
            awaitHealthy();
            browser.awaitText(".voters", "Raft leader");
            List<String> servers =
                    cluster.redis().servers().stream().map(VedetteNode::address).toList();
            assertTrue(servers.contains(browser.text(".voters a")), "voters are named by their client ports");
            showsEverySlotRange(cluster);
            refusesAnExistingMasterAsANewShard(cluster);
            look("cluster-healthy");
            Accessibility.check(browser);
            String replica = cluster.redis().replicas().getFirst().address();
            browser.awaitMatch(
                    "a planned failover needs no sentinels",
                    () -> cluster.console().expect(200, "operations/rehearse", replica, "operation", "failover"),
                    plan -> !plan.getBoolean("stopped"));
            browser.awaitMatch(
                    "a recovery lists the shard's copies",
                    () -> cluster.console().expect(200, "operations/rehearse", replica, "operation", "recover"),
                    plan -> plan.getBoolean("stopped")
                            && plan.getJsonArray("candidates").size() == 3);
            block(cluster, "cluster");
            browser.awaitText("#shards", failOver(cluster.redis(), "cluster").address());
            browser.awaitText("#failover-cause", "unreachable");
            removesAShardWhoseReplicaIsDown(cluster);
            browser.noComplaints();
        }
    }

    private void showsEverySlotRange(WatchedDeployment cluster) {
        VedetteNode owner = cluster.redis().masterOf(""); // Slot 0.
        VedetteNode other = cluster.redis().masters().stream()
                .filter(node -> !node.equals(owner))
                .findFirst()
                .orElseThrow();
        try (Jedis source = WatchedDeployment.connect(owner);
                Jedis target = WatchedDeployment.connect(other)) {
            String arguments = "MIGRATESLOTS SLOTSRANGE 1 1 3 3 5 5 NODE " + target.clusterMyId();
            source.sendCommand(Protocol.Command.CLUSTER, arguments.split(" "));
        }
        browser.awaitText("#shards", "0, 2, 4, 6–");
        awaitHealthy();
    }

    private static void refusesAnExistingMasterAsANewShard(WatchedDeployment cluster) throws Exception {
        String master = cluster.redis().master().address();
        for (String step : List.of("plan", "run")) {
            assertTrue(cluster.console()
                    .expect(409, "cluster/add-shard/" + step, master, "addresses", master)
                    .getString("error")
                    .contains("already a master"));
        }
    }

    /** The shard has just lost a server, which keeps its old map. Afterwards the page's advice is followed. */
    private void removesAShardWhoseReplicaIsDown(WatchedDeployment cluster) throws Exception {
        VedetteNode leaving = cluster.redis().master();
        VedetteNode absent = cluster.redis().servers().stream()
                .filter(node -> !node.isRunning())
                .findFirst()
                .orElseThrow();
        List<VedetteNode> replicas = cluster.replicasOf(leaving);
        browser.awaitText("#shards", "The next loss stops writes");
        browser.click("[data-operation=remove-shard]");
        browser.choose("#shard-choice", leaving.address());
        browser.click("#plan-show");
        confirm("remove-shard");
        absent.restart();
        browser.awaitText("#headline", "Spare nodes");
        awaitHealthy();
        Stream.concat(Stream.of(leaving, absent), replicas.stream()).forEach(VedetteNode::kill);
        browser.awaitEqual(
                "the servers", 6, () -> browser.all("#nodes tbody tr").size());
        awaitHealthy();
    }

    /** The console still reaches every node, so only their reports can reveal the fault. */
    private void block(WatchedDeployment watched, String mode) {
        VedetteNode master = watched.redis().master();
        watched.replicasOf(master).forEach(VedetteNode::partition);
        browser.awaitText("#headline", "Writes are blocked");
        watchForGreen();
        look(mode + "-blocked");
        assertEquals(false, browser.script("return window.wasGreen"));
        watched.redis().heal();
        watched.redis().awaitStable();
        awaitHealthy();
    }

    private VedetteNode failOver(VedetteDeployment redis, String mode) {
        redis.master().kill();
        browser.awaitMatch("the health", () -> browser.text("#health"), shown -> shown.contains("problem"));
        watchForGreen();
        look(mode + "-failing-over");
        VedetteNode promoted = redis.awaitFailover();
        assertEquals(false, browser.script("return window.wasGreen"));
        return promoted;
    }

    private void watchForGreen() {
        browser.script("""
                const health = document.getElementById('health');
                window.wasGreen = health.dataset.level === 'ok';
                new MutationObserver(() => window.wasGreen ||= health.dataset.level === 'ok').observe(health, {attributes: true});""");
    }

    @Test
    @LongRound("aClusterIsHealthyBlockedAndFailsOver, ClusterToolIT")
    void anOperatorRunsACluster() throws Exception {
        try (WatchedDeployment cluster =
                WatchedDeployment.cluster(new VedetteOptions().setShards(3).setReplicas(1), directory)) {
            cluster.fill(KEYS);
            browser.open(cluster.console().url());
            awaitHealthy();
            refusesBadRequests(cluster);
            removesAndAddsAShard(cluster);
            followsRedirections(cluster);
            browser.go("overview");
            browser.click("[data-operation=rebalance]");
            confirm("rebalance");
            backsUp();
            searchesAllShards(cluster);
            browser.noComplaints();
            enforcesRoles(cluster);
        }
    }

    private void refusesBadRequests(WatchedDeployment cluster) throws Exception {
        ConsoleClient console = cluster.console();
        String node = cluster.redis().master().address();
        for (String addresses : List.of("", "--help", "@file", node + " " + node)) {
            console.expect(400, "cluster/add-shard/plan", node, "addresses", addresses);
        }
        console.expect(
                409,
                "cluster/add-shard/plan",
                node,
                "addresses",
                cluster.redis().replicas().getFirst().address());
        assertTrue(console.expect(200, "cluster/remove-shard/run", node, "shard", node, "agreed", "another plan")
                .getBoolean("changed"));
        assertEquals(new JsonObject(), console.expect(200, "cluster/job", node));
    }

    /** Removes the Raft leader's shard, so that the voters change too. */
    private void removesAndAddsAShard(WatchedDeployment cluster) throws Exception {
        List<VedetteNode> masters = new ArrayList<>(cluster.redis().masters());
        String leader = browser.awaitText(".voters li:has(.info) a", ":");
        masters.sort(
                Comparator.comparing(master -> Stream.concat(Stream.of(master), cluster.replicasOf(master).stream())
                        .noneMatch(node -> node.address().equals(leader))));
        VedetteNode leaving = masters.getFirst();
        String shard = Stream.concat(Stream.of(leaving), cluster.replicasOf(leaving).stream())
                .map(VedetteNode::address)
                .collect(Collectors.joining(" "));
        browser.click("[data-operation=remove-shard]");
        browser.choose("#shard-choice", leaving.address());
        browser.click("#plan-show");
        browser.awaitText(
                "#transfers", leaving.address() + " " + masters.getLast().address());
        look("cluster-plan");
        try (Jedis target = WatchedDeployment.connect(masters.getLast())) {
            target.clientPause(120_000, ClientPauseMode.WRITE); // Holds the migration open.
            browser.awaitText(
                    "#headline [data-code=writes-paused]", masters.getLast().address());
            browser.click("#plan-run");
            browser.awaitText("#migrations", masters.getLast().address());
            assertEquals(1, browser.all(".job progress").size());
            cluster.console().expect(409, "cluster/backup/run", leaving.address());
            look("cluster-migrating");
            target.clientUnpause();
        }
        awaitDone("remove-shard");
        assertEquals(
                100,
                cluster.console()
                        .expect(200, "cluster/job", masters.getLast().address())
                        .getJsonObject("job")
                        .getInteger("percent"));
        browser.awaitText("#headline", "Spare nodes");
        awaitHealthy();
        browser.awaitText(".cluster", "2 shards");

        browser.click("[data-operation=add-shard]");
        browser.type("#shard-addresses", shard, Keys.ENTER);
        confirm("add-shard");
        browser.awaitText(".cluster", "3 shards");
        browser.awaitText(".cluster", "Serving");
    }

    /** Leaves the cluster unbalanced by three slots. */
    private void followsRedirections(WatchedDeployment cluster) {
        VedetteNode owner = cluster.redis().masterOf("item:7");
        VedetteNode other = cluster.redis().masters().stream()
                .filter(node -> !node.equals(owner))
                .findFirst()
                .orElseThrow();
        browser.go("shell/" + other.address());
        shell("MULTI", "OK");
        shell("GET item:7", "MOVED");
        shell("DISCARD", "OK");
        shell("GET item:7", "value 7");
        browser.awaitText("#shell-prompt", owner.address());
        try (Jedis source = WatchedDeployment.connect(owner);
                Jedis target = WatchedDeployment.connect(other)) {
            Stream.iterate(0, i -> i + 1)
                    .map(i -> "new" + i)
                    .filter(key -> cluster.redis().masterOf(key).equals(owner))
                    .limit(3)
                    .forEach(key -> {
                        int slot = (int) source.clusterKeySlot(key);
                        target.clusterSetSlotImporting(slot, source.clusterMyId());
                        source.clusterSetSlotMigrating(slot, target.clusterMyId());
                        shell("GET " + key, other.address() + " for slot " + slot + "\n(nil)");
                        target.clusterSetSlotNode(slot, target.clusterMyId());
                        source.clusterSetSlotNode(slot, target.clusterMyId());
                        browser.awaitEqual(
                                "the owner", other, () -> cluster.redis().masterOf(key));
                    });
        }
        browser.awaitText("#shell-prompt", owner.address());
    }

    private void shell(String line, String reply) {
        browser.type("#shell-line", line, Keys.ENTER);
        browser.awaitText("#shell-output .entry:last-child", reply);
    }

    private void backsUp() throws IOException {
        browser.click("[data-operation=backup]");
        confirm("backup");
        try (Stream<Path> files = Files.walk(directory.resolve("console-backups"))) {
            assertEquals(
                    3, files.filter(file -> file.toString().endsWith(".rdb")).count());
        }
    }

    private void searchesAllShards(WatchedDeployment cluster) {
        String page = "keys/" + cluster.redis().master().address() + "?prefix=item:";
        browser.go(page);
        browser.awaitText("[data-scan=complete]", KEYS + " keys");
        for (int i = 0; i < 4; i++) {
            browser.go(page + "&key=item:" + i);
            browser.awaitText("#elements", "value " + i);
            browser.click("#new-key");
            browser.type("#edit-key", "new" + i);
            browser.type("#edit-value", "created " + i);
            browser.click("#edit-save");
            browser.awaitText("#elements", "created " + i);
        }
        look("cluster-keys");
        browser.click("#delete-matching");
        browser.click("#delete-run");
        browser.awaitText("#delete-status.success", Integer.toString(KEYS + 4));
        try (RedisClusterClient client = cluster.clusterClient()) {
            assertNull(client.get("item:7"));
        }
    }

    private void enforcesRoles(WatchedDeployment cluster) throws Exception {
        String node = cluster.options().nodes().getFirst();
        for (Role role : List.of(Role.VIEWER, Role.OPERATOR)) {
            Path own = Files.createDirectory(directory.resolve(role.label()));
            try (ConsoleClient console = ConsoleClient.withDefaultTiming(cluster.options()
                    .withHistoryFile(own.resolve("failovers.json").toString())
                    .withAccess(new AccessOptions(null, null, role, false)))) {
                browser.open(console.url());
                browser.awaitText(".cluster", "3 shards");
                browser.awaitEqual(
                        "the buttons",
                        role == Role.VIEWER ? 0 : 2,
                        () -> browser.all(".cluster [data-operation]").size());
                for (String path : List.of("add-shard/plan", "add-shard/run", "remove-shard/run")) {
                    console.expect(403, "cluster/" + path, node);
                }
                for (String path : List.of("rebalance/run", "backup/run", "job")) {
                    console.expect(role == Role.VIEWER ? 403 : 200, "cluster/" + path, node);
                }
            }
        }
    }

    private void confirm(String operation) throws IOException {
        browser.click("#plan-run");
        awaitDone(operation);
    }

    private void awaitDone(String operation) throws IOException {
        String job = browser.awaitText("[data-job=" + operation + "]:not([data-state=running])", "");
        assertEquals(
                List.of("sent", "done"),
                Files.readAllLines(directory.resolve("console-audit.log")).stream()
                        .map(JsonObject::new)
                        .filter(entry -> entry.getString("action").startsWith("vedette cluster " + operation))
                        .map(entry -> entry.getString("outcome"))
                        .toList(),
                job);
    }

    private void awaitHealthy() {
        browser.awaitText("#health", "Healthy");
    }

    private void look(String name) {
        browser.screenshots(name);
        for (int width : List.of(390, 1440)) {
            browser.resize(width);
            browser.assertFits();
        }
    }
}
