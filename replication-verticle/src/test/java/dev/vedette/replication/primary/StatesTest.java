package dev.vedette.replication.primary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore.SnapshotTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the state transitions of connected replicas and of their snapshot. */
class StatesTest {

    private static ServedReplica.State go(ServedReplica.State... states) {
        ServedReplica.State at = states[0];
        for (ServedReplica.State next : List.of(states).subList(1, states.length)) {
            at = at.to(next);
        }
        return at;
    }

    @Test
    void aReplicaFollowsTheStreamAfterEachKindOfSynchronization() {
        ServedReplica.State online = ServedReplica.State.ONLINE;
        assertEquals(online, go(ServedReplica.State.WAIT_START, online));
        assertEquals(
                online,
                go(ServedReplica.State.WAIT_START, ServedReplica.State.STREAMED, ServedReplica.State.WAIT_ACK, online));
        assertEquals(
                online,
                go(
                        ServedReplica.State.WAIT_START,
                        ServedReplica.State.WAIT_FILE,
                        ServedReplica.State.SEND_FILE,
                        online));
    }

    @Test
    void aReplicaCanAlwaysGoButOnlyOnce() {
        for (ServedReplica.State state : ServedReplica.State.values()) {
            if (state != ServedReplica.State.GONE) {
                assertEquals(ServedReplica.State.GONE, state.to(ServedReplica.State.GONE));
            }
        }
        IllegalStateException twice = assertThrows(
                IllegalStateException.class, () -> ServedReplica.State.GONE.to(ServedReplica.State.ONLINE));
        assertEquals("a replica cannot go from GONE to ONLINE", twice.getMessage());
    }

    @Test
    void aSnapshotIsCutOnceAndLetsGoOfWhatCameEarly() {
        SyncSnapshot snapshot = new SyncSnapshot(1, SnapshotTarget.STREAM, SnapshotContents.ALL);
        ByteBuf early = Unpooled.buffer(1).writeByte(1);
        snapshot.early.add(early);
        assertFalse(snapshot.isCut());
        StreamIdentity at = StreamIdentity.fresh("a".repeat(40), 7);
        snapshot.cut(at);
        assertTrue(snapshot.isCut());
        assertEquals(7, snapshot.cutOffset());
        IllegalStateException twice = assertThrows(IllegalStateException.class, () -> snapshot.cut(at));
        assertEquals("a snapshot cannot go from CUT to CUT", twice.getMessage());
        snapshot.over();
        assertEquals(0, early.refCnt());
        assertFalse(snapshot.isCut());
        assertThrows(IllegalStateException.class, snapshot::over);
    }
}
