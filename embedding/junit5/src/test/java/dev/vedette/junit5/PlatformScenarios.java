package dev.vedette.junit5;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.LaunchMode;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Uses the features that depend on the OS, with no tool but the JDK. {@link WindowsRulesIT} runs this class on Linux, and
 * the workflow runs it on Windows and macOS.
 */
class PlatformScenarios {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private static VedetteOptions options(String... config) {
        return new VedetteOptions().setTimeout(LIMIT).addServerConfig(config);
    }

    private static Jedis connect(VedetteNode node) {
        return new Jedis(node.uri(), (int) LIMIT.toMillis());
    }

    private static void set(VedetteNode node, String value) {
        try (Jedis jedis = connect(node)) {
            jedis.set("key", value);
        }
    }

    private static void assertValue(String expected, VedetteNode node) {
        await().atMost(LIMIT).ignoreException(JedisDataException.class).untilAsserted(() -> {
            try (Jedis jedis = connect(node)) {
                assertEquals(expected, jedis.get("key"));
            }
        });
    }

    private static void awaitPersistence(Jedis jedis) {
        await().atMost(LIMIT).until(() -> !jedis.info("persistence").matches("(?s).*(in_progress|scheduled):1.*"));
        String info = jedis.info("persistence");
        assertFalse(info.contains("status:err"), info);
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_PROCESS", "CHILD_PROCESS"})
    void scriptsAndLargeValues(LaunchMode mode) {
        Path files;
        try (VedetteDeployment redis =
                        VedetteDeployment.start(options("appendonly yes").setLaunchMode(mode));
                Jedis jedis = connect(redis.master())) {
            files = redis.master().directory();
            assertEquals(1L, jedis.eval("return redis.call('incr', KEYS[1])", 1, "counter"));
            assertEquals("1700000000123 0.50", jedis.eval("return string.format('%d %.2f', 1700000000123, 0.5)"));
            assertEquals(0xabcdef01234L, jedis.eval("return tonumber('abcdef01234', 16)"));
            assertEquals("caught", jedis.eval("return select(2, pcall(error, 'caught', 0))"));
            for (String failing : List.of("return (", "error('x')", "redis.call('nothing')", "string.format('%d')")) {
                assertThrows(JedisDataException.class, () -> jedis.eval(failing));
            }
            String large = "x".repeat(3 << 20);
            jedis.set("large", large);
            jedis.rpush("list", large);
            assertEquals(jedis.get("large"), jedis.lpop("list"));
            assertTrue(jedis.info("everything").contains("used_memory_rss:"));
        }
        assertFalse(Files.exists(files));
    }

    @Test
    void aSnapshotReplacesAnOpenDump() throws IOException {
        try (VedetteDeployment redis = VedetteDeployment.start(options().setDirectory(directory.resolve("new data")))) {
            try (Jedis jedis = connect(redis.master())) {
                jedis.save();
                jedis.set("key", "saved");
                try (FileChannel _ = FileChannel.open(redis.master().directory().resolve("dump.rdb"))) {
                    jedis.bgsave();
                    awaitPersistence(jedis);
                }
                jedis.configRewrite();
            }
            redis.master().restart();
            assertValue("saved", redis.master());
        }
    }

    @Test
    void theAofIsEnabledRewrittenAndLoadedBesideAReplicaThatSyncsThroughFiles() {
        VedetteOptions options = options("appendfsync always", "repl-diskless-sync no", "repl-diskless-load disabled");
        try (VedetteDeployment redis = VedetteDeployment.start(options.setReplicas(1))) {
            try (Jedis jedis = connect(redis.master())) {
                jedis.configSet("appendonly", "yes");
                jedis.configRewrite();
                awaitPersistence(jedis);
                jedis.append("key", "a");
                jedis.bgrewriteaof();
                awaitPersistence(jedis);
                jedis.append("key", "b");
            }
            redis.servers().forEach(VedetteNode::restart);
            redis.servers().forEach(server -> assertValue("ab", server));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sentinelsFailOverAndRestart(boolean writeQuorum) {
        failOver(options("appendonly yes").setReplicas(2).setSentinels(3).setWriteQuorum(writeQuorum));
    }

    @Test
    void aClusterFailsOverAndRestarts() {
        failOver(options("appendonly yes").setShards(3).setReplicas(1));
    }

    private static void failOver(VedetteOptions options) {
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            VedetteNode old = redis.masterOf("key");
            set(old, "kept");
            redis.awaitReplication();
            old.kill();
            assertValue("kept", redis.awaitFailover());
            old.restart();
            redis.sentinels().stream().limit(1).forEach(VedetteNode::restart);
            redis.awaitStable();
            assertValue("kept", redis.masterOf("key"));
        }
    }
}
