package dev.vedette.replication.backlog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.IdentityChanged;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicationHistoryTest {

    private final ReplicationHistory history = new ReplicationHistory(16384);

    @BeforeEach
    void failOverTwice() {
        change(StreamIdentity.fresh("a", 0), false);
        change(new StreamIdentity("b", "a", 101, 100), true);
        change(new StreamIdentity("c", "b", 201, 200), true);
    }

    private void change(StreamIdentity identity, boolean continues) {
        history.changed(new IdentityChanged(identity, continues, true, false));
    }

    @Test
    void eachAncestorIsValidUpToItsOwnEnd() {
        assertEquals(new StreamIdentity("c", "a", 101, 200), history.identityFor("a"));
        assertEquals(new StreamIdentity("c", "b", 201, 200), history.identityFor("b"));
        assertEquals(history.identity(), history.identityFor("unknown"));
    }

    @Test
    void aPromotionWithLocalWritesEndsTheAncestry() {
        change(StreamIdentity.fresh("d", 200), true);
        assertEquals(history.identity(), history.identityFor("a"));
    }

    @Test
    void aRejectedStreamEndsTheAncestry() {
        change(new StreamIdentity("d", "c", 201, 200), false);
        assertEquals(history.identity(), history.identityFor("a"));
    }
}
