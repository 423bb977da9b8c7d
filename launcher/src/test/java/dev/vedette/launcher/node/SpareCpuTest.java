package dev.vedette.launcher.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareCpuTest {

    @TempDir
    Path directory;

    private Path stat(long user, long idle, long iowait) throws IOException {
        return Files.writeString(
                directory.resolve("stat"), "cpu  " + user + " 0 0 " + idle + " " + iowait + " 0 0 0 0 0\ncpu0 1\n");
    }

    @Test
    void judgesOnlyTheTimeSinceThePreviousSample() throws IOException {
        SpareCpu cpu = new SpareCpu(stat(0, 1_000_000, 0), Duration.ZERO);
        stat(80, 1_000_020, 0);
        assertTrue(cpu.wasBusy());
        stat(150, 1_000_050, 0);
        assertFalse(cpu.wasBusy());
        stat(180, 1_000_050, 0);
        assertFalse(cpu.wasBusy(), "the sample is too short");
        stat(200, 1_000_050, 0);
        assertTrue(cpu.wasBusy());
    }

    @Test
    void waitingForTheDiskIsIdleTime() throws IOException {
        SpareCpu cpu = new SpareCpu(stat(0, 0, 0), Duration.ZERO);
        stat(10, 0, 90);
        assertFalse(cpu.wasBusy());
    }

    @Test
    void anUnknownMachineIsNeverBusy() throws IOException {
        assertFalse(new SpareCpu(directory.resolve("missing"), Duration.ZERO).wasBusy());
        assertFalse(new SpareCpu(Files.writeString(directory.resolve("empty"), ""), Duration.ZERO).wasBusy());
    }
}
