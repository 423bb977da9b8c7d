package dev.vedette.embedded;

import static dev.vedette.embedded.Clients.assertFails;
import static dev.vedette.embedded.Clients.connect;
import static dev.vedette.embedded.Clients.on;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.ProcessChurn;
import dev.vedette.testkit.QuickRound;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Checks what clients and other nodes observe. Some tests use plain sockets, because they are about TCP behavior. */
@QuickRound
class FaultsIT {

    private static VedetteDeployment startGroup() {
        return VedetteDeployment.start(new VedetteOptions().setReplicas(2).setSentinels(3));
    }

    private static Socket send(VedetteNode node, String command) throws IOException {
        Socket socket = new Socket(node.host(), node.port());
        socket.setSoTimeout(10_000);
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void aKilledNodeClosesItsConnectionsAndRefusesNewOnes() {
        try (VedetteDeployment redis = VedetteDeployment.start();
                Jedis jedis = connect(redis.master())) {
            jedis.ping();
            redis.master().kill();
            assertThrows(JedisConnectionException.class, jedis::ping);
            assertThrows(ConnectException.class, () -> send(redis.master(), "PING"));
        }
    }

    @Test
    @Needs(Need.LINUX)
    void aKilledNodeFreesItsPortWhileTheApplicationStartsProcesses() throws Exception {
        try (VedetteDeployment redis = VedetteDeployment.start();
                ProcessChurn _ = new ProcessChurn()) {
            VedetteNode node = redis.master();
            for (int i = 0; i < 100; i++) {
                node.kill();
                assertThrows(ConnectException.class, () -> send(node, "PING"));
                node.restart();
            }
        }
    }

    @Test
    void aKillEndsARewriteEvenIfTheAofIsOff() {
        VedetteOptions slowSave = new VedetteOptions().addServerConfig("rdb-key-save-delay 600000000");
        try (VedetteDeployment redis = VedetteDeployment.start(slowSave);
                Jedis jedis = connect(redis.master())) {
            jedis.set("key", "v");
            jedis.bgrewriteaof();
            assertTrue(jedis.info("persistence").contains("aof_rewrite_in_progress:1"));
            redis.master().kill(); // throws if a thread of the node remains
        }
    }

    @Test
    void aPausedNodeAcceptsConnectionsAndRepliesOnlyAfterItResumes() throws IOException {
        try (VedetteDeployment redis = VedetteDeployment.start()) {
            redis.master().pause();
            try (Socket socket = send(redis.master(), "PING")) {
                socket.setSoTimeout(200);
                assertThrows(SocketTimeoutException.class, socket.getInputStream()::read);
                redis.master().resume();
                socket.setSoTimeout(10_000);
                assertEquals('+', socket.getInputStream().read());
            }
        }
    }

    @Test
    void aNodeThatIsKilledWhilePausedRunsNoPendingCommand() throws IOException {
        try (VedetteDeployment redis =
                VedetteDeployment.start(new VedetteOptions().setReplicas(1).addServerConfig("appendonly yes"))) {
            VedetteNode master = redis.master();
            master.pause();
            send(master, "SET key v").close();
            master.restart();
            assertEquals(0, on(master, Jedis::dbSize));
            assertEquals(0, on(redis.servers().get(1), Jedis::dbSize));
        }
    }

    @Test
    void aKillEndsAnEndlessScript() throws IOException {
        try (VedetteDeployment redis =
                        VedetteDeployment.start(new VedetteOptions().addServerConfig("busy-reply-threshold 10"));
                Socket script = send(redis.master(), "EVAL \"redis.call('set', 'a', 1) while true do end\" 0")) {
            await().untilAsserted(() ->
                    assertFails(JedisDataException.class, "BUSY", () -> on(redis.master(), Jedis::dbSize)));
            redis.master().restart();
            assertEquals(-1, script.getInputStream().read());
            assertEquals(0, on(redis.master(), Jedis::dbSize));
        }
    }

    @Test
    void aPartitionedReplicaServesStaleDataAndCatchesUp() {
        try (VedetteDeployment redis = VedetteDeployment.start(new VedetteOptions().setReplicas(2));
                Jedis master = connect(redis.master())) {
            VedetteNode replica = redis.replicas().get(0);
            replica.partitionFrom(redis.master());
            master.set("key", "v".repeat(8 << 20));
            assertEquals(1, master.waitReplicas(1, 10_000));
            assertEquals(1, master.waitReplicas(2, 200));
            assertNull(on(replica, jedis -> jedis.get("key")));
            replica.heal();
            assertEquals(2, master.waitReplicas(2, 10_000));

            replica.partition();
            replica.restart();
            assertEquals(1, master.waitReplicas(1, 10_000));
            await().during(Duration.ofMillis(300)).until(() -> on(replica, Jedis::dbSize) == 0);
            redis.heal();
            redis.awaitStable();
            assertEquals(1, on(replica, Jedis::dbSize));
        }
    }

    @Test
    void anIsolatedMasterAcceptsWritesThatTheHealDiscards() {
        try (VedetteDeployment redis = startGroup()) {
            VedetteNode old = redis.master();
            redis.partition(old, redis.sentinels().get(0));
            VedetteNode promoted = redis.awaitFailover();
            assertNotEquals(old, promoted);
            assertEquals(promoted, redis.master());
            assertEquals("OK", on(old, jedis -> jedis.set("key", "lost")));
            assertEquals("OK", on(promoted, jedis -> jedis.set("key", "kept")));
            redis.heal();
            redis.awaitStable();
            assertEquals("kept", on(old, jedis -> jedis.get("key")));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_PROCESS", "CHILD_PROCESS"})
    void theForwardedUriFollowsFailovers(LaunchMode mode) {
        VedetteOptions options = new VedetteOptions()
                .setLaunchMode(mode)
                .setReplicas(2)
                .setSentinels(3)
                .setPassword("sécret")
                .addSentinelConfig("requirepass öther");
        URI uri;
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            uri = redis.forwardedUri();
            try (Jedis before = new Jedis(uri, 60_000)) {
                redis.partition(redis.master(), redis.sentinels().get(0));
                VedetteNode promoted = redis.awaitFailover();
                assertEquals(promoted.port(), serverPort(uri));
                assertThrows(JedisConnectionException.class, before::ping);
            }
            redis.reset();
            redis.master().kill();
            assertEquals(serverPort(uri), redis.awaitFailover().port());
            assertEquals(uri, redis.forwardedUri());
        }
        Ports.assertClosed(uri.getPort());
    }

    private static int serverPort(URI uri) {
        try (Jedis jedis = new Jedis(uri, 60_000)) {
            return Integer.parseInt(jedis.configGet("port").getOrDefault("port", ""));
        }
    }

    @Test
    void aForwardedUriNeedsSentinels() {
        try (VedetteDeployment redis = VedetteDeployment.start()) {
            assertFails(IllegalStateException.class, "needs sentinels", redis::forwardedUri);
        }
    }

    @Test
    void aMinorityOfSentinelsCannotFailOver() {
        VedetteOptions options = new VedetteOptions()
                .setReplicas(1)
                .setSentinels(3)
                .setTimeout(Duration.ofSeconds(4))
                .addSentinelConfig("requirepass other");
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            redis.sentinels().get(0).kill();
            redis.sentinels().get(1).pause();
            redis.master().kill();
            assertFails(VedetteException.class, "majority of the sentinels", redis::awaitFailover);
            redis.reset();
            assertEquals("OK", on(redis.master(), jedis -> jedis.set("key", "v")));
        }
    }
}
