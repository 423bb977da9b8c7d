package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.StartRules;
import dev.vedette.file.LocalDisk;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.filesystem.StoredFileContract;
import dev.vedette.topology.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeFilesTest {
    private static final String ID = "c".repeat(40);
    private static final List<String> HOSTS = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");
    private static final Group.Member OWN = new Group.Member("10.0.0.2:26379", "10.0.0.2:6379");
    private static final Hello.Configuration SELF = new Hello.Configuration(OWN, HOSTS, "", List.of(), Map.of());

    private static final Group GROUP = Group.founded("group", Map.of("appendfsync", "no"))
            .withMembers(Map.of("a".repeat(40), new Group.Member("10.0.0.1:26379", null), "b".repeat(40), OWN));

    private static final StartRules.Join JOIN = new StartRules.Join(
            new GroupView(GROUP, true, "id", 1, null, "10.0.0.1:6379", 7, 2, List.of()), GROUP.durability(), true);

    /** The sentinel.conf of a member, as release 7b429bc5 has left it. */
    private static final String FORMER =
            "sentinel myid " + ID + "\nsentinel monitor m 10.0.0.1 6379 2\ndir /elsewhere\n";

    @TempDir
    Path directory;

    private NodeFiles files(List<String> hosts, String masterName, String... lines) throws Exception {
        ServerConfig config = ServerConfig.of(directory, lines);
        NodeOptions options = new NodeOptions(
                Peers.of(hosts, List.of("10.0.0.2")), null, null, false, masterName, 26379, 0, 1, null, null, Set.of());
        Platform platform =
                new Platform(new NoClock(), new LocalDisk(Runnable::run, Runnable::run), new Random(1), (_, _) -> {});
        NodeFiles files = new NodeFiles(config, options, new NodeAccess(config, List.of()), platform);
        files.read();
        return files;
    }

    private static final class NoClock implements Clock {
        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public Runnable after(long delayMs, Runnable task) {
            throw new UnsupportedOperationException();
        }
    }

    private NodeFiles files(String... lines) throws Exception {
        return files(HOSTS, "m", lines);
    }

    private static SentinelConfig configure(NodeFiles files) throws IOException {
        return files.sentinel.configure(files.memberId(), files.stored(), files.owner() != null);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private static void assertFails(String text, Executable action) {
        String message = assertThrows(IOException.class, action).toString();
        assertTrue(message.contains(text), message);
    }

    @Test
    void aRestartRenewsThePasswordAndKeepsTheRest() throws Exception {
        NodeFiles first = files("masterauth former-password");
        assertNull(first.owner());
        configure(first);
        first.join(JOIN);
        configure(first);
        Path file = first.sentinel.path;
        Files.write(
                file,
                List.of("sentinel monitor m2 10.0.0.9 1 2", "sentinel auth-pass m2 own"),
                StandardOpenOption.APPEND);

        NodeFiles second = files("masterauth 'new \"one\" #'");
        second.claim(SELF);
        List<SentinelSettings.Master> masters = configure(second).settings().masters();
        assertEquals(7, masters.get(0).configEpoch());
        assertEquals("new \"one\" #", masters.get(0).options().authPass());
        assertEquals("own", masters.get(1).options().authPass());
        assertEquals(first.memberId(), second.memberId());
        assertEquals(new DirectoryOwner("group", "10.0.0.2", HOSTS, GROUP.durability(), true, false), second.owner());
        assertEquals(List.of("10.0.0.1"), second.stored().hosts());
        assertFalse(Files.readString(file).contains("former-password"));
        assertEquals(List.of(), StoredFileContract.exposed(directory));
        assertFails("Pass that as --master-name", () -> files(HOSTS, "renamed"));
    }

    @Test
    void theSentinelGetsItsPasswordsButStoresNone() throws Exception {
        write("sentinel.conf", "requirepass hush-0\nsentinel sentinel-pass hush-0\n");
        NodeFiles files = files("requirepass hush-1", "masterauth hush-1", "tls-key-file-pass hush-2");
        files.join(JOIN);
        SentinelConfig config = configure(files);
        assertEquals("hush-1", config.requirepass().orElseThrow());
        assertEquals("hush-2", config.show("tls-key-file-pass"));
        assertEquals("hush-1", config.settings().masters().getFirst().options().authPass());
        assertFalse(Files.readString(files.sentinel.path).contains("hush"));
        new ConfigFile(files.sentinel.path)
                .rewrite(config.with(config.settings().with("sentinel-pass", "hush-3"), List.of()));
        assertFalse(Files.readString(files.sentinel.path).contains("hush"));
    }

    @Test
    void aNodeWhoseNameDoesNotResolveKeepsItsDirectory() throws Exception {
        write("sentinel.conf", FORMER + "sentinel announce-ip own..invalid\n");
        NodeFiles files = files(List.of("own..invalid", "10.0.0.1", "10.0.0.3"), "m");
        assertFails("does not resolve. Keep the directory", () -> files.claim(SELF));
    }

    @Test
    void theSentinelsPortHasTheNodesKeepAlive() throws Exception {
        assertEquals(7, configure(files("tcp-keepalive 7")).tcpKeepaliveSeconds());
    }

    @Test
    void theFilesOfARemovedNodeLoseTheirPasswords() throws Exception {
        Path file = Files.createDirectory(directory.resolve("removed-abc")).resolve("sentinel.conf");
        Files.writeString(file, "requirepass hush\nsentinel myid abc\nsentinel auth-pass m hush\n");
        new RemovedFiles(files(), null).deletePasswords();
        assertEquals("sentinel myid abc\n", Files.readString(file));
    }

    @Test
    void theFilesOfAnEarlierReleaseAreReadAndStay() throws Exception {
        write("sentinel.conf", FORMER);
        Path mode = write("group.conf", "write-quorum off\n");
        Path settings = write("group-settings.json", "{\"entries\":{\"user%2Fapp\":\"1 on\"}}");
        files().claim(SELF);
        assertEquals(Map.of("app", "on"), files().stored().settings().users());
        assertEquals(
                new DirectoryOwner("", "10.0.0.2", HOSTS, Map.of("write-quorum", "off"), false, false),
                files().owner());
        assertTrue(Files.exists(mode) && Files.exists(settings));
    }

    @ParameterizedTest
    @ValueSource(strings = {"group-settings.json", "node.json"})
    void aDamagedFileNamesItsRemedy(String name) throws Exception {
        write("sentinel.conf", FORMER);
        write(name, "{");
        assertFails("Delete it", this::files);
    }

    @Test
    void onlyANewInstanceSetsTheFilesOfARemovedNodeAside() throws Exception {
        write("sentinel.conf", FORMER);
        Path dump = write("dump.rdb", "data");
        new RemovedFiles(files(), "first").recordInstance();
        assertNull(new RemovedFiles(files(), "second").setAside());

        files().record(new Group("group", 1, Map.of(), Map.of(ID, OWN), Map.of(), Group.Settings.NONE, List.of()));
        NodeFiles files = files();
        assertNull(new RemovedFiles(files, "first").setAside());
        assertNull(new RemovedFiles(files, null).setAside());
        assertFails("has been removed", () -> files.claim(SELF));

        assertEquals(directory.resolve("removed-" + ID), new RemovedFiles(files, "second").setAside());
        assertEquals("data", Files.readString(directory.resolve("removed-" + ID + "/dump.rdb")));
        assertFalse(Files.exists(dump));
        assertNull(files.owner());
        assertNotEquals(ID, files.memberId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.3", "10.9.9.9"})
    void aCopyOfAMembersDirectoryIsRefusedAndUnchanged(String original) throws Exception {
        String copied = FORMER + "sentinel announce-ip \"" + original + "\"\n";
        Path file = write("sentinel.conf", copied);
        assertFails("the files of " + original + ",", () -> files().claim(SELF));
        assertEquals(copied, Files.readString(file));
        assertFalse(Files.exists(directory.resolve("node.json")));
    }

    @Test
    void aDirectoryThatHasNotJoinedMayComeFromAnotherHost() throws Exception {
        Path file = write("sentinel.conf", "sentinel announce-ip 10.0.0.9\nsentinel myid " + ID + "\n");
        NodeFiles files = files();
        files.claim(SELF);
        configure(files);
        assertFalse(Files.readString(file).contains("10.0.0.9")
                || Files.readString(file).contains(ID));
    }

    @Test
    void aQuorumServersDirectoryNeedsItsSentinelsFiles() throws Exception {
        write("quorum-6379.json", "{}");
        assertFails("quorum-6379.json", this::files);
    }
}
