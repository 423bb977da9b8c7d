package dev.vedette.store.type.string;

import dev.vedette.keyspace.MurmurHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A HyperLogLog sketch in Redis's exact binary format, so that RDB files and replication work between Redis and
 * Vedette.
 *
 * <pre>
 *   "HYLL" | encoding: u8 | three zero bytes | cached cardinality: u64 little endian, highest bit set when stale |
 * registers
 *
 *   0 dense:   16384 registers of 6 bits, starting at the lowest bit of the first byte: 12288 bytes
 *   1 sparse:  runs that cover all registers in order:
 *              00nnnnnn            n+1 registers of 0
 *              01nnnnnn nnnnnnnn   n+1 registers of 0
 *              1vvvvvnn            n+1 registers of v+1
 * </pre>
 *
 * <p>The low 14 bits of an element's 64-bit hash select a register. The register holds the highest rank seen so far,
 * where the rank is the position of the first 1 bit in the rest of the hash. The estimator is from Otmar Ertl, "New
 * cardinality estimation algorithms for HyperLogLog sketches" (arXiv:1702.01284).
 *
 * <p>A dense sketch is modified in place in the caller's array. A sparse sketch is copied on the first write.
 */
final class HyperLogLog {

    static final int REGISTERS = 1 << 14;
    static final int DENSE_BYTES = 16 + REGISTERS * 6 / 8;

    private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
    static final int HEADER_BYTES = 16;
    private static final int ENCODING_AT = 4;
    private static final int CARDINALITY_AT = 8;
    private static final int DENSE = 0;
    private static final int SPARSE = 1;

    private static final int INDEX_BITS = 14;
    /** Number of hash bits that remain for computing the rank. */
    private static final int RANK_BITS = 64 - INDEX_BITS;

    private static final int SPARSE_VALUE_MAX = 32;
    private static final int VALUE_RUN_MAX = 4;
    private static final int SHORT_ZERO_RUN_MAX = 64;
    /** Maximum number of runs to check for merging after a change, starting at the run before the change. */
    private static final int MERGE_RUNS_MAX = 5;

    private static final double ALPHA = 0.5 / Math.log(2);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_SEED = 0xadc83b19L;

    /** Thrown when the runs of a sparse sketch are malformed or do not cover exactly all registers. */
    static final class CorruptException extends Exception {
        private static final long serialVersionUID = 1;

        CorruptException() {
            super("corrupt sketch", null, false, false);
        }
    }

    private byte[] bytes;
    private int offset;
    private int length;
    private boolean own;

    /** The offset and first register of a run before the last change, so that ascending changes need only one scan. */
    private int resumeAt = HEADER_BYTES;

    private int resumeRegister;

    /** Wraps a slice of an array. The slice must satisfy {@link #isValid}. */
    HyperLogLog(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
    }

    /** Returns an empty sparse sketch. */
    static HyperLogLog empty() {
        byte[] bytes = Arrays.copyOf(MAGIC, HEADER_BYTES + 2);
        bytes[ENCODING_AT] = SPARSE;
        HyperLogLog sketch = new HyperLogLog(bytes, 0, bytes.length);
        sketch.own = true;
        sketch.putZeros(HEADER_BYTES, REGISTERS);
        return sketch;
    }

    /** Checks the magic bytes, the encoding and, for a dense sketch, the length. Does not check sparse runs. */
    static boolean isValid(byte[] bytes, int offset, int length) {
        return length >= HEADER_BYTES
                && Arrays.equals(bytes, offset, offset + MAGIC.length, MAGIC, 0, MAGIC.length)
                && (bytes[offset + ENCODING_AT] == SPARSE
                        || bytes[offset + ENCODING_AT] == DENSE && length == DENSE_BYTES);
    }

    boolean isDense() {
        return bytes[offset + ENCODING_AT] == DENSE;
    }

