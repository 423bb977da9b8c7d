package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.junit5.VedetteTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.ai.document.Document;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.redis.RedisVectorStore;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

// The first search loads Lucene, which on a busy machine can exceed the default timeout of Jedis.
@SpringBootTest(properties = "spring.data.redis.timeout=30s")
@Import(WordCountModel.class)
@VedetteTest
class HelpDeskTest {
    @Autowired
    RedisVectorStore articles;

    @BeforeEach
    void storeArticles() {
        articles.afterPropertiesSet(); // The reset before each test drops the index. This creates it again.
        articles.add(List.of(
                new Document("password", "Reset your password", Map.of("topic", "account", "year", 2024)),
                new Document("router", "Reset your router", Map.of("topic", "network", "year", 2026)),
                new Document("invoice", "Download your invoice", Map.of("topic", "billing", "year", 2025))));
    }

    @Test
    void findsTheMostSimilarArticles() {
        List<Document> found = articles.similaritySearch(question().topK(2).build());
        assertEquals(
                List.of("password", "router"),
                found.stream().map(Document::getId).toList());
        assertEquals("Reset your password", found.get(0).getText());
        assertEquals("account", found.get(0).getMetadata().get("topic"));
        assertEquals(List.of("password"), ids(question().similarityThreshold(0.9)));
    }

    @Test
    void filtersByMetadata() {
        assertEquals(List.of("router", "invoice"), ids(question().filterExpression("year > 2024")));
        assertEquals(List.of("invoice"), ids(question().filterExpression("topic != 'network' && year >= 2025")));
        assertEquals(
                List.of("password", "invoice"), ids(question().filterExpression("topic in ['account', 'billing']")));
    }

    @Test
    void deletesByIdAndByFilter() {
        articles.delete(List.of("password"));
        assertEquals(List.of("router", "invoice"), ids(question()));
        articles.delete("topic == 'network'");
        assertEquals(List.of("invoice"), ids(question()));
    }

    private static SearchRequest.Builder question() {
        return SearchRequest.builder().query("reset password");
    }

    private List<String> ids(SearchRequest.Builder request) {
        return articles.similaritySearch(request.build()).stream()
                .map(Document::getId)
                .toList();
    }
}
