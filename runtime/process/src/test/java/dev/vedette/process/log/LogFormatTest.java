package dev.vedette.process.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFormatTest {

    private static final ZonedDateTime TIME = ZonedDateTime.parse("2026-03-04T05:06:07.089+01:00");

    @TempDir
    Path directory;

    private static String line(String style, String timestamps) {
        return new LogFormat(style, timestamps).line(7, 'S', TIME, Level.INFO, "a \"b\"");
    }

    @Test
    void formatsLikeValkey() {
        assertEquals("7:S 04 Mar 2026 05:06:07.089 * a \"b\"\n", line("legacy", "legacy"));
        assertEquals("7:S 1772597167089 * a \"b\"\n", line("legacy", "milliseconds"));
        assertEquals(
                "pid=7 role=replica timestamp=\"2026-03-04T05:06:07.089+01:00\" level=notice message=\"a \\\"b\\\"\"\n",
                line("logfmt", "iso8601"));
    }

    @Test
    void aJsonLogHoldsOnlyRecordsAndNothingSilencesIt() throws IOException {
        ServerLog log = new ServerLog("test");
        log.writeTo(directory.resolve("log"));
        log.configure(name -> name.equals("log-format") ? "json" : name.equals("loglevel") ? "notice" : "legacy");
        String message = "two\nlines \\ \" \u0001";
        log.raw("logo\n");
        log.log(Level.WARNING, message);
        log.setLevel("nothing");
        log.log(Level.ERROR, "hidden");
        LogWriter.flush();
        List<String> lines = Files.readAllLines(directory.resolve("log"));
        assertEquals(1, lines.size(), lines::toString);
        assertEquals(message, new JsonObject(lines.getFirst()).getString("message"));
        assertEquals("warning", new JsonObject(lines.getFirst()).getString("level"));
    }
}
