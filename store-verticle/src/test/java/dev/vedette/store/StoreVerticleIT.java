package dev.vedette.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.QuickRound;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.junit5.Timeout;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.Response;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys a store alone. The tests are its clients, and take the replication verticle's place on the event bus. */
@ExtendWith(VertxExtension.class)
@Timeout(value = 2, timeUnit = TimeUnit.MINUTES)
@QuickRound
class StoreVerticleIT {

    private static final NodeAddresses NODE = new NodeAddresses("test");

    private final int port = Ports.reserve();

    private final Promise<Integer> exitStatus = Promise.promise();
    private Vertx vertx;
    private RedisAPI client;

    @BeforeEach
    void deploy(Vertx vertx, VertxTestContext test, @TempDir Path directory) throws FatalConfigException {
        this.vertx = vertx;
        client = client("127.0.0.1:" + port);
        ServerConfig config =
                ServerConfig.of(directory, "port " + port, "bind 127.0.0.1", "save \"\"", "busy-reply-threshold 50");
        NodeFacts facts = new NodeFacts("test", "vedette-server", "nio", 1, () -> "off");
        StoreVerticle store = new StoreVerticle(NODE, config, facts, new RecordingLog(), new ServerProcess() {
            @Override
            public void listening() {}

            @Override
            public void roleChanged(boolean replica) {}

            @Override
            public void exit(int status) {
                exitStatus.complete(status);
            }
        });
        vertx.deployVerticle(store).compose(_ -> store.ready()).onComplete(test.succeedingThenComplete());
    }

    private RedisAPI client(String address) {
        return RedisAPI.api(Redis.createClient(vertx, "redis://" + address));
    }

    /** Returns the next record of this type that the store sends. Other records are dropped. */
    private <T extends ToReplication> Future<T> next(Class<T> type) {
        return Future.future(promise -> vertx.eventBus().localConsumer(NODE.replication(), message -> {
            if (type.isInstance(message.body())) {
                promise.tryComplete(type.cast(message.body()));
            }
        }));
    }

    private <T> Future<T> request(ToStore record) {
        return vertx.eventBus()
                .<T>request(NODE.store(), record, LocalCodec.OPTIONS)
                .map(Message::body);
    }

    /** Waits for a reply, and returns its text or its error message. */
    private static String text(Future<Response> reply) throws TimeoutException {
        return reply.map(Objects::toString).otherwise(Throwable::getMessage).await(2, TimeUnit.MINUTES);
    }

    private static List<String> arguments(String line) {
        return List.of(line.split(" ", -1));
    }

    @Test
    void sendsWritesOnceTheStreamIsOpen(VertxTestContext test) {
        Future<ToReplication.ChangeBatch> changes = next(ToReplication.ChangeBatch.class);
        Future<StreamIdentity> opened = client.incr("before").compose(_ -> request(new ToStore.OpenStream(true)));

        opened.compose(_ -> client.set(List.of("k", "v"))).compose(_ -> changes).onComplete(test.succeeding(batch -> {
            assertEquals(opened.result().offset(), batch.startOffset());
            assertEquals(
                    "*2\r\n$6\r\nselect\r\n$1\r\n0\r\n*3\r\n$3\r\nset\r\n$1\r\nk\r\n$1\r\nv\r\n",
                    new String(batch.bytes().toArray(), StandardCharsets.US_ASCII));
            test.completeNow();
        }));
    }

    @Test
    void appliesOnlyTheStreamOfTheCurrentTerm(VertxTestContext test) {
        Buffer increment = Buffer.buffer("*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n");
        Future<ToReplication.Follow> following = next(ToReplication.Follow.class);

        client.replicaof("127.0.0.1", Integer.toString(Ports.reserve()))
                .compose(_ -> following)
                .compose(follow -> {
                    for (long term : List.of(follow.term() - 1, follow.term())) {
                        vertx.eventBus()
                                .send(NODE.store(), new ToStore.ApplyStream(term, increment), LocalCodec.OPTIONS);
                    }
                    return request(new ToStore.ApplyMark(follow.term()));
                })
                .compose(_ -> client.get("n"))
                .onComplete(test.succeeding(count -> {
                    assertEquals(1, count.toInteger());
                    test.completeNow();
                }));
    }

