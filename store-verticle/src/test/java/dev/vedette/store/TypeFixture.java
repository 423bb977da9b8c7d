package dev.vedette.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** An in-memory server for the tests of a data type, with access to its stored values. */
public final class TypeFixture {

    public static final long SEED = Long.getLong("vedette.sim.seed", 1);

    public final MemoryServer server = new MemoryServer("rdbcompression no");
    private final MemoryClient client = server.client();

    /** Runs a command whose arguments are separated by spaces. */
    public Reply run(String command) {
        return send(command.split(" ", -1));
    }

    public Reply send(String... words) {
        Reply reply = client.command(words);
        assertFalse(client.isClosed(), () -> "internal error in " + List.of(words) + ", seed " + SEED);
        server.takeChanges();
        return reply == null ? client.awaitNext() : reply;
    }

    public List<String> texts(String command) {
        Reply reply = run(command);
        assertFalse(reply.isError(), () -> command + ": " + reply);
        return reply.elements().stream().map(Reply::text).toList();
    }

    public Value value(String key) {
        Object entry = server.store.dataset.keyspace.database(0).peekRaw(ByteText.bytes(key), 0, key.length());
        return Objects.requireNonNull(Entries.value(Objects.requireNonNull(entry)));
    }

    public static byte[] serialized(Value value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, false, false);
        DataTypes.of(value).write(value, out);
        out.flush();
        return bytes.toByteArray();
    }

    public Reply restore(String key, byte[] serialized) {
        return send("RESTORE", key, "0", ByteText.of(DumpPayload.wrap(serialized, 14)), "REPLACE");
    }

    /** Checks copy-on-write: no command changes the pinned value of the key. */
    public void assertPinnedValueStays(String key, List<String> commands) throws IOException {
        for (String command : commands) {
            Value original = value(key);
            try (ValueMemory.Pin _ = original.pin()) {
                byte[] before = serialized(original);
                assertFalse(run(command).isError(), command);
                assertArrayEquals(before, serialized(original), command);
            }
        }
    }

    /** Restores randomly damaged copies of a value. One that is accepted must survive the commands, and another round trip. */
    public void assertDamageIsRefusedOrHarmless(String key, int firstByte, List<String> commands) throws IOException {
        Random random = new Random(SEED);
        byte[] sound = serialized(value(key));
        int refused = 0;
        int runs = 2000;
        for (int run = 0; run < runs; run++) {
            byte[] damaged = sound.clone();
            random.ints(random.nextInt(1, 4), firstByte, damaged.length)
                    .forEach(at ->
                            damaged[at] = (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 5)));
            if (restore(key, damaged).isError()) {
                refused++;
            } else {
                commands.forEach(this::run);
                assertTrue(
                        run("EXISTS " + key).equals(new Reply.Int(0))
                                || !restore("copy", serialized(value(key))).isError(),
                        "run " + run);
            }
        }
        assertTrue(refused > 0 && refused < runs, refused + " refused");
    }
}
