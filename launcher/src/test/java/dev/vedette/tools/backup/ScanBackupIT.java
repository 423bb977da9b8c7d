package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.fixture.ScriptedServer;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.wire.rdb.DumpPayload;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ScanBackupIT {

    @Test
    void aRepeatedKeyIsWrittenOnceInTheVersionOfItsValue(@TempDir Path directory) throws Exception {
        Function<List<String>, String> replies = command -> switch (command.getFirst()) {
            case "INFO" -> bulk("role:master\r\nnumber_of_libraries:1\r\n# Keyspace\r\ndb0:keys=2\r\n");
            // The two names have the same String.hashCode.
            case "SCAN" -> "*2\r\n" + bulk(command.get(1).equals("0") ? "7" : "0") + "*2\r\n" + bulk("Aa") + bulk("BB");
            case "PEXPIRETIME" -> ":-1\r\n";
            case "DUMP" -> bulk(ByteText.of(DumpPayload.wrap(new byte[] {0, 1, 'v'}, 12)));
            default -> "-ERR unknown command\r\n";
        };
        try (ScriptedServer server = new ScriptedServer(replies, () -> "");
                Connector connector = new Connector(new CredentialOptions())) {
            StringWriter output = new StringWriter();
            Endpoint source = Endpoint.of("127.0.0.1", server.port());
            ScanBackup strict = new ScanBackup(connector, connector.open(source), directory.resolve("refused.rdb"));
            ToolException refusal = assertThrows(
                    ToolException.class, () -> strict.writeVerified(new Completeness(), new PrintWriter(output)));
            assertEquals(ToolException.REFUSED, refusal.status());
            assertTrue(String.valueOf(refusal.getMessage()).contains("function libraries are omitted"));

            VerifiedRdb file = new ScanBackup(connector, connector.open(source), directory.resolve("scan.rdb"))
                    .writeVerified(
                            CommandLine.populateCommand(new Completeness(), Completeness.OPTION),
                            new PrintWriter(output));
            assertEquals(2, file.keys());
            assertEquals(12, file.version());
            assertTrue(output.toString().contains("function libraries are omitted"), output::toString);
        }
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }
}
