package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.disk.DiskProgress;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master whose write quorum has just been enabled. */
class WriteQuorumTest {
    private ClusterNode node;

    @BeforeEach
    void enableTheQuorum(@TempDir Path directory) {
        node = new ClusterNode(directory);
        node.commit(new MapChange.AddSlots(node.shardId(), SlotSet.of(0, 16383)));
        node.commit(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    @Test
    void aChangeThatNoReplyWaitsForIsAcknowledgedAtOnce() {
        Dataset dataset = node.server.store.dataset;
        byte[] ping = "*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII);
        dataset.changes.append(ping, 0, ping.length);
        long afterPing = dataset.changes.offset();

        node.server.store.replicasFirst.endIteration();
        long afterRequest = dataset.changes.offset();
        assertTrue(afterRequest > afterPing);
        assertEquals(afterPing, dataset.ackRequests.writtenOffset());

        node.server.store.replicasFirst.endIteration();
        assertEquals(afterRequest, dataset.changes.offset());
    }

    @Test
    void aHungAofBlocksTheStatusUntilTheDiskResponds() {
        DiskProgress disk = node.server.store.dataset.appendOnly.progress;
        disk.start();
        assertTrue(clusterInfo().contains("cluster_state:ok"), this::clusterInfo);

        disk.setLate(true);
        assertTrue(clusterInfo().contains("cluster_state:fail"), this::clusterInfo);
        assertEquals("disk_error", node.server.store.control.info().fields(0).get("quorum_blocked_reason"));
        assertTrue(node.server.store.control.report().diskFailing());

        disk.setLate(false);
        assertTrue(clusterInfo().contains("cluster_state:ok"), this::clusterInfo);
        assertFalse(node.server.store.control.report().diskFailing());
    }

    private String clusterInfo() {
        return String.valueOf(node.server.store.dataset.control.clusterInfo()).replace('=', ':');
    }
}
