package dev.vedette.controller;

import dev.vedette.file.Disk;
import java.lang.System.Logger.Level;
import java.util.HexFormat;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** The clock, disk, random source and log output of one process. */
public record Platform(Clock clock, Disk disk, RandomGenerator random, BiConsumer<Level, String> logger) {
    public long nowMs() {
        return clock.nowMs();
    }

    public void after(long delayMs, Runnable task) {
        var _ = clock.after(delayMs, task);
    }

    /** Returns 40 random hexadecimal digits. */
    public String newId() {
        byte[] id = new byte[20];
        random.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    public void info(String line) {
        logger.accept(Level.INFO, line);
    }

    public void warn(String line) {
        logger.accept(Level.WARNING, line);
    }

    /**
     * Returns a platform whose time starts at 0, never goes back, and advances by at most this much between two readings. A pause of
     * this process then does not count against its peers.
     */
    public Platform withoutPauses(long maxStepMs) {
        Clock steady = new Clock() {
            private long lastMs = clock.nowMs();
            private long elapsedMs;

            @Override
            public long nowMs() {
                long readMs = clock.nowMs();
                elapsedMs += Math.clamp(readMs - lastMs, 0, maxStepMs);
                lastMs = readMs;
                return elapsedMs;
            }

            @Override
            public Runnable after(long delayMs, Runnable task) {
                return clock.after(delayMs, task);
            }
        };
        return new Platform(steady, disk, random, logger);
    }
}
