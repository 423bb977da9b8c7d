package dev.vedette.system.broken;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Masters that violate the replication protocol. */
@Execution(ExecutionMode.CONCURRENT)
class HostileMasterIT {

    private static final String FULL = "+FULLRESYNC " + "a".repeat(40) + " 5\r\n";

    @TempDir
    Path folder;

    /**
     * A protocol violation.
     *
     * @param word the command that gets the invalid reply
     * @param answer the reply, one byte per char
     * @param said the text that the replica must log
     */
    private record Misdeed(String word, String answer, boolean hangsUp, String said) {
        static Misdeed of(String word, String answer, String said) {
            return new Misdeed(word, answer, false, said);
        }
    }

    private byte[] dump() throws IOException {
        Path home = folder.resolve("sound");
        try (Node node = Node.server(Maker.REDIS, home);
                TestClient client = node.connect()) {
            client.text("SET", "key", "value");
            client.text("SAVE");
        }
        return Files.readAllBytes(home.resolve("dump.rdb"));
    }

    private static String transfer(String head, byte[] dump, String end) {
        return FULL + head + "\r\n" + new String(dump, StandardCharsets.ISO_8859_1) + end;
    }

    private static Node replica(Maker maker, Path home) throws IOException {
        Node replica = InProcess.server(maker, home, "save \"\"");
        try (TestClient client = replica.connect()) {
            client.text("SET", "own", "1");
        }
        return replica;
    }

    /** Sends a command, and retries while the replica replies with LOADING. */
    private static String text(TestClient client, String... words) {
        return Eventually.match(
                "the answer to " + String.join(" ", words) + " is another one than LOADING",
                () -> String.valueOf(client.call(words).text()),
                answer -> !answer.startsWith("LOADING"));
    }

