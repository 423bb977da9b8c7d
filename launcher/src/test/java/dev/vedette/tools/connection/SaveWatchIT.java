package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.socket.RawConnection;
import dev.vedette.testkit.Eventually;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.fixture.ScriptedServer;
import dev.vedette.tools.snapshot.SnapshotDownload;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A download from a server that sends only keepalives for longer than the timeout. */
class SaveWatchIT {

    private static final String FULLRESYNC = "+FULLRESYNC " + "a".repeat(40) + " 0\r\n";
    private static final String SNAPSHOT = "$23\r\nREDIS0009\0\1k\1v\377" + "\0".repeat(8);

    /** With a timeout of 1 s, these polls take at least 1.75 s. */
    private static final int POLLS = 7;

    private final StringWriter output = new StringWriter();

    @TempDir
    Path directory;

    @Test
    void aHungSaveFailsBeforeAndAfterTheReplyToPsync() {
        for (String reply : List.of("", FULLRESYNC)) {
            ToolException failure = assertThrows(ToolException.class, () -> download(reply, _ -> saving(1024)));
            assertTrue(String.valueOf(failure.getMessage()).contains("no progress"), failure::getMessage);
        }
    }

    @Test
    void aSaveThatProgressesMayOutlastTheTimeout() throws Exception {
        assertEquals(1, download(FULLRESYNC, SaveWatchIT::saving));
        assertTrue(output.toString().contains("(2 keys saved)"), output::toString);
    }

    @Test
    void withoutInfoTheWaitIsOnlyReported() throws Exception {
        assertEquals(1, download(FULLRESYNC, _ -> "-NOPERM\r\n"));
        assertTrue(output.toString().contains("is preparing a snapshot"), output::toString);
    }

    private static String saving(int keys) {
        return ScriptedServer.bulk(
                "# Persistence\r\nrdb_bgsave_in_progress:1\r\ncurrent_save_keys_processed:" + keys + "\r\n");
    }

    /** Returns the number of keys. {@code info} returns the reply to each poll, by its number. */
    private long download(String psyncReply, IntFunction<String> info) throws IOException, ToolException {
        AtomicInteger polls = new AtomicInteger();
        Function<List<String>, String> replies = command -> switch (command.getFirst()) {
            case "PSYNC" -> psyncReply;
            case "INFO" -> info.apply(polls.incrementAndGet());
            default -> "+OK\r\n";
        };
        try (ScriptedServer server = new ScriptedServer(replies, () -> polls.get() < POLLS ? "\n" : SNAPSHOT);
                RawConnection connection = connect(server)) {
            SaveWatch watch = new SaveWatch(() -> connect(server), 1, new PrintWriter(output));
            return SnapshotDownload.to(directory.resolve(psyncReply.length() + ".rdb"), connection, watch)
                    .verified()
                    .keys();
        }
    }

    private static RawConnection connect(ScriptedServer server) throws IOException {
        return RawConnection.loopback(server.port(), Eventually.LIMIT);
    }
}
