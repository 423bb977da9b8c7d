package dev.vedette.training.jit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets background work wait while the server has clients to serve, or other processes keep the machine busy. Without
 * Linux's {@code /proc} it never waits.
 */
final class SpareCpu {
    /** The cause of the load in a sample. */
    enum Load {
        NONE,
        OTHER_PROCESSES,
        SERVER
    }

    /** The server is busy if its event loop used more than this share of one CPU. */
    private static final double MAX_LOOP = 0.4;

    /** The machine is busy if other processes used more than this share of all CPUs. */
    private static final double MAX_OTHERS = 0.4;

    /** A shorter sample, in clock ticks, is too coarse to judge. */
    private static final long MIN_TICKS = 20;

    private static final long POLL_MILLIS = 1000;

    private final Path proc;
    private final Path loop;
    private final BooleanSupplier hasClients;
    private long budgetMillis;
    private boolean shared;
    private long otherTicks;
    private long loopTicks;
    private long totalTicks;

    /**
     * @param loop the {@code /proc} directory of the server's event loop
     * @param budget the total time that calls of {@link #await} may wait for other processes
     * @param hasClients tests whether clients are using the server's data
     */
    SpareCpu(Path proc, Path loop, Duration budget, BooleanSupplier hasClients) {
        this.hasClients = hasClients;
        this.proc = proc;
        this.loop = loop;
        this.budgetMillis = budget.toMillis();
        sample();
    }

    /** Returns the calling thread's directory under a name that other threads can use. */
    static Path currentThread(Path proc) {
        Path link = proc.resolve("thread-self");
        try {
            return link.toRealPath();
        } catch (IOException notLinux) {
            return link;
        }
    }

    /** Returns when the server is not busy, and either the machine is not or the budget is spent. */
    void await() throws InterruptedException {
        for (Load load = sample(); load != Load.NONE; load = sample()) {
            if (load == Load.OTHER_PROCESSES) {
                shared = true;
                if (budgetMillis <= 0) {
                    return;
                }
                budgetMillis -= POLL_MILLIS;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Returns whether {@link #await} has ever found other processes busy. */
    boolean isShared() {
        return shared;
    }

    /** Returns when the server has no clients, or after the given time. */
    void yieldToClients(Duration longest) throws InterruptedException {
        for (long leftMillis = longest.toMillis();
                leftMillis > 0 && hasClients.getAsBoolean();
                leftMillis -= POLL_MILLIS) {
            TimeUnit.MILLISECONDS.sleep(Math.min(leftMillis, POLL_MILLIS));
        }
    }

    /** Returns the load since the previous sample. */
    Load sample() {
        long cpus;
        long server;
        long total;
        long others;
        try {
            // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
            String stat = stat(proc);
            String[] machine = fields(stat, "cpu ");
            cpus = stat.lines().filter(line -> line.startsWith("cpu")).count() - 1;
            server = usedTicks(loop);
            total = sum(machine, 0, 8);
            others = sum(machine, 0, 3) - usedTicks(proc.resolve("self"));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unknown) {
            return Load.NONE;
        }
        if (total - totalTicks < MIN_TICKS * cpus) {
            return Load.NONE;
        }
        boolean serving = (server - loopTicks) * cpus > MAX_LOOP * (total - totalTicks);
        boolean busy = others - otherTicks > MAX_OTHERS * (total - totalTicks);
        otherTicks = others;
        totalTicks = total;
        loopTicks = server;
        return serving ? Load.SERVER : busy ? Load.OTHER_PROCESSES : Load.NONE;
    }

    /** Returns the user and system time of a process or thread. */
    private static long usedTicks(Path task) throws IOException {
        return sum(fields(stat(task), ")"), 11, 13);
    }

    private static String stat(Path directory) throws IOException {
        return Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1);
    }

    private static String[] fields(String text, String after) {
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
