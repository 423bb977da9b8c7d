package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.console.Browser;
import dev.vedette.embedded.VedetteNode;
import java.util.List;
import org.openqa.selenium.Keys;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The views and actions outside the Keys page. */
record NodesTour(Tour tour, Browser browser, WatchedDeployment watched) {

    void visit(boolean sharded) {
        VedetteNode master = watched.redis().master();
        String id = master.address();
        String page = "node/" + id + "/";
        String replica = watched.replicasOf(master).getFirst().address();
        tour.view("overview", "overview", "#nodes", id);
        if (sharded) {
            tour.step("cluster-operations", this::clusterOperations);
            tour.view("topology", "overview/" + id, ".topology .card.master", id);
        }
        tour.view("charts", "charts", "[data-chart=memory] .legend", "127.0.0.1");
        tour.view("info", page + "info", "#view", "connected_slaves");
        tour.view("node-charts", page + "charts", "[data-chart=memory] .legend", id);
        tour.step("memory", () -> {
            for (VedetteNode server : watched.redis().servers()) {
                browser.go("node/" + server.address() + "/memory");
                browser.awaitText("#node-head h1", server.address());
                browser.awaitText("#largest-keys", "kept");
            }
        });
        tour.step("clients", () -> killClient(master));
        tour.view("slowlog", page + "slowlog", "#slowlog", "Commands that took");
        tour.view("latency", page + "latency", "#latency", "A PING from the console");
        tour.view("config", page + "config", "#settings", "port");
        tour.step("persistence", () -> {
            browser.go(page + "persistence");
            tour.operate("[data-operation=save]");
            tour.operate("[data-operation=rewrite]");
            browser.awaitText("#snapshot", "dump.rdb");
        });
        tour.step("traffic", () -> traffic(page));
        tour.step("operate", () -> {
            browser.go(page + "operate");
            tour.operate("[data-operation=take-out][data-node='" + replica + "']");
            for (String operation : List.of("rewrite-config", "pause", "resume", "put-back")) {
                tour.operate("[data-operation=" + operation + "]");
            }
        });
        if (!sharded) {
            tour.step("add-replica", () -> {
                browser.type("#new-replica", replica, Keys.ENTER);
                browser.awaitText("#plan-status", "cannot be done");
            });
        }
        tour.step("shell", () -> {
            tour.shell(master, "CONFIG GET port");
            browser.awaitText("#shell-output .entry:last-child pre", Integer.toString(master.port()));
        });
        tour.view("alerts", "activity", "#history", "");
        tour.view("events", "events", "#view", "event");
        tour.view("audit", "audit", "#audit", "CLIENT UNPAUSE");
    }

    /** {@link ModesBrowserIT} also runs the operations that move slots. */
    private void clusterOperations() {
        tour.press("[data-operation=backup]");
        tour.press("#plan-run");
        browser.awaitEqual("the dialogs", List.of(), () -> browser.all("dialog"));
        browser.awaitText("[data-job=backup][data-state=done]", "");
        tour.press("[data-operation=rebalance]");
        browser.awaitText("#plan-status", "preview");
        tour.press("#plan-close");
        tour.press("[data-operation=add-shard]");
        tour.fill("#shard-addresses", watched.redis().master().address());
        tour.press("#plan-show");
        browser.awaitText("#plan", watched.redis().master().address());
        tour.press("#plan-close");
        tour.press("[data-operation=remove-shard]");
        tour.press("#plan-show");
        browser.awaitText("#transfers", watched.redis().master().address());
    }

    private void killClient(VedetteNode master) {
        try (Jedis client = WatchedDeployment.connect(master)) {
            long clientId = client.clientId();
            browser.go("node/" + master.address() + "/clients");
            tour.press("[data-kill='" + clientId + "']");
            tour.press("#confirm-yes");
            browser.awaitText("#clients", "Sent:");
            assertThrows(JedisConnectionException.class, client::ping);
        }
    }

    private void traffic(String page) {
        browser.go(page + "traffic");
        for (String panel : List.of("#monitor", "#pubsub")) {
            tour.fill(panel + " [type=number]", "60");
            tour.press(panel + " .listen");
            browser.awaitText(panel, "Listening");
        }
        tour.fill("#channel", "news");
        browser.type("#message", "hello", Keys.ENTER);
        browser.awaitText("#pubsub .heard", "news hello");
        browser.awaitText("#monitor .heard", "PUBLISH news hello");
    }
}
