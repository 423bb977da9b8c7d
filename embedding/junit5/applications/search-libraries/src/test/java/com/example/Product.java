package com.example;

import com.redis.om.spring.annotations.Document;
import com.redis.om.spring.annotations.Indexed;
import com.redis.om.spring.annotations.SchemaFieldType;
import com.redis.om.spring.annotations.Searchable;
import com.redis.om.spring.indexing.DistanceMetric;
import com.redis.om.spring.indexing.VectorType;
import java.util.Set;
import org.springframework.data.annotation.Id;
import org.springframework.data.geo.Point;
import redis.clients.jedis.search.schemafields.VectorField.VectorAlgorithm;

/** Stored as JSON. */
@Document
public class Product {
    @Id
    private String id;

    @Searchable
    private String name;

    @Indexed
    private String category;

    @Indexed(sortable = true)
    private Integer price;

    @Indexed
    private Set<String> colors;

    @Indexed
    private Point location;

    @Indexed(
            schemaFieldType = SchemaFieldType.VECTOR,
            algorithm = VectorAlgorithm.HNSW,
            type = VectorType.FLOAT32,
            dimension = 2,
            distanceMetric = DistanceMetric.L2)
    private float[] embedding;

    public Product() {}

    Product(
            String id,
            String name,
            String category,
            Integer price,
            Set<String> colors,
            Point location,
            float[] embedding) {
        this.id = id;
        this.name = name;
        this.category = category;
        this.price = price;
        this.colors = colors;
        this.location = location;
        this.embedding = embedding;
    }

    public String getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public String getCategory() {
        return category;
    }

    public Integer getPrice() {
        return price;
    }

    public Set<String> getColors() {
        return colors;
    }

    public Point getLocation() {
        return location;
    }

    public float[] getEmbedding() {
        return embedding;
    }
}
