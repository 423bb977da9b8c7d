package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

@SpringBootTest
@VedetteTest(replicas = 2, sentinels = 3)
class ShopTest {
    @Autowired
    StringRedisTemplate template;

    @Test
    void keepsTheStockThroughAFailover(VedetteDeployment redis) {
        template.opsForValue().set("stock", "3");
        redis.awaitReplication();
        redis.master().kill();
        redis.awaitFailover();
        assertEquals(2, template.opsForValue().decrement("stock"));
    }

    @Nested
    class Afterwards {
        @Test
        void theNextTestStartsEmpty() {
            assertEquals(1, template.opsForValue().increment("stock"));
        }
    }
}
