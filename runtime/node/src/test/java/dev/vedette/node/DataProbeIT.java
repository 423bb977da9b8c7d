package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.node.DataSummary;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataProbeIT {

    @TempDir
    Path root;

    /** Runs a server in the directory for one command, and saves. */
    private Path write(String name, String appendOnly, String... command) throws IOException {
        try (Node server =
                        Node.server(Maker.REDIS, root.resolve(name), "appendonly " + appendOnly, "appendfsync always");
                TestClient client = server.connect()) {
            assertFalse(client.call(command).isError());
            assertEquals("OK", client.text("SAVE"));
            return server.file("");
        }
    }

    private static DataSummary read(Path directory, String... lines) throws Exception {
        ServerConfig config = ServerConfig.of(directory, lines);
        config.changeDefault("appendonly", "yes");
        assertTrue(DataProbe.hasFiles(config));
        return DataProbe.read(config, config.isGiven("appendonly"));
    }

    @Test
    void theContentDecidesWhetherDataIsEqual() throws Exception {
        DataSummary dump = read(write("dump", "no", "SET", "k", "v"));
        assertTrue(dump.covers(read(write("aof", "yes", "SET", "k", "v"))));
        DataSummary other = read(write("other", "yes", "SET", "k", "w"));
        assertFalse(dump.covers(other) || other.covers(dump));
    }

    @Test
    void aFunctionIsDataAndAnEmptyDumpIsNot() throws Exception {
        assertTrue(read(write("a", "no", "PING")).isEmpty());
        String library = "#!lua name=l\nredis.register_function('f', function() end)";
        assertFalse(read(write("a", "no", "FUNCTION", "LOAD", library)).isEmpty());
    }

    @Test
    void theDefaultAofDoesNotHideANewerDump() throws Exception {
        write("a", "yes", "SET", "k", "old");
        Path directory = write("a", "no", "SET", "k", "new");
        DataSummary aof = read(directory, "appendonly yes");
        assertTrue(assertThrows(IOException.class, () -> read(directory))
                .toString()
                .contains("is newer"));
        Files.setLastModifiedTime(directory.resolve("dump.rdb"), FileTime.fromMillis(1000));
        assertEquals(aof.digest(), read(directory).digest());
    }

    @Test
    void aDamagedDumpIsReportedAndKept() throws Exception {
        Path dump = Files.writeString(root.resolve("dump.rdb"), "REDIS0009");
        assertTrue(assertThrows(IOException.class, () -> read(root)).toString().contains("vedette check"));
        assertEquals("REDIS0009", Files.readString(dump));
    }
}
