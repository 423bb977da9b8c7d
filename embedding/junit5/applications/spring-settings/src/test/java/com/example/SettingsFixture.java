package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import redis.clients.jedis.Jedis;

/** Starts the application through Spring's test framework, with a new application.properties for each case. */
@VedetteTest
abstract class SettingsFixture {

    static final String REDISSON = "spring.autoconfigure.exclude=;";

    @SpringBootTest(classes = Application.class)
    class WithVedette {}

    @TempDir
    Path directory;

    VedetteDeployment redis;
    Decoy decoy;

    @BeforeEach
    void openDecoy() throws IOException {
        decoy = new Decoy();
    }

    @AfterEach
    void closeDecoy() throws IOException {
        decoy.close();
    }

    /** In the settings, a semicolon ends a line and {@code ~} stands for {@code spring.data.redis.}. */
    void start(Class<?> test, String settings) throws IOException {
        String all = "logging.level.root=error;spring.main.banner-mode=off;~repositories.enabled=false;"
                + "~host=127.0.0.1;~port=<port>;~timeout=20s;" + Application.NO_REDISSON + ";" + settings;
        Files.writeString(
                directory.resolve("application.properties"),
                decoy.fill(all).replace(';', '\n').replace("~", "spring.data.redis."));
        System.setProperty("spring.config.location", directory.toUri().toString());
        TestContext context = new TestContextManager(test).getTestContext();
        try {
            context.getApplicationContext();
        } finally {
            System.clearProperty("spring.config.location");
            context.markApplicationContextDirty(null);
        }
    }

    void assertUsesTheDeployment(String settings, int database) throws IOException {
        start(WithVedette.class, settings);
        assertFalse(decoy.wasContacted());
        try (Jedis jedis = new Jedis(redis.masterOf("starts").uri(), 20_000)) {
            jedis.select(database);
            assertEquals("1", jedis.get("starts"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"~client-type=lettuce;", "~client-type=jedis;", REDISSON})
    void replacesAllSettingsAtOnce(String client) throws IOException {
        assertUsesTheDeployment(
                client + "~url=rediss://app:real@<decoy>;~sentinel.master=real;~sentinel.nodes[0]=<decoy>;"
                        + "~sentinel.password=real;~cluster.nodes=<decoy>;~username=app;~password=real;~ssl.bundle=real",
                0);
    }
}
