package dev.vedette.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.process.log.ServerLog;
import dev.vedette.testkit.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryWatchIT {

    /** Exhausts the heap from two threads, one of which allocates any memory that becomes free. */
    static final class Glutton {
        private static volatile Object[] held = {};

        private Glutton() {}

        static void main() {
            MemoryWatch.begin(new ServerLog("glutton"), Runtime.getRuntime()::halt);
            new Thread(Glutton::eat).start();
            while (true) {
                try {
                    eat();
                } catch (OutOfMemoryError full) {
                    // Continues after the error, as an event loop does.
                }
            }
        }

        private static void eat() {
            while (true) {
                Object[] before = held;
                held = new Object[] {before, new byte[200]};
            }
        }
    }

    @Test
    void aProcessWithoutMemoryForItsLastLineEndsAllTheSame(@TempDir Path directory) throws Exception {
        Program.Result result = Program.java(Glutton.class, "-Xmx16m", "-XX:+UseG1GC")
                .in(directory)
                .run();
        assertEquals(1, result.status());
        assertTrue(result.output().contains("Out of memory: "), result.output());
    }
}
