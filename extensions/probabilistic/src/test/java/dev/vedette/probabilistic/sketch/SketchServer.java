package dev.vedette.probabilistic.sketch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** An in-memory server for commands whose arguments are separated by spaces. */
final class SketchServer {

    static final long SEED = Long.getLong("vedette.sim.seed", 1);
    static final Reply OK = new Reply.Simple("OK");

    final MemoryServer server;
    private final MemoryClient client;

    SketchServer(String... configuration) {
        server = new MemoryServer(configuration);
        client = server.client();
    }

    /** Runs a command, with binary arguments at its end. */
    Reply run(String command, byte[]... more) {
        List<byte[]> words = new ArrayList<>(List.of(ByteText.bytes(List.of(command.split(" ", -1)))));
        words.addAll(List.of(more));
        Reply reply = client.command(words.toArray(byte[][]::new));
        assertFalse(client.isClosed(), () -> "internal error in " + command + ", seed " + SEED);
        return Objects.requireNonNull(reply);
    }

    long integer(String command) {
        Reply reply = run(command);
        return assertInstanceOf(
                        Reply.Int.class,
                        reply.elements().isEmpty() ? reply : reply.elements().getFirst())
                .value();
    }

    double number(String command) {
        return Double.parseDouble(
                String.valueOf(run(command).elements().getFirst().text()));
    }

    /** Returns how many elements of the reply are 1. */
    long ones(String command) {
        return Collections.frequency(run(command).elements(), new Reply.Int(1));
    }

    byte[] dump(String key) {
        return assertInstanceOf(Reply.Bulk.class, run("DUMP " + key)).bytes();
    }

    Value value(String key) {
        return Objects.requireNonNull(Entries.value(entry(key)));
    }

    long digest(String key) {
        return ContentDigest.exact(entry(key));
    }

    private Object entry(String key) {
        return Objects.requireNonNull(
                server.store.dataset.keyspace.database(0).peekRaw(ByteText.bytes(key), 0, key.length()));
    }

    /** Returns the numbers of a range, each after a space. */
    static String items(int from, int to) {
        StringBuilder items = new StringBuilder();
        IntStream.range(from, to).forEach(i -> items.append(' ').append(i));
        return items.toString();
    }

    /** Returns the RDB form of a value, without compression. */
    static byte[] serialized(Value value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, false, false);
        DataTypes.of(value).write(value, out);
        out.flush();
        return bytes.toByteArray();
    }

    /** Frees all garbage, and returns the off-heap bytes that remain allocated. */
    long offHeapBytes() {
        Keyspace keyspace = server.store.dataset.keyspace;
        keyspace.defragment(System.nanoTime() + Eventually.LIMIT.toNanos());
        return keyspace.allocatedBlobBytes();
    }
}
