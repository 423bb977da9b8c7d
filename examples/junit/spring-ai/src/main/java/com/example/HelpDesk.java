package com.example;

import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.vectorstore.redis.RedisVectorStore;
import org.springframework.ai.vectorstore.redis.RedisVectorStore.MetadataField;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPooled;

@SpringBootApplication
public class HelpDesk {
    @Bean
    JedisPooled jedis(JedisConnectionFactory redis) {
        return new JedisPooled(
                new HostAndPort(redis.getHostName(), redis.getPort()),
                DefaultJedisClientConfig.builder().timeoutMillis(redis.getTimeout()).build());
    }

    @Bean
    RedisVectorStore articles(JedisPooled jedis, EmbeddingModel model) {
        return RedisVectorStore.builder(jedis, model)
                .indexName("articles")
                .prefix("article:")
                .metadataFields(MetadataField.tag("topic"), MetadataField.numeric("year"))
                .initializeSchema(true)
                .build();
    }
}
