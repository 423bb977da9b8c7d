package dev.vedette.embedded;

import static dev.vedette.embedded.Clients.on;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** Starts and stops deployments in one JVM. Needs {@code -XX:NativeMemoryTracking=summary}, which the POM sets. */
class LeakSoakIT {

    private static final int STARTS = Integer.getInteger("vedette.soak.starts", 30);
    private static final int KINDS = 10;

    /** Netty's shared pools may grow by a few chunks, whatever the number of starts. */
    private static final long NATIVE_SLACK_KB = 2048;

    private static final long HEAP_SLACK_KB = 4096;

    @Test
    void leavesNoThreadFileOrMemory() throws JMException {
        Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        for (int i = 0; i < KINDS; i++) {
            startAndStop(i);
        }
        // Vert.x keeps one cleaner thread per class loader, from its first start on.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !threads.contains(thread) && thread.getName().startsWith("Cleaner-"))
                .findFirst()
                .ifPresent(threads::add);
        awaitThreads(threads);
        long heapKb = heapKb();
        long nativeKb = nativeKb();
        long descriptors = descriptors();
        for (int i = 0; i < STARTS; i++) {
            startAndStop(i);
        }
        awaitThreads(threads);
        // The JDK's cleaner frees direct buffers some time after a collection.
        await().pollInSameThread().untilAsserted(() -> {
            long heapGrowth = heapKb() - heapKb;
            long nativeGrowth = nativeKb() - nativeKb;
            long opened = descriptors() - descriptors;
            String summary = "%d starts: heap %+d KB, native %+d KB, descriptors %+d"
                    .formatted(STARTS, heapGrowth, nativeGrowth, opened);
            assertTrue(opened <= 0 && heapGrowth < HEAP_SLACK_KB && nativeGrowth < NATIVE_SLACK_KB, summary);
            System.out.println(summary);
        });
    }

    /** Cycles through single servers with and without an AOF, a replicated pair, and a group with faults. */
    private static void startAndStop(int round) {
        int kind = round % KINDS;
        VedetteOptions options = new VedetteOptions()
                .setReplicas(kind == 0 ? 2 : kind == 1 ? 1 : 0)
                .setSentinels(kind == 0 ? 3 : 0)
                .addServerConfig(kind % 3 == 1 ? "appendonly yes" : "");
        Path directory;
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            VedetteNode master = redis.master();
            directory = master.directory().resolve("..").normalize();
            if (kind == 0) {
                redis.servers().get(1).partition();
                redis.servers().get(2).pause();
            }
            on(master, jedis -> jedis.set("key", "v".repeat(200_000)) + jedis.get("key"));
            if (kind == 2) {
                on(master, jedis -> jedis.eval("return 1") + jedis.bgsave());
            }
        }
        assertTrue(Files.notExists(directory));
    }

    private static void awaitThreads(Set<Thread> before) {
        await().pollInSameThread()
                .untilAsserted(() -> assertEquals(
                        List.of(),
                        Thread.getAllStackTraces().keySet().stream()
                                .filter(thread -> !before.contains(thread))
                                .map(Thread::getName)
                                .toList()));
    }

    private static long descriptors() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private static long heapKb() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1024;
    }

    /** Returns the memory of direct buffers and arenas, which the JVM tracks as "Other". */
    private static long nativeKb() throws JMException {
        String report = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "vmNativeMemory",
                        new Object[] {new String[] {"summary"}},
                        new String[] {String[].class.getName()});
        Matcher other = Pattern.compile("Other \\(reserved=(\\d+)KB").matcher(report);
        assertTrue(other.find(), report);
        return Long.parseLong(other.group(1));
    }
}
