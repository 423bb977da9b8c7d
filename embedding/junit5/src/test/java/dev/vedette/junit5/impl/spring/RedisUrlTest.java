package dev.vedette.junit5.impl.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.IntRange;

class RedisUrlTest {

    @Property(seed = "60")
    void findsTheServerAfterAnyPassword(
            @ForAll @CharRange(from = ' ', to = '~') String password,
            @ForAll @IntRange(max = 65_535) int port,
            @ForAll @IntRange(max = 999) int database) {
        assertEquals(
                Optional.of(new RedisUrl("my_cache:" + port, Optional.of(database))),
                RedisUrl.parse("rediss://app:" + password + "@my_cache:" + port + "/" + database + "?timeout=1s"));
    }

    @Example
    void knowsTheDefaultPortAndIgnoresOtherText() {
        assertEquals(Optional.of(new RedisUrl("[::1]:6379", Optional.empty())), RedisUrl.parse("redis://[::1]"));
        assertEquals(Optional.empty(), RedisUrl.parse("redis://"));
        assertEquals(Optional.empty(), RedisUrl.parse("http://redis:80"));
    }
}
