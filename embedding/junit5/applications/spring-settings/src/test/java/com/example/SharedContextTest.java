package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.junit5.ResetMode;
import dev.vedette.junit5.VedetteTest;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Its URL comes from the environment, where ExamplesIT puts that of a decoy. */
@SpringBootTest(classes = Application.class, properties = {Application.NO_REDISSON, "spring.data.redis.url=${DECOY_URL}"})
@VedetteTest(shared = true, reset = ResetMode.NEVER)
abstract class SharedContextTest {

    private static final Set<StringRedisTemplate> TEMPLATES = new HashSet<>();

    @Test
    void theApplicationStartsOnceAndKeepsItsData(@Autowired StringRedisTemplate template) {
        TEMPLATES.add(template);
        assertEquals(1, TEMPLATES.size());
        assertEquals("1", template.opsForValue().get("starts"));
    }
}

class FirstSharedContextTest extends SharedContextTest {}

class SecondSharedContextTest extends SharedContextTest {}
