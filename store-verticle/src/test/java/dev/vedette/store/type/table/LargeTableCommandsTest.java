package dev.vedette.store.type.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.type.hash.HashLoader;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.store.type.set.SetLoader;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on hashes and sets that are off-heap, or that move there and back. */
class LargeTableCommandsTest {

    private final Path directory;
    private final MemoryServer server;
    private final MemoryClient client;

    LargeTableCommandsTest(@TempDir Path directory) {
        this.directory = directory;
        server = new MemoryServer(
                "enable-debug-command yes", "aof-use-rdb-preamble no", "save \"\"", "dir \"" + directory + "\"");
        client = server.client();
    }

    @Test
    void setAlgebraKeepsOnlyItsStoredResults() {
        for (int i = 0; i < 3000; i++) {
            client.command("SADD", "a", member(i));
            client.command("SADD", "b", member(i + 2999));
        }
        long before = offHeapBytes();
        client.command("SUNION", "a", "b");
        client.command("SDIFF", "a", "b");
        client.command("SRANDMEMBER", "a", "500");
        assertEquals(new Reply.Int(1), client.command("SINTERSTORE", "both", "a", "b"));
        assertEquals(before, offHeapBytes());
        assertEquals(new Reply.Int(1), client.command("SISMEMBER", "both", member(2999)));

        assertEquals(new Reply.Int(5999), client.command("SUNIONSTORE", "a", "a", "b"));
        assertTrue(offHeapBytes() > before * 5 / 4);
        assertEquals(new Reply.Int(2999), client.command("SDIFFSTORE", "a", "a", "b"));
        client.command("DEL", "a", "b");
        assertEquals(0, offHeapBytes());
    }

    @Test
    void aHashThatOutgrowsItsCellOnlyDuringACommandLeavesNothingBehind() {
        String large = "x".repeat(100_000);
        client.command("HSET", "h", "f", "v");
        client.command("HSET", "h", "g", large, "g", "short");
        assertEquals(0, offHeapBytes());
        assertEquals(new Reply.Int(5), client.command("HSTRLEN", "h", "g"));

        client.command("HSET", "h", "g", large);
        assertTrue(offHeapBytes() > large.length());
        assertEquals(client.command("ECHO", large), client.command("HGET", "h", "g"));
    }

    @Test
    void aLargeHashWithTtlsIsRewrittenAsShortCommands() throws IOException {
        for (int i = 0; i < 1500; i++) {
            client.command("HSET", "h", "f" + i, member(i) + "v".repeat(1000));
        }
        client.command("HEXPIRE", "h", "1000", "FIELDS", "2", "f1", "f1400");
        Reply digest = assertInstanceOf(Reply.Array.class, client.command("DEBUG", "DIGEST-VALUE", "h"));
        Reply times = client.command("HPEXPIRETIME", "h", "FIELDS", "3", "f0", "f1", "f1400");
        client.command("BGREWRITEAOF");
        server.await(() -> String.valueOf(client.command("INFO", "persistence")).contains("aof_rewrite_in_progress:0"));
        try (Stream<Path> files = Files.walk(directory)) {
            Path base = files.filter(file -> file.toString().endsWith(".base.aof"))
                    .findFirst()
                    .orElseThrow();
            assertFalse(Files.readString(base, StandardCharsets.ISO_8859_1).contains("RESTORE"));
        }

        client.command("DEL", "h");
        server.dispatcher.dispatch(client.session(), Args.of(ByteText.bytes(List.of("DEBUG", "LOADAOF"))), null, 0, 0);
        server.await(() -> !client.session().isBlocked());
        assertEquals(new Reply.Simple("OK"), client.next());
        assertEquals(digest, client.command("DEBUG", "DIGEST-VALUE", "h"));
        assertEquals(times, client.command("HPEXPIRETIME", "h", "FIELDS", "3", "f0", "f1", "f1400"));
    }

    @Test
    void aLoadKeepsEveryEntryOfALargeTableAndRefusesADuplicate() throws IOException {
        HashLoader hashes = new HashLoader(server.store.instance.config);
        SetLoader sets = new SetLoader(server.store.instance.config);
        int size = Database.PREFETCH_SIZE_MIN + 101;
        hashes.begin(size);
        sets.begin(size);
        for (int i = 0; i < size; i++) {
            byte[] name = ByteText.bytes("n" + i);
            byte[] text = ByteText.bytes("v".repeat(i % 50 == 0 ? 2000 : 1) + i);
            hashes.field(name, name.length, text, text.length, i);
            sets.member(name, name.length);
        }
        HashValue hash = (HashValue) hashes.finish();
        assertEquals(size, hash.size());
        hash.forEach((field, value, i) -> {
            assertEquals("n" + i, ByteText.of(field.toArray()));
            assertEquals("v".repeat(i % 50 == 0 ? 2000 : 1) + i, ByteText.of(value.toArray()));
        });
        sets.member(ByteText.bytes("n7"), 2);
        assertThrows(IOException.class, sets::finish);
    }

    private static String member(int number) {
        return "m".repeat(1 + number % 200) + number;
    }

    private long offHeapBytes() {
        Keyspace keyspace = server.store.dataset.keyspace;
        assertFalse(keyspace.defragment(System.nanoTime() + 60_000_000_000L));
        return keyspace.allocatedBlobBytes();
    }
}
