package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Need;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NativeMemoryTest {

    private static final Path STATUS = Path.of("/proc/self/status");

    @Test
    void promisesOnlyWhatIsWrittenTo() throws IOException {
        Need.LINUX.require();
        long before = promisedBytes();
        NativeMemory range = NativeMemory.reserve(32L << 30);
        assertTrue(range.bytes() >= 64 << 20);
        assertTrue(range.makeWritable(2 << 20));
        assertTrue(range.makeWritable(1 << 20), "is writable already");
        long last = range.address() + (2 << 20) - Long.BYTES;
        NativeMemory.ALL.set(ValueLayout.JAVA_LONG, last, 7);
        assertEquals(7, NativeMemory.ALL.get(ValueLayout.JAVA_LONG, last));
        assertEquals(0, NativeMemory.ALL.get(ValueLayout.JAVA_LONG, last + Long.BYTES), "never written to");
        // Other threads of this JVM allocate too.
        assertTrue(promisedBytes() - before < 1L << 30);
        range.close(2 << 20);
    }

    /**
     * Returns VmData, which counts against {@code ulimit -d}, and against the commit limit with vm.overcommit_memory=2.
     */
    private static long promisedBytes() throws IOException {
        for (String line : Files.readAllLines(STATUS)) {
            if (line.startsWith("VmData:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
            }
        }
        throw new IOException("no VmData in " + STATUS);
    }
}
