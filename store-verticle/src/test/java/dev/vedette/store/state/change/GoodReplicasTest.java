package dev.vedette.store.state.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import org.junit.jupiter.api.Test;

class GoodReplicasTest {

    /** A replica that acknowledges once a second is never more than a second behind. */
    @Test
    void lagCountsInWholeSeconds() {
        ReplicationState state = new ReplicationState();
        state.replicas().put(1L, new ReplicaProgress(1, "127.0.0.1", 6380, ReplicaStatus.ONLINE, 0, -1, 10_999, 0));
        assertEquals(1, state.goodReplicas(11_999, 1000));
        assertEquals(0, state.goodReplicas(12_000, 1000));
    }
}
