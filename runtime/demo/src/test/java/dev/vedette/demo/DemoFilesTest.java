package dev.vedette.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import com.hazelcast.config.XmlConfigBuilder;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoFilesTest {

    @TempDir
    Path directory;

    private DemoPlan plan() {
        return new DemoPlan(directory, 7000, 2, 7100, 3, 7200, 1500);
    }

    @Test
    void everyNodeHasASoundConfiguration() throws Exception {
        DemoPlan plan = plan();
        new DemoFiles(plan).prepare(false);
        for (Node server : plan.servers()) {
            ServerConfig config = ServerConfig.parse(server.config(), "", server.directory(), false);
            assertEquals(server.port(), config.getInt("port"));
            assertEquals(server.port() == 7000, config.master() == null);
        }
        for (Node sentinel : plan.sentinelNodes()) {
            assertTrue(
                    SentinelConfigReader.read(Files.readString(sentinel.config()), "", directory)
                            instanceof SentinelConfigReader.Outcome.Read,
                    Files.readString(sentinel.config()));
        }
        assertEquals(List.of(7200), plan.consoles().stream().map(Node::port).toList());
    }

    @Test
    void aDirectoryIsTakenUpAsItWasLeft() throws Exception {
        DemoPlan plan = plan();
        new DemoFiles(plan).prepare(false);
        Path config = plan.servers().getFirst().config();
        Files.writeString(config, "# as a sentinel left it\nport 7000\n");
        new DemoFiles(plan).prepare(false);
        assertTrue(Files.readString(config).startsWith("# as a sentinel left it"));
    }

    @Test
    void anotherPlanBeginsAnewAndKeepsTheData() throws Exception {
        new DemoFiles(plan()).prepare(false);
        Node master = plan().servers().getFirst();
        Files.writeString(master.config(), "# old\n");
        Path data = Files.writeString(master.directory().resolve("dump.rdb"), "data");
        new DemoFiles(new DemoPlan(directory, 7000, 1, 7100, 3, 0, 1500)).prepare(false);
        assertFalse(Files.readString(master.config()).startsWith("# old"));
        assertTrue(Files.exists(data));
        new DemoFiles(plan()).prepare(true);
        assertFalse(Files.exists(data));
    }

    @Test
    void aDirectoryWithAStoredMapServesOnlyTheSamePlan() throws Exception {
        ReplicationMode quorum = new ReplicationMode(true, 0);
        new DemoFiles(plan(), quorum).prepare(false);
        new DemoFiles(plan(), quorum).prepare(false);
        Path config = plan().servers().getFirst().config();
        assertTrue(Files.readString(config).contains("write-quorum majority"));

        assertThrows(IOException.class, () -> new DemoFiles(plan()).prepare(false));
        assertThrows(IOException.class, () -> new DemoFiles(plan(), new ReplicationMode(true, 1)).prepare(false));
        new DemoFiles(plan()).prepare(true);
        assertFalse(Files.readString(config).contains("write-quorum"));
    }

    @Test
    void familiesDoNotJoinOneAnother() throws Exception {
        Path one = Files.createDirectory(directory.resolve("one"));
        Path two = Files.createDirectory(directory.resolve("two"));
        assertEquals(clusterName(one), clusterName(one));
        assertNotEquals(clusterName(one), clusterName(two));
    }

    private static String clusterName(Path directory) throws IOException {
        DemoPlan plan = DemoPlan.in(directory);
        new DemoFiles(plan).prepare(false);
        Config config = new XmlConfigBuilder(plan.clusterConfig().toString()).build();
        int firstPort = config.getNetworkConfig().getPort();
        assertEquals(plan.nodes().size() + 3, config.getNetworkConfig().getPortCount());
        assertEquals(Integer.toString(firstPort + plan.nodes().size() + 3), config.getProperty("vedette.bus.port"));
        return config.getClusterName();
    }

    @Test
    void portsOutOfRangeAreRefused() {
        IllegalArgumentException refused =
                assertThrows(IllegalArgumentException.class, () -> new DemoPlan(directory, 65535, 2, 7100, 3, 0, 1500));
        assertEquals("The master's port must be 1 to 65533, but is 65535.", refused.getMessage());
    }
}
