package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules that protect a group's data apply where they are needed, and block no other failover. */
class SentinelGuardsIT {

    private static final String HELLO = "__sentinel__:hello";

    @AutoClose
    private final Deployment group;

    SentinelGuardsIT(@TempDir Path directory) {
        group = InProcess.deployment(directory);
    }

    @Test
    void onlyAUserWhoCouldReconfigureTheServerMayPublishAHello() throws IOException {
        Node server = group.startServer(
                "user app on nopass ~* &* +@all -@admin", "user watcher on nopass &" + HELLO + " +publish +slaveof");
        try (TestClient client = server.connect()) {
            client.text("AUTH", "app", "any");
            assertTrue(String.valueOf(client.call("PUBLISH", HELLO, "x").text()).startsWith("NOPERM"));
            assertTrue(client.call("EVAL", "return redis.call('publish', ARGV[1], 'x')", "0", HELLO)
                    .isError());
            assertEquals("0", client.text("PUBLISH", "news", "x"));
            client.text("AUTH", "watcher", "any");
            assertEquals("0", client.text("PUBLISH", HELLO, "x"));
        }
    }

    @ParameterizedTest
    @EnumSource(Maker.class)
    void aCacheFailsOverToAReplicaThatHasNeverSynced(Maker maker) throws IOException {
        Node master = group.withMaker(maker).startServer("user copier on >secret +@all");
        TestClient.text(master.port(), "SET", "k", "v");
        Node replica =
                group.startServer("replicaof 127.0.0.1 " + master.port(), "masteruser copier", "masterauth wrong");
        Node sentinel = group.withMaker(Maker.VEDETTE)
                .startSentinels(1, 1, "sentinel known-replica mymaster 127.0.0.1 " + replica.port())
                .getFirst();
        // The sentinel acts on the save points only after another INFO, which is long done at its second hello.
        Eventually.match(
                "the sentinel has read the save points",
                () -> TestClient.text(master.port(), "INFO", "commandstats"),
                text -> text.contains("config|get") && text.matches("(?s).*cmdstat_publish:calls=(?!1,).*"));
        Eventually.equal(
                "the replica's master port at the sentinel",
                "" + master.port(),
                () -> TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", "REPLICAS", Deployment.MASTER)
                        .getFirst()
                        .getOrDefault("master-port", ""));
        master.signal("KILL");
        group.setOnSentinels("down-after-milliseconds", 1000);
        replica.awaitInfo("replication", "role", "master");
    }

    @ParameterizedTest
    @EnumSource(Maker.class)
    void aPlannedFailoverReachesAChainedReplica(Maker maker) throws IOException {
        Node master = group.withMaker(maker).startGroup(2);
        Node sentinel = group.withMaker(Maker.VEDETTE).startSentinels(1, 1).getFirst();
        group.awaitHealthy();
        Node target = group.servers().getLast();
        target.follow(group.servers().get(1));
        TestClient.text(master.port(), "SET", "k", "v");
        target.awaitSynced(master);
        TestClient.text(
                sentinel.port(), "SENTINEL", "FAILOVER", Deployment.MASTER, "TO", "127.0.0.1", "" + target.port());
        Eventually.holds("the chained replica is the master", () -> group.assertLedBy(target));
        assertEquals("v", TestClient.text(target.port(), "GET", "k"));
        try (TestClient client = master.connect()) {
            assertTrue(String.valueOf(client.call("SET", "k", "w").text()).startsWith("READONLY"));
        }
        assertFalse(sentinel.log().contains("-failover-abort"), sentinel.log());
    }
}
