package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.redis.om.spring.annotations.EnableRedisDocumentRepositories;
import com.redis.om.spring.annotations.EnableRedisEnhancedRepositories;
import com.redis.om.spring.annotations.ReducerFunction;
import com.redis.om.spring.search.stream.EntityStream;
import com.redis.om.spring.tuple.Tuples;
import dev.vedette.junit5.ResetMode;
import dev.vedette.junit5.VedetteTest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.Metrics;
import org.springframework.data.geo.Point;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Redis OM creates its indexes when the context starts, so the deployment is not reset between tests. */
@SpringBootTest
@VedetteTest(reset = ResetMode.BEFORE_CLASS)
class RedisOmTest {
    private static final Point PARIS = new Point(2.35, 48.86);
    private static final Point ROME = new Point(12.5, 41.9);

    @SpringBootApplication
    @EnableRedisDocumentRepositories(
            basePackages = "com.example",
            includeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Products.class))
    @EnableRedisEnhancedRepositories(
            basePackages = "com.example",
            includeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Customers.class))
    static class Shop {
        /** Redis OM's own factory ignores spring.data.redis.timeout, and a first search on a busy machine needs over 2 s. */
        @Bean
        JedisConnectionFactory jedisConnectionFactory(
                @Value("${spring.data.redis.host}") String host, @Value("${spring.data.redis.port}") int port) {
            return new JedisConnectionFactory(
                    new RedisStandaloneConfiguration(host, port),
                    JedisClientConfiguration.builder()
                            .readTimeout(Duration.ofSeconds(30))
                            .usePooling()
                            .build());
        }
    }

    @Autowired
    Products products;

    @Autowired
    Customers customers;

    @Autowired
    EntityStream streams;

    @BeforeEach
    void storeProducts() {
        products.deleteAll();
        products.saveAll(List.of(
                new Product(
                        "boots", "Walking boots", "foot-wear", 120, Set.of("red", "black"), PARIS, new float[] {1, 0}),
                new Product("shoes", "Running shoes", "foot-wear", 80, Set.of("red"), ROME, new float[] {2, 0}),
                new Product("tent", "Tent for walks", "camping", 300, Set.of("green"), ROME, new float[] {9, 0})));
    }

    @Test
    void repositoryMethodsFilterJsonDocuments() {
        assertEquals(3, products.count());
        assertEquals(Set.of("boots", "tent"), ids(products.searchByName("walked")));
        assertEquals(Set.of("shoes"), ids(products.findByNameStartingWith("run")));
        assertEquals(Set.of("boots"), ids(products.findByCategoryAndPriceBetween("foot-wear", 100, 500)));
        assertEquals(Set.of("boots"), ids(products.findByColorsContainingAll(Set.of("red", "black"))));
        assertEquals(Set.of("boots"), ids(products.findByLocationNear(PARIS, new Distance(50, Metrics.KILOMETERS))));
        assertEquals(
                Set.of("camping", "foot-wear"),
                StreamSupport.stream(products.getAllCategory().spliterator(), false)
                        .collect(Collectors.toSet()));
        assertEquals(
                List.of("shoes", "boots"),
                products.findAll(PageRequest.of(0, 2, Sort.by("price")))
                        .map(Product::getId)
                        .toList());
    }

    @Test
    void streamsFindNeighborsAndAggregate() {
        List<Product> nearest = streams.of(Product.class)
                .filter(Product$.PRICE.gt(100))
                .filter(Product$.EMBEDDING.knn(1, new float[] {3, 0}))
                .collect(Collectors.toList());
        assertEquals(Set.of("boots"), ids(nearest));
        List<?> totals = streams.of(Product.class)
                .groupBy(Product$.CATEGORY)
                .reduce(ReducerFunction.SUM, Product$.PRICE)
                .as("total")
                .sorted(Sort.Order.desc("@total"))
                .toList(String.class, Long.class);
        assertEquals(List.of(Tuples.of("camping", 300L), Tuples.of("foot-wear", 200L)), totals);
    }

    @Test
    void updatesAndDeletionsReachTheIndex() {
        products.updateField(products.findById("shoes").orElseThrow(), Product$.PRICE, 110);
        products.deleteById("boots");
        assertEquals(Set.of("shoes"), ids(products.findByCategoryAndPriceBetween("foot-wear", 100, 500)));
        assertEquals(1, products.deleteByCategory("camping"));
        assertEquals(Set.of("shoes"), ids(products.findAll()));
    }

    @Test
    void repositoryMethodsFilterHashes() {
        customers.saveAll(List.of(
                new Customer("ann", "Ann Lee", "ann@example.com", 41),
                new Customer("bob", "Bob Lee", "bob@example.com", 25)));
        assertEquals(2, customers.searchByName("lee").size());
        assertEquals(List.of("bob"), customerIds(customers.findByEmail("bob@example.com")));
        assertEquals(List.of("ann"), customerIds(customers.findByAgeGreaterThan(25)));
        customers.deleteById("ann");
        assertEquals(List.of("bob"), customerIds(customers.searchByName("lee")));
    }

    private static Set<String> ids(List<Product> found) {
        return found.stream().map(Product::getId).collect(Collectors.toSet());
    }

    private static List<String> customerIds(List<Customer> found) {
        return found.stream().map(Customer::getId).toList();
    }
}
