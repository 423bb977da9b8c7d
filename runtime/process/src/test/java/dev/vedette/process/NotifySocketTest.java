package dev.vedette.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.process.system.DatagramReceiver;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifySocketTest {

    private static final System.Logger LOG = System.getLogger(NotifySocketTest.class.getName());

    @TempDir
    Path directory;

    @Test
    void systemdHearsWhenTheProcessServesAndWhenItStops() throws Exception {
        Path socket = directory.resolve("notify");
        try (DatagramReceiver systemd = new DatagramReceiver(socket)) {
            Map<String, String> environment = Map.of("NOTIFY_SOCKET", socket.toString());
            NotifySocket.of("no", environment, LOG).ready();
            NotifySocket manager = NotifySocket.of("auto", environment, LOG);
            manager.ready();
            manager.stopping();
            assertEquals("STATUS=Ready to accept connections\nREADY=1\n", systemd.next());
            assertEquals("STATUS=Shutting down\nSTOPPING=1\n", systemd.next());
        }
    }
}
