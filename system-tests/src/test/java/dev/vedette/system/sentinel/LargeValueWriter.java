package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

/**
 * Overwrites a fixed set of strings, hash fields and stream entries of 100 B to 1 MB without pausing, and follows
 * failovers. Each write is a transaction that also counts itself, so a lost write shows in the next reply.
 */
final class LargeValueWriter implements Callable<Long> {

    private static final int[] SIZES = {100, 3000, 20_000, 20_000, 20_000, 100_000, 1_000_000};
    private static final int TYPES = 3;

    private final String name;
    private final Node sentinel;
    private final long slots;
    private final byte[] noise = new byte[2 << 20];
    private volatile long acknowledged;
    private volatile boolean stopped;

    LargeValueWriter(String name, Node sentinel, long bytes) {
        this.name = name;
        this.sentinel = sentinel;
        slots = Math.ceilDiv(bytes, Arrays.stream(SIZES).sum() * TYPES) * SIZES.length * TYPES;
        new Random(name.hashCode()).nextBytes(noise);
    }

    static int masterPort(Node sentinel) {
        return Integer.parseInt(
                TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", Deployment.MASTER)
                        .getLast());
    }

    boolean hasFilled() {
        return acknowledged >= slots;
    }

    long acknowledged() {
        return acknowledged;
    }

    void stop() {
        stopped = true;
    }

    /** Writes until {@link #stop}, and returns the number of writes. */
    @Override
    public Long call() {
        while (!stopped) {
            Eventually.holds(name + " can write", this::writeSome);
        }
        return acknowledged;
    }

    private void writeSome() throws IOException {
        try (TestClient client = new TestClient(masterPort(sentinel))) {
            // A write whose reply was lost may have taken effect.
            confirm(client.call("INCRBY", name, "0"), acknowledged);
            for (int i = 0; i < 1000 && !stopped; i++) {
                Reply result = client.pipeline(
                                List.of(words("MULTI"), write(acknowledged), words("INCR " + name), words("EXEC")))
                        .getLast();
                confirm(result instanceof Reply.Array ? result.elements().getLast() : result, acknowledged + 1);
            }
        }
    }

    private void confirm(Reply reply, long expected) throws IOException {
        if (!(reply instanceof Reply.Int(long count))) {
            throw new IOException("the write was refused: " + reply);
        }
        if (count < expected) {
            throw new Eventually.Hopeless(name + " has lost writes: its count is " + count + " instead of " + expected);
        }
        acknowledged = count;
    }

    private byte[][] write(long number) {
        byte[][] command = words(switch ((int) (number % TYPES)) {
                    case 0 -> "SET " + name + ":" + number % slots;
                    case 1 -> "HSET " + name + ":hash " + number % slots;
                    default -> "XADD " + name + ":stream MAXLEN " + slots / TYPES + " " + number + " field";
                }
                + " VALUE");
        command[command.length - 1] = value(number);
        return command;
    }

    private byte[] value(long number) {
        int from = (int) (number % (noise.length / 2));
        return Arrays.copyOfRange(noise, from, from + SIZES[(int) (number % SIZES.length)]);
    }

    /** Compares every value with its last acknowledged write. Call after the writer has finished. */
    void verify(TestClient client) throws IOException {
        assertEquals(Long.toString(acknowledged), client.text("GET", name));
        for (long number = acknowledged - slots; number < acknowledged; number++) {
            Reply stored = client.call(words(
                    switch ((int) (number % TYPES)) {
                        case 0 -> "GET " + name + ":" + number % slots;
                        case 1 -> "HGET " + name + ":hash " + number % slots;
                        default -> "XRANGE " + name + ":stream " + number + " " + number;
                    }));
            while (stored instanceof Reply.Array) {
                stored = stored.elements().getLast();
            }
            assertTrue(
                    stored instanceof Reply.Bulk bulk && Arrays.equals(value(number), bulk.bytes()),
                    name + ", write " + number);
        }
    }

    private static byte[][] words(String line) {
        return Arrays.stream(line.split(" ", -1)).map(ByteText::bytes).toArray(byte[][]::new);
    }
}
