package com.example;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.langchain4j.community.store.embedding.redis.RedisEmbeddingStore;
import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;
import redis.clients.jedis.search.schemafields.TextField;

@VedetteTest
class LangChain4jTest {
    private RedisClient jedis;
    private RedisEmbeddingStore store;

    @BeforeEach
    void storeSegments(VedetteDeployment redis) {
        jedis = RedisClient.builder()
                .hostAndPort(redis.uri().getHost(), redis.uri().getPort())
                .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(30_000).build())
                .build();
        store = RedisEmbeddingStore.builder()
                .unifiedJedis(jedis)
                .dimension(2)
                .metadataConfig(Map.of(
                        "topic", TagField.of("$.topic").as("topic"),
                        "year", NumericField.of("$.year").as("year"),
                        "author", TextField.of("$.author").as("author")))
                .build();
        store.addAll(
                List.of("near", "middle", "far"),
                List.of(vector(1, 0), vector(3, 4), vector(0, 1)),
                List.of(
                        segment("account", 2024, "Ann Lee"),
                        segment("network", 2026, "Bob Lee"),
                        segment("billing", 2025, "Ann Roy")));
    }

    @AfterEach
    void close() {
        jedis.close();
    }

    @Test
    void returnsTheNearestSegmentsWithTheirScores() {
        List<EmbeddingMatch<TextSegment>> found = search(null);
        assertEquals(List.of("near", "middle", "far"), ids(null));
        assertEquals(1, found.get(0).score(), 1e-6);
        assertEquals(0.8, found.get(1).score(), 1e-6);
        assertEquals(vector(3, 4), found.get(1).embedding());
        assertEquals("About network", found.get(1).embedded().text());
        assertEquals(2026, found.get(1).embedded().metadata().getInteger("year"));
    }

    @Test
    void filtersByTagNumberAndText() {
        assertEquals(List.of("near", "far"), ids(metadataKey("topic").isIn("account", "billing")));
        assertEquals(List.of("near", "far"), ids(metadataKey("topic").isNotEqualTo("network")));
        assertEquals(List.of("far"), ids(metadataKey("year").isEqualTo(2025)));
        assertEquals(List.of("near"), ids(metadataKey("author").isEqualTo("Ann Lee")));
        assertEquals(
                List.of("middle"),
                ids(metadataKey("year")
                        .isGreaterThan(2024)
                        .and(metadataKey("topic").isNotEqualTo("billing"))));
        assertEquals(
                List.of("near", "middle"),
                ids(metadataKey("year").isLessThan(2025).or(metadataKey("topic").isEqualTo("network"))));
    }

    @Test
    void removesByIdByFilterAndAll() {
        store.remove("near");
        assertEquals(List.of("middle", "far"), ids(null));
        store.removeAll(metadataKey("topic").isEqualTo("network"));
        assertEquals(List.of("far"), ids(null));
        store.removeAll();
        assertEquals(List.of(), ids(null));
    }

    private static Embedding vector(float... values) {
        return Embedding.from(values);
    }

    private static TextSegment segment(String topic, int year, String author) {
        return TextSegment.from(
                "About " + topic, Metadata.from(Map.of("topic", topic, "year", year, "author", author)));
    }

    private List<EmbeddingMatch<TextSegment>> search(Filter filter) {
        return store.search(EmbeddingSearchRequest.builder()
                        .queryEmbedding(vector(1, 0))
                        .maxResults(3)
                        .filter(filter)
                        .build())
                .matches();
    }

    private List<String> ids(Filter filter) {
        return search(filter).stream().map(EmbeddingMatch::embeddingId).toList();
    }
}
