import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisSentinelPool;

@VedetteTest(replicas = 2, sentinels = 3)
class CheckoutTest {
    @Test
    void keepsTheCartThroughAFailover(VedetteDeployment redis) {
        try (var pool = new JedisSentinelPool(redis.masterName(), redis.sentinelAddresses());
                var jedis = pool.getResource()) {
            jedis.rpush("cart", "book");
        }
        redis.awaitReplication();
        redis.master().kill();
        redis.awaitFailover();
        try (var pool = new JedisSentinelPool(redis.masterName(), redis.sentinelAddresses());
                var jedis = pool.getResource()) {
            assertEquals("book", jedis.lpop("cart"));
        }
    }
}
