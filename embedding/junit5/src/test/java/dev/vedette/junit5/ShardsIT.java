package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.QuickRound;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

@VedetteTest(shards = 3, replicas = 1, timeoutMillis = 120_000)
@QuickRound
class ShardsIT {

    /** These are in the first, second and third shard. */
    private static final List<String> KEYS = List.of("b", "c", "a");

    private static RedisClusterClient connect(VedetteDeployment redis) {
        return RedisClusterClient.create(Set.of(HostAndPort.from(redis.master().address())));
    }

    private static void writeToEmptyShards(VedetteDeployment redis) {
        try (RedisClusterClient client = connect(redis)) {
            KEYS.forEach(key -> assertEquals(1, client.incr(key)));
        }
    }

    @Test
    void eachShardHasAMasterAndAReplica(VedetteDeployment redis) {
        writeToEmptyShards(redis);
        assertEquals(redis.masters(), KEYS.stream().map(redis::masterOf).toList());
        assertEquals(3, redis.replicas().size());
        assertEquals(
                6,
                redis.springProperties()
                        .getOrDefault("spring.data.redis.cluster.nodes", "")
                        .split(",", -1)
                        .length);
    }

    @Test
    void anIsolatedMasterIsReplaced(VedetteDeployment redis) {
        writeToEmptyShards(redis);
        redis.awaitReplication();
        VedetteNode old = redis.masterOf("c");
        old.partition();
        VedetteNode promoted = redis.awaitFailover();
        assertNotEquals(old, promoted);
        assertEquals(promoted, redis.masterOf("c"));
        try (RedisClusterClient client = connect(redis)) {
            assertEquals(2, client.incr("c"));
        }
    }

    @Test
    void aShardCanHaveAWriteQuorum() {
        VedetteOptions options = new VedetteOptions()
                .setShards(1)
                .setReplicas(2)
                .setWriteQuorum(true)
                .setPassword("secret")
                .setTimeout(Duration.ofMinutes(2));
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            try (Jedis jedis = new Jedis(redis.uri(), 10_000)) {
                jedis.set("key", "v");
            }
            redis.master().kill();
            try (Jedis jedis = new Jedis(redis.awaitFailover().uri(), 10_000)) {
                assertEquals("v", jedis.get("key"));
            }
        }
    }

    @Test
    void contradictoryOptionsAreRefused() {
        for (VedetteOptions options : List.of(
                new VedetteOptions().setShards(3).setSentinels(3),
                new VedetteOptions().setShards(3).setWriteQuorum(true),
                new VedetteOptions().setReplicas(2).setSentinels(2).setWriteQuorum(true))) {
            assertThrows(IllegalArgumentException.class, () -> VedetteDeployment.start(options));
        }
    }
}
