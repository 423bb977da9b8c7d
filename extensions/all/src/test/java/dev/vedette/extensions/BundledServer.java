package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.StoreServer;
import dev.vedette.wire.resp.Reply;
import java.util.function.BooleanSupplier;

/** An in-memory server with all extensions and no change stream, for commands whose arguments are separated by spaces. */
final class BundledServer implements AutoCloseable {

    private final MemoryServer server;
    private final MemoryClient client;
    final StoreServer store;

    BundledServer(String... configuration) {
        server = new MemoryServer(configuration);
        store = server.store;
        store.dataset.changes.close();
        client = server.client();
    }

    Reply send(String command) {
        Reply reply = client.command(command.split(" ", -1));
        return reply == null ? client.awaitNext() : reply;
    }

    /** Like {@link #send}, for a command that must succeed. */
    Reply run(String command) {
        Reply reply = send(command);
        assertFalse(reply.isError(), () -> command + ": " + reply);
        return reply;
    }

    /** Finishes the background work: indexing, packing small values, and freeing removed ones. */
    void settle() {
        run("FT._LIST").elements().forEach(index -> run("FT.SEARCH " + index.text() + " * LIMIT 0 0"));
        server.advance(1000);
        server.await(() -> !store.dataset.keyspace.defragment(System.nanoTime() + 1_000_000_000));
    }

    void await(BooleanSupplier condition) {
        server.await(condition);
    }

    @Override
    public void close() {
        server.release();
    }
}
