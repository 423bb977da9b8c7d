package dev.vedette.system.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the search indexes of d3358ee. Its cluster has fixed ports, and two shards whose definitions differ. */
class ReleasedIndexesIT {

    private static final int FIRST = 12381;
    private static final int SECOND = 12382;

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", "appendonly yes"})
    void aSingleServerOpensThem(String persistence) throws IOException {
        Release.unpack("d3358ee", home);
        try (Node server = InProcess.server(Maker.VEDETTE, home, persistence)) {
            assertFindsAll(server.port(), "live kettle");
        }
    }

    @Test
    void aClusterWorksAtItsLevelAndAgreesOnceThatIsRaised() throws IOException {
        Release.unpack("d3358ee", home);
        for (int port : List.of(FIRST, SECOND)) {
            assertTrue(Ports.isFree(port) && Ports.isFree(port + 100), "the ports of node " + port + " are in use");
        }
        try (RunningProgram _ = RunningProgram.server(home.resolve("cluster/" + FIRST), "node.conf");
                RunningProgram _ = RunningProgram.server(home.resolve("cluster/" + SECOND), "node.conf")) {
            assertFindsAll(FIRST, "live kettle");
            assertEquals("OK", run(FIRST, "FT.CREATE added SCHEMA c TAG"));
            assertFindsAll(SECOND, "added *");
            assertEquals(List.of("added", "idx"), TestClient.list(FIRST, "FT._LIST"));

            assertEquals("Index already exists", run(FIRST, "FT.CREATE added SCHEMA c TAG"));
            // A repetition on any master repairs a shard that has missed the change.
            run(SECOND, "ACL SETUSER default -_ft.define");
            assertTrue(run(FIRST, "FT.DROPINDEX added").contains("has not reached"));
            run(SECOND, "ACL SETUSER default +_ft.define");
            assertEquals("OK", run(FIRST, "FT.DROPINDEX added"));
            assertEquals("OK", run(FIRST, "FT.CREATE added SCHEMA d TAG"));

            Eventually.equal("the new level", "OK", () -> run(FIRST, "CLUSTER RAISE-FEATURE-LEVEL"));
            for (int port : List.of(FIRST, SECOND)) {
                List.of("live @c:{red}", "partial *", "added *").forEach(query -> assertFindsAll(port, query));
            }
            Eventually.holds(
                    "one meaning of the alias",
                    () -> assertEquals(
                            TestClient.list(FIRST, "FT.INFO", "split").get(1),
                            TestClient.list(SECOND, "FT.INFO", "split").get(1)));
        }
    }

    private static String run(int port, String command) throws IOException {
        try (TestClient client = new TestClient(port)) {
            return String.valueOf(client.call(command.split(" ")).text());
        }
    }

    private static void assertFindsAll(int port, String query) {
        Eventually.equal(
                query, List.of("20"), () -> TestClient.list(port, ("FT.SEARCH " + query + " LIMIT 0 0").split(" ")));
    }
}
