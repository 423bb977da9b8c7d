package dev.vedette.tools.datafile;

import static dev.vedette.tools.fixture.Samples.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.fixture.Samples;
import dev.vedette.tools.host.ServerEngine;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where a point-in-time restore stops. The base file is from second 100. */
class TimelineTest {

    private static final String SET = command("SET", "k", "v");

    private Path directory;
    private boolean includeUndated;

    @BeforeEach
    void setUp(@TempDir Path temporary) {
        directory = temporary;
    }

    private static String at(int seconds) {
        return "#TS:" + seconds + "\r\n";
    }

    /** The incremental data that a restore to the target replays. */
    private String until(long target, String... increments) throws Exception {
        Samples.aof(directory, Samples.rdb(100), increments);
        Timeline timeline = new Timeline(target);
        List<FileReport> reports = Verification.of(
                DataFiles.of(directory.resolve(Samples.MANIFEST)),
                ServerEngine.get().defaults(directory),
                timeline);
        timeline.requireTargetReached(includeUndated);
        StringBuilder kept = new StringBuilder();
        for (FileReport report : reports.subList(1, reports.size())) {
            assertEquals(null, report.damage());
            kept.append(Samples.read(report.file()), 0, (int) report.usableBytes());
        }
        return kept.toString();
    }

    private void assertRefused(String reason, long target, String... increments) {
        ToolException refusal = assertThrows(ToolException.class, () -> until(target, increments));
        assertEquals(ToolException.REFUSED, refusal.status());
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    }

    @Test
    void theTargetSecondIsIncluded() throws Exception {
        String first = at(101) + SET;
        String second = at(105) + SET;
        assertEquals("", until(100, first, second));
        assertEquals(first, until(101, first, second));
        assertEquals(first, until(104, first + second, at(106) + SET));
        assertEquals(first + second, until(105, first, second));
    }

    @Test
    void aTransactionThatEndsAfterTheTargetIsLeftOut() throws Exception {
        String before = at(101) + SET;
        assertEquals(before, until(101, before + command("MULTI") + SET + at(102) + SET + command("EXEC")));
    }

    @Test
    void damageAfterTheTargetDoesNotMatter() throws Exception {
        assertEquals(at(101) + SET, until(101, at(101) + SET + at(102) + "garbage"));
    }

    @Test
    void commandsWithoutATimestampNeedALaterOneUpToTheTarget() throws Exception {
        assertEquals(SET + at(110) + SET, until(110, SET + at(110) + SET + at(120) + SET));
        assertRefused("have no timestamp", 105, SET + at(110) + SET);
        assertRefused("have no timestamp", 101, at(101) + SET, SET);
        includeUndated = true;
        assertEquals(SET, until(105, SET + at(110) + SET));
        assertRefused("aof-timestamp-enabled", 105, SET);
    }

    @Test
    void timesOutsideTheAofAreRefused() {
        assertRefused("earliest time that this data can be restored to is 1970-01-01T00:01:40Z", 99, at(101) + SET);
        assertRefused("last timestamp is 1970-01-01T00:01:41Z", 102, at(101) + SET);
        assertRefused("aof-timestamp-enabled", 102, SET);
    }

    @Test
    void aTimeNeedsAZoneAndIsNotInMilliseconds() throws Exception {
        assertEquals(1_700_000_000, Timeline.parse("1700000000"));
        assertEquals(1_700_000_000, Timeline.parse("2023-11-14T22:13:20Z"));
        assertEquals(1_700_000_000, Timeline.parse("2023-11-14 23:13:20.5+01:00"));
        for (String invalid : List.of("2023-11-14T22:13:20", "1700000000000", "-1", "", "yesterday")) {
            assertThrows(ToolException.class, () -> Timeline.parse(invalid), invalid);
        }
    }
}
