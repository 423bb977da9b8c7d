package dev.vedette.system.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Roughness;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes know each other by name, and then no name resolves any more. */
@CpuHeavy
class NameServerOutageIT {

    private static final List<Integer> FOUNDERS = List.of(1, 2, 3);

    @Test
    void masterPortsWorkAndAFailoverCompletes(@TempDir Path directory) throws IOException {
        Environment.MOVING_NAMES.run(NameServerOutageIT.class, directory);
    }

    static void main(String[] arguments) throws IOException {
        try (NodeGroup group = new NodeGroup(Path.of(arguments[0]), "host")) {
            Map<Integer, String> ips = new HashMap<>();
            for (int node : FOUNDERS) {
                ips.put(node, Roughness.assignAddress(group.host(node)));
            }
            for (int node : FOUNDERS) {
                group.start(node, FOUNDERS, "--no-console");
            }
            int master =
                    NodeGroup.nodesWhere(group.awaitHealthy(), "role", "master").getFirst();

            Roughness.forgetNames();
            assertThrows(UnknownHostException.class, () -> InetAddress.getByName(group.host(master)));
            ips.values().forEach(ip -> awaitWrite(ip, group.masterPort));
            Program.Result status = Program.bin("vedette", "status", ips.get(master) + ":" + group.sentinelPort)
                    .env("REDISCLI_AUTH", NodeGroup.FIRST_PASSWORD)
                    .run();
            assertEquals(3, status.status(), status.output());
            assertTrue(status.output().contains("this host cannot resolve"), status.output());
            group.stop(master, "KILL");
            ips.remove(master);
            ips.values().forEach(ip -> awaitWrite(ip, group.masterPort));

            for (int node : group.members()) {
                String log = group.stop(node, "KILL").out();
                assertTrue(log.contains("has exited: its port refuses connections"), log);
                assertFalse(log.matches("(?s).*(Failed to resolve|does not resolve|UnknownHostException).*"), log);
            }
        }
    }

    private static void awaitWrite(String ip, int port) {
        Eventually.holds("a new connection to " + ip + " can write", () -> {
            try (TestClient client = new TestClient(new Socket(ip, port))) {
                assertEquals("OK", client.call("AUTH", NodeGroup.FIRST_PASSWORD).text());
                assertEquals("OK", client.call("SET", "key", ip).text());
            }
        });
    }
}
