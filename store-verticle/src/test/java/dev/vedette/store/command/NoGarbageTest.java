package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.vedette.commands.Args;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.instance.Settings.Switch;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.RespEncoder;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The most common commands allocate nothing in a steady state. */
class NoGarbageTest {

    private static final int RUNS = 20_000;
    /** Allows for the JVM's own allocations. One smallest object in every second run would be twice this limit. */
    private static final long BYTES_MAX = RUNS * 4L;
    /** Only JIT-compiled code is allocation-free, and compilation is slow on a busy machine. */
    private static final Duration COMPILED = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET text",
                "GET number",
                "GET none",
                "SET text value",
                "SET number 4711",
                "INCR number",
                "INCRBY number 17",
                "DECR number",
                "MGET text number none",
                "MSET text value number 3",
                "EXISTS text none",
                "STRLEN text",
                "GETRANGE text 1 2",
                "GETBIT text 7",
                "SETBIT bits 7 1",
                "TTL text",
                "TYPE text",
                "SADD words old",
                "SADD numbers 5",
                "SISMEMBER words old",
                "SISMEMBER numbers 6",
                "SMISMEMBER words old none",
                "SREM words none",
                "SCARD words",
                "ZADD small 2 one",
                "ZADD large 7 17",
                "ZADD large 3.25 18",
                "ZADD large NX CH 7 17",
                "ZINCRBY large 1 17",
                "ZINCRBY small 1 one",
                "ZSCORE large 20",
                "ZMSCORE small one none",
                "ZRANK large 40",
                "ZREVRANK small one",
                "ZCARD large",
                "ZREM large none"
            })
    void runningItAgainAllocatesNothing(String text) {
        MemoryServer server = new MemoryServer();
        server.store.instance.setSwitch(Switch.AUDIT_PROPAGATION, false);
        MemoryClient client = server.client();
        client.command("MSET", "text", "value", "number", "1");
        client.command("SETBIT", "bits", "100", "1");
        client.command("SADD", "words", "old", "older");
        client.command("SADD", "numbers", "5", "70000");
        client.command("ZADD", "small", "1", "one", "2", "two");
        for (int i = 0; i < 1000; i++) {
            client.command("ZADD", "large", Integer.toString(i), Integer.toString(i));
        }
        String[] words = text.split(" ");
        byte[][] command = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            command[i] = words[i].getBytes(StandardCharsets.US_ASCII);
        }
        Args args = Args.of(command);
        byte[] encoded = RespEncoder.commandBytes(command);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Eventually.holds(COMPILED, text + " allocates nothing", () -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            run(server, client, args, encoded);
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertTrue(allocated < BYTES_MAX, allocated + " bytes in " + RUNS + " runs");
        });
        assertEquals(0, client.session().replies().errors());
    }

    private static void run(MemoryServer server, MemoryClient client, Args args, byte[] encoded) {
        for (int i = 0; i < RUNS; i++) {
            server.dispatcher.dispatch(client.session(), args, encoded, 0, encoded.length);
            client.session().replies().clear();
            if (i % 100 == 0) {
                discardChanges(server);
            }
        }
    }

    /** Taking the changes allocates once per event-loop iteration, which is not the subject here. */
    private static void discardChanges(MemoryServer server) {
        server.store.dataset.changes.close();
        server.store.dataset.changes.open(0);
    }
}
