package dev.vedette.launcher.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Lets background work wait while the machine's CPUs are busy. Without Linux's {@code /proc/stat} it never waits. */
final class SpareCpu {

    /** The machine is busy if it was idle for less than this share of the time. */
    private static final double MIN_IDLE = 0.25;

    private static final long POLL_MILLIS = 500;

    private final Path stat;
    private long idleTicks;
    private long totalTicks;

    /** @param stat a file in the format of {@code /proc/stat} */
    SpareCpu(Path stat) {
        this.stat = stat;
        wasBusy();
    }

    /** Returns when the machine is not busy, or after {@code limit}. */
    void await(Duration limit) throws InterruptedException {
        for (long waited = 0; wasBusy() && waited < limit.toMillis(); waited += POLL_MILLIS) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Returns whether the machine was busy since the previous call. */
    boolean wasBusy() {
        long idle;
        long total = 0;
        try (BufferedReader lines = Files.newBufferedReader(stat)) {
            // cpu user nice system idle iowait irq softirq steal
            String[] ticks = String.valueOf(lines.readLine()).split(" +", -1);
            for (int i = 1; i <= 8; i++) {
                total += Long.parseLong(ticks[i]);
            }
            idle = Long.parseLong(ticks[4]) + Long.parseLong(ticks[5]);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unknown) {
            return false;
        }
        boolean busy = idle - idleTicks < MIN_IDLE * (total - totalTicks);
        idleTicks = idle;
        totalTicks = total;
        return busy;
    }
}
