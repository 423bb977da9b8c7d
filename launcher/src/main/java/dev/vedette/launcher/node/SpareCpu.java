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

    /** A shorter sample, in clock ticks summed over all CPUs, is too coarse to judge. */
    private static final long MIN_TICKS = 40;

    private static final long POLL_MILLIS = 1000;

    private final Path stat;
    private long budgetMillis;
    private long idleTicks;
    private long totalTicks;

    /**
     * @param stat a file in the format of {@code /proc/stat}
     * @param budget the total time that calls of {@link #await} may wait
     */
    SpareCpu(Path stat, Duration budget) {
        this.stat = stat;
        this.budgetMillis = budget.toMillis();
        wasBusy();
    }

    /** Returns when the machine is not busy, or the budget is spent. */
    void await() throws InterruptedException {
        for (; budgetMillis > 0 && wasBusy(); budgetMillis -= POLL_MILLIS) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Returns whether the machine was busy since the previous sample. */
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
        if (total - totalTicks < MIN_TICKS) {
            return false;
        }
        boolean busy = idle - idleTicks < MIN_IDLE * (total - totalTicks);
        idleTicks = idle;
        totalTicks = total;
        return busy;
    }
}
