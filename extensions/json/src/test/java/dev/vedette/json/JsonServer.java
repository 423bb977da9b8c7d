package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.instance.Settings.Switch;
import dev.vedette.wire.resp.Reply;
import java.util.Arrays;
import java.util.Objects;

/** An in-memory server for tests on the key {@code k}. */
final class JsonServer {

    final MemoryServer server = new MemoryServer("rdbcompression no", "enable-debug-command yes");
    final MemoryClient client = server.client();

    JsonServer() {
        // The audit digests the whole document around each command.
        server.store.instance.setSwitch(Switch.AUDIT_PROPAGATION, false);
    }

    /** Runs a command whose arguments are byte arrays, or objects that are sent as UTF-8 text. */
    Reply run(Object... arguments) {
        Reply reply = client.command(Arrays.stream(arguments)
                .map(argument -> argument instanceof byte[] bytes
                        ? bytes
                        : argument.toString().getBytes(UTF_8))
                .toArray(byte[][]::new));
        assertFalse(client.isClosed(), () -> "internal error in " + Arrays.toString(arguments));
        return Objects.requireNonNull(reply);
    }

    /** Runs a command that must succeed, and returns the text of its reply. */
    String text(Object... arguments) {
        Reply reply = run(arguments);
        assertFalse(reply.isError(), () -> reply + " for " + Arrays.toString(arguments));
        return String.valueOf(reply.text());
    }

    String error(Object... arguments) {
        return assertInstanceOf(Reply.Error.class, run(arguments)).value();
    }

    void set(Object document) {
        assertEquals("OK", text("JSON.SET", "k", "$", document));
    }

    String get() {
        return text("JSON.GET", "k");
    }

    Value value() {
        Object entry = server.store.dataset.keyspace.database(0).peek(new byte[] {'k'}, 0, 1);
        return Objects.requireNonNull(Entries.value(Objects.requireNonNull(entry)));
    }

    /** Checks that the document owns exactly as much as a copy of it, which has only the reachable blobs. */
    void assertNoLeak() {
        assertEquals(value().copy().blobBytes(), value().blobBytes());
    }

    /** Returns the off-heap bytes that remain after all garbage has been freed. */
    long offHeapBytes() {
        Keyspace keyspace = server.store.dataset.keyspace;
        assertFalse(keyspace.defragment(System.nanoTime() + 60_000_000_000L));
        return keyspace.allocatedBlobBytes();
    }
}
