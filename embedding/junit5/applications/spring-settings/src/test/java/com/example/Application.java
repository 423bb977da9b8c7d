package com.example;

import io.lettuce.core.RedisClient;
import java.util.Map;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.DynamicPropertyRegistrar;
import redis.clients.jedis.JedisPool;

/** Writes a key at start-up. Each {@code own.*} property adds a bean that bypasses the auto-configuration. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Application {

    static final String NO_REDISSON = "spring.autoconfigure.exclude="
            + "org.redisson.spring.starter.RedissonAutoConfigurationV2,"
            + "org.redisson.spring.starter.RedissonAutoConfigurationV4";

    record Service(JedisPool pool) {}

    record Tenants(Map<String, JedisPool> pools) {}

    /** Initialized once, by the one case that uses it. */
    static class Legacy {
        static final JedisPool POOL = new JedisPool("127.0.0.1", legacyPort);
    }

    private static int legacyPort;

    @Bean
    ApplicationRunner countStarts(StringRedisTemplate template) {
        return arguments -> template.opsForValue().increment("starts");
    }

    @Bean
    @ConditionalOnProperty("own.lettuce-factory")
    LettuceConnectionFactory lettuceFactory(@Value("${own.lettuce-factory}") int port) {
        LettuceConnectionFactory factory = new LettuceConnectionFactory("127.0.0.1", port);
        factory.setEagerInitialization(true);
        return factory;
    }

    @Bean
    @ConditionalOnProperty("own.jedis-factory")
    JedisConnectionFactory jedisFactory(@Value("${own.jedis-factory}") int port) {
        return new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port));
    }

    @Bean
    @ConditionalOnProperty("own.pool-in-field")
    Service service(@Value("${own.pool-in-field}") int port) {
        return new Service(new JedisPool("127.0.0.1", port));
    }

    @Bean
    @ConditionalOnProperty("own.pool-in-map")
    Tenants tenants(@Value("${own.pool-in-map}") int port) {
        return new Tenants(Map.of("first", new JedisPool("127.0.0.1", port)));
    }

    @Bean
    @ConditionalOnProperty("own.pool-in-constant")
    Legacy legacy(@Value("${own.pool-in-constant}") int port) {
        legacyPort = port;
        return new Legacy();
    }

    @Bean
    @ConditionalOnProperty("own.cache-manager")
    RedisCacheManager cacheManager(@Value("${own.cache-manager}") int port) {
        return RedisCacheManager.create(new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port)));
    }

    @Bean
    @ConditionalOnProperty("own.lettuce")
    RedisClient lettuce(@Value("${own.lettuce}") int port) {
        return RedisClient.create("redis://127.0.0.1:" + port);
    }

    @Bean(destroyMethod = "shutdown")
    @ConditionalOnProperty("own.redisson")
    RedissonClient ownRedisson(@Value("${own.redisson}") String urlOrPort) {
        boolean port = urlOrPort.matches("\\d+");
        Config config = new Config().setLazyInitialization(port);
        config.useSingleServer().setAddress(port ? "redis://127.0.0.1:" + urlOrPort : urlOrPort);
        return Redisson.create(config);
    }

    @Bean
    @ConditionalOnProperty("own.customizer")
    RedissonAutoConfigurationCustomizer customizer(@Value("${own.customizer}") int port) {
        return config -> config.useSingleServer().setAddress("redis://127.0.0.1:" + port);
    }

    @Bean
    @ConditionalOnProperty("own.dynamic")
    DynamicPropertyRegistrar dynamic(@Value("${own.dynamic}") int port) {
        return registry -> registry.add("spring.data.redis.port", () -> port);
    }
}
