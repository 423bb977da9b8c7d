package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResetTest {
    @ParameterizedTest
    @ValueSource(strings = {"SOFT", "HARD"})
    void aResetReplicaIsANewCopy(String kind, @TempDir Path directory) {
        ClusterNode node = new ClusterNode(directory);
        node.join("master", 7001, SlotSet.of(0, 16383));
        node.commit(new MapChange.Replicate(node.id(), "master"));
        String before = node.server.store.control.report().copyId();

        assertEquals("OK", node.run(node.server.client(), "CLUSTER RESET " + kind));

        assertNotEquals(before, node.server.store.control.report().copyId());
        node.awaitSaved();
    }
}
