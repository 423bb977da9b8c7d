package dev.vedette.embedded;

import static dev.vedette.embedded.Clients.assertFails;
import static dev.vedette.embedded.Clients.connect;
import static dev.vedette.embedded.Clients.on;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

class DeploymentIT {

    @ParameterizedTest
    @EnumSource(names = {"IN_PROCESS", "CHILD_PROCESS"})
    void servesAndResetsAndCloses(LaunchMode mode) {
        VedetteNode server;
        VedetteDeployment redis =
                VedetteDeployment.start(new VedetteOptions().setLaunchMode(mode).setPassword("p@ss \"wörd\"+/:"));
        try (redis;
                Jedis jedis = connect(redis.master())) {
            server = redis.master();
            boolean here = jedis.info("server")
                    .contains("process_id:" + ProcessHandle.current().pid() + "\r");
            assertEquals(mode == LaunchMode.IN_PROCESS, here);
            assertEquals("OK", jedis.eval("return redis.call('set', 'a', 1)"));
            jedis.functionLoad("#!lua name=lib\nredis.register_function('f', function() return 1 end)");
            jedis.select(3);
            jedis.set("b", "2");
            jedis.save();
            redis.reset();
            assertFalse(jedis.info("keyspace").contains("db"));
            assertEquals(List.of(), jedis.functionList());
            assertEquals(
                    Map.of(
                            "quarkus.redis.hosts",
                            "redis://" + server.address(),
                            "quarkus.redis.password",
                            "p@ss \"wörd\"+/:"),
                    redis.quarkusProperties());
            server.restart();
            assertFalse(on(server, restarted -> restarted.info("keyspace")).contains("db"));
            server.kill();
            assertFails(IllegalStateException.class, "not running", server::pause);
        }
        assertFalse(Files.exists(server.directory()));
        assertFails(IllegalStateException.class, "closed", redis::master);
        redis.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_PROCESS", "CHILD_PROCESS"})
    void namesAnInvalidDirective(LaunchMode mode) {
        VedetteOptions options = new VedetteOptions().setLaunchMode(mode).addServerConfig("maxmemory lots");
        assertFails(VedetteException.class, "maxmemory lots", () -> VedetteDeployment.start(options));
        assertEquals(0, ProcessHandle.current().children().count());
    }

    @Test
    void refusesBadOptionsAndRequests() throws IOException {
        assertFails(IllegalArgumentException.class, "replicas", () -> new VedetteOptions().setReplicas(-1));
        assertFails(
                IllegalArgumentException.class,
                "PORT 1",
                () -> VedetteDeployment.start(new VedetteOptions().addServerConfig("PORT 1")));
        assertFails(
                VedetteException.class,
                "nonsense",
                () -> VedetteDeployment.start(
                        new VedetteOptions().setSentinels(1).addSentinelConfig("nonsense")));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            VedetteOptions options = new VedetteOptions().setPort(taken.getLocalPort());
            assertFails(VedetteException.class, "in use", () -> VedetteDeployment.start(options));
        }
        try (VedetteDeployment redis = VedetteDeployment.start();
                VedetteDeployment other = VedetteDeployment.start()) {
            assertFails(IllegalStateException.class, "sentinels", redis::awaitFailover);
            assertFails(IllegalArgumentException.class, "each side", redis.master()::partition);
            assertFails(IllegalArgumentException.class, "belong", () -> redis.partition(other.master()));
            assertFails(IllegalArgumentException.class, "clock", () -> redis.advanceClock(Duration.ofSeconds(-1)));
        }
    }

    @Test
    void advancesTheClockForDataButNotForTimeouts() {
        VedetteOptions options = new VedetteOptions()
                .setReplicas(1)
                .addServerConfig("timeout 100", "min-replicas-to-write 1", "min-replicas-max-lag 100");
        try (VedetteDeployment redis = VedetteDeployment.start(options);
                Jedis jedis = connect(redis.master())) {
            jedis.set("short", "v", new SetParams().ex(3600));
            jedis.set("long", "v", new SetParams().ex(3 * 3600));
            jedis.hset("hash", "field", "v");
            jedis.hexpire("hash", 3600, "field");
            redis.advanceClock(Duration.ofHours(2));
            assertNull(jedis.get("short"));
            assertNull(jedis.hget("hash", "field"));
            assertEquals(3600, (double) jedis.ttl("long"), 60);
            assertEquals(7200, secondsAhead(jedis), 60);
            assertEquals("OK", jedis.set("new", "v", new SetParams().ex(100)));
            assertNull(jedis.blpop(0.01, "list"));
            assertEquals(1, jedis.waitReplicas(1, 10_000));
            long onReplica = on(redis.replicas().get(0), replica -> replica.ttl("new"));
            assertEquals(100, (double) onReplica, 60);
            assertFalse(jedis.clientInfo().matches("(?s).* age=\\d{4}.*"));
            redis.reset();
            assertEquals(0, secondsAhead(jedis), 60);
        }
    }

