package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.ScriptedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rejected login names the flaw of its password file. */
class PasswordFileIT {

    @Test
    void aSentinelThatNeedsAPasswordNamesItsOption(@TempDir Path scratch) throws Exception {
        try (ScriptedServer sentinel = new ScriptedServer(_ -> "-NOAUTH Authentication required.\r\n", () -> "")) {
            Run.restore(scratch.resolve("dump.rdb"), "--sentinel", "127.0.0.1:" + sentinel.port(), "--master-name", "m")
                    .expect(3, "NOAUTH", "password with --sentinel-password-file");
        }
    }

    @Test
    void aSourceThatNeedsAPasswordNamesItsOption(@TempDir Path scratch) throws Exception {
        try (Servers servers = new Servers(scratch)) {
            Node source = servers.start(Maker.REDIS, "user default on >secret ~* +@all");
            Node target = servers.start(Maker.REDIS);
            Run.vedette(scratch, "import", target.address(), "--from", source.address(), "--dry-run")
                    .expect(3, "NOAUTH", "--from-password-file");
        }
    }

    @Test
    void eachKindOfConnectionNamesTheFlaw(@TempDir Path scratch) throws Exception {
        Path file = scratch.resolve("password");
        try (Servers servers = new Servers(scratch)) {
            Node server =
                    servers.start(Maker.REDIS, "user default on >secret ~* +@all", "user ann on \">space \" ~* +@all");
            Map<String, String> flaws = Map.of(
                    "", "is empty",
                    "\uFEFF\r\n", "is empty",
                    "secret \n", "has trailing spaces",
                    "secret\t\r\n", "has trailing spaces",
                    " secret", "has leading spaces");
            for (Map.Entry<String, String> flaw : flaws.entrySet()) {
                Files.writeString(file, flaw.getKey());
                CredentialOptions access = new CredentialOptions().with("--from-", null, file, false, null, null, null);
                Endpoint endpoint = Endpoint.of("127.0.0.1", server.port());
                try (Connector connector = new Connector(access)) {
                    for (ToolException failure : List.of(
                            assertThrows(ToolException.class, () -> connector.open(endpoint)),
                            assertThrows(ToolException.class, () -> connector.openForSync(endpoint)))) {
                        String message = String.valueOf(failure.getMessage());
                        assertTrue(message.contains(file + " " + flaw.getValue()), message);
                        assertTrue(failure.isPermanent() && !message.contains("secret"), message);
                    }
                }
            }
            Files.writeString(file, "space \n");
            Run.vedette(scratch, "cli", "-p", server.port(), "--password-file", file, "PING")
                    .expect(1, "has trailing spaces");
            Run.vedette(scratch, "cli", "-p", server.port(), "--user", "ann", "--password-file", file, "PING")
                    .expect(0, "PONG");
        }
    }
}
