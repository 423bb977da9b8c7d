package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

/** Repeats a user's test on one deployment. Each round leaves the former master dead for the extension to repair. */
@VedetteTest(replicas = 2, sentinels = 3)
class FailoverSoakIT {

    static IntStream rounds() {
        return IntStream.range(0, Integer.getInteger("vedette.soak.rounds", 3));
    }

    @ParameterizedTest
    @MethodSource("rounds")
    @SuppressWarnings("deprecation") // JedisSentinelPool is what most applications use.
    void killsTheMasterThenPartitionsAndHealsAReplica(int round, VedetteDeployment redis) {
        try (JedisSentinelPool pool = new JedisSentinelPool(redis.masterName(), redis.sentinelAddresses())) {
            try (Jedis jedis = pool.getResource()) {
                assertEquals(1, jedis.incr("count"));
            }
            redis.awaitReplication();
            redis.master().kill();
            redis.awaitFailover();
            VedetteNode replica = redis.replicas().stream()
                    .filter(VedetteNode::isRunning)
                    .findFirst()
                    .orElseThrow();
            replica.partition();
            try (Jedis master = pool.getResource();
                    Jedis stale = new Jedis(replica.uri())) {
                assertEquals(2, master.incr("count"));
                master.set("round", Integer.toString(round));
                assertEquals(0, master.waitReplicas(1, 50));
                assertNull(stale.get("round"));
                replica.heal();
                redis.awaitStable();
                assertEquals(Integer.toString(round), stale.get("round"));
            }
        }
    }
}
