package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StreamRewriteTest {

    @Test
    void commandsRecreateALargeStreamWithPendingEntriesThatWereDeleted() throws IOException {
        MemoryServer source = new MemoryServer();
        MemoryClient client = source.client();
        for (int i = 1; i <= 600; i++) {
            client.command("XADD", "s", i + "-1", "number", "-" + i, "f" + i % 3, "x".repeat(10 * i));
        }
        client.command("XGROUP", "CREATE", "s", "group", "0");
        client.command("XREADGROUP", "GROUP", "group", "consumer", "COUNT", "300", "STREAMS", "s", ">");
        client.command("XNACK", "s", "group", "FAIL", "IDS", "2", "90-1", "3-1");
        client.command("XTRIM", "s", "MINID", "20");
        client.command("XDEL", "s", "100-1", "600-1");

        ByteArrayOutputStream commands = rewrite(source);
        MemoryServer target = new MemoryServer();
        target.store.master.apply(Buffer.buffer(commands.toByteArray()));

        assertEquals(
                579,
                commands.toString(StandardCharsets.ISO_8859_1)
                        .lines()
                        .filter("XADD"::equals)
                        .count());
        assertEquals(Contents.of(source.store.dataset.keyspace), Contents.of(target.store.dataset.keyspace));
        String[] pending = {"XPENDING", "s", "group", "-", "+", "1000"};
        assertEquals(client.command(pending), target.client().command(pending));
    }

    private static ByteArrayOutputStream rewrite(MemoryServer server) throws IOException {
        var store = server.store;
        SnapshotEnvironment environment = new SnapshotEnvironment(
                Runnable::run,
                Runnable::run,
                (_, _) -> {},
                store.instance.clock::nowMillis,
                () -> 0,
                0,
                store.instance.log);
        DumpStyle style = DumpStyle.now(
                store.instance.config, store.dataset.persistence, store.dataset.keyspace, environment, null, false);
        ByteArrayOutputStream commands = new ByteArrayOutputStream();
        DataSetCommands out = new DataSetCommands(style, commands::write);
        out.write(Objects.requireNonNull(store.dataset.keyspace.database(0).lookup(new byte[] {'s'}, 0, 1)));
        out.end();
        return commands;
    }
}
