package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests both layouts of an entry, at all lengths around their limits. */
class PackedStringTest {

    private final Random random = new Random(1);

    @Test
    void whatIsWrittenIsReadAlsoAfterItsTimeHasChanged() {
        Cells cells = new Cells();
        long address = cells.address(cells.allocate(512));
        for (int flags : List.of(0, PackedString.RAW)) {
            for (int keyLength = 0; keyLength < 260; keyLength++) {
                for (int valueLength = 0; valueLength < 70; valueLength++) {
                    assertRoundTrip(address, flags, bytes(keyLength), bytes(valueLength));
                }
            }
        }
        cells.close();
    }

    @Test
    void aShortStringHasFiveBytesOfHeader() {
        assertEquals(5 + 63 + 63, PackedString.size(0, 63, 63, false));
        assertEquals(7 + 63 + 64, PackedString.size(0, 63, 64, false));
    }

    private void assertRoundTrip(long address, int flags, byte[] key, byte[] value) {
        int access = random.nextInt(1 << 24);
        PackedString.write(address, flags, access, key, 0, key.length, value.length, -1);
        PackedString.copyIn(value, 0, PackedString.valueAddress(address, PackedString.header(address)), value.length);
        for (long expireAt : List.of(Long.MAX_VALUE, -1L)) {
            assertEquals(access, PackedString.access(address));
            access = random.nextInt(1 << 24);
            PackedString.setAccess(address, access);
            PackedString.setUnseen(address);
            PackedString.writeWithExpiry(address, address, expireAt);
            PackedString.setSeen(address);
            assertEquals(expireAt, PackedString.expireAt(address));
            assertEquals(flags, PackedString.flags(PackedString.header(address)) & ~PackedString.TTL);
            assertTrue(PackedString.hasKey(address, key, 0, key.length));
            assertArrayEquals(value, PackedString.value(address));
            assertFalse(PackedString.isFree(address));
            assertEquals(
                    PackedString.size(flags, key.length, value.length, expireAt >= 0),
                    Math.max(8, PackedString.size(address)));
        }
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
