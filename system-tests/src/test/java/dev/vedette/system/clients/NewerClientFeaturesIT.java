package dev.vedette.system.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RScoredSortedSet;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.client.protocol.RankedEntry;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;

/** Features of client libraries that need a server newer than Redis 7.0. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NewerClientFeaturesIT {

    @SuppressWarnings("NullAway.Init")
    private Node server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = Node.server(Maker.VEDETTE, directory, "warm-up no");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @Test
    void jedisCachesUntilAnotherClientWrites() throws IOException {
        try (TestClient other = server.connect();
                RedisClient jedis = RedisClient.builder()
                        .hostAndPort("127.0.0.1", server.port())
                        .clientConfig(DefaultJedisClientConfig.builder().resp3().build())
                        .cacheConfig(CacheConfig.builder().build())
                        .build()) {
            Cache cache = jedis.getCache();
            other.text("SET", "cached", "1");
            assertEquals("1", jedis.get("cached"));
            assertEquals("1", jedis.get("cached"));
            assertEquals(1, cache.getStats().getHitCount());
            other.text("SET", "cached", "2");
            Eventually.holds("the cache is invalidated", () -> assertEquals("2", jedis.get("cached")));
        }
    }

    @Test
    void redissonReadsARankWithItsScore() {
        Config config = new Config();
        config.useSingleServer()
                .setAddress("redis://127.0.0.1:" + server.port())
                .setConnectionMinimumIdleSize(1);
        RedissonClient redisson = Redisson.create(config);
        try {
            RScoredSortedSet<String> scores = redisson.getScoredSortedSet("scores", StringCodec.INSTANCE);
            scores.add(1.5, "a");
            scores.add(2.5, "b");
            RankedEntry<String> entry = scores.rankEntry("b");
            assertEquals(1, entry.getRank());
            assertEquals(2.5, entry.getScore());
            assertNull(scores.rankEntry("missing"));
        } finally {
            redisson.shutdown();
        }
    }

    @Test
    void springDataDeletesOnlyTheExpectedValue() {
        LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
        connections.start();
        try {
            StringRedisTemplate redis = new StringRedisTemplate(connections);
            redis.opsForValue().set("lock", "mine");
            assertFalse(redis.compareAndDelete("lock", "theirs"));
            assertEquals("mine", redis.opsForValue().get("lock"));
            assertTrue(redis.compareAndDelete("lock", "mine"));
            assertNull(redis.opsForValue().get("lock"));
        } finally {
            connections.destroy();
        }
    }
}
