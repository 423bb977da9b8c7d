package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
        RedisUrl url = RedisUrl.parse("rediss://app:" + password + "@my_cache:" + port + "/" + database + "?timeout=1s")
                .orElseThrow();
        assertEquals(new RedisUrl("my_cache:" + port, Optional.of(database), "app", url.password()), url);
    }

    @Example
    void decodesThePassword() {
        for (String login : List.of("p%40ss+word", ":p%40ss+word", ":p@ss+word")) {
            assertEquals(
                    Optional.of(new RedisUrl("cache:6379", Optional.empty(), null, "p@ss+word")),
                    RedisUrl.parse("redis://" + login + "@cache"));
        }
    }

    @Example
    void knowsTheDefaultPortAndIgnoresOtherText() {
        assertEquals(
                Optional.of(new RedisUrl("[::1]:6379", Optional.empty(), null, null)), RedisUrl.parse("redis://[::1]"));
        assertEquals(Optional.empty(), RedisUrl.parse("redis://"));
        assertEquals(Optional.empty(), RedisUrl.parse("http://redis:80"));
    }
}
