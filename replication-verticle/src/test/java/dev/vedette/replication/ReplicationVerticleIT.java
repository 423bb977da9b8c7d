package dev.vedette.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamBytes;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.QuickRound;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.Servers;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.rdb.ServerVersion;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.Checkpoint;
import io.vertx.junit5.Timeout;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a replication verticle alone. The tests take the place of its store on the event bus. */
@ExtendWith(VertxExtension.class)
@Timeout(value = 2, timeUnit = TimeUnit.MINUTES)
@QuickRound
class ReplicationVerticleIT {

    private static final NodeAddresses NODE = new NodeAddresses("test");
    private static final StreamIdentity START = StreamIdentity.fresh("a".repeat(40), 0);
    private static final String INCREMENT = "*2\r\n$4\r\nincr\r\n$1\r\nn\r\n";
    private static final long TERM = 7;

    private final TestConfig config = TestConfig.standard();
    private final RecordingLog log = new RecordingLog();
    private final List<Handler<ToStore>> observers = new CopyOnWriteArrayList<>();
    private Vertx vertx;

    @AutoClose
    private Servers servers;

    @BeforeEach
    void deploy(Vertx vertx, VertxTestContext test, @TempDir Path directory) {
        this.vertx = vertx;
        servers = new Servers(directory);
        config.directory = directory.toString();
        config.listeningPort = Ports.reserve();
        config.timeoutSeconds = 3600;
        vertx.eventBus().localConsumer(NODE.store(), this::replyAsStore);
        vertx.deployVerticle(new ReplicationVerticle(NODE, config.build(), log))
                .andThen(_ -> send(new ToReplication.IdentityChanged(START, false, false, true)))
                .onComplete(test.succeedingThenComplete());
    }

    private void replyAsStore(Message<ToStore> message) {
        switch (message.body()) {
            case ToStore.StopApplying _ -> message.reply(START, LocalCodec.OPTIONS);
            case ToStore.MayKeepWrites _ -> message.reply(true);
            case ToStore.MasterLostData _ -> message.reply(0L);
            case ToStore.KeepData _ -> message.reply(null);
            case ToStore.LoadSnapshot snapshot -> {
                StreamIdentity loaded = StreamIdentity.fresh(snapshot.replid(), snapshot.offset());
                send(new ToReplication.IdentityChanged(loaded, false, true, true));
                message.reply(loaded, LocalCodec.OPTIONS);
            }
            default -> {}
        }
        observers.forEach(observer -> observer.handle(message.body()));
    }

    private void send(ToReplication record) {
        vertx.eventBus().send(NODE.replication(), record, LocalCodec.OPTIONS);
    }

    /** Returns the next matching record that the verticle sends to its store. */
    private <T extends ToStore> Future<T> next(Class<T> type, Predicate<T> wanted) {
        return Future.future(promise -> observers.add(record -> {
            if (type.isInstance(record) && wanted.test(type.cast(record))) {
                promise.tryComplete(type.cast(record));
            }
        }));
    }

    private Future<?> follow(Node master) {
        Future<?> connected = next(ToStore.MasterLink.class, link -> link.state() == ToStore.LinkState.CONNECTED);
        send(new ToReplication.Follow(TERM, "127.0.0.1", master.port(), false));
        return connected;
    }

    @Test
    void passesAMastersWritesToTheStoreAndIgnoresOlderTerms(VertxTestContext test) throws IOException {
        Node master = servers.start(Maker.REDIS);
        RedisAPI client = RedisAPI.api(Redis.createClient(vertx, "redis://127.0.0.1:" + master.port()));
        Future<ToStore.ApplyStream> write = next(
                ToStore.ApplyStream.class, stream -> stream.bytes().toString().contains(INCREMENT));

        follow(master)
                .andThen(_ -> send(new ToReplication.Unfollow(TERM - 1)))
                .compose(_ -> client.incr("n"))
                .compose(_ -> write)
                .onComplete(test.succeeding(stream -> {
                    assertEquals(TERM, stream.term());
                    test.completeNow();
                }));
    }

    @Test
    void aNewTimeoutAppliesToTheOpenLink(VertxTestContext test) throws Exception {
        Node master = servers.start(Maker.REDIS);
        follow(master).await(2, TimeUnit.MINUTES);
        next(ToStore.MasterLink.class, link -> link.state() != ToStore.LinkState.CONNECTED)
                .onComplete(test.succeedingThenComplete());

        master.signal("STOP");
        config.timeoutSeconds = 1;
        send(new ToReplication.ConfigChanged(config.build()));

        log.await("MASTER timeout");
    }

    /** A partial resync is plain RESP, so the client can be the replica. */
    @Test
    void servesAReplicaFromTheBacklogAndReportsItsAcknowledgement(VertxTestContext test) {
        int end = INCREMENT.length();
        send(new ToReplication.ChangeBatch(0, StreamBytes.of(INCREMENT.getBytes(StandardCharsets.US_ASCII))));
        Checkpoint continued = test.checkpoint();
        Checkpoint acknowledged = test.checkpoint();
        next(ToStore.ReplicaProgress.class, replica -> replica.ackOffset() == end)
                .onSuccess(_ -> acknowledged.flag());

        int port = Ports.reserve();
        Redis client = Redis.createClient(
                vertx,
                new RedisOptions()
                        .setConnectionString("redis://127.0.0.1:" + port)
                        .setProtocolNegotiation(false)
                        .setClientId(false));
        vertx.deployVerticle(_ -> vertx.createNetServer()
                        .connectHandler(this::handOverAtPsync)
                        .listen(port, "127.0.0.1"))
                .compose(_ -> client.connect())
                .compose(replica -> {
                    replica.handler(command -> test.verify(() -> {
                        assertEquals("[incr, n]", command.toString());
                        replica.send(Request.cmd(Command.REPLCONF, "ACK", end));
                    }));
                    return replica.send(Request.cmd(Command.PSYNC, START.replid(), 1));
                })
                .onComplete(test.succeeding(reply -> {
                    assertEquals("CONTINUE " + START.replid(), reply.toString());
                    continued.flag();
                }));
    }

    private void handOverAtPsync(NetSocket socket) {
        socket.handler(command -> {
            if (!command.toString().contains("psync")) {
                socket.write("+OK\r\n");
                return;
            }
            ReplicaProfile profile = new ReplicaProfile(ServerVersion.VEDETTE, ServerVersion.VEDETTE, Map.of());
            send(new ToReplication.ReplicaLink(
                    1,
                    socket,
                    Buffer.buffer(),
                    "127.0.0.1",
                    0,
                    true,
                    true,
                    false,
                    START.replid(),
                    1,
                    false,
                    SnapshotContents.ALL,
                    profile,
                    false,
                    false,
                    false));
        });
    }
}