    private static double secondsAhead(Jedis jedis) {
        return Long.parseLong(jedis.time().get(0)) - System.currentTimeMillis() / 1000.0;
    }

    @Test
    void aKillSavesNothingButAShutdownAndACloseDo(@TempDir Path directory) {
        VedetteOptions options = new VedetteOptions().setDirectory(directory).addServerConfig("save 3600 1");
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            VedetteNode server = redis.master();
            on(server, jedis -> jedis.set("lost", "v"));
            server.restart();
            on(server, jedis -> jedis.set("shutdown", "v"));
            server.shutdown();
            server.restart();
            on(server, jedis -> jedis.set("close", "v"));
        }
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            assertEquals(Set.of("shutdown", "close"), on(redis.master(), jedis -> jedis.keys("*")));
        }
        assertFails(IllegalArgumentException.class, "earlier", () -> VedetteDeployment.start(options.setReplicas(1)));
    }

    @Test
    void theAofSurvivesAKill() {
        try (VedetteDeployment redis =
                VedetteDeployment.start(new VedetteOptions().addServerConfig("appendonly yes", "appendfsync always"))) {
            on(redis.master(), jedis -> jedis.set("key", "v"));
            redis.master().restart();
            assertEquals("v", on(redis.master(), jedis -> jedis.get("key")));
        }
    }

    @Test
    void commandsThatEndAProcessEndOnlyTheNode() {
        try (VedetteDeployment redis =
                VedetteDeployment.start(new VedetteOptions().addServerConfig("enable-debug-command yes"))) {
            for (String line : List.of("SHUTDOWN NOSAVE", "DEBUG SEGFAULT")) {
                String[] words = line.split(" ");
                assertThrows(
                        JedisConnectionException.class,
                        () -> on(
                                redis.master(),
                                jedis -> jedis.sendCommand(() -> words[0].getBytes(StandardCharsets.UTF_8), words[1])));
                await().until(() -> !redis.master().isRunning());
                redis.reset();
                assertEquals("PONG", on(redis.master(), Jedis::ping));
            }
        }
    }

    @Test
    void serversHaveTheirOwnLfuSettings() {
        VedetteOptions lfu = new VedetteOptions().addServerConfig("maxmemory-policy allkeys-lfu", "lfu-decay-time 0");
        try (VedetteDeployment linear =
                        VedetteDeployment.start(new VedetteOptions(lfu).addServerConfig("lfu-log-factor 0"));
                VedetteDeployment slow = VedetteDeployment.start(lfu.addServerConfig("lfu-log-factor 1000000"))) {
            assertEquals(55, on(linear.master(), DeploymentIT::frequencyAfter50Reads));
            assertTrue(on(slow.master(), DeploymentIT::frequencyAfter50Reads) < 10);
        }
    }

    private static long frequencyAfter50Reads(Jedis jedis) {
        jedis.set("key", "v");
        for (int i = 0; i < 50; i++) {
            jedis.get("key");
        }
        return jedis.objectFreq("key");
    }

    @Test
    void aResetUndoesAPromotionDespiteAclRules() {
        try (VedetteDeployment redis = VedetteDeployment.start(new VedetteOptions().setReplicas(1))) {
            VedetteNode first = redis.master();
            VedetteNode second = redis.replicas().get(0);
            first.kill();
            on(second, Jedis::replicaofNoOne);
            on(second, jedis -> jedis.set("key", "v"));
            on(second, jedis -> jedis.aclSetUser("default", "-@admin", "-info"));
            assertEquals(second, redis.master());
            redis.reset();
            assertEquals(first, redis.master());
            assertEquals(0, on(second, Jedis::dbSize));
        }
    }

    @Test
    void aResetRecreatesAServerThatItCannotFlush() {
        try (VedetteDeployment redis =
                VedetteDeployment.start(new VedetteOptions().addServerConfig("rename-command FLUSHALL \"\""))) {
            on(redis.master(), jedis -> jedis.set("key", "v"));
            redis.reset();
            assertEquals(0, on(redis.master(), Jedis::dbSize));
        }
    }

    @Test
    void anInterruptedThreadCanCloseADeployment() {
        VedetteDeployment redis = VedetteDeployment.start();
        VedetteNode server = redis.master();
        server.pause();
        Thread.currentThread().interrupt();
        redis.close();
        assertTrue(Thread.interrupted());
        assertFalse(Files.exists(server.directory()));
    }
}
