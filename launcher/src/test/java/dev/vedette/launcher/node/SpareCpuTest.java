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

    private Path ticks(long user, long idle, long own) throws IOException {
        Files.writeString(directory.resolve("stat"), "cpu  " + user + " 0 0 " + idle + " 0 0 0 0 0 0\ncpu0 1\n");
        Files.writeString(
                Files.createDirectories(directory.resolve("self")).resolve("stat"),
                "7 (a) b) S 1 7 7 0 -1 0 0 0 0 0 " + own + " 0 0 0\n");
        return directory;
    }

    @Test
    void judgesOnlyTheTimeSinceThePreviousSample() throws IOException {
        SpareCpu cpu = new SpareCpu(ticks(0, 1_000_000, 0), Duration.ZERO);
        ticks(50, 1_000_050, 0);
        assertTrue(cpu.wasBusy());
        ticks(80, 1_000_120, 0);
        assertFalse(cpu.wasBusy());
        ticks(110, 1_000_120, 0);
        assertFalse(cpu.wasBusy(), "the sample is too short");
        ticks(130, 1_000_120, 0);
        assertTrue(cpu.wasBusy());
    }

    @Test
    void ignoresItsOwnProcess() throws IOException {
        SpareCpu cpu = new SpareCpu(ticks(0, 100, 0), Duration.ZERO);
        ticks(100, 100, 90);
        assertFalse(cpu.wasBusy());
    }

    @Test
    void anUnknownMachineIsNeverBusy() throws IOException {
        assertFalse(new SpareCpu(directory.resolve("missing"), Duration.ZERO).wasBusy());
        Files.writeString(ticks(100, 0, 0).resolve("stat"), "");
        assertFalse(new SpareCpu(directory, Duration.ZERO).wasBusy());
    }
}
