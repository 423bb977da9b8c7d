package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.bus.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class FamilyGroupTest {

    private final DeploymentState state = new DeploymentState(3500, 0, host -> true);

    private void server(int port, int master) {
        String info = master == 0 ? "role:master" : "role:slave\r\nmaster_host:h\r\nmaster_port:" + master;
        state.reported(new NodeStatus("h:" + port, NodeStatus.SERVER, 0, info), NodeView.Via.BUS, 1);
    }

    private List<String> groups() {
        return FamilyGroup.of(state.view(1)).stream()
                .map(group -> group.name()
                        + group.servers().stream().map(NodeView::id).toList())
                .toList();
    }

    @Test
    void chainsAndLoopsEachMakeOneFamily() {
        server(3, 0);
        server(2, 3);
        server(1, 2);
        server(5, 6);
        server(6, 5);
        server(7, 0);
        assertEquals(List.of("h:3[h:3, h:1, h:2]", "h:5[h:5, h:6]", "h:7[h:7]"), groups());
    }

    @Test
    void aFormerMasterStaysInTheFamilyThatListsIt() {
        server(1, 0);
        server(2, 0);
        state.reported(
                new NodeStatus("h:9", NodeStatus.SENTINEL, 0, "master0:name=m,status=ok,address=h:2"),
                NodeView.Via.BUS,
                1);
        state.recordMemberList(
                new MemberList(
                        "m",
                        "h:2",
                        1,
                        1,
                        "",
                        List.of(new MemberList.Entry("h:1", false)),
                        List.of(new MemberList.Entry("h:8", false))),
                1);
        assertEquals(List.of("m[h:2, h:1]"), groups());
        assertEquals(2, FamilyGroup.of(state.view(1)).getFirst().sentinels().size());
    }
}
