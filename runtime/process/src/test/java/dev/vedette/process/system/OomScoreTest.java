package dev.vedette.process.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OomScoreTest {

    private static final System.Logger LOG = System.getLogger(OomScoreTest.class.getName());

    @TempDir
    Path folder;

    private static String set(OomScore score, Path file, String mode, int value) throws IOException {
        // Unlike the file in /proc, this one is not truncated by a write, so only its first line counts.
        assertTrue(score.set(mode, value));
        return Files.readString(file).lines().findFirst().orElseThrow();
    }

    @Test
    void relativeToWhatTheProcessWasStartedWithAndBack() throws IOException {
        Path file = Files.writeString(folder.resolve("oom_score_adj"), "100\n");
        OomScore score = new OomScore(file, LOG);
        assertEquals("100", set(score, file, "no", 200));
        assertEquals("300", set(score, file, "yes", 200));
        assertEquals("200", set(score, file, "absolute", 200));
        assertEquals("1000", set(score, file, "yes", 2000));
        assertEquals("100", set(score, file, "no", 200));
    }

    @Test
    void whatTheKernelRefusesIsSaid() {
        assertFalse(new OomScore(folder.resolve("none"), LOG).set("yes", 200));
    }

    @Test
    void aProcessMayRaiseItsOwn() throws IOException {
        Path own = Path.of("/proc/self/oom_score_adj");
        String before = Files.readString(own);
        OomScore score = new OomScore(LOG);
        assertTrue(score.set("yes", 1));
        assertEquals(Math.min(1000, Integer.parseInt(before.strip()) + 1) + "\n", Files.readString(own));
        assertTrue(score.set("no", 1));
        assertEquals(before, Files.readString(own));
    }
}
