package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QuarkusOverridesTest {

    @Test
    void otherUrlsNameTheMasterWhileQuarkusClientsKeepTheSentinels() {
        String master = "redis://127.0.0.1:7000";
        String sentinels = "redis://127.0.0.1:7001";
        String redisson = "quarkus.redisson.single-server-config.address";
        Map<String, String> configured = Map.of(
                "QUARKUS_REDIS_JOBS_HOSTS",
                "redis://real",
                "quarkus.redis.jobs.hosts",
                "redis://real",
                redisson,
                "rediss://app:secret@real:6380",
                "app.home",
                "https://real");

        assertEquals(
                Map.of("quarkus.redis.hosts", sentinels, "quarkus.redis.jobs.hosts", sentinels, redisson, master),
                QuarkusOverrides.of(Map.of("quarkus.redis.hosts", sentinels), configured, URI.create(master), false));
    }
}