    /** Asserts that the replica keeps retrying, and keeps serving its data. */
    private static void suffer(Node replica, Misdeed misdeed) throws Exception {
        int logged = replica.log().length();
        try (FalseMaster master = new FalseMaster(misdeed.word, misdeed.answer, misdeed.hangsUp);
                TestClient client = replica.connect()) {
            text(client, "REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
            Eventually.match("it was sent that twice", master::served, times -> times >= 2);
            Eventually.match(
                    "it says '" + misdeed.said + "'",
                    () -> replica.log().substring(logged),
                    log -> log.contains(misdeed.said));
            assertEquals("PONG", text(client, "PING"), misdeed.said);
            assertEquals("1", text(client, "GET", "own"), misdeed.said);
            assertEquals("down", client.info("replication", "master_link_status"), misdeed.said);
            assertEquals("OK", text(client, "REPLICAOF", "NO", "ONE"));
            client.text("SET", "written", misdeed.said);
        }
    }

    private void followAGoodOne(Node replica) throws Exception {
        try (Node master = Node.server(
                        Maker.REDIS, folder.resolve("good" + replica.port()), "repl-diskless-sync-delay 0");
                TestClient client = master.connect()) {
            client.text("SET", "good", "1");
            replica.follow(master);
            replica.awaitSynced(master);
            assertEquals("1", replica.info("keyspace", "db0").substring(5, 6));
            assertEquals("", replica.standardError());
        }
    }

    @ParameterizedTest
    @EnumSource
    void nonsenseIsNamedAndTheDataStays(Maker maker) throws Exception {
        byte[] dump = dump();
        String cut = transfer("$" + dump.length, dump, "").substring(0, FULL.length() + dump.length - 10);
        List<Misdeed> misdeeds = List.of(
                Misdeed.of(
                        "PING",
                        "HTTP/1.1 400 Bad Request\r\n\r\n<html>",
                        "Error reply to PING from master: 'HTTP/1.1 400 Bad Request'"),
                Misdeed.of("PSYNC", "+FULLRESYNC\r\n", "Master replied with wrong +FULLRESYNC syntax."),
                Misdeed.of("PSYNC", "+FULLRESYNC short 1\r\n", "Master replied with wrong +FULLRESYNC syntax."),
                Misdeed.of("PSYNC", "+WEIRD\r\n", "Unexpected reply to PSYNC from master: +WEIRD"),
                Misdeed.of(
                        "PSYNC",
                        FULL + "xyz\r\n",
                        "Bad protocol from MASTER, the first byte is not '$' (we received 'xyz')"),
                Misdeed.of("PSYNC", FULL + "-ERR no room\r\n", "MASTER aborted replication with an error: ERR no room"),
                new Misdeed("PSYNC", cut, true, "I/O error trying to sync with MASTER: connection lost"));
        try (Node replica = replica(maker, folder.resolve("replica"))) {
            for (Misdeed misdeed : misdeeds) {
                suffer(replica, misdeed);
            }
            followAGoodOne(replica);
        }
    }

    /** Redis exits on most of these. Vedette continues with its old data. */
    @Test
    void brokenSnapshotsCostNothing() throws Exception {
        byte[] dump = dump();
        byte[] shorter = Arrays.copyOf(dump, dump.length - 20);
        byte[] changed = dump.clone();
        changed[new String(dump, StandardCharsets.ISO_8859_1).indexOf("value")] = 'V';
        // The dump's last bytes vary. With a mark that overlaps itself, they could pass for its beginning.
        String mark = "m".repeat(39) + "!";
        List<Misdeed> misdeeds = List.of(
                Misdeed.of("PING", "x".repeat(300_000), "The master's handshake reply is too long"),
                Misdeed.of(
                        "PSYNC", "+FULLRESYNC " + "a".repeat(40) + " many\r\n$5\r\nabcde", "wrong +FULLRESYNC syntax"),
                Misdeed.of("PSYNC", FULL + "$abc\r\n", "Bad protocol from MASTER, '$abc' is not a valid bulk length"),
                Misdeed.of("PSYNC", FULL + "$-5\r\n", "Bad protocol from MASTER, '$-5' is not a valid bulk length"),
                Misdeed.of("PSYNC", FULL + "$0\r\n", "Unexpected EOF reading RDB file"),
                Misdeed.of(
                        "PSYNC", FULL + "$20\r\nthis is not a dump!!", "Wrong signature trying to load DB from file"),
                new Misdeed(
                        "PSYNC", transfer("$" + shorter.length, shorter, ""), false, "Unexpected EOF reading RDB file"),
                new Misdeed("PSYNC", transfer("$" + changed.length, changed, ""), false, "RDB CRC error"),
                new Misdeed("PSYNC", transfer("$EOF:" + mark, changed, mark), false, "RDB CRC error"),
                new Misdeed(
                        "PSYNC", transfer("$EOF:" + mark, shorter, mark), false, "Unexpected EOF reading RDB file"));
        try (Node replica = replica(Maker.VEDETTE, folder.resolve("replica"))) {
            for (String way : List.of("disabled", "swapdb")) {
                try (TestClient client = replica.connect()) {
                    client.text("CONFIG", "SET", "repl-diskless-load", way);
                }
                for (Misdeed misdeed : misdeeds) {
                    suffer(replica, misdeed);
                }
            }
            followAGoodOne(replica);
            try (Stream<Path> files = Files.list(replica.file("."))) {
                assertTrue(files.noneMatch(file -> file.getFileName().toString().startsWith("temp-")));
            }
        }
    }

    /** After a valid snapshot, a protocol error ends the link. Redis skips an unknown command; Vedette stops at it. */
    @ParameterizedTest
    @EnumSource
    void nonsenseInTheStreamHarmsNobody(Maker maker) throws Exception {
        byte[] dump = dump();
        String known = "*3\r\n$3\r\nSET\r\n$5\r\nknown\r\n$1\r\n1\r\n";
        try (Node replica = replica(maker, folder.resolve("replica"));
                TestClient client = replica.connect();
                FalseMaster broken = new FalseMaster(
                        "PSYNC", transfer("$" + dump.length, dump, known + "*2\r\n$abc\r\n" + known), false);
                FalseMaster odd = new FalseMaster(
                        "PSYNC", transfer("$" + dump.length, dump, "*1\r\n$4\r\nNOPE\r\n" + known), false)) {
            text(client, "REPLICAOF", "127.0.0.1", Integer.toString(broken.port()));
            Eventually.match("it was sent that three times", broken::served, times -> times >= 3);
            replica.awaitLog("Connection with master lost.");
            Eventually.equal("the reply between two syncs", "PONG", () -> text(client, "PING"));
            assertEquals("OK", text(client, "REPLICAOF", "NO", "ONE"));
            assertEquals("1", client.text("DEL", "known"));
            text(client, "REPLICAOF", "127.0.0.1", Integer.toString(odd.port()));
            replica.awaitLog(
                    "== CRITICAL == This replica is sending an error to its master: 'unknown command 'NOPE', with args"
                            + " beginning with: ' after processing the command '<unknown>'");
            if (maker == Maker.REDIS) {
                Eventually.equal("known", "1", () -> client.text("GET", "known"));
            } else {
                Eventually.equal("the failure", "1", () -> replica.info("replication", "replica_apply_failed"));
                Eventually.equal("the key after the failure", "0", () -> client.text("EXISTS", "known"));
            }
            assertEquals("OK", text(client, "REPLICAOF", "NO", "ONE"));
            followAGoodOne(replica);
        }
    }
}
