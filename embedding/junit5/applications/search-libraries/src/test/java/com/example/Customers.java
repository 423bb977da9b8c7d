package com.example;

import com.redis.om.spring.repository.RedisEnhancedRepository;
import java.util.List;

public interface Customers extends RedisEnhancedRepository<Customer, String> {
    List<Customer> searchByName(String words);

    List<Customer> findByEmail(String email);

    List<Customer> findByAgeGreaterThan(int age);
}
