package dev.vedette.system.broken;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** FAILOVER connects to its target before it pauses writes. The test plays the target, which lags until {@link #catchUp}. */
class FailoverPreparationIT {

    @AutoClose
    private final Servers servers;

    @AutoClose
    private final ServerSocket target = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    @AutoClose
    private final FalseReplica replica;

    @AutoClose
    private final TestClient operator;

    private final Node master;
    private final String port = Integer.toString(target.getLocalPort());

    FailoverPreparationIT(@TempDir Path directory) throws IOException {
        servers = InProcess.servers(directory);
        master = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0", "repl-ping-replica-period 600");
        target.setSoTimeout(60_000);
        replica = new FalseReplica(master, target.getLocalPort());
        replica.say("REPLCONF", "ACK", Long.toString(replica.transfer()));
        operator = master.connect();
        operator.text("SET", "key", "value");
        Eventually.match(
                "an online replica", () -> master.info("replication", "slave0"), line -> line.contains("state=online"));
    }

    private static List<String> command(TestClient link) throws IOException {
        return link.read().elements().stream()
                .map(word -> String.valueOf(word.text()))
                .toList();
    }

    /** Accepts a connection, and replies to the commands before PSYNC. */
    private TestClient accept() throws IOException {
        TestClient link = new TestClient(target.accept());
        assertEquals(List.of("PING"), command(link));
        link.write("+PONG\r\n".getBytes(US_ASCII));
        for (String option : List.of("listening-port", "capa", "version")) {
            assertEquals(option, command(link).get(1));
            link.write("+OK\r\n".getBytes(US_ASCII));
        }
        return link;
    }

    private TestClient handshake() throws IOException {
        TestClient link = accept();
        assertEquals(List.of("PSYNC", "probe", "0", "FAILOVER"), command(link));
        link.write("-ERR PSYNC FAILOVER replid must match my replid.\r\n".getBytes(US_ASCII));
        return link;
    }

    private String acknowledge() throws IOException {
        String offset = master.info("replication", "master_repl_offset");
        replica.say("REPLCONF", "ACK", offset);
        return offset;
    }

    /** Waits for the master's REPLCONF GETACK, which follows the handshake and adds to the offset, and replies to it. */
    private void catchUp() throws IOException {
        replica.awaitAckRequest();
        assertEquals("waiting-for-sync", master.info("replication", "master_failover_state"));
        acknowledge();
    }

    private void acceptPromotion(TestClient link) throws IOException {
        List<String> psync = command(link);
        assertEquals(List.of("PSYNC", "FAILOVER", "MAXAGE"), List.of(psync.getFirst(), psync.get(3), psync.get(4)));
        link.write("+CONTINUE\r\n".getBytes(US_ASCII));
        master.awaitInfo("replication", "master_failover_state", "no-failover");
        assertEquals("up", master.info("replication", "master_link_status"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePromotionUsesTheConnectionThatWasOpenedFirst(boolean named) throws IOException {
        operator.send((named ? "FAILOVER TO 127.0.0.1 " + port : "FAILOVER").split(" "));
        try (TestClient link = handshake()) {
            assertEquals("OK", operator.read().text());
            catchUp();
            acceptPromotion(link);
        }
    }

    @Test
    void aPreparedConnectionThatHasClosedIsReplaced() throws IOException {
        operator.send("FAILOVER", "TO", "127.0.0.1", port);
        handshake().close();
        assertEquals("OK", operator.read().text());
        try (TestClient link = handshake()) {
            catchUp();
            acceptPromotion(link);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesResumeIfTheTargetDies(boolean afterCatchingUp) throws IOException {
        operator.send("FAILOVER", "TO", "127.0.0.1", port);
        try (TestClient link = handshake()) {
            assertEquals("OK", operator.read().text());
            if (afterCatchingUp) {
                catchUp();
                assertEquals("PSYNC", command(link).getFirst());
            }
            target.close();
        }
        master.awaitLog("Failover target rejected psync request");
        assertEquals("OK", operator.text("SET", "key", "later"));
    }

    @Test
    void writesResumeAtTheDeadlineIfTheOutcomeStaysUnknown() throws IOException {
        operator.send("FAILOVER", "TO", "127.0.0.1", port);
        try (TestClient link = handshake()) {
            assertEquals("OK", operator.read().text());
            catchUp();
            assertEquals("PSYNC", command(link).getFirst());
        }
        master.awaitLog("check ROLE on the target");
        assertEquals("OK", operator.text("SET", "key", "later"));
    }

    /** The replies are those of a promoted target, of one that is still a replica, and of one that has restarted empty. */
    @ParameterizedTest
    @CsvSource({
        "true, +CONTINUE NEW, slave",
        "false, +CONTINUE NEW, slave",
        "true, +CONTINUE OLD, master",
        "true, +FULLRESYNC NEW 0, master"
    })
    void afterALostReplyANewConnectionFindsTheOutcome(boolean closes, String reply, String role) throws IOException {
        // FORCE extends the last deadline, which a slow machine could otherwise miss.
        operator.send("FAILOVER", "TO", "127.0.0.1", port, "TIMEOUT", "60000", "FORCE");
        TestClient lost = handshake();
        assertEquals("OK", operator.read().text());
        catchUp();
        List<String> psync = command(lost);
        if (closes) {
            lost.close();
        }
        try (lost;
                TestClient link = accept()) {
            assertEquals(psync.subList(0, 3), command(link));
            String line = reply.replace("OLD", psync.get(1)).replace("NEW", "a".repeat(40));
            link.write((line + "\r\n").getBytes(US_ASCII));
            master.awaitInfo("replication", "master_failover_state", "no-failover");
            assertEquals(role, master.info("replication", "role"));
        }
    }

    @Test
    void anUnresponsiveTargetDoesNotStopTheCommandAndOkMeansThatWritesArePaused() throws IOException {
        assertEquals("OK", operator.text("FAILOVER", "TO", "127.0.0.1", port));
        try (TestClient writer = master.connect()) {
            writer.send("SET", "key", "later");
            master.awaitInfo("clients", "blocked_clients", "1");
            assertEquals("OK", operator.text("FAILOVER", "ABORT"));
            assertEquals("OK", writer.read().text());
        }
    }

    @Test
    void aSecondCommandFindsTheFirstInProgress() throws IOException {
        operator.send("FAILOVER", "TO", "127.0.0.1", port);
        try (TestClient link = new TestClient(target.accept());
                TestClient other = master.connect()) {
            assertEquals(List.of("PING"), command(link));
            assertEquals(
                    "ERR FAILOVER already in progress.", other.call("FAILOVER").text());
            assertEquals("OK", operator.read().text());
        }
    }

    @Test
    void insideATransactionTheFailoverStartsAtOnce() throws IOException {
        operator.text("MULTI");
        operator.text("FAILOVER", "TO", "127.0.0.1", port);
        assertEquals("OK", operator.call("EXEC").elements().getFirst().text());
        String current = "offset=" + acknowledge() + ",";
        Eventually.match(
                "a current replica", () -> master.info("replication", "slave0"), line -> line.contains(current));
        assertEquals("waiting-for-sync", master.info("replication", "master_failover_state"));
        try (TestClient link = handshake()) {
            acceptPromotion(link);
        }
    }
}
