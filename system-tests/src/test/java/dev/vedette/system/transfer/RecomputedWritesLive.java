package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Redis replicates these commands verbatim, so their results must not depend on which server computes them. */
class RecomputedWritesLive extends TransferFixture {

    @Test
    void aReplicaStoresTheDistancesAndTiesOfRedis() throws IOException {
        Node redis = servers.start(Peer.REDIS8, "repl-diskless-sync-delay 0");
        Node replica = servers.start(Maker.VEDETTE);
        replica.follow(redis);
        replica.awaitUp();
        addPlaces(redis);
        for (String unit : List.of("m", "km", "mi", "ft")) {
            send(redis, "GEOSEARCHSTORE box g FROMLONLAT 10 50 BYBOX 2e6 2e6 " + unit + " STOREDIST");
            send(redis, "GEORADIUS g 9 48 2e6 " + unit + " STOREDIST circle");
            replica.awaitSynced(redis);
            assertEquals(scores(redis, "box"), scores(replica, "box"));
            assertEquals(scores(redis, "circle"), scores(replica, "circle"));
        }
        repeat(redis, 100, i -> "RPUSH list " + i);
        repeat(redis, 100, i -> "SET w" + i + " " + i % 3);
        send(redis, "SORT list BY w* ALPHA DESC LIMIT 5 40 STORE sorted");
        replica.awaitSynced(redis);
        assertEquals(send(redis, "LRANGE sorted 0 -1"), send(replica, "LRANGE sorted 0 -1"));

        send(replica, "REPLICAOF NO ONE", "CONFIG SET repl-diskless-sync-delay 0");
        redis.follow(replica);
        redis.awaitUp();
        send(replica, "GEORADIUSBYMEMBER g 1 500 km STOREDIST near", "SORT g BY w* ALPHA STORE sorted");
        redis.awaitSynced(replica);
        assertEquals(scores(replica, "near"), scores(redis, "near"));
        assertEquals(send(replica, "LRANGE sorted 0 -1"), send(redis, "LRANGE sorted 0 -1"));
        assertNotRun(redis, "georadiusbymember");
    }

    @Test
    void anImportReadsStoredDistancesFromTheSource() throws IOException {
        Node source = servers.start(Peer.REDIS8, "repl-diskless-sync-delay 0");
        addPlaces(source);
        Node target = oneShard();
        ToolRun.Listener store = (run, line) -> {
            if (line.startsWith(ToolRun.IN_SYNC)) {
                send(source, "GEOSEARCHSTORE {g}near g FROMLONLAT 10 50 BYRADIUS 900 km STOREDIST");
                run.signal("INT");
            }
        };
        new ToolRun(false, store)
                .expect(
                        0,
                        "cluster",
                        "import",
                        target.address(),
                        "--from",
                        source.address(),
                        "--follow",
                        "--fence",
                        directories());
        assertEquals(scores(source, "{g}near"), scores(target, "{g}near"));
        assertNotRun(target, "geosearchstore");
    }

    private static void addPlaces(Node node) throws IOException {
        repeat(node, 5000, i -> "GEOADD g " + (5 + i % 97 / 9.7) + " " + (45 + i % 89 / 8.9) + " " + i);
    }

    private static List<Double> scores(Node node, String key) {
        List<String> pairs = TestClient.list(node.port(), "ZRANGE", key, "0", "-1", "WITHSCORES");
        assertTrue(pairs.size() > 100);
        return pairs.stream().map(Double::valueOf).toList();
    }

    private static void assertNotRun(Node node, String command) {
        assertEquals("", TestClient.info(node.port(), "commandstats").getOrDefault("cmdstat_" + command, ""));
    }
}
