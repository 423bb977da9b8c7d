package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Strings that are written and read in pieces. */
class RdbStringTest {
    private final Random random = new Random(1);

    /** Returns noise that alternates with repetitions of any period. */
    private byte[] compressible(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        for (int at = 1; at < length; at += random.nextInt(600)) {
            int period = 1 + random.nextInt(Math.min(at, 2 << random.nextInt(14)));
            for (int end = Math.min(length, at + random.nextInt(900)); at < end; at++) {
                bytes[at] = bytes[at - period];
            }
        }
        return bytes;
    }

    private static byte[] written(DumpPayload.Value value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, true, false);
        value.writeTo(out);
        out.flush();
        return bytes.toByteArray();
    }

    private byte[] writtenInPieces(byte[] bytes) throws IOException {
        return written(out -> out.bulk(bytes.length, sink -> {
            for (int at = 0; at < bytes.length; ) {
                int count = Math.min(bytes.length - at, random.nextInt(1 << random.nextInt(18)));
                sink.write(bytes, at, count);
                at += count;
            }
        }));
    }

    private RdbString open(byte[] stored) throws IOException {
        return new RdbInput(RdbSource.of(stored), false, new byte[1 + random.nextInt(5000)], 0).openString();
    }

    @Test
    void theSplitChangesNeitherTheEncodingNorTheContent() throws IOException {
        for (int length : new int[] {
            0, 1, 11, 21, 5000, 65_535, 65_536, 65_537, 131_072, 700_001, 4 * RdbWriter.SCRATCH_KEPT_BYTES
        }) {
            byte[] bytes = compressible(length);
            byte[] stored = writtenInPieces(bytes);
            assertTrue(length < 5000 || (stored.length > length / 4 && stored.length < length), "length " + length);
            assertArrayEquals(written(out -> out.bulk(bytes, 0, length)), stored);
            assertArrayEquals(bytes, open(stored).toArray());
            assertArrayEquals(bytes, open(stored).readAllBytes());
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            open(stored).copyTo(copy::write);
            assertArrayEquals(bytes, copy.toByteArray());
        }
    }

    @Test
    void anIncompressibleSampleEndsTheAttempt() throws IOException {
        byte[] noise = new byte[100_000];
        random.nextBytes(noise);
        byte[] bytes = Arrays.copyOf(noise, 600_000);
        assertEquals(5 + bytes.length, writtenInPieces(bytes).length);
        assertArrayEquals(bytes, open(writtenInPieces(bytes)).toArray());
    }

    @Test
    void piecesOfAnotherLengthThanDeclaredAreRefused() {
        for (int declared : new int[] {5, 15, 99, 101, 100_000}) {
            assertThrows(
                    IllegalStateException.class,
                    () -> written(out -> out.bulk(declared, sink -> sink.write(new byte[100], 0, 100))));
        }
    }

    @Test
    void damageCausesAFormatErrorOrKeepsTheLength() throws IOException {
        byte[] stored = writtenInPieces(compressible(150_000));
        int refused = 0;
        for (int run = 0; run < 500; run++) {
            byte[] damaged = stored.clone();
            damaged[random.nextInt(run % 2 == 0 ? 16 : damaged.length)] = (byte) random.nextInt();
            try {
                RdbString string = open(damaged);
                assertEquals(string.length(), string.transferTo(OutputStream.nullOutputStream()));
            } catch (RdbFormatException expected) {
                refused++;
            }
        }
        assertTrue(refused > 100, "refused " + refused);
    }
}
