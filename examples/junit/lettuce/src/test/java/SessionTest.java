import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.junit5.VedetteTest;
import dev.vedette.junit5.VedetteUri;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@VedetteTest(replicas = 2, sentinels = 3, password = "secret")
class SessionTest {
    private RedisClient client;
    private StatefulRedisConnection<String, String> connection;
    private RedisCommands<String, String> commands;

    @BeforeEach
    void connect(@VedetteUri(sentinel = true) String uri) {
        client = RedisClient.create(uri);
        connection = client.connect();
        commands = connection.sync();
    }

    @AfterEach
    void disconnect() {
        client.shutdown();
    }

    @Test
    void aSessionExpiresAfterAnHour(VedetteDeployment redis) {
        commands.setex("session", 3600, "alice");
        redis.advanceClock(Duration.ofMinutes(59));
        assertEquals("alice", commands.get("session"));
        redis.advanceClock(Duration.ofMinutes(2));
        assertNull(commands.get("session"));
    }

    @Test
    void aPausedMasterTimesOutAndIsReplaced(VedetteDeployment redis) {
        commands.set("session", "alice");
        redis.awaitReplication();
        VedetteNode master = redis.master();
        master.pause();
        connection.setTimeout(Duration.ofMillis(200));
        assertThrows(RedisCommandTimeoutException.class, () -> commands.get("session"));

        redis.awaitFailover();
        master.kill(); // Lettuce looks up the master again only when its connection closes.
        connection.setTimeout(Duration.ofSeconds(30));
        assertEquals("alice", commands.get("session"));
    }
}
