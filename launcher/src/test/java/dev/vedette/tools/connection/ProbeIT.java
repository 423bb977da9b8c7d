package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.fixture.ScriptedServer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Distinguishes a refused command from a server in trouble, whatever the wording. */
@Execution(ExecutionMode.CONCURRENT)
class ProbeIT {

    private static final String OK = "+OK\r\n";
    private static final List<String> LIST = List.of("FT._LIST");

    private interface Question {
        boolean ask(Probe probe) throws ToolException;
    }

    private static boolean probe(Function<List<String>, String> replies, Question question) throws Exception {
        CredentialOptions access = new CredentialOptions();
        access.timeoutSeconds = 3;
        try (ScriptedServer server = new ScriptedServer(replies, () -> "");
                Connector connector = new Connector(access);
                Probe probe = new Probe(connector, Endpoint.of("127.0.0.1", server.port()))) {
            return question.ask(probe);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-ERR Command disallowed\r\n", "-FORBIDDEN\r\n", "-NOPERM command\r\n", ScriptedServer.CLOSE})
    void aRefusalIsRecognizedInAnyForm(String refusal) throws Exception {
        Function<List<String>, String> replies =
                command -> Set.of("PSYNC", "FT._LIST").contains(command.getFirst()) ? refusal : OK;
        assertFalse(probe(replies, Probe::permitsReplication));
        assertTrue(probe(replies, probe -> probe.query(LIST).isError() && probe.works(List.of("INFO"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOADING data", "BUSY script", "NOMASTERLINK no", "TRYAGAIN", "ERR upstream timed out"})
    void aTemporaryErrorIsRetried(String error) throws Exception {
        AtomicInteger calls = new AtomicInteger();
        assertTrue(probe(
                command -> command.equals(LIST) && calls.incrementAndGet() < 6 ? "-" + error + "\r\n" : OK,
                probe -> probe.works(LIST)));
    }

    @Test
    void aSlotWithoutAnOwnerAndAKnownOutageAreNotWaitedFor() throws Exception {
        assertTrue(
                probe(_ -> "-CLUSTERDOWN Hash slot not served\r\n", probe -> probe.works(List.of("TYPE", Probe.KEY))));
        assertTrue(probe(_ -> "-MASTERDOWN link\r\n", probe -> {
            probe.acceptOutage();
            return probe.query(LIST).isError();
        }));
    }

    @Test
    void anUnfamiliarErrorIsNoRefusalIfItIsBriefOrAlsoHitsPing() throws Exception {
        for (String trouble : List.of("-ERR oops\r\n", ScriptedServer.CLOSE)) {
            AtomicInteger calls = new AtomicInteger();
            assertTrue(probe(_ -> calls.incrementAndGet() == 1 ? trouble : OK, probe -> probe.works(LIST)));
        }
        AtomicInteger calls = new AtomicInteger();
        assertTrue(probe(_ -> calls.incrementAndGet() < 12 ? "-ERR oops\r\n" : OK, probe -> probe.works(LIST)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-LOADING data\r\n", "-NOAUTH first\r\n", "", ScriptedServer.CLOSE})
    void aServerThatStaysUnavailableFailsTheProbe(String reply) {
        assertThrows(ToolException.class, () -> probe(_ -> reply, probe -> probe.works(LIST)));
    }

    @Test
    void aSnapshotIsRequestedOnlyIfTheCheapProbeIsInconclusive() throws Exception {
        for (String error : List.of("value is not an integer or out of range", "bad offset")) {
            AtomicInteger snapshots = new AtomicInteger();
            Function<List<String>, String> replies = command -> {
                snapshots.addAndGet(command.contains("-1") ? 1 : 0);
                return command.contains("probe") ? "-ERR " + error + "\r\n" : OK;
            };
            assertTrue(probe(replies, Probe::permitsPsync));
            assertEquals(error.equals("bad offset") ? 1 : 0, snapshots.get());
        }
    }
}
