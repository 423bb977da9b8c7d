package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.StoreServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master with a virtual clock, whose clients write 500 MB per second unless they are paused. */
class ReplicaLagTest {

    private static final int WRITE_BYTES = 512 << 10;
    private static final long LIMIT_BYTES = 256 << 20;

    private final MemoryServer server = new MemoryServer("enable-debug-command yes");
    private final StoreServer store = server.store;
    private final List<ToReplication> sent = new ArrayList<>();
    private final ReplicaLag lag =
            new ReplicaLag(store.instance, store.dataset, store.clients, store.memory, sent::add);

    @BeforeEach
    void fill() {
        server.client().command("DEBUG", "POPULATE", "70", "key", "1000000");
        store.clients.commits.enable();
    }

    @AfterEach
    void free() {
        store.dataset.keyspace.release();
    }

    @Test
    void writesSlowDownWithinTheLimitUntilTheReplicaHasCaughtUp() {
        report(ToStore.ReplicaStatus.WAIT_BGSAVE, 0, true);
        assertEquals(List.of(new ToReplication.LagLimit(LIMIT_BYTES)), sent);
        assertEquals(100, writesIn(100));
        long behind = (100L + writesIn(20_000)) * WRITE_BYTES;
        assertTrue(behind > LIMIT_BYTES / 2 && behind < LIMIT_BYTES, behind + " bytes");

        report(ToStore.ReplicaStatus.ONLINE, behind, true);
        int writes = writesIn(250);
        assertTrue(writes > 0 && writes < 25, writes + " writes");

        report(ToStore.ReplicaStatus.ONLINE, 0, true);
        server.advance(250);
        report(ToStore.ReplicaStatus.ONLINE, behind, true);
        assertEquals(1000, writesIn(1000), "a replica that is merely slow delays no write");
        assertEquals(new ToReplication.LagLimit(0), sent.getLast(), "the configured limits apply again");
    }

    @Test
    void onASmallMachineWritesSlowDownBeforeTheMemoryIsUsedUp() {
        store.memory.headroom.setBounds(new MemoryBounds(256 << 20, 384 << 20));
        long leftBytes = store.memory.headroom.copyLeftBytes();
        report(ToStore.ReplicaStatus.WAIT_BGSAVE, 0, true);
        long behind = (long) writesIn(5000) * WRITE_BYTES;
        assertTrue(behind > leftBytes / 8 && behind < leftBytes / 2, behind + " of " + leftBytes + " bytes");
    }

    @Test
    void noWriteWaitsForANonMemberOrADisconnectedReplica() {
        report(ToStore.ReplicaStatus.WAIT_BGSAVE, 0, false);
        assertEquals(1000, writesIn(1000));
        report(ToStore.ReplicaStatus.WAIT_BGSAVE, 0, true);
        lag.gone(1);
        assertEquals(1000, writesIn(1000));
    }

    @Test
    void aConfiguredLimitAppliesUnchanged() {
        server.client().command("CONFIG", "SET", "client-output-buffer-limit", "replica 256mb 64mb 60");
        report(ToStore.ReplicaStatus.WAIT_BGSAVE, 0, true);
        assertEquals(1000, writesIn(1000));
        assertEquals(List.of(), sent);
    }

    private void report(ToStore.ReplicaStatus status, long unsentBytes, boolean member) {
        lag.progressed(
                new ToStore.ReplicaProgress(1, "replica", 1, status, 1, -1, 0, unsentBytes),
                new CopyIdentity("cluster", 1, "node", "copy", "next", "start", member));
    }

    private int writesIn(int millis) {
        int writes = 0;
        for (int i = 0; i < millis; i++) {
            if (!store.clients.pauses.postpones(true)) {
                store.dataset.changes.open(store.dataset.changes.offset() + WRITE_BYTES);
                writes++;
            }
            server.advance(1);
        }
        return writes;
    }
}
