package dev.vedette.system.resharding;

import static dev.vedette.system.resharding.ClusterTool.assertFilled;
import static dev.vedette.system.resharding.ClusterTool.fill;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;

/** An import waits for the fsync of the target's replica, so it must end whichever policies the two have. */
class FsyncPoliciesIT {

    private static final List<String> POLICIES = List.of("always", "everysec", "no");
    private static final int KEYS = 2000;
    private static final int SLOTS_PER_IMPORT = 100;

    private final ClusterTool cluster = new ClusterTool();
    private int nextSlot;

    @Test
    void emptyAndFilledSlotsMove(@TempDir Path directory) throws Exception {
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(4, "appendonly yes");
            cluster.expect(0, "Created", "create", nodes);
            Node target = nodes.get(1);
            Node replica = nodes.get(3);
            replica.awaitSynced(target);
            importSlots(target);
            try (RedisClusterClient client = cluster.client(target)) {
                fill(client, KEYS, 0);
            }
            for (String own : POLICIES) {
                for (String replicas : POLICIES) {
                    assertEquals("OK", cluster.text(target, "CONFIG", "SET", "appendfsync", own));
                    assertEquals("OK", cluster.text(replica, "CONFIG", "SET", "appendfsync", replicas));
                    importSlots(target);
                }
            }
            try (RedisClusterClient client = cluster.client(target)) {
                assertFilled(client, KEYS);
            }
        }
    }

    private void importSlots(Node target) throws IOException {
        String first = Integer.toString(nextSlot);
        nextSlot += SLOTS_PER_IMPORT;
        String last = Integer.toString(nextSlot - 1);
        cluster.call(target, "CLUSTER", "MIGRATION", "IMPORT", first, last);
        Eventually.match(
                "the target owns the slots up to " + last,
                () -> cluster.text(target, "CLUSTER", "NODES"),
                lines -> lines.lines().anyMatch(line -> line.contains("myself") && line.contains(" 0-" + last + " ")));
    }
}
