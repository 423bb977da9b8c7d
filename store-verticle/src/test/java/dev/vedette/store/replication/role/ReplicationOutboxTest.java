package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.MemoryServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order of a replica's records while its disk is behind the stream. */
class ReplicationOutboxTest {

    private final MemoryServer server = new MemoryServer();
    private final List<String> sent = new ArrayList<>();
    private long fsyncedOffset;
    private final ReplicationOutbox outbox = new ReplicationOutbox(
            server.store.dataset.replication,
            server.store.dataset.changes,
            offset -> offset > fsyncedOffset,
            this::receive);

    private void receive(ToReplication record) {
        sent.add(record.getClass().getSimpleName());
        if (record instanceof ToReplication.ChangeBatch batch) {
            batch.bytes().release();
        }
    }

    /** Applies one round of the master, and returns its end offset. */
    private long applyRound() {
        server.client().command("SET", "k", "v");
        outbox.acknowledgementWanted();
        outbox.acknowledgeIfWanted();
        return server.store.dataset.changes.offset();
    }

    /** Returns the records that an fsync up to this offset releases. */
    private List<String> fsync(long offset) {
        sent.clear();
        fsyncedOffset = offset;
        outbox.tellSaved(offset);
        return sent;
    }

    @AfterEach
    void release() {
        server.release();
    }

    @Test
    void anFsyncIsReportedWhileTheNextRoundWaitsForItsOwn() {
        long first = applyRound();
        long second = applyRound();
        assertEquals(List.of("ChangeBatch", "AckNow", "SavedUpTo"), fsync(first));
        assertEquals(List.of("ChangeBatch", "AckNow", "SavedUpTo"), fsync(second));
    }

    @Test
    void theReportStaysBehindAChangeOfHistory() {
        long first = applyRound();
        long second = applyRound();
        outbox.sendIdentity(false, true);
        assertEquals(List.of("ChangeBatch", "AckNow"), fsync(first));
        assertEquals(List.of("ChangeBatch", "AckNow", "IdentityChanged", "SavedUpTo", "SavedUpTo"), fsync(second));
    }
}
