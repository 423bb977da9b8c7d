package com.example;

import com.redis.om.spring.annotations.Indexed;
import com.redis.om.spring.annotations.Searchable;
import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;

/** Stored as a hash. */
@RedisHash
public class Customer {
    @Id
    private String id;

    @Searchable
    private String name;

    @Indexed
    private String email;

    @Indexed
    private Integer age;

    public Customer() {}

    Customer(String id, String name, String email, Integer age) {
        this.id = id;
        this.name = name;
        this.email = email;
        this.age = age;
    }

    public String getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public String getEmail() {
        return email;
    }

    public Integer getAge() {
        return age;
    }
}
