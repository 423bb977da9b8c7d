package dev.vedette.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineMemoryTest {

    private static final long NONE = Long.MAX_VALUE;

    @TempDir
    Path root;

    private void limit(String group, String name, String value) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve(group)).resolve(name), value + "\n");
    }

    @Test
    void theLeastLimitOfTheGroupsAboveCounts() throws IOException {
        limit("pod", "memory.max", "536870912");
        limit("pod/server", "memory.max", "max");
        assertEquals(512L << 20, MachineMemory.ofGroups(root, "0::/pod/server\n"));
        assertEquals(NONE, MachineMemory.ofGroups(root, "0::/\n"));
    }

    @Test
    void aContainerSeesItsGroupAsTheRoot() throws IOException {
        limit("", "memory.max", "268435456");
        assertEquals(256L << 20, MachineMemory.ofGroups(root, "0::/../../docker/4711\n"));
        assertEquals(256L << 20, MachineMemory.ofGroups(root, "0::/docker/4711\n"));
    }

    @Test
    void versionOneHasAFolderForEachResource() throws IOException {
        limit("memory/app", "memory.limit_in_bytes", "1073741824");
        limit("memory", "memory.limit_in_bytes", "9223372036854771712");
        assertEquals(1L << 30, MachineMemory.ofGroups(root, "5:cpu:/app\n4:memory:/app\n0::/\n"));
    }

    @Test
    void whatTheJvmWasToldCounts() {
        assertEquals(512L << 20, MachineMemory.ofOption("java\0-XX:MaxRAM=1g\0-XX:MaxRAM=512m\0-cp\0x\0"));
        assertEquals(12345, MachineMemory.ofOption("java\0-XX:MaxRAM=12345"));
        assertEquals(NONE, MachineMemory.ofOption("java\0-XX:MaxRAM=\0-Xmx1g\0"));
    }

    @Test
    void withoutAnyOfThemThereIsNoLimit() {
        assertEquals(NONE, MachineMemory.installed(""));
        assertEquals(NONE, MachineMemory.ofGroups(root, ""));
        assertEquals(1024, MachineMemory.installed("MemTotal:       1 kB\nMemFree: 0 kB\n"));
        assertTrue(MachineMemory.bytes() > 0);
    }

    @Test
    void readsLimitsOfTheProcess() {
        String limits = "Limit                     Soft Limit           Hard Limit           Units     \n"
                + "Max open files            1024                 524288               files     \n"
                + "Max address space         unlimited            unlimited            bytes     \n";
        assertEquals(1024, ProcessLimits.soft(limits, "Max open files"));
        assertEquals(NONE, ProcessLimits.soft(limits, "Max address space"));
        assertEquals(NONE, ProcessLimits.soft("", "Max open files"));
    }
}
