package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.console.Browser;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openqa.selenium.Keys;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/** The views and actions of the Keys page. */
record KeysTour(Tour tour, Browser browser, VedetteDeployment redis) {

    private static final String TYPED = "C:\\x62in\\new";

    /** Returns a prefix whose keys the master serves. */
    String prefixOf(VedetteNode master) {
        return Stream.iterate(0, i -> i + 1)
                .map(i -> "{" + i + "}:")
                .filter(prefix -> redis.masterOf(prefix).equals(master))
                .findFirst()
                .orElseThrow();
    }

    /** Writes the keys {@code kept}, {@code lines} and {@code jobs} to every shard. */
    void fill() {
        for (VedetteNode master : redis.masters()) {
            String prefix = prefixOf(master);
            try (Jedis client = WatchedDeployment.connect(master)) {
                client.set(prefix + "kept", "kept value");
                client.set(prefix + "lines", "one\r\ntwo\0");
                client.xgroupCreate(prefix + "jobs", "workers", new StreamEntryID(), true);
            }
        }
        redis.awaitReplication();
    }

    void visit(boolean sharded) {
        VedetteNode master = redis.master();
        String page = "keys/" + master.address();
        String prefix = prefixOf(master);
        String total = 3 * redis.masters().size() + " keys";
        tour.step("keys", () -> {
            browser.go(page + "?key=" + prefix + "jobs");
            browser.awaitText("[data-scan=complete]", total);
            assertEquals(sharded ? 1 : 16, browser.all("#database option").size());
            tour.press("[data-choice=groups]");
            browser.awaitText("#consumer-groups", "workers");
        });
        tour.view("largest", page + "?view=usage", "#blame [data-scan=complete]", total);
        for (VedetteNode shard : redis.masters()) {
            tour.step("shard", () -> shard(shard, prefix));
        }
        try (Jedis client = WatchedDeployment.connect(master)) {
            tour.step("hash", () -> hash(page, prefix, client));
            tour.step("json", () -> json(page, prefix));
            tour.step("binary", () -> binary(page, prefix + "lines", client));
            tour.step("bulk-delete", () -> {
                browser.go(page + "?match=*:new*");
                browser.awaitEqual(
                        "the pattern",
                        "*:new*",
                        () -> String.valueOf(browser.find("#match").getDomProperty("value")));
                tour.press("#delete-matching");
                tour.press("#delete-run");
                browser.awaitText(
                        "#delete-status.success", "Deleted " + (redis.masters().size() + 1) + " keys");
                redis.awaitReplication();
            });
            tour.step("hottest", () -> {
                browser.go(page + "?view=hottest");
                tour.fill("#hottest input", "1");
                browser.awaitEqual("the hottest key", prefix + "kept", () -> {
                    client.get(prefix + "kept");
                    browser.script(
                            "if (!document.querySelector('#hot-keys a')) document.getElementById('sample').click()");
                    return browser.text("#hot-keys a");
                });
            });
        }
    }

    /** Measures one shard, and from its page creates a key that another shard may serve. */
    private void shard(VedetteNode master, String prefix) {
        String page = "keys/" + master.address() + "?scope=shard";
        browser.go(page + "&view=usage");
        browser.awaitText("#largest-keys", prefixOf(master) + "kept");
        String key = prefix + "new" + master.port();
        create(page, key, "string");
        save(TYPED);
        browser.awaitText("#elements", TYPED);
        try (Jedis owner = WatchedDeployment.connect(redis.masterOf(key))) {
            assertEquals(TYPED, owner.get(key));
        }
    }

    private void hash(String page, String prefix, Jedis client) {
        create(page, prefix + "draft", "hash");
        tour.fill("#edit-name", "first");
        save("1");
        browser.awaitText("#elements", "first");
        tour.press("[data-edit=add]");
        tour.fill("#edit-name", TYPED);
        save("second");
        browser.awaitText("#elements", "second");
        tour.press("#elements [data-edit=remove]");
        save();
        browser.awaitEqual(
                "the rows", 1, () -> browser.all("#elements tbody tr").size());
        tour.press("[data-edit=replace]");
        save(TYPED);
        for (String action : List.of("expire-field", "expire")) {
            tour.press("[data-edit=" + action + "]");
            tour.fill("#edit-seconds", "3000");
            save();
        }
        browser.awaitText("#ttl", "min");
        browser.awaitText("#elements [data-label=TTL]", "min");
        tour.press("[data-edit=rename]");
        tour.fill("#edit-name", prefix + "final");
        save();
        assertEquals(Map.of(TYPED, TYPED), client.hgetAll(prefix + "final"));
        browser.awaitText("#value h2", "final");
        tour.press("[data-edit=delete]");
        save();
        assertFalse(client.exists(prefix + "final"));
    }

    private void json(String page, String prefix) {
        create(page, prefix + "new-json", "ReJSON-RL");
        save("[{\"path\":0},{\"path\":0}]");
        tour.press("[data-path='$[1]'] [aria-expanded]");
        String row = "[data-path='$[1][\"path\"]'] ";
        tour.press(row + "[data-edit=replace]");
        save("\"C:\\\\x62in\"");
        browser.awaitText(row, "\"C:\\\\x62in\"");
        browser.script(
                "URL.createObjectURL = blob => { window.exported = blob.text(); return 'data:,'; }; window.exported = null");
        tour.press("#value [data-export=json]");
        browser.awaitEqual(
                "the export",
                "[{\"path\":0},{\"path\":\"C:\\\\x62in\"}]",
                () -> String.valueOf(browser.script("return window.exported")));
    }

    private void binary(String page, String key, Jedis client) {
        String before = client.get(key);
        browser.go(page + "?key=" + key);
        browser.awaitText("#elements", "two");
        tour.press("[data-edit=replace]");
        browser.type("#edit-value", Keys.chord(Keys.CONTROL, Keys.END), "!");
        save();
        assertEquals(before + "!", client.get(key));
        tour.press("[data-edit=replace]");
    }

    private void create(String page, String key, String type) {
        browser.go(page + (page.contains("?") ? "&" : "?") + "type=" + type);
        browser.awaitEqual(
                "the type", type, () -> String.valueOf(browser.find("#type").getDomProperty("value")));
        tour.press("#new-key");
        tour.fill("#edit-key", key);
    }

    private void save(String value) {
        tour.fill("#edit-value", value);
        save();
    }

    private void save() {
        tour.press("#edit-save");
        browser.awaitEqual(
                "the dialog",
                "",
                () -> String.valueOf(browser.script("return document.getElementById('edit')?.textContent ?? ''")));
    }
}
