package dev.vedette.system.console;

import dev.vedette.console.Browser;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console in cluster mode, against Valkey and Vedette. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@LongRound("ModesBrowserIT")
class ClusterBrowserLive {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shardsMigrationsAndOutagesAreShown(boolean valkey, @TempDir Path directory) throws Exception {
        try (Deployment cluster = new Deployment(directory).withPeer(valkey ? Peer.VALKEY9 : null);
                Browser browser = Browser.start(directory.resolve("profile"))) {
            List<Node> nodes = cluster.startClusterNodes(4);
            Node first = nodes.getFirst();
            Node replica = nodes.getLast();
            ask(first, "CLUSTER", "ADDSLOTSRANGE", "0", "5000");
            ask(nodes.get(1), "CLUSTER", "ADDSLOTSRANGE", "5001", "11000");
            for (Node other : cluster.serversExcept(first)) {
                String busPort = TestClient.list(other.port(), "CONFIG", "GET", "cluster-port")
                        .getLast();
                ask(first, "CLUSTER", "MEET", "127.0.0.1", Integer.toString(other.port()), busPort);
            }
            Eventually.holds(
                    "the replica joins", () -> ask(replica, "CLUSTER", "REPLICATE", ask(first, "CLUSTER", "MYID")));
            try (ConsoleClient console =
                    ConsoleClient.start(new ConsoleOptions().withNodes(List.of(ConsoleClient.id(first))))) {
                browser.open(console.url());
                browser.awaitText("#headline [data-code=slots-unassigned]", "5383 slots have no master");
                Eventually.holds(
                        "the last slots are assigned",
                        () -> ask(nodes.get(2), "CLUSTER", "ADDSLOTSRANGE", "11001", "16383"));
                browser.awaitText("#health", "Healthy");
                browser.awaitText(".cluster", "3 shards");
                ask(first, "SET", "b", "in slot 3300");
                browser.awaitMatch(
                        "the first shard",
                        () -> browser.text("#shards tbody tr"),
                        row -> row.matches("(?s).*5,001 0–5000 1 / 1 1\\s.*iB.*"));
                if (valkey) {
                    // Only Valkey can hold a migration open.
                    ask(first, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1");
                    ask(
                            first,
                            "CLUSTER",
                            "MIGRATESLOTS",
                            "SLOTSRANGE",
                            "0",
                            "999",
                            "NODE",
                            ask(nodes.get(1), "CLUSTER", "MYID"));
                    browser.awaitText(
                            "#migrations", "0–999 " + ConsoleClient.id(first) + " " + ConsoleClient.id(nodes.get(1)));
                    browser.screenshots("cluster");
                    Accessibility.check(browser);
                    ask(first, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "0");
                    browser.awaitText("#shards tbody", "1000–5000");
                    browser.awaitEqual("the migrations", List.of(), () -> browser.all("#migrations"));
                }
                browser.go("keys/" + ConsoleClient.id(first) + "?key=b");
                browser.awaitText("#elements", "in slot 3300");
                JsonObject plan = Eventually.match(
                        "a failover is possible",
                        () -> console.post("operations/rehearse", replica, "operation", "failover"),
                        preview -> !preview.getBoolean("stopped"));
                console.post(
                        "operations/run", replica, "operation", "failover", "agreed", plan.getString("fingerprint"));
                replica.awaitInfo("replication", "role", "master");
                browser.go("overview");
                browser.awaitText("#shards", ConsoleClient.id(replica));
                nodes.get(2).signal("KILL");
                browser.awaitMatch("the health", () -> browser.text("#health"), shown -> !shown.equals("Healthy"));
                browser.noComplaints();
            }
        }
    }

    private static String ask(Node node, String... command) {
        return TestClient.text(node.port(), command);
    }
}
