package dev.vedette.store.connection;

import static dev.vedette.store.command.Command.command;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreServer;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.reply.OutputParts;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sends random reply trees through real sockets. Most seeds use thresholds of a few bytes, so that every boundary falls
 * everywhere; the others use the real ones, with megabytes. With an AOF, the gate holds the replies.
 */
@ExtendWith(VertxExtension.class)
class ReplyTreesIT {

    private static final int SEEDS = 150;
    private static final int SEEDS_PER_LARGE = 25;

    private final int port = Ports.reserve();
    private final DirectBuffers tinyChunks = new DirectBuffers(37);
    private final Queue<Object> trees = new ConcurrentLinkedQueue<>();
    private final Queue<String> messages = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @CsvSource({"0, 1, no", "1000, 1, yes", "2000, 3, no", "3000, 3, yes"})
    void everyTreeArrivesAsWritten(long firstSeed, int ioThreads, String aof, Vertx vertx, @TempDir Path directory)
            throws Exception {
        String deployment = deploy(
                vertx,
                ServerConfig.of(
                        directory,
                        "port " + port,
                        "bind 127.0.0.1",
                        "save \"\"",
                        "io-threads " + ioThreads,
                        "events-per-io-thread 0",
                        "appendonly " + aof,
                        "appendfsync always"));
        Long only = Long.getLong("vedette.sim.seed");
        for (int i = 0; i < SEEDS; i++) {
            long seed = only == null ? firstSeed + i : only;
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
                play(seed, socket);
            } catch (IOException | RuntimeException | AssertionError failure) {
                throw new AssertionError("replay with -Dvedette.sim.seed=" + seed, failure);
            }
        }
        assertEquals(ioThreads == 1, "0".equals(TestClient.info(port, "stats").get("io_threaded_writes_processed")));
        Eventually.equal("unreleased chunks", 0, tinyChunks::takenCount);
        Eventually.equal("unreleased blob bytes", "0", () -> TestClient.text(port, "LEAKED"));
        vertx.undeploy(deployment).await(1, TimeUnit.MINUTES);
    }

    private void play(long seed, Socket socket) throws IOException {
        Random random = new Random(seed);
        boolean large = seed % SEEDS_PER_LARGE == 0;
        InputStream in = new BufferedInputStream(socket.getInputStream());
        send(
                socket,
                (large ? "PING" : "THRESHOLD " + (1 + random.nextInt(64))) + "\r\nHELLO " + (2 + seed % 2) + "\r\n");
        next(in);
        next(in);
        int[] kinds = random.ints(12, 0, 4).toArray();
        StringBuilder pipeline = new StringBuilder();
        String tree = "TREE %d " + (large ? 22 : 9) + " %s\r\n";
        for (int kind : kinds) {
            String command = tree.formatted(random.nextLong(), "whole");
            pipeline.append(kind == 0 ? "MULTI\r\n" + command + "SET a b\r\n" + command + "EXEC\r\n" : command);
        }
        send(socket, pipeline + tree.formatted(random.nextLong(), random.nextBoolean() ? "throws" : "short"));
        for (int kind : kinds) {
            if (kind == 0) {
                assertEquals(
                        List.of("+OK", "+QUEUED", "+QUEUED", "+QUEUED"),
                        List.of(next(in), next(in), next(in), next(in)));
            }
            Object received = next(in);
            Object written = kind == 0 ? List.of('*', trees.remove(), "+OK", trees.remove()) : trees.remove();
            assertTrue(written.equals(received), "the tree differs");
        }
        assertTrue(next(in).equals("-ERR internal error, see the server's log"), "a failed reply must be withdrawn");
        assertEquals(-1, in.read());
        assertEquals(0, messages.size());
    }

    private static void send(Socket socket, String commands) throws IOException {
        socket.getOutputStream().write(commands.getBytes(ISO_8859_1));
    }

    /** Returns the next reply, and checks the messages before it. */
    private Object next(InputStream in) throws IOException {
        Object value = StrictResp.read(in);
        while (value instanceof String line && line.startsWith(RandomReply.MESSAGE)) {
            assertEquals(messages.remove(), line);
            value = StrictResp.read(in);
        }
        return value;
    }

    // ------------------------------------------------------------------ the server

    private String deploy(Vertx vertx, ServerConfig config) throws Exception {
        NodeFacts facts = new NodeFacts("test", "vedette-server", "nio", 1, () -> "off");
        StoreVerticle store =
                new StoreVerticle(new NodeAddresses("test"), config, facts, new RecordingLog(), new ServerProcess() {
                    @Override
                    public void listening() {}

                    @Override
                    public void roleChanged(boolean replica) {}

                    @Override
                    public void exit(int status) {}
                });
        String deployment =
                vertx.deployVerticle(store).compose(id -> store.ready().map(id)).await(1, TimeUnit.MINUTES);
        Field server = StoreVerticle.class.getDeclaredField("server");
        server.setAccessible(true);
        ((StoreServer) server.get(store))
                .commands.add(List.of(List.of(
                        command("threshold", "Sets tiny thresholds.").arity(2).runs(this::threshold),
                        command("tree", "Writes a random tree.").arity(4).runs(this::tree),
                        command("leaked", "Returns the off-heap bytes.")
                                .arity(1)
                                .runs(ReplyTreesIT::leaked))));
        return deployment;
    }

    private void threshold(Call call) {
        call.out()
                .output()
                .useParts(new OutputParts(
                        tinyChunks::take, Integer.parseInt(call.args().text(1))));
        call.out().ok();
    }

    private void tree(Call call) {
        int lengthBits = Integer.parseInt(call.args().text(2));
        if (lengthBits < 10 && call.out().length() == 0) {
            call.out().output().release(); // the borrowed array would hold the whole tree
        }
        RandomReply reply = new RandomReply(
                call.out(), call.keyspace(), Long.parseLong(call.args().text(1)), lengthBits, messages);
        if (call.args().is(3, "whole")) {
            trees.add(reply.write(5));
            return;
        }
        call.out().array(2);
        reply.write(5);
        if (call.args().is(3, "throws")) {
            throw new IllegalStateException("a bug in mid-reply");
        }
    }

    private static void leaked(Call call) {
        Keyspace keyspace = call.keyspace();
        keyspace.defragment(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        call.out().bulkInteger(keyspace.allocatedBlobBytes() + keyspace.leasedBytes());
    }
}
