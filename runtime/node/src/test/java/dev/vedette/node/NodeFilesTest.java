package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {

    private static final GroupView GROUP = new GroupView(
            Endpoint.of("10.0.0.1", 6379),
            7,
            List.of(),
            false,
            2,
            Map.of("a".repeat(40), Endpoint.of("10.0.0.1", 26379), "b".repeat(40), Endpoint.of("10.0.0.2", 26379)),
            "");

    @TempDir
    Path directory;

    private NodeFiles files(String masterName, String... lines) throws Exception {
        ServerConfig config = ServerConfig.of(directory, lines);
        Peers peers = Peers.of(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("10.0.0.2"));
        return new NodeFiles(
                config,
                new NodeOptions(peers, false, masterName, 26379, 0, 1, null, null),
                new NodeAccess(config, List.of()));
    }

    @Test
    void aRestartRenewsThePasswordAndKeepsTheRest() throws Exception {
        NodeFiles first = files("m", "masterauth former-password");
        first.open();
        assertFalse(first.hasJoined());
        first.join(GROUP);
        first.configureSentinel();
        Path file = first.sentinelFile();
        Files.write(
                file,
                List.of("sentinel monitor m2 10.0.0.9 1 2", "sentinel auth-pass m2 own"),
                StandardOpenOption.APPEND);

        NodeFiles second = files("m", "masterauth 'new \"one\" #'");
        List<SentinelSettings.Master> masters =
                second.configureSentinel().settings().masters();
        assertEquals(7, masters.get(0).configEpoch());
        assertEquals("new \"one\" #", masters.get(0).options().authPass());
        assertEquals("own", masters.get(1).options().authPass());
        assertFalse(second.groupHasWriteQuorum());
        assertEquals(Map.of("a".repeat(40), new HostPort("10.0.0.1", 26379)), second.knownSentinels());
        assertFalse(Files.readString(file).contains("former-password"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertThrows(IOException.class, files("renamed")::hasJoined);
    }

    @Test
    void theSentinelGetsItsPasswordsButStoresNone() throws Exception {
        NodeFiles files = files("m", "requirepass hush-1", "masterauth hush-1", "tls-key-file-pass hush-2");
        Files.writeString(files.sentinelFile(), "requirepass hush-0\nsentinel sentinel-pass hush-0\n");
        files.join(GROUP);
        SentinelConfig config = files.configureSentinel();
        assertEquals("hush-1", config.requirepass().orElseThrow());
        assertEquals("hush-2", config.show("tls-key-file-pass"));
        assertEquals("hush-1", config.settings().masters().getFirst().options().authPass());
        assertFalse(Files.readString(files.sentinelFile()).contains("hush"));

        new ConfigFile(files.sentinelFile())
                .rewrite(config.with(config.settings().with("sentinel-pass", "hush-3"), List.of()));
        assertFalse(Files.readString(files.sentinelFile()).contains("hush"));
    }

    @Test
    void aNodeWhoseNameDoesNotResolveKeepsItsDirectory() throws Exception {
        ServerConfig config = ServerConfig.of(directory);
        Peers peers = Peers.of(List.of("own..invalid", "10.0.0.1", "10.0.0.3"), List.of("10.0.0.2"));
        NodeFiles files = new NodeFiles(
                config, new NodeOptions(peers, false, "m", 26379, 0, 1, null, null), new NodeAccess(config, List.of()));
        Files.writeString(files.sentinelFile(), "sentinel announce-ip own..invalid\n");
        String message = assertThrows(IOException.class, files::open).toString();
        assertTrue(message.contains("does not resolve. Keep the directory"), message);
    }

    @Test
    void theSentinelsPortHasTheNodesKeepAlive() throws Exception {
        NodeFiles files = files("m", "tcp-keepalive 7");
        files.open();
        assertEquals(7, files.configureSentinel().tcpKeepaliveSeconds());
    }

    @Test
    void theFilesOfARemovedNodeLoseTheirPasswords() throws Exception {
        Path file = Files.createDirectory(directory.resolve("removed-abc")).resolve("sentinel.conf");
        Files.writeString(file, "requirepass hush\nsentinel myid abc\nsentinel auth-pass m hush\n");
        new RemovedFiles(files("m"), null).deletePasswords();
        assertEquals("sentinel myid abc\n", Files.readString(file));
    }

    @Test
    void theSettingsArePrivateAndADamagedFileNamesItsRemedy() throws Exception {
        GroupSettings settings = GroupSettings.NONE.with(Map.of(GroupSettings.USER + "app", "on"));
        files("m").writeSettings(settings);
        Path file = directory.resolve("group-settings.json");
        assertEquals(settings, files("m").readSettings());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        Files.writeString(file, "{");
        assertTrue(assertThrows(IOException.class, files("m")::readSettings)
                .toString()
                .contains("Delete it"));
    }

    @Test
    void onlyANewInstanceSetsTheFilesOfARemovedNodeAside() throws Exception {
        NodeFiles files = files("m");
        Files.writeString(files.sentinelFile(), "sentinel myid abc\nsentinel monitor m 10.0.0.1 6379 2\n");
        Path dump = Files.writeString(directory.resolve("dump.rdb"), "data");
        new RemovedFiles(files, "first").recordInstance();
        assertNull(new RemovedFiles(files, "second").setAside());

        files.writeSettings(GroupSettings.NONE.with(Map.of(GroupSettings.REMOVED + "abc", "10.0.0.2")));
        assertNull(new RemovedFiles(files, "first").setAside());
        assertNull(new RemovedFiles(files, null).setAside());
        assertTrue(files.hasJoined());

        assertEquals(directory.resolve("removed-abc"), new RemovedFiles(files, "second").setAside());
        assertEquals("data", Files.readString(directory.resolve("removed-abc/dump.rdb")));
        assertFalse(Files.exists(dump));
        assertFalse(files.hasJoined());
    }

    @Test
    void aCopyOfAPeersDirectoryIsRefused() throws Exception {
        String copied = "sentinel announce-ip \"10.0.0.3\"\nsentinel monitor m 10.0.0.1 6379 2\n";
        Path file = Files.writeString(directory.resolve("sentinel.conf"), copied);
        assertTrue(assertThrows(IOException.class, files("m")::open).toString().contains("the files of 10.0.0.3,"));
        assertEquals(copied, Files.readString(file));
    }

    @Test
    void aDirectoryMayComeFromAHostThatIsNoLongerAPeer() throws Exception {
        Path file = Files.writeString(directory.resolve("sentinel.conf"), "sentinel announce-ip 10.0.0.9\n");
        NodeFiles moved = files("m");
        moved.open();
        moved.configureSentinel();
        assertFalse(Files.readString(file).contains("10.0.0.9"));
    }

    @Test
    void aQuorumServersDirectoryNeedsItsSentinelsFiles() throws Exception {
        Files.writeString(directory.resolve("quorum-6379.json"), "{}");
        assertTrue(assertThrows(IOException.class, files("m")::open).toString().contains("quorum-6379.json"));
    }
}
