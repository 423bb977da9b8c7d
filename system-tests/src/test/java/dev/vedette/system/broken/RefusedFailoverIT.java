package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A master keeps its role and its replication ID until its successor accepts its login and PSYNC. */
class RefusedFailoverIT {

    @ParameterizedTest
    @EnumSource
    void nothingChangesUntilTheLoginWorks(Maker maker, @TempDir Path directory) throws IOException {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
            Node replica = servers.start(
                    maker, "user minimal on >secret +psync +replconf +ping", "user limited on >secret +replconf +ping");
            replica.follow(master);
            replica.awaitUp();
            String replid = master.info("replication", "master_replid");
            for (String login : List.of("unknown secret", "minimal outdated", "limited secret")) {
                failOver(master, login.split(" "));
                assertEquals(replid, master.info("replication", "master_replid"), login);
                assertEquals("slave", replica.info("replication", "role"), login);
            }
            failOver(master, "minimal", "secret");
            assertEquals("5", TestClient.text(replica.port(), "INCR", "attempts"));
        }
    }

    private static void failOver(Node master, String... login) throws IOException {
        try (TestClient operator = master.connect()) {
            operator.text("CONFIG", "SET", "masteruser", login[0], "masterauth", login[1]);
            operator.text("INCR", "attempts");
            assertEquals("1", operator.text("WAIT", "1", "30000"));
            assertEquals("OK", operator.text("FAILOVER"));
        }
        master.awaitInfo("replication", "master_failover_state", "no-failover");
    }
}