    @Test
    void sendsChangedReplicationSettings(VertxTestContext test) {
        Future<ToReplication.ConfigChanged> change = next(ToReplication.ConfigChanged.class);

        client.config(arguments("SET repl-timeout 1")).compose(_ -> change).onComplete(test.succeeding(changed -> {
            assertEquals(1, changed.config().timeoutSeconds());
            test.completeNow();
        }));
    }

    @Test
    void shutdownClosesReplicationAndExits(VertxTestContext test) {
        next(ToReplication.Closing.class).compose(_ -> exitStatus.future()).onComplete(test.succeeding(status -> {
            assertEquals(0, status);
            test.completeNow();
        }));

        client.shutdown(List.of());
    }

    /** These execute few instructions, or loop in an error handler. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "xpcall(function() error('x') end, function() while true do end end)",
                "local function f(n) if n > 0 then pcall(f, n - 1) pcall(f, n - 1) end end f(60)",
                "while true do pcall(string.find, ('a'):rep(300), ('.-'):rep(20) .. 'b') end",
                "loadstring(('a = ' .. ('a or '):rep(6e4) .. 'a '):rep(50))",
                "local s = ('a'):rep(2e7) while true do s:upper() end",
                "local s, t = ('a'):rep(1e6), {} for i = 1, 1e6 do t[i] = s end table.sort(t)"
            })
    void anotherClientCanKillAScript(String script) throws TimeoutException {
        RedisAPI other = client("127.0.0.1:" + port);
        assertEquals("PONG", text(other.ping(List.of())));

        Future<Response> running = client.eval(List.of(script, "0"));
        Eventually.match("the server is busy", () -> text(other.ping(List.of())), reply -> reply.startsWith("BUSY"));
        // A new connection needs the event loop's tasks as well as its I/O.
        assertEquals("OK", TestClient.text(port, "SCRIPT", "KILL"));

        assertTrue(text(running).contains("Script killed by user"), running::toString);
        assertEquals("PONG", text(other.ping(List.of())));
        assertEquals("PONG", text(client.ping(List.of())));
    }

    @Test
    void migrateMovesKeysWithTheirTimeToLive(@TempDir Path home) throws Exception {
        try (Node redis = Node.server(Maker.REDIS, home, "requirepass secret")) {
            String address = "127.0.0.1 " + redis.port();
            assertEquals("OK", text(client.set(arguments("string value EX 1000"))));
            assertEquals("2", text(client.rpush(arguments("list a b"))));

            assertEquals(
                    "ERR Target instance replied with error: NOAUTH Authentication required.",
                    text(client.migrate(arguments(address + " string 0 5000"))));
            // The two spaces enclose the empty key that KEYS requires.
            assertEquals("OK", text(client.migrate(arguments(address + "  3 5000 AUTH secret KEYS string no"))));
            assertEquals("OK", text(client.migrate(arguments(address + " list 3 5000 COPY AUTH secret"))));

            assertEquals("1", text(client.dbsize()));
            assertEquals("1", text(client.exists(List.of("list"))));
            RedisAPI target = client(":secret@127.0.0.1:" + redis.port() + "/3");
            assertEquals("value", text(target.get("string")));
            assertTrue(Long.parseLong(text(target.ttl("string"))) > 900);
            assertEquals("2", text(target.llen("list")));
        }
    }

    @Test
    void onlyWritesToAMigratingKeyWaitForAnUnresponsiveTarget() throws Exception {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertEquals("OK", text(client.set(List.of("key", "old"))));
            Future<Response> migration =
                    client.migrate(arguments("127.0.0.1 " + target.getLocalPort() + " key 0 3000"));
            Eventually.match(
                    "MIGRATE blocks",
                    () -> text(client.info(List.of("clients"))),
                    info -> info.contains("blocked_clients:1\r"));

            Future<Response> write = client.set(List.of("key", "new"));
            assertEquals("OK", text(client.set(List.of("another", "x"))));
            assertEquals("old", text(client.get("key")));

            assertEquals("IOERR error or timeout writing to target instance", text(migration));
            assertEquals("OK", text(write));
            assertEquals("new", text(client.get("key")));
        }
    }
}
