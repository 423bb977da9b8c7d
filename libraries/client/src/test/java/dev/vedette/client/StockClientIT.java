package dev.vedette.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows why {@link RedisBinding} bypasses {@code Redis.connect}. If an upgrade breaks a test here, reconsider that class. */
@ExtendWith(VertxExtension.class)
@Timeout(60)
class StockClientIT {

    private ScriptedServer server;
    private Redis redis;

    @BeforeEach
    void start(Vertx vertx) throws IOException {
        server = new ScriptedServer();
        redis = Redis.createClient(
                vertx,
                new RedisOptions()
                        .setConnectionString("redis://" + server.endpoint())
                        .setProtocolNegotiation(false)
                        .setClientId(false)
                        .setMaxMultiLength(2));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void connectingRequiresASuccessfulHandshake() throws IOException {
        Future<RedisConnection> connecting = redis.connect();
        server.expect("ping").write("-LOADING\r\n");
        assertEquals("LOADING", assertThrows(Throwable.class, connecting::await).getMessage());
    }

    @Test
    void nestedArraysEvadeTheElementLimit() throws IOException {
        Future<Response> reply = connect().send(Request.cmd(Command.ROLE));
        server.expect("role").write("*2\r\n" + "*2\r\n:1\r\n:1\r\n".repeat(2));
        assertEquals("[[1, 1], [1, 1]]", reply.await().toString());
    }

    @Test
    void anArityErrorQuotesTheArguments() throws IOException {
        Future<Response> reply = connect().send(Request.cmd(Command.create("MIGRATE"), "AUTH", "secret"));
        assertTrue(assertThrows(Throwable.class, reply::await).toString().contains("secret"));
    }

    private RedisConnection connect() throws IOException {
        Future<RedisConnection> connecting = redis.connect();
        server.expect("ping").write("+PONG\r\n");
        return connecting.await();
    }
}
