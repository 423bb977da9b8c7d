package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.vedette.embedded.VedetteDeployment;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

@VedetteTest(serverConfig = "databases 3")
@ExtendWith(VertxExtension.class)
class ExtensionIT {

    static @Nullable VedetteDeployment shared;

    private final VedetteDeployment redis;

    @VedetteUri
    @Nullable
    String uri;

    ExtensionIT(VedetteDeployment redis) {
        this.redis = redis;
    }

    @BeforeAll
    static void isInjectedBeforeAll(VedetteDeployment redis) {
        assertSame(redis, shared);
    }

    @BeforeEach
    void seed() {
        try (Jedis jedis = new Jedis(redis.uri())) {
            jedis.set("seed", "v");
        }
    }

    @RepeatedTest(3)
    void startsWithOnlyItsOwnDataEvenAfterABrokenNode(@VedetteUri URI master) {
        assertEquals(master.toString(), uri);
        try (Jedis jedis = new Jedis(master)) {
            assertEquals(1, jedis.dbSize());
            assertEquals("3", jedis.configGet("databases").get("databases"));
            jedis.set("left", "v");
        }
        redis.master().pause();
    }

    @Test
    void worksWithVertxExtension(Vertx vertx, VertxTestContext test) {
        NetClient client = vertx.createNetClient();
        client.connect(redis.master().port(), redis.master().host())
                .compose(_ -> client.close())
                .onComplete(test.succeedingThenComplete());
    }

    @Nested
    class Inheriting {
        @Test
        void sharesTheDeployment(VedetteDeployment nested) {
            assertSame(redis, nested);
        }
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @VedetteTest(replicas = 1)
    class Annotated {
        @Nullable
        VedetteDeployment own;

        @Test
        void hasItsOwnDeployment(VedetteDeployment nested) {
            assertSame(own, nested);
            assertNotSame(shared, nested);
            assertEquals(redis.uri().toString(), uri);
            assertEquals(1, nested.replicas().size());
        }
    }
}
