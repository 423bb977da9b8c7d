package dev.vedette.store.connection;

import dev.vedette.bench.Names;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.ServerEnvironment;
import dev.vedette.store.StoreServer;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.feed.Lookahead;
import dev.vedette.store.command.feed.RequestParser;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures whole commands from request bytes to reply bytes, without the socket. Uses random keys out of 100,000 (100
 * for collections) and 64 commands per event-loop iteration. Runs with the change stream closed (no replica and no AOF)
 * and open.
 *
 * <p>{@code make bench-micro} runs short rounds, which show allocation and large slowdowns. For differences of a few
 * percent, add {@code ARGS="-f 5 -i 10"}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 3, time = 300, timeUnit = TimeUnit.MILLISECONDS)
public class CommandBenchmark {

    private static final int BATCHES = 64;
    private static final int BATCH = 64;
    private static final int KEYS = 100_000;
    private static final int COLLECTIONS = 100;
    private static final int MEMBERS = 1000;

    /** The command to measure. */
    public enum Asked {
        GET,
        SET,
        SET_256_BYTES,
        SET_EX,
        INCR,
        EXPIRE,
        MSET_10,
        LPUSH_RPOP,
        LRANGE_100,
        SADD,
        HSET,
        HGET,
        ZADD,
        ZRANGE_BYSCORE
    }

    /** Whether changes are written to the change stream. */
    public enum Stream {
        CLOSED,
        OPEN
    }

    @Param
    public Asked asked = Asked.GET;

    @Param
    public Stream stream = Stream.CLOSED;

    private final Names keys = new Names("key:");
    private final Names names = new Names("");
    private final StoreServer store = server();

    private final Dispatcher dispatcher = store.dispatcher;
    private final Session session = new Session(1, new NoSocket(), store.instance.clock.nowMillis());
    private final Lookahead ahead = new Lookahead();
    private final RequestParser parser = new RequestParser(new RequestParser.Limits() {
        @Override
        public long bulkBytesMax() {
            return 512L * 1024 * 1024;
        }

        @Override
        public boolean isUnauthenticated() {
            return false;
        }
    });
    private final byte[][] batches = new byte[BATCHES][];
    private int next;

    private static StoreServer server() {
        try {
            return new StoreServer(
                    ServerConfig.of(Path.of("").toAbsolutePath()),
                    new NodeFacts("bench", "/bench", "memory", 1, () -> "off"),
                    new IdleEnvironment(),
                    System.getLogger("bench"));
        } catch (FatalConfigException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Creates the data and the request batches. */
    @Setup(Level.Trial)
    public void prepare() {
        store.users.resetToDefaultUser(session);
        store.clients.registry.add(session);
        for (int i = 0; i < KEYS; i++) {
            run(bytes("SET", text(keys.of(i)), "abc"));
        }
        for (int i = 0; i < COLLECTIONS * MEMBERS; i++) {
            String suffix = String.valueOf(i % COLLECTIONS);
            String member = "member:" + i / COLLECTIONS;
            run(bytes("RPUSH", "list" + suffix, member));
            run(bytes("SADD", "set" + suffix, member));
            run(bytes("HSET", "hash" + suffix, member, "value"));
            run(bytes("ZADD", "zset" + suffix, String.valueOf(i / COLLECTIONS), member));
        }
        for (int i = 0; i < BATCHES; i++) {
            ByteArrayOutputStream batch = new ByteArrayOutputStream();
            for (int k = 0; k < BATCH; k++) {
                batch.writeBytes(command(k));
            }
            batches[i] = batch.toByteArray();
        }
        if (stream == Stream.OPEN) {
            store.dataset.changes.open(0);
        }
    }

    private byte[] command(int place) {
        String key = text(keys.any(KEYS));
        String suffix = String.valueOf(names.draw(COLLECTIONS));
        int number = names.draw(MEMBERS);
        String member = "member:" + number;
        return switch (asked) {
            case GET -> bytes("GET", key);
            case SET -> bytes("SET", key, "abc");
            case SET_256_BYTES -> bytes("SET", key, "x".repeat(256));
            case SET_EX -> bytes("SET", key, "abc", "EX", "10000");
            case INCR -> bytes("INCR", "counter:" + key);
            case EXPIRE -> bytes("EXPIRE", key, "10000");
            case MSET_10 -> mset();
            case LPUSH_RPOP -> place % 2 == 0 ? bytes("LPUSH", "list1", "abc") : bytes("RPOP", "list1");
            case LRANGE_100 -> bytes("LRANGE", "list" + suffix, "0", "99");
            case SADD -> bytes("SADD", "set" + suffix, member);
            case HSET -> bytes("HSET", "hash" + suffix, member, "other");
            case HGET -> bytes("HGET", "hash" + suffix, member);
            case ZADD -> bytes("ZADD", "zset" + suffix, String.valueOf(names.draw(MEMBERS)), member);
            case ZRANGE_BYSCORE ->
                bytes("ZRANGE", "zset" + suffix, String.valueOf(number), String.valueOf(number + 9), "BYSCORE");
        };
    }

    private byte[] mset() {
        String[] words = new String[21];
        words[0] = "MSET";
        for (int i = 1; i < words.length; i += 2) {
            words[i] = text(keys.any(KEYS));
            words[i + 1] = "abc";
        }
        return bytes(words);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    private static byte[] bytes(String... words) {
        return RespEncoder.commandBytes(Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new));
    }

    private int run(byte[] batch) {
        store.instance.clock.tick();
        dispatcher.runner().beginRun();
        int at = 0;
        while (ahead.fill(parser, batch, at, batch.length) == RequestParser.Found.COMMAND) {
            ahead.prefetch(store.dataset.keyspace.database(session.database()));
            while (ahead.next()) {
                at = ahead.end();
                int start = ahead.start();
                dispatcher.dispatch(session, ahead.args(), ahead.isCanonical() ? batch : null, start, at - start);
            }
        }
        dispatcher.runner().endRun();
        ahead.clear(batch);
        int length = session.replies().length();
        if (session.replies().errors() > 0) {
            throw new IllegalStateException(session.replies().lastError());
        }
        session.replies().clear();
        return length;
    }

    /** Runs one batch. The score is per command. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int run() {
        next = (next + 1) % BATCHES;
        int length = run(batches[next]);
        store.dataset.changes.take((offset, bytes) -> {});
        return length;
    }

    // ------------------------------------------------------------------ stubs

    private static final class NoSocket implements SessionTransport {

        @Override
        public void flushSoon() {}

        @Override
        public void closeAfterFlush() {
            throw new IllegalStateException("a command has failed");
        }

        @Override
        public void closeNow() {
            throw new IllegalStateException("a command has failed");
        }

        @Override
        public void resume() {}

        @Override
        public String remoteAddress() {
            return "127.0.0.1:50000";
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:6379";
        }

        @Override
        public long pendingOutputBytes() {
            return 0;
        }

        @Override
        public long pendingInputBytes() {
            return 0;
        }
    }

    /** An environment with a real clock, in which timers and background tasks never run. */
    private static final class IdleEnvironment implements ServerEnvironment {

        @Override
        public Timer after(long delayMillis, Runnable task) {
            return () -> {};
        }

        @Override
        public long nowMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public void later(Runnable task) {}

        @Override
        public void aside(Runnable task) {}

        @Override
        public void changed() {}

        @Override
        public void send(ToReplication record) {}

        @Override
        public void roleChanged(boolean replica) {}

        @Override
        public void end() {}
    }
}
