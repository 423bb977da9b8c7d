package dev.vedette.launcher.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void judgesOnlyTheTimeSinceThePreviousCall() throws IOException {
        SpareCpu cpu = new SpareCpu(stat(0, 1_000_000, 0));
        stat(80, 1_000_020, 0);
        assertTrue(cpu.wasBusy());
        stat(150, 1_000_050, 0);
        assertFalse(cpu.wasBusy());
        assertFalse(cpu.wasBusy(), "no time has passed");
    }

    @Test
    void waitingForTheDiskIsIdleTime() throws IOException {
        SpareCpu cpu = new SpareCpu(stat(0, 0, 0));
        stat(10, 0, 90);
        assertFalse(cpu.wasBusy());
    }

    @Test
    void anUnknownMachineIsNeverBusy() throws IOException {
        assertFalse(new SpareCpu(directory.resolve("missing")).wasBusy());
        assertFalse(new SpareCpu(Files.writeString(directory.resolve("empty"), "")).wasBusy());
    }
}
