package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import dev.vedette.machine.FullGc;
import dev.vedette.testkit.Program;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullGcIT {

    /** Reports the effect and the cost of the first collection in its JVM. */
    static final class FirstRun {
        private FirstRun() {}

        static void main() {
            ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            FullGc gc = new FullGc();
            WeakReference<Object> garbage = new WeakReference<>(new Object());
            long bytes = threads.getCurrentThreadAllocatedBytes();
            long loaded = classes.getTotalLoadedClassCount();
            gc.run();
            loaded = classes.getTotalLoadedClassCount() - loaded;
            bytes = threads.getCurrentThreadAllocatedBytes() - bytes;
            System.out.print("freed " + garbage.refersTo(null) + ", classes " + loaded + ", KB " + (bytes >> 10));
        }
    }

    @Test
    void collectsDespiteTheOptionsAndNeedsNoHeap(@TempDir Path directory) throws Exception {
        Program.Result result = Program.java(
                        FirstRun.class, "-XX:+UseG1GC", "-XX:+DisableExplicitGC", "--enable-native-access=ALL-UNNAMED")
                .in(directory)
                .run();
        assertEquals("freed true, classes 0, KB 0", result.output().strip());
    }
}
