package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.testkit.QuickRound;
import java.net.URI;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

@VedetteTest(replicas = 2, sentinels = 3, writeQuorum = true, password = "secret", timeoutMillis = 120_000)
@QuickRound
class WriteQuorumIT {

    private static final int TIMEOUT_MILLIS = 10_000;

    @Test
    void anIsolatedMasterAcknowledgesNothing(VedetteDeployment redis, @VedetteUri(forwarded = true) URI forwarded) {
        VedetteNode old = redis.master();
        try (Jedis jedis = new Jedis(old.uri(), TIMEOUT_MILLIS)) {
            jedis.set("before", "v");
        }
        old.partition();
        try (Jedis jedis = new Jedis(old.uri(), 500)) {
            assertThrows(JedisException.class, () -> jedis.set("during", "v"));
        }
        try (Jedis jedis = new Jedis(redis.awaitFailover().uri(), TIMEOUT_MILLIS)) {
            assertEquals("v", jedis.get("before"));
            assertNull(jedis.get("during"));
        }
        try (Jedis jedis = new Jedis(forwarded, TIMEOUT_MILLIS)) {
            assertEquals("OK", jedis.set("after", "v"));
        }
    }

    @Test
    void aMasterThatRestartsEmptyLosesNothing(VedetteDeployment redis) {
        try (Jedis jedis = new Jedis(redis.uri(), TIMEOUT_MILLIS)) {
            jedis.set("key", "v");
        }
        redis.master().restart();
        try (Jedis jedis = new Jedis(redis.awaitFailover().uri(), TIMEOUT_MILLIS)) {
            assertEquals("v", jedis.get("key"));
        }
    }
}
