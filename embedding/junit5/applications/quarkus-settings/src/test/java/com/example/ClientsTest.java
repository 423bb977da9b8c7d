package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.embedded.VedetteDeployment;
import io.quarkus.redis.client.RedisClientName;
import io.quarkus.redis.datasource.RedisDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(ClientsTest.VedetteResource.class)
class ClientsTest {

    public static class VedetteResource implements QuarkusTestResourceLifecycleManager {
        private VedetteDeployment redis;

        @Override
        public Map<String, String> start() {
            redis = VedetteDeployment.start();
            return redis.quarkusProperties();
        }

        @Override
        public void stop() {
            redis.close();
        }
    }

    @Inject
    RedisDataSource unnamed;

    @Inject
    @RedisClientName("user-sessions")
    RedisDataSource sessions;

    @Inject
    @RedisClientName("jobs")
    RedisDataSource jobs;

    @Test
    void allClientsUseTheDeployment() {
        assertEquals(1, unnamed.value(Long.class).incr("count"));
        assertEquals(2, sessions.value(Long.class).incr("count"));
        assertEquals(3, jobs.value(Long.class).incr("count"));
        Config config = ConfigProvider.getConfig();
        assertEquals(config.getValue("quarkus.redis.hosts", String.class), config.getValue("app.cache.url", String.class));
    }
}
