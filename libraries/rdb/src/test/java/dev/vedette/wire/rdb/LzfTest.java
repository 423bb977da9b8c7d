package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.ning.compress.lzf.impl.VanillaChunkDecoder;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LzfTest {

    private static final Lzf LZF = new Lzf();

    @Provide
    Arbitrary<byte[]> repetitive() {
        return Arbitraries.strings()
                .withChars('a', 'b', 'c')
                .ofMinLength(1)
                .ofMaxLength(40)
                .list()
                .ofMaxSize(200)
                .map(parts -> String.join(parts.isEmpty() ? "" : parts.getFirst(), parts)
                        .getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    }

    @Property(tries = 500)
    void whatWasPackedComesBack(@ForAll("repetitive") byte[] bytes) {
        roundTrip(bytes);
    }

    @Test
    void aRunShrinksAndDistanceLimitsHold() {
        byte[] bytes = new byte[100_000];
        Arrays.fill(bytes, 0, 30_000, (byte) 'x');
        for (int i = 30_000; i < bytes.length; i++) {
            bytes[i] = (byte) ((i * 7919) >>> 8);
        }
        int packed = roundTrip(bytes);
        assertTrue(packed > 0 && packed < bytes.length, "packed to " + packed);
    }

    @Test
    void whatDoesNotFitIsNotPacked() {
        byte[] bytes = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22};
        assertArrayEquals(
                DumpPayload.write(false, out -> out.string(bytes, 0, bytes.length)),
                DumpPayload.write(true, out -> out.string(bytes, 0, bytes.length)));
    }

    @Property(tries = 2000)
    void garbageIsRefusedOrUnpacked(@ForAll @Size(max = 60) byte[] garbage, @ForAll @Size(max = 300) byte[] room) {
        // The property is that this does not throw.
        Lzf.decompress(garbage, 0, garbage.length, room, room.length);
    }

    @Test
    void aReferenceBeforeTheBeginningIsRefused() {
        assertFalse(Lzf.decompress(new byte[] {0, 'a', 0x20, 5}, 0, 4, new byte[4], 4));
    }

    @Test
    void incompressibleInputOfAnyLengthFitsTheBound() {
        Random random = new Random(1);
        for (int length = 0; length < 1 << 20; length += 1 + length / 64) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            roundTrip(bytes);
        }
    }

    @Test
    void onlyTheExactLengthsAreAccepted() {
        byte[] packed = {0, 'a', (byte) 0xE0, 1, 0, 0, 'b'};
        Map<Integer, Integer> outputByInputLength = Map.of(0, 0, 2, 1, 5, 11, 7, 12);
        for (int in = 0; in <= packed.length; in++) {
            for (int out = 0; out < 16; out++) {
                assertEquals(
                        outputByInputLength.getOrDefault(in, -1) == out,
                        Lzf.decompress(packed, 0, in, new byte[16], out),
                        in + " to " + out);
            }
        }
    }

    /** Returns the compressed length. */
    private static int roundTrip(byte[] bytes) {
        byte[] packed = new byte[Lzf.compressedBytesMax(bytes.length)];
        int length = LZF.compress(bytes, 0, bytes.length, packed, 0);
        byte[] back = new byte[bytes.length];
        assertTrue(Lzf.decompress(packed, 0, length, back, back.length));
        assertArrayEquals(bytes, back);
        if (bytes.length > 0) {
            byte[] independent = new byte[bytes.length];
            assertDoesNotThrow(() -> new VanillaChunkDecoder()
                    .decodeChunk(Arrays.copyOf(packed, length), 0, independent, 0, bytes.length));
            assertArrayEquals(bytes, independent);
        }
        return length;
    }
}
