package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.TestConfig;
import dev.vedette.replication.backlog.ReplicationHistory;
import dev.vedette.replication.bus.StoreClient;
import dev.vedette.replication.bus.TrafficCounter;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.rdb.RdbSource;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a full sync from a recorded byte stream into a fake store, with a fixed clock. */
class FullSyncTest {

    private static final int SEEDS = 20;
    private static final int PATIENCE_SECONDS = 60;
    private static final String STORE = "store";
    private static final String MARK = "0123456789012345678901234567890123456789";
    private static final String STREAM = "*1\r\n$4\r\nPING\r\n";
    private static final StreamIdentity LOADED = StreamIdentity.fresh("b".repeat(40), 17);

    @TempDir
    Path folder;

    private Vertx vertx;
    private Context context;
    private ServerServices node;
    /** The store's error for a load, or null if the load succeeds. */
    private volatile @Nullable String refusal;

    private volatile byte[] loaded = {};

    @BeforeEach
    void begin() {
        vertx = Vertx.vertx();
        context = vertx.getOrCreateContext();
        LocalCodec.register(vertx.eventBus());
        vertx.eventBus().<ToStore>localConsumer(STORE, this::store);
        StoreClient store = new StoreClient(vertx.eventBus(), STORE);
        node = new ServerServices(
                vertx,
                context,
                store,
                new TrafficCounter(vertx, store),
                new ReplicationHistory(1024),
                System.getLogger("test"),
                () -> 1_700_000_000_000L);
    }

    @AfterEach
    void end() throws Exception {
        node.history().free();
        vertx.close().toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private void store(Message<ToStore> message) {
        if (message.body() instanceof ToStore.LoadSnapshot load) {
            vertx.executeBlocking(() -> {
                        String path = load.path();
                        RdbSource source = load.source();
                        loaded = source == null ? Files.readAllBytes(Path.of(String.valueOf(path))) : all(source);
                        if (path != null) {
                            Files.delete(Path.of(path));
                        }
                        return LOADED;
                    })
                    .onComplete(read -> {
                        String why = read.failed() ? read.cause().getMessage() : refusal;
                        if (why == null) {
                            message.reply(LOADED, LocalCodec.OPTIONS);
                        } else {
                            message.fail(1, why);
                        }
                    });
        }
    }

    private static byte[] all(RdbSource source) throws IOException {
        try (source) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            byte[] some = new byte[700];
            for (int got = source.fill(some, 0, some.length); got >= 0; got = source.fill(some, 0, some.length)) {
                bytes.write(some, 0, got);
            }
            return bytes.toByteArray();
        }
    }

    /** Records the callbacks to the link and its owner. */
    private static final class Told implements FullSync.Link, FullSync.LoadGate {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> outcome = new CompletableFuture<>();
        final CompletableFuture<Void> loadEnded = new CompletableFuture<>();

        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public void progressed() {}

        @Override
        public void synced() {
            lines.add("synced");
            outcome.complete("synced");
        }

        @Override
        public void loadFailed(String line) {
            lines.add(line);
            outcome.complete(line);
        }

        @Override
        public void loadBegins() {
            lines.add("load begins");
        }

        @Override
        public void loadEnded() {
            loadEnded.complete(null);
        }
    }

    private FullSync sync(Told told, boolean withoutFile) {
        TestConfig config = TestConfig.standard();
        config.directory = folder.toString();
        return new FullSync(node, config.build(), 1, "b".repeat(40), 17, withoutFile, told, told);
    }

    /** Feeds the bytes in pieces of random size, and returns how many the sync consumed. */
    private CompletableFuture<Integer> feed(FullSync sync, Told told, Buffer bytes, Random random) {
        CompletableFuture<Integer> taken = new CompletableFuture<>();
        context.runOnContext(begin -> {
            int at = 0;
            while (at < bytes.length() && !sync.hasAll() && !told.outcome.isDone()) {
                int end = Math.min(bytes.length(), at + 1 + random.nextInt(2000));
                at += sync.receive(bytes.slice(at, end));
            }
            taken.complete(at);
        });
        return taken;
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static Buffer transfer(byte[] data, boolean marked) {
        return Buffer.buffer("\n\n" + (marked ? "$EOF:" + MARK : "$" + data.length) + "\r\n")
                .appendBytes(data)
                .appendString(marked ? MARK : "")
                .appendString(STREAM);
    }

    @Test
    void theDataArrivesWholeHoweverItIsCut() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] data = new byte[random.nextInt(20_000)];
            random.nextBytes(data);
            boolean withoutFile = seed % 2 == 0;
            Told told = new Told();
            Buffer bytes = transfer(data, random.nextBoolean());
            int taken = get(feed(sync(told, withoutFile), told, bytes, random));
            assertEquals("synced", get(told.outcome), "seed " + seed);
            assertEquals(List.of("load begins", "synced"), told.lines, "seed " + seed);
            assertEquals(bytes.length() - STREAM.length(), taken, "seed " + seed);
            assertArrayEquals(data, loaded, "seed " + seed);
            assertEquals(17, node.history().offset());
        }
    }

    @Test
    void dataThatTheStoreRefusesIsOfNoUse() throws Exception {
        refusal = "it has too many databases";
        for (boolean withoutFile : new boolean[] {false, true}) {
            Told told = new Told();
            get(feed(sync(told, withoutFile), told, transfer(new byte[5000], false), new Random(1)));
            assertEquals(
                    "Failed trying to load the MASTER synchronization DB " + (withoutFile ? "from socket" : "from disk")
                            + ": it has too many databases",
                    get(told.outcome));
            get(told.loadEnded);
            assertEquals(2, told.lines.size());
        }
    }

    @Test
    void aFolderThatIsNotThereMakesTheDataUseless() throws Exception {
        Files.delete(folder);
        Told told = new Told();
        get(feed(sync(told, false), told, transfer(new byte[5000], false), new Random(1)));
        String line = get(told.outcome);
        assertEquals("Write error or short write writing to the DB dump file", line.substring(0, 54));
        assertEquals(1, told.lines.size());
        Files.createDirectory(folder);
    }

    @Test
    void whatIsGivenUpInItsMidstEndsTheLoadAndNothingElse() throws Exception {
        Told told = new Told();
        FullSync sync = sync(told, true);
        Buffer half = transfer(new byte[5000], false).slice(0, 3000);
        get(feed(sync, told, half, new Random(1)));
        context.runOnContext(end -> sync.end());
        get(told.loadEnded);
        assertEquals(List.of("load begins"), told.lines);
        assertFalse(told.outcome.isDone());
    }
}
