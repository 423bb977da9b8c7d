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

/** The states of replicas that are served, and of the snapshot that they get. */
class StatesTest {

    private static Replica.State go(Replica.State... states) {
        Replica.State at = states[0];
        for (Replica.State next : List.of(states).subList(1, states.length)) {
            at = at.to(next);
        }
        return at;
    }

    @Test
    void aReplicaFollowsTheStreamAfterEachKindOfSynchronization() {
        Replica.State online = Replica.State.ONLINE;
        assertEquals(online, go(Replica.State.WAIT_START, online));
        assertEquals(online, go(Replica.State.WAIT_START, Replica.State.STREAMED, Replica.State.WAIT_ACK, online));
        assertEquals(online, go(Replica.State.WAIT_START, Replica.State.WAIT_FILE, Replica.State.SEND_FILE, online));
    }

    @Test
    void aReplicaCanAlwaysGoButOnlyOnce() {
        for (Replica.State state : Replica.State.values()) {
            if (state != Replica.State.GONE) {
                assertEquals(Replica.State.GONE, state.to(Replica.State.GONE));
            }
        }
        IllegalStateException twice =
                assertThrows(IllegalStateException.class, () -> Replica.State.GONE.to(Replica.State.ONLINE));
        assertEquals("a replica cannot go from GONE to ONLINE", twice.getMessage());
    }

    @Test
    void aSnapshotIsCutOnceAndLetsGoOfWhatCameEarly() {
        Snapshot snapshot = new Snapshot(1, SnapshotTarget.STREAM, SnapshotContents.ALL);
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
