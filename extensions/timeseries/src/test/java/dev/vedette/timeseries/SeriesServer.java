package dev.vedette.timeseries;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.persistence.snapshot.EntryPayloads;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** An in-memory server for commands whose arguments are separated by spaces. */
final class SeriesServer {

    static final long SEED = Long.getLong("vedette.sim.seed", 1);
    static final Reply OK = new Reply.Simple("OK");

    final MemoryServer server;
    private final MemoryClient client;

    SeriesServer(String... configuration) {
        server = new MemoryServer(configuration);
        client = server.client();
    }

    Reply run(String command) {
        return send(command.split(" ", -1));
    }

    Reply send(String... words) {
        Reply reply = Objects.requireNonNull(client.command(words));
        assertFalse(client.isClosed(), () -> "internal error in " + List.of(words) + ", seed " + SEED);
        server.takeChanges();
        return reply;
    }

    /** Returns the rows of a reply with one column, in the order of the reply. */
    List<Map.Entry<Long, Double>> rows(String command) {
        Reply reply = run(command);
        assertFalse(reply.isError(), () -> command + ": " + reply);
        return reply.elements().stream()
                .map(row -> Map.entry(
                        Long.valueOf(row.elements().getFirst().text()),
                        Double.valueOf(row.elements().getLast().text())))
                .toList();
    }

    /** Returns the payload of a migration, which has the rules. */
    String dump(String key) {
        return ByteText.of(new EntryPayloads(server.store.instance.config, 0).of(entry(key)));
    }

    Object entry(String key) {
        return Objects.requireNonNull(
                server.store.dataset.keyspace.database(0).peekRaw(ByteText.bytes(key), 0, key.length()));
    }
}
