package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.embedded.VedetteDeployment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

@VedetteTest(replicas = 2)
class ReplicationWaitIT {

    @Test
    void waitsForALaggingReplicaButNotForADeadOne(VedetteDeployment redis) throws Exception {
        redis.servers().get(2).kill();
        try (Jedis master = new Jedis(redis.uri(), 10_000);
                Jedis replica = new Jedis(redis.servers().get(1).uri(), 10_000)) {
            replica.configSet("masterauth", "wrong");
            replica.sendCommand(Protocol.Command.CLIENT, "KILL", "TYPE", "master");
            master.set("key", "value");
            CompletableFuture<Void> wait = CompletableFuture.runAsync(redis::awaitReplication);
            assertThrows(TimeoutException.class, () -> wait.get(300, TimeUnit.MILLISECONDS));
            replica.configSet("masterauth", "");
            wait.get(60, TimeUnit.SECONDS);
            assertEquals("value", replica.get("key"));
        }
    }
}
