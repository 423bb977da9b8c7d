package dev.vedette.process.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.process.system.DatagramReceiver;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyslogTest {

    /** The priority, the local time without a year, and the identifier with the PID. */
    private static final String HEAD = "<%d>[A-Z][a-z]{2} [ 123]\\d \\d\\d:\\d\\d:\\d\\d %s\\[\\d+]: ";

    @TempDir
    Path folder;

    private ServerLog log(String ident, String facility) {
        ServerLog log = new ServerLog("test");
        log.writeTo(folder.resolve("file"));
        log.setLevel("debug");
        byte[] socket = folder.resolve("log").toString().getBytes(StandardCharsets.UTF_8);
        log.sendTo(new Syslog(socket, ident, facility));
        return log;
    }

    private static void assertLine(String head, String message, DatagramReceiver from) throws InterruptedException {
        String line = String.valueOf(from.next());
        assertTrue(line.matches(head + message), line);
    }

    @Test
    void linesHaveTheirFacilityAndLevel() throws Exception {
        try (DatagramReceiver syslogd = new DatagramReceiver(folder.resolve("log"))) {
            ServerLog log = log("redis", "local0");
            log.log(Level.TRACE, "one");
            log.log(Level.DEBUG, "two");
            log.log(Level.INFO, "three");
            log.log(Level.WARNING, "B\u00c3\u00bcro");
            assertLine(HEAD.formatted(16 * 8 + 7, "redis"), "one", syslogd);
            assertLine(HEAD.formatted(16 * 8 + 6, "redis"), "two", syslogd);
            assertLine(HEAD.formatted(16 * 8 + 5, "redis"), "three", syslogd);
            assertLine(HEAD.formatted(16 * 8 + 4, "redis"), "B\u00fcro", syslogd);
            log("seven", "user").log(Level.INFO, "x");
            assertLine(HEAD.formatted(8 + 5, "seven"), "x", syslogd);
        }
    }

    @Test
    void aDaemonThatIsRestartedIsFoundAgainAndTheFileSaysOnceThatNobodyListened() throws Exception {
        ServerLog log = log("redis", "local7");
        log.log(Level.INFO, "before");
        try (DatagramReceiver syslogd = new DatagramReceiver(folder.resolve("log"))) {
            log.log(Level.INFO, "first");
            assertLine(HEAD.formatted(23 * 8 + 5, "redis"), "first", syslogd);
        }
        log.log(Level.INFO, "between");
        try (DatagramReceiver syslogd = new DatagramReceiver(folder.resolve("log"))) {
            log.log(Level.INFO, "second");
            assertLine(HEAD.formatted(23 * 8 + 5, "redis"), "second", syslogd);
        }
        assertEquals(List.of("before", "nobody", "first", "between", "second"), lastWords());
    }

    private List<String> lastWords() throws IOException {
        return Files.readAllLines(folder.resolve("file")).stream()
                .map(line -> line.contains("no syslog daemon") ? "nobody" : line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }
}
