package com.example;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.junit5.VedetteTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.NestedExceptionUtils;

@VedetteTest(serverConfig = "user reader on >secret ~* +@all -@write")
class SingleServerTest extends SettingsFixture {

    @SpringBootTest(classes = Application.class)
    static class WithoutVedette {}

    @Test
    void theDecoyNoticesAnApplicationWithoutVedette() throws IOException {
        assertThrows(IllegalStateException.class, () -> start(WithoutVedette.class, "~client-type=jedis;~timeout=200ms"));
        assertTrue(decoy.wasContacted());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~url=redis://<decoy>",
                "~url=${ONLY_IN_PRODUCTION};~password=${ONLY_IN_PRODUCTION}",
                "~sentinel.master=real;~sentinel.nodes=<decoy>",
                "~cluster.nodes=<decoy>",
                "~masterreplica.nodes=<decoy>",
                "~username=app;~password=real",
                "~ssl.enabled=true",
                "spring.profiles.active=live;#---;spring.config.activate.on-profile=live;~url=redis://<decoy>",
                REDISSON + "spring.redis.redisson.config=clusterServersConfig: {nodeAddresses: ['rediss://<decoy>']}",
                REDISSON + "own.customizer=<port>",
                "own.redisson=redis://<decoy>",
                "own.lettuce-factory=${~port};own.dynamic=<port>",
                "own.jedis-factory=${app.redis.port};app.redis.host=127.0.0.1;app.redis.port=<port>",
                "own.jedis-factory=${app.redis.port:<port>};app.redis.hostname=127.0.0.1",
                "own.pool-in-field=${vedette.port};own.lettuce=${spring.redis.port:<port>}",
                "own.lettuce=<port>;vedette.allowed-servers=<decoy>"
            })
    void usesTheDeployment(String settings) throws IOException {
        assertUsesTheDeployment(settings, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"~database=3", "~url=redis://<decoy>/3"})
    void keepsTheDatabase(String settings) throws IOException {
        assertUsesTheDeployment(settings, 3);
    }

    @Test
    void replacesTheServerInRedissonsFile() throws IOException {
        Path file = Files.writeString(
                directory.resolve("redisson.yaml"),
                decoy.fill("singleServerConfig: {address: 'redis://<decoy>', password: real, database: 2}"));
        assertUsesTheDeployment(REDISSON + "spring.redis.redisson.file=" + file.toUri(), 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"~username=reader;~password=secret", "~url=redis://reader:secret@<decoy>"})
    void keepsAUserThatTheDeploymentHas(String settings) throws IOException {
        assertFailsAtStart(settings, "NOPERM");
    }

    @Test
    void refusesAMissingDatabase() throws IOException {
        assertFailsAtStart("~database=20", "databases 21");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lettuce-factory", "jedis-factory", "pool-in-field", "pool-in-map", "pool-in-constant", "cache-manager",
                "lettuce", "redisson"
            })
    void refusesABeanThatPointsElsewhere(String bean) throws IOException {
        assertFailsAtStart("own." + bean + "=<port>", "uses the Redis server <decoy>");
    }

    private void assertFailsAtStart(String settings, String reason) throws IOException {
        Throwable failure = assertThrows(
                IllegalStateException.class, () -> start(WithVedette.class, settings + ";logging.level.root=off"));
        String message = NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
        assertTrue(message.contains(decoy.fill(reason)), message);
        assertFalse(decoy.wasContacted());
    }
}
