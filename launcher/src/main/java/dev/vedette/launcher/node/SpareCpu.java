package dev.vedette.launcher.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Lets background work wait while other processes keep the machine busy. Without Linux's {@code /proc} it never waits. */
final class SpareCpu {

    /** The machine is busy if other processes used more than this share of all CPUs. */
    private static final double MAX_OTHERS = 0.4;

    /** A shorter sample, in clock ticks summed over all CPUs, is too coarse to judge. */
    private static final long MIN_TICKS = 40;

    private static final long POLL_MILLIS = 1000;

    private final Path proc;
    private long budgetMillis;
    private long otherTicks;
    private long totalTicks;

    /** @param budget the total time that calls of {@link #await} may wait */
    SpareCpu(Path proc, Duration budget) {
        this.proc = proc;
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
        long total;
        long others;
        try {
            // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
            String[] machine = fields(proc.resolve("stat"), "cpu ");
            String[] own = fields(proc.resolve("self/stat"), ")");
            total = sum(machine, 0, 8);
            others = sum(machine, 0, 3) - sum(own, 11, 13);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unknown) {
            return false;
        }
        if (total - totalTicks < MIN_TICKS) {
            return false;
        }
        boolean busy = others - otherTicks > MAX_OTHERS * (total - totalTicks);
        otherTicks = others;
        totalTicks = total;
        return busy;
    }

    private static String[] fields(Path file, String after) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.substring(text.lastIndexOf(after) + after.length()).strip().split("\\s+", 15);
    }

    private static long sum(String[] fields, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += Long.parseLong(fields[i]);
        }
        return sum;
    }
}
