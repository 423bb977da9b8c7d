package dev.vedette.timeseries.samples;

import dev.vedette.keyspace.Blob;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/**
 * A chunk in Redis's variant of the Gorilla encoding. The first sample is in the header. Each later one has these bits, lowest first:
 *
 * <ol>
 *   <li>Up to six ones, ended by a zero if there are fewer. Their number selects one of {@link #CHANGE_BITS}.
 *   <li>The signed change of the interval between samples, in that many bits.
 *   <li>A zero if the value repeats. Otherwise a one, and the XOR with the previous value: after a zero, within the previous window of
 *       bits; after a one, within a new window, given by its leading zeros and its width minus one.
 * </ol>
 */
final class CompressedChunk extends Chunk {

    private static final int[] CHANGE_BITS = {0, 5, 8, 11, 15, 32, 64};
    private static final int ONES_MAX = CHANGE_BITS.length - 1;
    private static final int LEADING_BITS = 5;
    private static final int WIDTH_BITS = 6;
    private static final int WINDOW_BITS = LEADING_BITS + WIDTH_BITS;

    /** The leading and trailing zeros before the first window. No XOR fits it. */
    private static final int NO_WINDOW = 32;

    private int bits;
    private double firstValue;
    private long interval;
    private int leading = NO_WINDOW;
    private int trailing = NO_WINDOW;

    CompressedChunk(Blob data, int capacityBytes) {
        super(data, capacityBytes);
    }

    private CompressedChunk(CompressedChunk original) {
        super(original);
        bits = original.bits;
        firstValue = original.firstValue;
        interval = original.interval;
        leading = original.leading;
        trailing = original.trailing;
    }

    @Override
    Chunk sharing() {
        return new CompressedChunk(this);
    }

    @Override
    int usedBytes() {
        return wordBytes(bits);
    }

    private static int wordBytes(int bits) {
        return Math.ceilDiv(bits, Long.SIZE) * Long.BYTES;
    }

    @Override
    boolean encode(long time, double value) {
        if (count == 0) {
            firstValue = value;
            return true;
        }
        long change = time - lastTime - interval;
        int ones = change == 0 ? 0 : 1;
        while (ones > 0 && signExtended(change, CHANGE_BITS[ones]) != change) {
            ones++;
        }
        int prefixBits = Math.min(ones + 1, ONES_MAX);
        long xor = Double.doubleToRawLongBits(value) ^ Double.doubleToRawLongBits(lastValue);
        int newLeading = Math.min(Long.numberOfLeadingZeros(xor), NO_WINDOW - 1);
        int newTrailing = Long.numberOfTrailingZeros(xor);
        int newWidth = Long.SIZE - newLeading - newTrailing;
        boolean keepsWindow = newLeading >= leading && newTrailing >= trailing && width() < WINDOW_BITS + newWidth;
        int valueBits = xor == 0 ? 1 : 2 + (keepsWindow ? width() : WINDOW_BITS + newWidth);
        int neededBytes = wordBytes(bits + prefixBits + CHANGE_BITS[ones] + valueBits);
        if (neededBytes > capacityBytes) {
            return false;
        }
        reserve(neededBytes);
        put((1L << ones) - 1, prefixBits);
        put(change, CHANGE_BITS[ones]);
        interval += change;
        if (xor == 0) {
            bits++;
        } else if (keepsWindow) {
            put(0b01, 2);
            put(xor >>> trailing, width());
        } else {
            leading = newLeading;
            trailing = newTrailing;
            put(0b11 | leading << 2 | (newWidth - 1) << (2 + LEADING_BITS), 2 + WINDOW_BITS);
            put(xor >>> trailing, newWidth);
        }
        return true;
    }

    private int width() {
        return Long.SIZE - leading - trailing;
    }

    private static long signExtended(long field, int width) {
        return field << -width >> -width;
    }

    /** Invariant: the blob has only zeros after the last sample. */
    private void put(long field, int width) {
        long masked = width == 0 ? 0 : field << -width >>> -width;
        if (masked != 0) {
            int at = bits / Long.SIZE * Long.BYTES;
            int shift = bits % Long.SIZE;
            data.setLong(at, data.getLong(at) | masked << shift);
            if (shift + width > Long.SIZE) {
                data.setLong(at + Long.BYTES, masked >>> -shift);
            }
        }
        bits += width;
    }

