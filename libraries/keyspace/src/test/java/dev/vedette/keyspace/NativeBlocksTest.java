package dev.vedette.keyspace;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeBlocksTest {

    @ParameterizedTest
    @ValueSource(
            ints = {
                1,
                NativeMemory.HUGE_PAGE_BYTES - 1,
                NativeMemory.HUGE_PAGE_BYTES,
                5 * NativeMemory.HUGE_PAGE_BYTES + 1
            })
    void aBlockIsUsableToItsEndUntilItsArenaCloses(int bytes) {
        MemorySegment block;
        try (Arena arena = Arena.ofShared()) {
            block = NativeBlocks.allocate(arena, bytes);
            assertEquals(0, block.address() % 64);
            assertEquals(-1, block.mismatch(MemorySegment.ofArray(new byte[bytes])));

            block.fill((byte) 7);
            assertEquals(7, block.get(JAVA_BYTE, bytes - 1));
        }
        assertThrows(IllegalStateException.class, () -> block.get(JAVA_BYTE, 0));
    }
}
