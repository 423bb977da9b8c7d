package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The link between a master and its replica as CLIENT LIST shows it at both ends, ours and Redis's. */
@Execution(ExecutionMode.CONCURRENT)
class LinkAsClientIT {

    @AutoClose
    private final Servers servers;

    LinkAsClientIT(@TempDir Path folder) {
        servers = InProcess.servers(folder);
    }

    private static Map<String, String> client(TestClient client, String type) throws IOException {
        return Arrays.stream(client.text("CLIENT", "LIST", "TYPE", type).strip().split(" "))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field.length == 2 ? field[1] : ""));
    }

    @ParameterizedTest
    @CsvSource({"VEDETTE, VEDETTE", "VEDETTE, REDIS", "REDIS, VEDETTE"})
    void hasTheSameAddressesAtBothEnds(Maker ofMaster, Maker ofReplica) throws IOException {
        Node master = servers.start(ofMaster);
        Node replica = servers.start(ofReplica);
        replica.follow(master);
        replica.awaitSynced(master);
        try (TestClient atMaster = master.connect();
                TestClient atReplica = replica.connect()) {
            // The replica's last command is REPLCONF once it has sent its first ACK.
            Eventually.equal(
                    "what the replica said last",
                    "replconf",
                    () -> String.valueOf(client(atMaster, "replica").get("cmd")));
            Map<String, String> seenByMaster = client(atMaster, "replica");
            Map<String, String> seenByReplica = client(atReplica, "master");
            assertEquals(seenByMaster.get("addr"), seenByReplica.get("laddr"));
            assertEquals(seenByMaster.get("laddr"), seenByReplica.get("addr"));
            String address = "127.0.0.1:" + master.port();
            assertEquals(address, seenByReplica.get("addr"));
            assertEquals("1", atReplica.text("CLIENT", "KILL", "ADDR", address));
            replica.awaitSynced(master);
        }
    }
}
