package dev.vedette.system.interop;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicationTimeoutIT {

    @Test
    void aNewTimeoutAppliesToTheOpenLink(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.REDIS);
            Node replica = servers.start(Maker.VEDETTE, "repl-timeout 3600");
            replica.follow(master);
            replica.awaitSynced(master);
            master.signal("STOP");
            TestClient.text(replica.port(), "CONFIG", "SET", "repl-timeout", "1");
            replica.awaitLog("MASTER timeout");
        }
    }
}
