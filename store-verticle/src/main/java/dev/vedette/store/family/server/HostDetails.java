package dev.vedette.store.family.server;

import dev.vedette.file.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Host and JVM details for INFO. */
final class HostDetails {

    static final String VERTX_VERSION = readVertxVersion();
    static final String JAVA_VERSION = Runtime.version().toString();
    static final String OS = System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
            + (System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch"));

    /** Cumulative CPU time in kernel ticks (hundredths of a second). */
    record CpuTimes(long userTicks, long systemTicks, long childUserTicks, long childSystemTicks) {
        static final CpuTimes UNKNOWN = new CpuTimes(0, 0, 0, 0);
    }

    private HostDetails() {}

    /** Derives redis_build_id from the version. */
    static String buildId(String version) {
        return String.format(Locale.ROOT, "%016x", version.hashCode() * 0x9e3779b97f4a7c15L);
    }

    static CpuTimes processCpu() {
        return read(Path.of("/proc/self/stat"));
    }

    /** Returns the CPU time of the calling thread, which is the event loop. */
    static CpuTimes threadCpu() {
        return read(Path.of("/proc/thread-self/stat"));
    }

    private static CpuTimes read(Path stat) {
        try {
            String line = Files.readString(stat);
            // The second field is the program name in parentheses, and may contain spaces.
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ");
            return new CpuTimes(
                    Long.parseLong(fields[11]),
                    Long.parseLong(fields[12]),
                    Long.parseLong(fields[13]),
                    Long.parseLong(fields[14]));
        } catch (IOException noProcFs) {
            return CpuTimes.UNKNOWN;
        }
    }

    private static String readVertxVersion() {
        try (InputStream in = Resources.open(io.vertx.core.Vertx.class, "/META-INF/vertx/vertx-version.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII).trim();
        } catch (IOException e) {
            return "unknown";
        }
    }
}
