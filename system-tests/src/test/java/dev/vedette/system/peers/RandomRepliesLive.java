package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the same random pipelines, transactions and scripts to Redis 8.8 and to Vedette. Replies and data must be equal. */
class RandomRepliesLive {

    private static final long SEED = Long.getLong("vedette.peers.seed", 1);
    private static final int ROUNDS = 75;
    private static final int ENDED_CONNECTIONS = 30;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"2, 4", "3, 1"})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void repliesAreTheSame(int protocol, int ioThreads) throws IOException {
        ReplyWorkload workload = new ReplyWorkload(SEED * 100 + protocol * 10L + ioThreads);
        try (Servers servers = new Servers(directory);
                Clients redis = new Clients(servers.start(Peer.REDIS8), protocol);
                Clients vedette = new Clients(servers.start(Maker.VEDETTE, "io-threads " + ioThreads), protocol)) {
            for (int round = 0; round < ROUNDS; round++) {
                String where = "seed " + SEED + ", round " + round;
                List<byte[][]> writes = workload.writes();
                List<byte[][]> sent = round % 3 == 2 ? workload.transaction("SET round " + round) : workload.pipeline();
                if (round % 3 == 2) {
                    redis.stall(sent, round);
                    vedette.stall(sent, round);
                }
                // These writes change values that a stalled reader has not received yet.
                compare(where, writes, redis.fast.pipeline(writes), vedette.fast.pipeline(writes));
                switch (round % 3) {
                    case 0 -> compare(where, sent, redis.fast.pipeline(sent), vedette.fast.pipeline(sent));
                    case 1 -> compare(where, sent, redis.slow.pipeline(sent), vedette.slow.pipeline(sent));
                    default -> compare(where, sent, redis.resume(sent.size()), vedette.resume(sent.size()));
                }
            }
            assertEquals("PONG", vedette.fast.text("PING"));
            assertEquals("PONG", vedette.slow.text("PING"));
        }
    }

    /** Vedette's replies wait for an fsync, so most of a connection's commands are still pending when it ends. */
    @ParameterizedTest
    @CsvSource({"1", "4"})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void connectionsThatEndAnywhereLeaveTheSameData(int ioThreads) throws IOException {
        long seed = SEED * 100 + ioThreads;
        ReplyWorkload workload = new ReplyWorkload(seed);
        Random random = new Random(seed);
        try (Servers servers = new Servers(directory)) {
            Node redis = servers.start(Peer.REDIS8);
            Node vedette = servers.start(
                    Maker.VEDETTE,
                    "io-threads " + ioThreads,
                    "events-per-io-thread 0",
                    "appendonly yes",
                    "appendfsync always");
            for (int round = 0; round < ENDED_CONNECTIONS; round++) {
                String where = "seed " + SEED + ", round " + round;
                List<byte[][]> commands = new ArrayList<>(workload.writes());
                commands.addAll(workload.pipeline());
                commands.addAll(workload.writes());
                TruncatedPipeline sent = new TruncatedPipeline(commands, random);
                if (random.nextBoolean()) {
                    sent.sendAndClose(redis);
                    sent.sendAndClose(vedette);
                } else {
                    // Redis drops the replies that it has not sent when it reads the FIN.
                    List<Reply> expected = sent.sendAndHalfClose(redis);
                    List<Reply> actual = sent.sendAndHalfClose(vedette);
                    assertEquals(sent.completeCommands(), actual.size(), where);
                    compare(where, commands.subList(0, expected.size()), expected, actual);
                }
                List<byte[][]> reads = ReplyWorkload.readsOfAllData();
                try (TestClient expected = redis.connect();
                        TestClient actual = vedette.connect()) {
                    compare(where, reads, expected.pipeline(reads), actual.pipeline(reads));
                }
            }
        }
    }

    private static void compare(String where, List<byte[][]> commands, List<Reply> expected, List<Reply> actual) {
        for (int i = 0; i < commands.size(); i++) {
            compare(where + ", " + ReplyWorkload.describe(commands.get(i)) + ", reply", expected.get(i), actual.get(i));
        }
    }

    /** Fails with the path of the first element that differs. */
    private static void compare(String path, Reply expected, Reply actual) {
        assertEquals(
                expected.getClass(), actual.getClass(), () -> path + ": " + start(expected) + " / " + start(actual));
        assertEquals(expected.elements().size(), actual.elements().size(), path);
        for (int i = 0; i < expected.elements().size(); i++) {
            if (!expected.elements().get(i).equals(actual.elements().get(i))) {
                compare(
                        path + "[" + i + "]",
                        expected.elements().get(i),
                        actual.elements().get(i));
            }
        }
        assertTrue(expected.equals(actual), () -> path + ": expected " + start(expected) + ", got " + start(actual));
    }

    private static String start(Reply reply) {
        return String.format("%.200s", reply instanceof Reply.Bulk ? reply.text() : reply);
    }

    /** Two connections to one server. The slow one has a small receive window, so its replies queue in the server. */
    private static final class Clients implements AutoCloseable {
        private static final int WINDOW_BYTES = 16 << 10;

        final TestClient fast;
        final TestClient slow;

        Clients(Node node, int protocol) throws IOException {
            Socket socket = new Socket();
            socket.setReceiveBufferSize(WINDOW_BYTES);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()));
            slow = new TestClient(socket);
            fast = node.connect();
            slow.text("HELLO", Integer.toString(protocol));
            fast.text("HELLO", Integer.toString(protocol));
        }

        /** Sends a transaction that sets the key "round", and waits until it has run. Reads none of its replies. */
        void stall(List<byte[][]> transaction, int round) throws IOException {
            for (byte[][] command : transaction) {
                slow.send(command);
            }
            Eventually.equal("the last round", Integer.toString(round), () -> fast.text("GET", "round"));
        }

        List<Reply> resume(int count) throws IOException {
            List<Reply> replies = new ArrayList<>();
            while (replies.size() < count) {
                replies.add(slow.read());
            }
            return replies;
        }

        @Override
        public void close() throws IOException {
            fast.close();
            slow.close();
        }
    }
}
