package dev.vedette.tools.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutTest {

    private static final Endpoint ASKED = Endpoint.of("127.0.0.1", 7001);
    private static final String NODES = """
            cccccccc11 ::1:7003@17003 slave aaaaaaaa11 0 0 1 connected
            aaaaaaaa22 :7001@17001 myself,master - 0 0 2 connected 8000-16382 [9->-aaaaaaaa11]
            aaaaaaaa11 127.0.0.1:7002@17002,host.example master,fail - 0 0 1 disconnected 0-7998 7999
            dddddddd11 127.0.0.1:7004@17004 handshake - 0 0 0 connected
            """;

    @Test
    void readsRolesAddressesAndSlots() throws ToolException {
        Layout layout = Layout.parse(NODES, ASKED);
        assertEquals(
                "[127.0.0.1:7002, 127.0.0.1:7001, [::1]:7003]", layout.members().toString());
        assertEquals("9", layout.self().openSlots().toString());
        assertEquals("16383", layout.unassigned().toString());
        Member master = layout.masterOf(layout.find("[::1]:7003").id());
        assertEquals("0-7999", master.slots().toString());
        assertTrue(master.isFailed());
        assertEquals(17002, master.clusterPort());
    }

    @ParameterizedTest
    @CsvSource({"aaaaaaaa, several nodes", "c, no node", "127.0.0.1:1, no node", "127.0.0.1:70000, invalid port"})
    void aNameMustSelectOneNode(String name, String message) {
        ToolException failure = assertThrows(
                ToolException.class, () -> Layout.parse(NODES, ASKED).find(name));
        assertTrue(String.valueOf(failure.getMessage()).contains(message), failure.getMessage());
    }

    @Test
    void aDamagedReplyIsParsedOrRejected() {
        int rejected = 0;
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(NODES);
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(12), String.valueOf(" :@-[,9x\n".charAt(random.nextInt(9))));
            try {
                assertNotNull(Layout.parse(text.toString(), ASKED).self(), "seed " + seed);
            } catch (IllegalArgumentException invalid) {
                rejected++;
            }
        }
        assertTrue(rejected > 100);
    }
}
