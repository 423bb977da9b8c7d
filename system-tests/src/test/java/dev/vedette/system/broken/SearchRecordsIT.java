package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.convert.ConvertCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server and the tools skip the search module's empty records, and name an index that they cannot keep. */
class SearchRecordsIT {

    // The opcode, the type ID and the position of a record, one byte per char.
    private static final String INDEXES = "\367\201\176\337\342\235\327\261\320\27\2\1";
    private static final String DICTIONARIES = "\367\201\261\307\155\312\227\264\320\1\2\2";

    private static final String UNUSED = dump(INDEXES + "\2\0\0", DICTIONARIES + "\2\0\0");
    private static final String INDEXED = dump(INDEXES + "\2\2\5\6users\0\2\7\5\7orders\0\2\7\0", "");
    private static final String INDEX = "the search index \"users\" and 1 more";

    @TempDir
    Path directory;

    private static String dump(String beforeKeys, String afterKeys) {
        return "REDIS0009" + beforeKeys + "\0\1k\1v" + afterKeys + "\377" + "\0".repeat(8);
    }

    private static FalseMaster master(String dump, String stream) throws IOException {
        return new FalseMaster(
                "PSYNC", "+FULLRESYNC " + "a".repeat(40) + " 0\r\n$" + dump.length() + "\r\n" + dump + stream, false);
    }

    private void assertRestoresAndLoads(Path dump) throws IOException {
        Path data = directory.resolve("data");
        Tools.expect(0, "1 key", new CheckCommand(), dump);
        Tools.expect(0, "", new RestoreCommand(), dump, "--dir", data);
        try (Node server = InProcess.server(Maker.VEDETTE, directory.resolve("server"), "dir " + data)) {
            assertEquals("v", TestClient.text(server.port(), "GET", "k"));
        }
    }

    @Test
    void emptyRecordsAreSkipped() throws IOException {
        Path dump = Files.write(directory.resolve("in.rdb"), ByteText.bytes(UNUSED));
        assertRestoresAndLoads(dump);
        Tools.expect(
                0,
                "empty record ft_index0",
                new ConvertCommand(),
                "--to",
                "vedette",
                dump,
                directory.resolve("out.rdb"));
    }

    @Test
    void anIndexIsNamedAndTheAdviceWorks() throws IOException {
        Path dump = Files.write(directory.resolve("in.rdb"), ByteText.bytes(INDEXED));
        Path converted = directory.resolve("out.rdb");
        assertFalse(Tools.expect(1, INDEX, new CheckCommand(), dump).contains("damaged"));
        Tools.expect(
                1,
                "convert --to vedette --skip-unsupported",
                new RestoreCommand(),
                dump,
                "--dir",
                directory.resolve("data"));
        Tools.expect(4, INDEX, new ConvertCommand(), "--to", "vedette", dump, converted);
        Tools.expect(
                0,
                "SKIPPED: the unknown encoding of " + INDEX,
                new ConvertCommand(),
                "--to",
                "vedette",
                "--skip-unsupported",
                dump,
                converted);
        assertRestoresAndLoads(converted);
    }

    @Test
    void aReplicaSkipsEmptyRecordsAndNamesAnIndexInTheSnapshotOrTheStream() throws Exception {
        try (Node replica = InProcess.server(Maker.VEDETTE, directory, "save \"\"");
                FalseMaster indexed = master(INDEXED, "");
                FalseMaster unused = master(UNUSED, "*2\r\n$9\r\nFT.CREATE\r\n$5\r\nlater\r\n")) {
            TestClient.text(replica.port(), "REPLICAOF", "127.0.0.1", Integer.toString(indexed.port()));
            replica.awaitLog(INDEX + ". To continue without it, run FT.DROPINDEX");
            // The replica logs the reason while it still replies LOADING.
            Eventually.equal("the number of keys", "0", () -> TestClient.text(replica.port(), "DBSIZE"));

            TestClient.text(replica.port(), "REPLICAOF", "127.0.0.1", Integer.toString(unused.port()));
            replica.awaitLog("Skipping the search module's empty record scdtype00");
            replica.awaitLog("FT.CREATE changes 'later' in the search module");
            Eventually.equal("the key", "v", () -> TestClient.text(replica.port(), "GET", "k"));
        }
    }
}
