package dev.vedette.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBoundsTest {

    @ParameterizedTest
    @CsvSource({"1024, 832, 732", "512, 336, 236", "256, 88, 44", "128, -36, -36"})
    void theOtherPartsTakeAtMostHalfOfTheRoomForData(long machineMib, long aloneMib, long besideMib) {
        MemoryBounds bounds = new MemoryBounds(machineMib << 19, machineMib << 20);
        assertEquals(aloneMib << 20, bounds.machineLeftBytes(0, 0));
        assertEquals(besideMib << 20, bounds.beside(100 << 20).machineLeftBytes(0, 0));
    }
}