    /** Returns the sketch in an array of exactly its length. */
    byte[] toBytes() {
        return own && bytes.length == length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length);
    }

    // ------------------------------------------------------------------ elements

    /**
     * Adds an element.
     *
     * @param sparseBytesMax size limit for the sparse encoding (hll-sparse-max-bytes)
     * @return whether a register changed
     */
    boolean add(byte[] array, int from, int count, int sparseBytesMax) throws CorruptException {
        long hash = hash(array, from, count);
        return raise(register(hash), rank(hash), sparseBytesMax);
    }

    static long hash(byte[] array, int from, int count) {
        return MurmurHash.hash64(array, from, count, HASH_SEED);
    }

    static int register(long hash) {
        return (int) hash & REGISTERS - 1;
    }

    static int rank(long hash) {
        return Long.numberOfTrailingZeros(hash >>> INDEX_BITS | 1L << RANK_BITS) + 1;
    }

    /** Raises a register to at least {@code value}. Returns true if the register changed. */
    boolean raise(int register, int value, int sparseBytesMax) throws CorruptException {
        if (isDense()) {
            if (denseRegister(register) >= value) {
                return false;
            }
            putDenseRegister(register, value);
            return true;
        }
        return raiseSparse(register, value, sparseBytesMax);
    }

    /** Raises one register after the other, which gives a sparse sketch the same runs as in Redis. */
    void raiseAll(Registers registers, int sparseBytesMax) throws CorruptException {
        for (int register = 0; register < REGISTERS; register++) {
            if (registers.get(register) != 0) {
                raise(register, registers.get(register), sparseBytesMax);
            }
        }
    }

    // ------------------------------------------------------------------ dense

    private int denseRegister(int register) {
        int bit = register * 6;
        int at = offset + HEADER_BYTES + (bit >>> 3);
        int shift = bit & 7;
        int low = (bytes[at] & 0xff) >>> shift;
        return (shift <= 2 ? low : low | (bytes[at + 1] & 0xff) << 8 - shift) & 63;
    }

    private void putDenseRegister(int register, int value) {
        int bit = register * 6;
        int at = offset + HEADER_BYTES + (bit >>> 3);
        int shift = bit & 7;
        bytes[at] = (byte) (bytes[at] & ~(63 << shift) | value << shift);
        if (shift > 2) {
            int rest = 8 - shift;
            bytes[at + 1] = (byte) (bytes[at + 1] & ~(63 >>> rest) | value >>> rest);
        }
    }

    /** Converts a sparse sketch to the dense encoding, in a new array. */
    void makeDense() throws CorruptException {
        if (isDense()) {
            return;
        }
        setDense(registers());
    }

    /** Replaces the registers, in a new array with the dense encoding. Keeps the cached cardinality. */
    void setDense(Registers registers) {
        byte[] dense = new byte[DENSE_BYTES];
        System.arraycopy(bytes, offset, dense, 0, HEADER_BYTES);
        dense[ENCODING_AT] = DENSE;
        bytes = dense;
        offset = 0;
        length = dense.length;
        own = true;
        registers.writeDense(dense, HEADER_BYTES);
    }

    // ------------------------------------------------------------------ sparse

    private int end() {
        return offset + length;
    }

    private boolean isValueRun(int at) {
        return bytes[at] < 0;
    }

    private boolean isLongZeroRun(int at) {
        return bytes[at] >= 0x40;
    }

    private int runBytes(int at) {
        return isLongZeroRun(at) ? 2 : 1;
    }

    private int runLength(int at) throws CorruptException {
        if (!isLongZeroRun(at)) {
            return (bytes[at] & (isValueRun(at) ? 3 : 63)) + 1;
        }
        if (at + 1 >= end()) {
            throw new CorruptException();
        }
        return ((bytes[at] & 63) << 8 | bytes[at + 1] & 0xff) + 1;
    }

    private int runValue(int at) {
        return isValueRun(at) ? (bytes[at] >>> 2 & 31) + 1 : 0;
    }

    private static byte valueRun(int value, int count) {
        return (byte) (0x80 | value - 1 << 2 | count - 1);
    }

    /** Writes a run of zeros and returns the offset after it. */
    private int putZeros(int at, int count) {
        if (count <= SHORT_ZERO_RUN_MAX) {
            bytes[at] = (byte) (count - 1);
            return at + 1;
        }
        bytes[at] = (byte) (0x40 | count - 1 >>> 8);
        bytes[at + 1] = (byte) (count - 1);
        return at + 2;
    }

    private boolean raiseSparse(int register, int value, int sparseBytesMax) throws CorruptException {
        boolean resumes = resumeRegister > 0 && register >= resumeRegister + runLength(offset + resumeAt);
        int at = offset + (resumes ? resumeAt : HEADER_BYTES);
        int first = resumes ? resumeRegister : 0;
        int before = at;
        for (int end = end(); at < end; ) {
            int nextAt = at + runBytes(at);
            int nextRegister = first + runLength(at);
            if (register < nextRegister) {
                break;
            }
            before = at;
            first = nextRegister;
            at = nextAt;
        }
        if (at >= end()) {
            throw new CorruptException();
        }
        resumeAt = before - offset;
        resumeRegister = before == at ? first : first - runLength(before);
        if (value <= SPARSE_VALUE_MAX && isValueRun(at) && runValue(at) >= value) {
            return false;
        }
        int count = runLength(at);
        int left = register - first;
        int right = count - left - 1;
        int growth = growth(at, left, right);
        if (value > SPARSE_VALUE_MAX || growth > 0 && length + growth > sparseBytesMax) {
            makeDense();
            putDenseRegister(register, value);
            return true;
        }
        int moved = own ? 0 : -offset;
        openGap(at + moved, growth);
        split(at + moved, left, value, right);
        mergeNeighbours(resumeAt);
        return true;
    }

    /** Returns the number of bytes added by splitting the run around one register. */
    private int growth(int at, int left, int right) {
        boolean values = isValueRun(at);
        return 1 + partBytes(left, values) + partBytes(right, values) - runBytes(at);
    }

    private static int partBytes(int count, boolean values) {
        return count == 0 ? 0 : values || count <= SHORT_ZERO_RUN_MAX ? 1 : 2;
    }

    /**
     * Copies the array if it is shared or too small, then shifts the bytes after the run at {@code at} by {@code
     * growth}.
     */
    private void openGap(int at, int growth) {
        if (!own || bytes.length < length + growth) {
            bytes = Arrays.copyOf(
                    own ? bytes : Arrays.copyOfRange(bytes, offset, offset + length), length + growth + 32);
            offset = 0;
            own = true;
        }
        int next = at + runBytes(at);
        System.arraycopy(bytes, next, bytes, next + growth, length - next);
        length += growth;
    }

    /** Replaces a run with up to three runs: the registers on the left, the changed register and those on the right. */
    private void split(int run, int left, int value, int right) {
        boolean values = isValueRun(run);
        int old = runValue(run);
        int at = run;
        if (left > 0) {
            at = values ? putValue(at, old, left) : putZeros(at, left);
        }
        at = putValue(at, value, 1);
        if (right > 0) {
            if (values) {
                putValue(at, old, right);
            } else {
                putZeros(at, right);
            }
        }
    }

    private int putValue(int at, int value, int count) {
        bytes[at] = valueRun(value, count);
        return at + 1;
    }

    /**
     * Merges adjacent runs of equal value near a change. Checks the same runs as Redis, so the bytes stay identical.
     */
    private void mergeNeighbours(int from) throws CorruptException {
        int at = from;
        for (int looks = 0; at < length && looks < MERGE_RUNS_MAX; looks++) {
            if (isValueRun(at) && at + 1 < length && isValueRun(at + 1) && runValue(at) == runValue(at + 1)) {
                int together = runLength(at) + runLength(at + 1);
                if (together <= VALUE_RUN_MAX) {
                    bytes[at + 1] = valueRun(runValue(at + 1), together);
                    System.arraycopy(bytes, at + 1, bytes, at, length - at - 1);
                    length--;
                    continue;
                }
            }
            at += runBytes(at);
        }
    }

    /** Formats the runs for PFDEBUG DECODE. */
    String runs() throws CorruptException {
        StringBuilder text = new StringBuilder();
        for (int at = offset + HEADER_BYTES; at < end(); at += runBytes(at)) {
            text.append(text.isEmpty() ? "" : " ");
            if (isValueRun(at)) {
                text.append("v:").append(runValue(at)).append(',').append(runLength(at));
            } else {
                text.append(runBytes(at) == 1 ? "z:" : "Z:").append(runLength(at));
            }
        }
        return text.toString();
    }

    // ------------------------------------------------------------------ cardinality

    /** Returns a copy of the registers. */
    Registers registers() throws CorruptException {
        Registers registers = new Registers();
        mergeInto(registers);
        return registers;
    }

    /** Raises each of the given registers to its value in this sketch. */
    void mergeInto(Registers registers) throws CorruptException {
        if (isDense()) {
            registers.mergeDense(bytes, offset + HEADER_BYTES);
            return;
        }
        int register = 0;
        for (int at = offset + HEADER_BYTES; at < end(); at += runBytes(at)) {
            int count = runLength(at);
            if (register + count > REGISTERS) {
                throw new CorruptException();
            }
            int value = runValue(at);
            for (int i = 0; value > 0 && i < count; i++) {
                registers.raise(register + i, value);
            }
            register += count;
        }
        if (register != REGISTERS) {
            throw new CorruptException();
        }
    }

    boolean isCacheValid() {
        return bytes[offset + CARDINALITY_AT + 7] >= 0;
    }

    long cachedCardinality() {
        return (long) LONGS.get(bytes, offset + CARDINALITY_AT);
    }

    void cacheCardinality(long cardinality) {
        LONGS.set(bytes, offset + CARDINALITY_AT, cardinality);
    }

    /** Marks the cached cardinality as stale. */
    void invalidateCache() {
        bytes[offset + CARDINALITY_AT + 7] |= (byte) 0x80;
    }

    /** Estimates the number of distinct elements added. */
    long cardinality() throws CorruptException {
        if (isDense()) {
            return cardinality(registers().histogram());
        }
        int[] histogram = new int[64];
        int registers = 0;
        for (int at = offset + HEADER_BYTES; at < end(); at += runBytes(at)) {
            histogram[runValue(at)] += runLength(at);
            registers += runLength(at);
        }
        if (registers != REGISTERS) {
            throw new CorruptException();
        }
        return cardinality(histogram);
    }

    /** Returns the estimate for a {@link Registers#histogram}. */
    static long cardinality(int[] histogram) {
        double m = REGISTERS;
        double z = m * tau((m - histogram[RANK_BITS + 1]) / m);
        for (int value = RANK_BITS; value >= 1; value--) {
            z = (z + histogram[value]) * 0.5;
        }
        z += m * sigma(histogram[0] / m);
        return Math.round(ALPHA * m * m / z);
    }

    private static double sigma(double x) {
        if (x == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = x;
        double weight = 1;
        double sum = x;
        double before;
        do {
            power *= power;
            before = sum;
            sum += power * weight;
            weight += weight;
        } while (sum != before);
        return sum;
    }

    private static double tau(double x) {
        if (x == 0 || x == 1) {
            return 0;
        }
        double root = x;
        double weight = 1;
        double sum = 1 - x;
        double before;
        do {
            root = Math.sqrt(root);
            before = sum;
            weight *= 0.5;
            sum -= (1 - root) * (1 - root) * weight;
        } while (sum != before);
        return sum / 3;
    }
}
