package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Passes one dataset through every transfer tool, each as a process, and records the tools' peak memory. */
final class RoundTrip {
    private static final Duration LIMIT_PER_TOOL = Duration.ofMinutes(15);
    private static final Pattern PEAK_RESIDENT = Pattern.compile("VmHWM:\\s+(\\d+) kB");

    /** DEBUG POPULATE would truncate long key names. */
    private static final String POPULATE =
            "for i = 1, tonumber(ARGV[1]) do redis.call('SET', ARGV[2] .. i, 'value' .. i) end";

    private final Path directory;
    private final String javaOptions;
    private final Map<String, Long> peakMib = new LinkedHashMap<>();

    RoundTrip(Path directory, String javaOptions) {
        this.directory = directory;
        this.javaOptions = javaOptions;
    }

    /** Returns each tool's peak resident memory in MiB. */
    Map<String, Long> run(int keys, String keyPrefix) throws IOException {
        try (Deployment redis = new Deployment(directory).withMaker(Maker.REDIS)) {
            // The tools are the subject, so both sides are Redis, which leaves them more CPU time.
            Side single = Side.of(redis.startServer("rdbcompression no"));
            Side cluster = new Side(redis.startClusterNodes(1, "rdbcompression no"));
            cluster.sendToAll("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            single.sendToAll("EVAL", POPULATE, "0", Integer.toString(keys), keyPrefix);
            cluster.awaitServing();

            measure("cluster import", cluster.address(), "--from", single.address(), "--compare");
            measure("cluster backup", cluster.address(), "backup");
            cluster.sendToAll("FLUSHALL", "ASYNC");
            measure("cluster restore", cluster.address(), "backup", "--allow-memory-only");
            single.sendToAll("FLUSHALL", "ASYNC");
            measure("cluster export", cluster.address(), "--to", single.address(), "--fence");
            assertEquals(Integer.toString(keys), TestClient.text(single.port(), "DBSIZE"));
            measure("restore", "backup", "--yes", "--allow-memory-only", "-p", single.port());
            assertEquals(Integer.toString(keys), TestClient.text(single.port(), "DBSIZE"));
        }
        return peakMib;
    }

    private void measure(String command, Object... arguments) throws IOException {
        long startNanos = System.nanoTime();
        try (RunningProgram tool = Program.bin("vedette", command.split(" "), arguments)
                .javaOptions(javaOptions)
                .in(directory)
                .start()) {
            Eventually.holds(LIMIT_PER_TOOL, command + " has exited", () -> {
                if (tool.isAlive()) {
                    PEAK_RESIDENT
                            .matcher(Files.readString(Path.of("/proc/" + tool.pid() + "/status")))
                            .results()
                            .forEach(peak -> peakMib.put(command, Long.parseLong(peak.group(1)) / 1024));
                }
                assertFalse(tool.isAlive());
            });
            assertEquals(0, tool.awaitExit(), tool.out() + tool.err());
        }
        System.out.println(command + ": " + peakMib.get(command) + " MiB, "
                + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s");
    }
}
