package dev.vedette.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Determines the memory available to this process: the minimum of physical memory, the cgroup limit ({@code memory.max}
 * in v2, {@code memory.limit_in_bytes} in v1) and {@code -XX:MaxRAM}.
 */
final class MachineMemory {

    private static final String MAX_RAM = "-XX:MaxRAM=";

    private MachineMemory() {}

    /** Returns the available memory in bytes, or {@link Long#MAX_VALUE} if it is unknown. */
    public static long bytes() {
        long least = Math.min(
                installed(read(Path.of("/proc/meminfo"))),
                ofGroups(Path.of("/sys/fs/cgroup"), read(Path.of("/proc/self/cgroup"))));
        return Math.min(least, ofOption(read(Path.of("/proc/self/cmdline"))));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException notThisSystem) {
            return "";
        }
    }

    static long installed(String meminfo) {
        String[] words = meminfo.trim().split("\\s+", 4);
        return words.length < 2 ? Long.MAX_VALUE : Long.parseLong(words[1]) * 1024;
    }

    /**
     * Returns the lowest memory limit among the process's cgroups.
     *
     * @param root the cgroup mount point
     * @param membership the content of {@code /proc/self/cgroup}: {@code 0::/path} in v2, {@code 4:memory:/path} in v1
     */
    static long ofGroups(Path root, String membership) {
        long least = Long.MAX_VALUE;
        for (String line : membership.split("\n")) {
            String[] parts = line.split(":", 3);
            if (parts.length == 3 && parts[1].isEmpty()) {
                least = Math.min(least, least(root, parts[2], "memory.max"));
            } else if (parts.length == 3 && ("," + parts[1] + ",").contains(",memory,")) {
                least = Math.min(least, least(root.resolve("memory"), parts[2], "memory.limit_in_bytes"));
            }
        }
        return least;
    }

    /**
     * Returns the lowest limit of the cgroup and its ancestors. Inside a container, the path may refer to the host's
     * hierarchy, in which case only the root exists.
     */
    private static long least(Path root, String path, String name) {
        long least = Long.MAX_VALUE;
        Path group = root.resolve(path.replaceFirst("^/+", "")).normalize();
        group = group.startsWith(root) ? group : root;
        while (group != null && group.startsWith(root)) {
            String limit = read(group.resolve(name)).trim();
            if (!limit.isEmpty() && !limit.equals("max")) {
                least = Math.min(least, Long.parseLong(limit));
            }
            group = group.getParent();
        }
        return least;
    }

    /** Returns the value of -XX:MaxRAM. As in the JVM, the last occurrence wins. */
    static long ofOption(String commandLine) {
        long bytes = Long.MAX_VALUE;
        for (String option : commandLine.split("\0")) {
            if (option.startsWith(MAX_RAM) && option.matches(MAX_RAM + "\\d{1,12}[kKmMgGtT]?")) {
                String value = option.substring(MAX_RAM.length());
                int unit = "kmgt".indexOf(Character.toLowerCase(value.charAt(value.length() - 1))) + 1;
                bytes = Long.parseLong(unit == 0 ? value : value.substring(0, value.length() - 1)) << 10 * unit;
            }
        }
        return bytes;
    }
}
