package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.remote.StatusPace;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.bus.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server and a sentinel on other hosts, which have announced a pause of their reports. */
class IdleNodesTest {
    private static final String SERVER = "10.0.0.1:6379";
    private static final String SENTINEL = "10.0.0.2:26379";

    private long nowMillis = 1_000_000;
    private final DeploymentState state = new DeploymentState(3500, 0, _ -> false);

    private void report(String node, long pauseMillis) {
        String kind = node.equals(SERVER) ? NodeStatus.SERVER : NodeStatus.SENTINEL;
        String info = "role:master\r\n" + StatusPace.FIELD + ":" + pauseMillis + "\r\n";
        state.reported(new NodeStatus(node, kind, 0, info), NodeView.Via.BUS, nowMillis);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1000;
            state.tick(nowMillis);
        }
    }

    @BeforeEach
    void pause() {
        report(SERVER, Long.MAX_VALUE);
        report(SENTINEL, StatusPace.PAUSE_MILLIS);
    }

    @Test
    void aNodeIsNeitherPolledNorUnreachableUntilItsPauseIsOver() {
        pass(10);
        assertFalse(state.endPauses(false));
        assertEquals(List.of(), state.silentOnBus(nowMillis));
        DeploymentView view = state.view(nowMillis);
        assertEquals(DeploymentView.Reach.CONNECTED, view.reach());
        assertTrue(view.nodes().stream().noneMatch(NodeView::silent));
        assertEquals(nowMillis - 1000, view.node(SERVER).orElseThrow().currentMillis());
        pass(2);
        assertEquals(List.of(SERVER, SENTINEL), state.silentOnBus(nowMillis));
    }

    @Test
    void aSentinelThatWakesUpEndsThePausesOfAll() {
        pass(1);
        report(SENTINEL, 0);
        assertTrue(state.endPauses(false));
        pass(3);
        assertTrue(state.silentOnBus(nowMillis).contains(SERVER));
    }

    @Test
    void aConsoleInUseAsksOnce() {
        assertTrue(state.endPauses(true));
        assertFalse(state.endPauses(true));
    }
}
