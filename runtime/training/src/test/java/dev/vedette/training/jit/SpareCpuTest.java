package dev.vedette.training.jit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareCpuTest {

    @TempDir
    Path directory;

    private Path ticks(long user, long idle, long own) throws IOException {
        Files.writeString(
                directory.resolve("stat"), "cpu  " + user + " 0 0 " + idle + " 0 0 0 0 0 0\ncpu0 1\ncpu1 1\n");
        Files.writeString(
                Files.createDirectories(directory.resolve("self")).resolve("stat"),
                "7 (a) b) S 1 7 7 0 -1 0 0 0 0 0 " + own + " 0 0 0\n");
        return directory;
    }

    @Test
    void judgesOnlyTheTimeSinceThePreviousSample() throws IOException {
        SpareCpu cpu = new SpareCpu(ticks(0, 1_000_000, 0), loop(0), Duration.ZERO, () -> false);
        ticks(50, 1_000_050, 0);
        assertEquals(SpareCpu.Load.OTHER_PROCESSES, cpu.sample());
        ticks(80, 1_000_120, 0);
        assertEquals(SpareCpu.Load.NONE, cpu.sample());
        ticks(110, 1_000_120, 0);
        assertEquals(SpareCpu.Load.NONE, cpu.sample(), "the sample is too short");
        ticks(130, 1_000_120, 0);
        assertEquals(SpareCpu.Load.OTHER_PROCESSES, cpu.sample());
    }

    @Test
    void aMachineStaysSharedOnceOtherProcessesWereBusy() throws IOException, InterruptedException {
        SpareCpu cpu = new SpareCpu(ticks(0, 100, 0), loop(0), Duration.ZERO, () -> false);
        ticks(100, 100, 100);
        cpu.await();
        assertFalse(cpu.isShared());
        ticks(200, 100, 100);
        cpu.await();
        ticks(200, 200, 100);
        cpu.await();
        assertTrue(cpu.isShared());
    }

    @Test
    void ignoresItsOwnProcess() throws IOException {
        SpareCpu cpu = new SpareCpu(ticks(0, 100, 0), loop(0), Duration.ZERO, () -> false);
        ticks(100, 100, 90);
        assertEquals(SpareCpu.Load.NONE, cpu.sample());
    }

    @Test
    void anUnknownMachineIsNeverBusy() throws IOException {
        assertEquals(
                SpareCpu.Load.NONE,
                new SpareCpu(directory.resolve("missing"), loop(0), Duration.ZERO, () -> false).sample());
        Files.writeString(ticks(100, 0, 0).resolve("stat"), "");
        assertEquals(SpareCpu.Load.NONE, new SpareCpu(directory, loop(0), Duration.ZERO, () -> false).sample());
    }

    @Test
    void waitsForABusyServerWithoutABudget() throws IOException {
        SpareCpu cpu = new SpareCpu(ticks(0, 100, 0), loop(0), Duration.ZERO, () -> false);
        ticks(30, 270, 30);
        loop(30);
        assertEquals(SpareCpu.Load.NONE, cpu.sample());
        ticks(80, 420, 80);
        loop(80);
        assertEquals(SpareCpu.Load.SERVER, cpu.sample(), "half of one of the two CPUs");
        ticks(130, 570, 130);
        loop(130);
        Thread.currentThread().interrupt();
        try {
            assertThrows(InterruptedException.class, cpu::await);
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void yieldsOnlyWhileTheServerHasClients() throws IOException, InterruptedException {
        AtomicBoolean hasClients = new AtomicBoolean();
        SpareCpu cpu = new SpareCpu(ticks(0, 100, 0), loop(0), Duration.ZERO, hasClients::get);
        Thread.currentThread().interrupt(); // any wait now throws
        try {
            cpu.yieldToClients(Duration.ofHours(1));
            hasClients.set(true);
            assertThrows(InterruptedException.class, () -> cpu.yieldToClients(Duration.ofHours(1)));
        } finally {
            Thread.interrupted();
        }
    }

    private Path loop(long ticks) throws IOException {
        Path loop = Files.createDirectories(directory.resolve("loop"));
        Files.writeString(loop.resolve("stat"), "8 (loop) S 1 7 7 0 -1 0 0 0 0 0 " + ticks + " 0 0 0\n");
        return loop;
    }
}
