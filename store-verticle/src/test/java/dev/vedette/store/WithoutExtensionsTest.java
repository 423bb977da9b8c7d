package dev.vedette.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.command.OtherServers;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.resp.RespEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store without an extension refuses its commands, and never drops its data. */
class WithoutExtensionsTest {

    private static final String DOCUMENT = ByteText.of(DumpPayload.write(false, out -> {
        ModuleWriter fields = new ModuleWriter(out, "ReJSON-RL", 3);
        fields.string(ByteText.bytes("{\"a\":1}"));
        fields.end();
    }));

    @TempDir
    Path directory;

    private final Logger serverLog = Logger.getLogger("test");

    @AfterEach
    void stopRecording() {
        serverLog.setFilter(null);
    }

    /** Loads the files as at start-up. Returns the failure, or null. */
    private static @Nullable String load(MemoryServer server) {
        CompletableFuture<@Nullable String> failure = new CompletableFuture<>();
        server.store.datasetLoader.start(OtherServers.NONE, failure::complete);
        server.await(failure::isDone);
        return failure.join();
    }

    private static String run(MemoryServer server, String... command) {
        return String.valueOf(Objects.requireNonNull(server.client().command(ByteText.bytes(List.of(command))))
                .byteText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSON.SET k $ 1", "BF.ADD k item"})
    void itsCommandsAreUnknown(String command) {
        String reply = String.valueOf(new MemoryServer().client().command(command.split(" ")));
        assertTrue(reply.contains("ERR unknown command"), reply);
    }

    @Test
    void aValueInADumpIsKeptWithAWarning() {
        MemoryServer first = new MemoryServer("dir " + directory);
        assertEquals("OK", run(first, "RESTORE", "k", "0", DOCUMENT));
        first.client().command("SAVE");
        first.await(() -> Files.exists(directory.resolve("dump.rdb")));

        List<String> log = new CopyOnWriteArrayList<>();
        serverLog.setFilter(line -> log.add(line.getLevel() + " " + line.getMessage()));
        MemoryServer second = new MemoryServer("dir " + directory);
        assertNull(load(second));
        assertEquals(DOCUMENT, run(second, "DUMP", "k"));
        assertTrue(log.toString().contains("WARNING Key 'k' holds a value of module type 'ReJSON-RL'"), log::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSON.SET k $ 1", "BF.ADD k item"})
    void aCommandInTheAofFailsTheStartAndStaysInTheFile(String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        byte[] content = RespEncoder.commandBytes(ByteText.bytes(words));
        Path files = Files.createDirectory(directory.resolve("appendonlydir"));
        Path aof = Files.write(files.resolve("appendonly.aof.1.incr.aof"), content);
        Files.writeString(files.resolve("appendonly.aof.manifest"), "file " + aof.getFileName() + " seq 1 type i\n");

        String failure = String.valueOf(load(new MemoryServer("dir " + directory, "appendonly yes")));
        assertTrue(failure.contains("Unknown command '" + words.getFirst() + "'"), failure);
        assertArrayEquals(content, Files.readAllBytes(aof));
    }
}
