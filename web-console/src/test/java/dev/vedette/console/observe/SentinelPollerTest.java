package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.bus.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentinelPollerTest {

    /** A sentinel that is on no member list is no longer polled, and would soon count as unresponsive. */
    @Test
    void theSentinelThatIsAskedIsOnItsRoll() {
        DeploymentState state = new DeploymentState(3500, 0, host -> true);
        state.reported(new NodeStatus("127.0.0.1:26379", NodeStatus.SENTINEL, 0, ""), NodeView.Via.POLL, 1);
        NodeView asked = state.view(1).nodes().getFirst();
        List<MemberList.Entry> memberList =
                SentinelPoller.includingSelf(asked, List.of(new MemberList.Entry("127.0.0.1:26380", false)));
        state.recordMemberList(new MemberList("m", "127.0.0.1:6379", 1, 1, "", List.of(), memberList), 1);

        assertEquals(List.of("127.0.0.1:6379", "127.0.0.1:26379", "127.0.0.1:26380"), state.listedBySentinels(1));
    }
}
