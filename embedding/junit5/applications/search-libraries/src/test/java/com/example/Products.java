package com.example;

import com.redis.om.spring.repository.RedisDocumentRepository;
import java.util.List;
import java.util.Set;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.Point;

public interface Products extends RedisDocumentRepository<Product, String> {
    List<Product> searchByName(String words);

    List<Product> findByNameStartingWith(String prefix);

    List<Product> findByCategoryAndPriceBetween(String category, int min, int max);

    List<Product> findByColorsContainingAll(Set<String> colors);

    List<Product> findByLocationNear(Point point, Distance distance);

    Iterable<String> getAllCategory();

    Long deleteByCategory(String category);
}
