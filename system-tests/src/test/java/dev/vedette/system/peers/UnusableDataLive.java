package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.command.Tool;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** An import from Redis 8 translates indexes, and names unusable data before the fence. DEBUG REPLICATE and a Vedette stand in for modules. */
class UnusableDataLive {

    @TempDir
    Path directory;

    private Servers servers;
    private Node source;
    private Node target;

    @BeforeEach
    void startServers() throws IOException {
        servers = InProcess.servers(directory);
        source = servers.start(Peer.REDIS8);
        send(source, "CONFIG SET repl-diskless-sync-delay 0");
        target = servers.start(Maker.VEDETTE, "cluster-enabled yes", "cluster-port " + Ports.reserve());
        Eventually.equal("the slots", "OK", () -> send(target, "CLUSTER ADDSLOTSRANGE 0 16383"));
        Eventually.equal("a write", "0", () -> send(target, "DEL k"));
    }

    @AfterEach
    void stopServers() throws IOException {
        servers.close();
    }

    @Test
    void existingKeysPreventTheImportUnlessTheyAreAllowed() throws IOException {
        source = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
        send(source, "RESTORE seats 0 " + foreignValue("graphdata", 1));
        send(source, "RESTORE points 0 " + foreignValue("bloomfltr", 1));
        String[] named = {"type graphdata, such as \"seats\"", "type bloomfltr, such as \"points\""};
        new Import("--fence", "--dry-run").assertEnds(false, named);
        new Import("--fence").assertEnds(false, named);
        new Import().assertEnds(false, named);
        assertEquals("0", send(target, "DBSIZE"));
        assertNeverFenced();

        new Import("--allow-unusable").assertEnds(true, named);
        new Import("--fence", "--replace", "--allow-unusable").assertEnds(true, named);
        assertEquals("graphdata", send(target, "TYPE seats"));
    }

    @Test
    void aScanNamesALargeValue() throws IOException {
        source = servers.start(Maker.VEDETTE, "rdbcompression no");
        send(source, "RESTORE seats 0 " + foreignValue("graphdata", 600_000));
        send(source, "ACL SETUSER default -psync -sync -config");
        new Import("--allow-unusable", "--allow-memory-only")
                .assertEnds(true, "SCAN", "type graphdata, such as \"seats\"");
    }

    @ParameterizedTest
    @CsvSource({
        "DEBUG REPLICATE GRAPH.DELETE points, GRAPH.DELETE \"points\"",
        "DEBUG REPLICATE RESTORE seats 0 PAYLOAD, type graphdata",
        "DEBUG REPLICATE _FT._CREATEIFNX areas SCHEMA f GEOSHAPE, index \"areas\""
    })
    void dataThatAppearsInTheStreamEndsTheImport(String command, String named) throws IOException {
        Import running = new Import("--fence", "--follow");
        running.awaitSync();
        send(source, command.replace("PAYLOAD", foreignValue("graphdata", 1)));
        running.assertEnds(false, named);
        assertNeverFenced();
    }

    @Test
    void arraysAndVectorSetsAreUsable() throws IOException {
        send(source, "ARINSERT seats a b");
        send(source, "VADD points VALUES 2 1 2 a");
        Import running = new Import("--fence", "--follow");
        running.awaitSync();
        send(source, "ARRING seats 2 c");
        send(source, "VADD points VALUES 2 2 1 b CAS");
        // Redis does not replicate this one, so the comparison must find it.
        send(source, "VADD points VALUES 2 0 3 a");
        running.signals.join().accept("INT");
        running.assertEnds(true);
        assertEquals(List.of("b", "c"), TestClient.list(target.port(), "ARLASTITEMS", "seats", "2"));
        assertEquals(List.of("0", "3"), TestClient.list(target.port(), "VEMB", "points", "a"));
        assertEquals("2", send(target, "VCARD points"));
    }

    @Test
    void replicatedDefinitionsAreCopiedWithTheirAliases() throws IOException {
        send(source, "HSET parcel name box weight 3");
        Import running = new Import("--fence", "--follow");
        running.awaitSync();
        for (String change : List.of(
                "_FT._CREATEIFNX parcels SKIPINITIALSCAN SCHEMA name TEXT",
                "_FT._CREATEIFNX dropped SCHEMA name TEXT",
                "_FT._ALIASADDIFNX current dropped",
                "_FT.ALIASUPDATE current parcels",
                "_FT._ALTERIFNX current SCHEMA ADD weight NUMERIC",
                "_FT._DROPINDEXIFX dropped _FORCEKEEPDOCS")) {
            send(source, "DEBUG REPLICATE " + change);
        }
        running.signals.join().accept("INT");
        running.assertEnds(true);
        assertEquals(List.of("parcels"), TestClient.list(target.port(), "FT._LIST"));
        Eventually.equal(
                "the search",
                List.of("1", "parcel"),
                () -> TestClient.list(target.port(), "FT.SEARCH", "current", "box @weight:[3 3]", "NOCONTENT"));
    }

    /** Returns the payload of a module's value. It contains no space, because its checksum is 0. */
    private static String foreignValue(String type, int length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, false, false);
        ModuleWriter fields = new ModuleWriter(out, type, 0);
        fields.string(new byte[length]);
        fields.end();
        out.flush();
        return ByteText.of(bytes.toByteArray()) + "\11" + "\0".repeat(9);
    }

    /** Lifting a fence would leave the same settings, but CONFIG REWRITE is logged. */
    private void assertNeverFenced() throws IOException {
        assertEquals("0", send(source, "DEL absent"));
        assertFalse(source.log().contains("CONFIG REWRITE"), source.log());
    }

    private static String send(Node node, String command) throws IOException {
        try (TestClient client = node.connect()) {
            return String.valueOf(
                    client.call(ByteText.bytes(List.of(command.split(" ", -1)))).text());
        }
    }

    private final class Import {
        final StringWriter output = new StringWriter();
        final CompletableFuture<Consumer<String>> signals = new CompletableFuture<>();
        final CompletableFuture<Integer> status;

        Import(String... options) {
            List<String> arguments = new ArrayList<>(List.of("import", "127.0.0.1:" + target.port(), "--no-backup"));
            arguments.addAll(List.of("--from", "127.0.0.1:" + source.port(), "--spool-dir", directory.toString()));
            arguments.addAll(List.of(options));
            PrintWriter writer = new PrintWriter(output, true);
            CommandLine tool =
                    new CommandLine(new ClusterCommand()).setOut(writer).setErr(writer);
            Objects.requireNonNull(tool.getSubcommands().get("import"))
                    .<Tool>getCommand()
                    .useSignals(signals::complete);
            status = CompletableFuture.supplyAsync(
                    () -> tool.execute(arguments.toArray(String[]::new)),
                    Thread.ofPlatform().daemon()::start);
        }

        void awaitSync() {
            Eventually.match("the import", output::toString, text -> text.contains("In sync"));
        }

        void assertEnds(boolean succeeds, String... texts) {
            Eventually.match("the import's end", output::toString, _ -> status.isDone());
            assertEquals(succeeds, status.join() == 0, output::toString);
            for (String text : texts) {
                assertTrue(output.toString().contains(text), output::toString);
            }
        }
    }
}