    @Override
    ChunkReader reader() {
        return new Reader(this);
    }

    @Override
    void writeHeader(ModuleWriter out) throws IOException {
        for (long field : new long[] {
            capacityBytes,
            count,
            bits,
            Double.doubleToRawLongBits(firstValue),
            firstTime,
            lastTime,
            interval,
            Double.doubleToRawLongBits(lastValue),
            leading,
            trailing
        }) {
            out.unsigned(field);
        }
    }

    /** Reads a stored chunk into a blob that belongs to no value, and checks the samples against the header. */
    static Chunk read(ModuleReader in) throws IOException {
        long size = in.unsigned();
        long count = in.unsigned();
        long bits = in.unsigned();
        double firstValue = Double.longBitsToDouble(in.unsigned());
        long firstTime = in.unsigned();
        long lastTime = in.unsigned();
        in.unsigned(); // the last interval
        long lastBits = in.unsigned();
        in.unsigned(); // the last window
        in.unsigned();
        Blob bytes = StoredChunks.bytes(in, size);
        if (bits < 0 || bits > size * Byte.SIZE || count < 0 || count > bits / 2 + 1) {
            throw in.corrupt("a chunk has more samples than bytes");
        }
        CompressedChunk chunk = new CompressedChunk(bytes, bytes.length());
        chunk.count = (int) count;
        chunk.firstTime = firstTime;
        chunk.firstValue = firstValue;
        Reader reader = new Reader(chunk);
        while (reader.left > 0 && reader.position <= bits) {
            reader.next();
        }
        if (count > 0 && (reader.position != bits || reader.time != lastTime || reader.valueBits != lastBits)) {
            throw in.corrupt("the samples of a chunk do not match its header");
        }
        return chunk;
    }

    private static final class Reader extends ChunkReader {

        private final CompressedChunk chunk;
        private int left;
        private int position;
        private long interval;
        private long valueBits;
        private int width;
        private int trailing;

        Reader(CompressedChunk chunk) {
            this.chunk = chunk;
            left = chunk.count;
            time = chunk.firstTime;
            valueBits = Double.doubleToRawLongBits(chunk.firstValue);
        }

        @Override
        public boolean next() {
            if (left == 0) {
                return false;
            }
            if (left-- < chunk.count) {
                decodeTime();
                decodeValue();
            }
            value = Double.longBitsToDouble(valueBits);
            return true;
        }

        private void decodeTime() {
            int ones = Math.min(Long.numberOfTrailingZeros(~peek()), ONES_MAX);
            position += Math.min(ones + 1, ONES_MAX);
            if (ones > 0) {
                interval += signExtended(peek(), CHANGE_BITS[ones]);
                position += CHANGE_BITS[ones];
            }
            time += interval;
        }

        private void decodeValue() {
            long head = peek();
            if ((head & 1) == 0) {
                position++;
                return;
            }
            position += 2;
            if ((head & 2) != 0) {
                width = (int) (head >>> (2 + LEADING_BITS) & (1 << WIDTH_BITS) - 1) + 1;
                trailing = Long.SIZE - width - (int) (head >>> 2 & (1 << LEADING_BITS) - 1);
                position += WINDOW_BITS;
            }
            valueBits ^= peek() << -width >>> -width << trailing;
            position += width;
        }

        /** Returns the next 64 bits. */
        private long peek() {
            int at = position / Long.SIZE * Long.BYTES;
            int shift = position % Long.SIZE;
            return word(at) >>> shift | word(at + Long.BYTES) << 1 << (Long.SIZE - 1 - shift);
        }

        private long word(int at) {
            return at < chunk.data.length() ? chunk.data.getLong(at) : 0;
        }

        @Override
        ChunkReader fork() {
            Reader copy = new Reader(chunk);
            copy.left = left;
            copy.position = position;
            copy.time = time;
            copy.interval = interval;
            copy.valueBits = valueBits;
            copy.width = width;
            copy.trailing = trailing;
            return copy;
        }
    }
}
