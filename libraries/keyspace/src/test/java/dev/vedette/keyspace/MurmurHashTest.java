package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class MurmurHashTest {

    /** The verification values are those of SMHasher, the test suite of the hash functions' author. */
    @Test
    void theHashesAreMurmurHash2() {
        byte[] key = new byte[256];
        ByteBuffer narrow = ByteBuffer.allocate(256 * 4).order(ByteOrder.LITTLE_ENDIAN);
        ByteBuffer wide = ByteBuffer.allocate(256 * 8).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < 256; i++) {
            key[i] = (byte) i;
            narrow.putInt(MurmurHash.hash32(key, 0, i, 256 - i));
            wide.putLong(MurmurHash.hash64(key, 0, i, 256 - i));
        }
        assertEquals(0x27864C1E, MurmurHash.hash32(narrow.array(), 0, narrow.capacity(), 0));
        assertEquals(0x1F0D3804, (int) MurmurHash.hash64(wide.array(), 0, wide.capacity(), 0));
    }
}
