import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@VedetteTest(replicas = 2, sentinels = 3)
class CounterTest {
    @Test
    void keepsCountingThroughAFailover(Vertx vertx, VertxTestContext test, VedetteDeployment redis) {
        RedisOptions options =
                new RedisOptions().setType(RedisClientType.SENTINEL).setMasterName(redis.masterName());
        redis.sentinels()
                .forEach(sentinel -> options.addConnectionString(sentinel.uri().toString()));
        RedisAPI api = RedisAPI.api(Redis.createClient(vertx, options));

        api.incr("visits")
                // The deployment's methods block, so they must not run on an event loop.
                .compose(first -> vertx.executeBlocking(() -> {
                    redis.awaitReplication();
                    redis.master().kill();
                    return redis.awaitFailover();
                }))
                .compose(promoted -> api.incr("visits"))
                .onComplete(test.succeeding(count -> test.verify(() -> {
                    assertEquals(2, count.toInteger());
                    test.completeNow();
                })));
    }
}
