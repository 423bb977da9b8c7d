package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the recordings of {@code NewerServersTest}. {@code -Dvedette.transcripts.record=true} rewrites them. */
class NewerServersLive {

    @ParameterizedTest
    @CsvSource({"REDIS8, redis-8.8", "VALKEY9, valkey-9.1"})
    void theRecordedCommandsAreThoseOfTheServer(Peer peer, String name, @TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory);
                TestClient client = servers.start(peer).connect()) {
            ServerFacts live = ServerFacts.query(client::call);
            if (Boolean.getBoolean("vedette.transcripts.record")) {
                live.write(ServerFacts.recording(name));
            }
            assertEquals(ServerFacts.read(ServerFacts.recording(name)).commands(), live.commands());
        }
    }
}
