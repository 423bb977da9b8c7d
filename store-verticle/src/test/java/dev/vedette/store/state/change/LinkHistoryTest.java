package dev.vedette.store.state.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.local.ToStore.LinkState;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkHistoryTest {

    private final LinkHistory history = new LinkHistory();

    private List<Long> at(long nowMillis, LinkState... states) {
        List.of(states).forEach(state -> history.enter(state, nowMillis));
        return List.of(history.currentAttempts(), history.totalAttempts(), history.downMillis(nowMillis));
    }

    @Test
    void countsAttemptsPerOutageAndPerMaster() {
        assertEquals(List.of(1L, 1L, 0L), at(100, LinkState.CONNECTING, LinkState.CONNECTING, LinkState.CONNECTED));
        assertEquals(List.of(1L, 2L, 0L), at(200, LinkState.CONNECT, LinkState.CONNECTING, LinkState.CONNECT));
        assertEquals(List.of(2L, 3L, 50L), at(250, LinkState.CONNECTING, LinkState.CONNECTED));
        history.masterChanged(300);
        assertEquals(List.of(0L, 0L, 60L), at(310));
    }
}
