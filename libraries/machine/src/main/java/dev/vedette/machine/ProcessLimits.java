package dev.vedette.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Reads the process's resource limits ({@code ulimit}) from /proc. An absent or unknown limit is {@link
 * Long#MAX_VALUE}.
 */
public final class ProcessLimits {

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Path SIZES = Path.of("/proc/self/statm");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final long PAGE_BYTES = 4096;

    private ProcessLimits() {}

    /** Returns the limit on open file descriptors ({@code ulimit -n}). */
    public static long descriptors() {
        try {
            return soft(Files.readString(LIMITS), "Max open files");
        } catch (IOException notThisSystem) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns the number of open file descriptors, or 0 if it is unknown. */
    public static int openDescriptors() {
        try (Stream<Path> open = Files.list(DESCRIPTORS)) {
            return (int) open.count() - 1; // exclude the descriptor used for the listing
        } catch (IOException notThisSystem) {
            return 0;
        }
    }

    /** Returns the remaining virtual address space in bytes ({@code ulimit -v}). */
    public static long addressBytesLeft() {
        try {
            long limit = soft(Files.readString(LIMITS), "Max address space");
            if (limit == Long.MAX_VALUE) {
                return limit;
            }
            String sizes = Files.readString(SIZES);
            long taken = Long.parseLong(sizes.substring(0, sizes.indexOf(' '))) * PAGE_BYTES;
            return Math.max(0, limit - taken);
        } catch (IOException notThisSystem) {
            return Long.MAX_VALUE;
        }
    }

    /** Extracts the named soft limit from the content of {@code /proc/self/limits}. */
    static long soft(String limits, String name) {
        for (String line : limits.split("\n")) {
            if (line.startsWith(name)) {
                String soft = line.substring(name.length()).trim().split("\\s+")[0];
                return soft.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(soft);
            }
        }
        return Long.MAX_VALUE;
    }
}
