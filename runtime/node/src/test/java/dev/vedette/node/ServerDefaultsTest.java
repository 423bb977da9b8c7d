package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerDefaultsTest {

    @TempDir
    Path directory;

    private ServerConfig start(String... lines) throws Exception {
        Files.write(directory.resolve("redis.conf"), List.of(lines));
        return restart();
    }

    private ServerConfig restart() throws Exception {
        ServerConfig config = ServerConfig.parse(Path.of("redis.conf"), "", directory, false);
        ServerDefaults.apply(config, Peers.of(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("10.0.0.2")));
        ServerDefaults.setWriteQuorum(config, true);
        return config;
    }

    @Test
    void theDefaultsAreSafeAndDirectivesOverrideThem() throws Exception {
        assertTrue(ServerDefaults.guarantee(start("requirepass a")).contains("each write is fsynced"));
        assertTrue(ServerDefaults.guarantee(start("requirepass a", "appendfsync no"))
                .contains("can lose"));
        assertTrue(ServerDefaults.guarantee(start("requirepass a", "write-quorum off"))
                .contains("asynchronously"));
    }

    @Test
    void replicationUsesThePasswordUnlessItHasAUser() throws Exception {
        assertEquals("new", start("requirepass new", "masterauth old").getString("masterauth"));
        assertEquals(
                "own",
                start("requirepass new", "masteruser r", "masterauth own").getString("masterauth"));
    }

    /** Otherwise the restart would load the outdated AOF. */
    @Test
    void aRewriteKeepsValuesThatAreOnlyTheServersDefaults() throws Exception {
        ServerConfig config = start("requirepass a");
        config.set(List.of("appendonly", "no", "write-quorum", "off"), true, false);
        ConfigRewriter.rewrite(config, List.of(), false);
        assertFalse(restart().getBool("appendonly"));
        assertFalse(ServerDefaults.hasWriteQuorum(restart()));
    }

    @Test
    void settingsThatWouldIsolateTheNodeAreRefused() throws Exception {
        assertThrows(IOException.class, () -> start("protected-mode yes"));
        assertThrows(IOException.class, () -> start("protected-mode no", "cluster-enabled yes"));
        assertThrows(IOException.class, () -> start("protected-mode no", "port 0"));
        assertTrue(start("protected-mode no", "port 0", "tls-port 1").getBool("tls-replication"));
    }
}
