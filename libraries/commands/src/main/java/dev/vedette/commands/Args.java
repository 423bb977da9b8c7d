package dev.vedette.commands;

import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one command, with the command name at index 0. They are slices of byte arrays, so parsing does not
 * allocate.
 *
 * <p>An instance is reused for the next command, so use {@link #bytes} or {@link #copy} to retain an argument. An
 * argument at offset 0 owns its array: {@link #copy} shares that array, and so does
 * {@link #bytes} if the argument fills it.
 *
 * <p>Every method also works on a {@link LongArgument}, but only {@link #read} and {@link #forEachPiece} avoid copying
 * all of it to the heap.
 */
public final class Args {

    /** Receives a part of an argument. The array is only lent. */
    @FunctionalInterface
    public interface PieceVisitor {
        /** @param at the piece's position in the argument */
        void piece(int at, byte[] array, int length);
    }

    private static final ThreadLocal<byte[]> PIECE = ThreadLocal.withInitial(() -> new byte[16 * 1024]);
    private static final byte[] NONE = new byte[0];

    /** The long arguments by index, or null if there are none. */
    private @Nullable Map<Integer, LongArgument> longArguments;

    private byte[][] arrays;
    private int[] offsets;
    private int[] lengths;
    private int count;

    /** Creates an empty argument list. */
    public Args() {
        this(8);
    }

    private Args(int expected) {
        arrays = new byte[expected][];
        offsets = new int[expected];
        lengths = new int[expected];
    }

    /** Removes all arguments, and releases the internal arrays if a command with many arguments enlarged them. */
    public void clear() {
        if (count > 64) {
            arrays = new byte[8][];
            offsets = new int[8];
            lengths = new int[8];
        }
        count = 0;
        longArguments = null;
    }

    /** Removes all arguments and drops the references to their arrays. */
    public void forget() {
        Arrays.fill(arrays, null);
        count = 0;
        longArguments = null;
    }

    /** Adds an argument; the bytes are not copied. */
    @SuppressWarnings("ReferenceEquality")
    public void add(byte[] array, int offset, int length) {
        if (count == arrays.length) {
            int larger = Math.max(8, count * 2);
            arrays = Arrays.copyOf(arrays, larger);
            offsets = Arrays.copyOf(offsets, larger);
            lengths = Arrays.copyOf(lengths, larger);
        }
        // Usually the same array as for the previous command; skipping the store avoids the GC write barrier.
        if (arrays[count] != array) {
            arrays[count] = array;
        }
        offsets[count] = offset;
        lengths[count++] = length;
    }

    /** Adds a whole array as an argument, without copying it. */
    public void add(byte[] argument) {
        add(argument, 0, argument.length);
    }

    /** Adds a long argument, without retaining it. */
    public void add(LongArgument argument) {
        if (longArguments == null) {
            longArguments = new HashMap<>();
        }
        longArguments.put(count, argument);
        add(NONE, 0, argument.length());
    }

    /** Creates arguments from strings, encoded as UTF-8. */
    public static Args of(String... words) {
        Args args = new Args();
        for (String word : words) {
            args.add(word.getBytes(StandardCharsets.UTF_8));
        }
        return args;
    }

    /** Creates arguments that reference the given arrays. */
    public static Args of(byte[][] words) {
        Args args = new Args();
        for (byte[] word : words) {
            args.add(word);
        }
        return args;
    }

    /** Returns the number of arguments, including the command name. */
    public int count() {
        return count;
    }

    /** Returns the array that holds argument {@code i} at {@link #offset}, for {@link #length} bytes. */
    public byte[] array(int i) {
        LongArgument argument = longArgument(i);
        return argument == null ? arrays[i] : argument.array();
    }

    /** Returns argument {@code i} if it is a long one, and otherwise null. */
    public @Nullable LongArgument longArgument(int i) {
        return longArguments == null ? null : longArguments.get(i);
    }

    /** Copies {@code length} bytes from position {@code at} of argument {@code i}. */
    public void read(int i, int at, byte[] to, int offset, int length) {
        Objects.checkFromIndexSize(at, length, lengths[i]);
        LongArgument argument = longArgument(i);
        if (argument == null) {
            System.arraycopy(arrays[i], offsets[i] + at, to, offset, length);
        } else {
            argument.read(at, to, offset, length);
        }
    }

    /** Passes argument {@code i} to the visitor, in order. Not reentrant. */
    public void forEachPiece(int i, PieceVisitor visitor) {
        byte[] piece = PIECE.get();
        for (int at = 0; at < lengths[i]; ) {
            int length = Math.min(piece.length, lengths[i] - at);
            read(i, at, piece, 0, length);
            visitor.piece(at, piece, length);
            at += length;
        }
    }

    /** See {@link #array}. */
    public int offset(int i) {
        return offsets[i];
    }

    /** See {@link #array}. */
    public int length(int i) {
        return lengths[i];
    }

    /** Returns argument {@code i} as an array that the caller may retain but must not modify. */
    public byte[] bytes(int i) {
        if (longArgument(i) != null) {
            byte[] copy = new byte[lengths[i]];
            read(i, 0, copy, 0, copy.length);
            return copy;
        }
        byte[] array = arrays[i];
        return offsets[i] == 0 && lengths[i] == array.length
                ? array
                : Arrays.copyOfRange(array, offsets[i], offsets[i] + lengths[i]);
    }

    /**
     * Decodes argument {@code i} as UTF-8, replacing malformed bytes. Use it for messages and options, never for data.
     */
    public String text(int i) {
        return new String(array(i), offsets[i], lengths[i], StandardCharsets.UTF_8);
    }

    /** Decodes argument {@code i} as Latin-1, one character per byte, which is the form that error replies expect. */
    public String latin(int i) {
        return new String(array(i), offsets[i], lengths[i], StandardCharsets.ISO_8859_1);
    }

    /** Returns whether argument {@code i} equals the given lower-case word, ignoring ASCII case. */
    public boolean is(int i, String lowerCaseWord) {
        int length = lengths[i];
        if (length != lowerCaseWord.length()) {
            return false;
        }
        byte[] array = array(i);
        int offset = offsets[i];
        for (int k = 0; k < length; k++) {
            int c = array[offset + k];
            if (c >= 'A' && c <= 'Z') {
                c += 'a' - 'A';
            }
            if (c != lowerCaseWord.charAt(k)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether argument {@code i} is a canonical 64-bit integer. */
    public boolean isInteger(int i) {
        return Decimals.isInteger(array(i), offsets[i], lengths[i]);
    }

    /** Parses an argument for which {@link #isInteger} is true. */
    public long integer(int i) {
        return Decimals.parse(array(i), offsets[i], lengths[i]);
    }

    /** Returns whether two arguments are equal. */
    public boolean same(int i, int k) {
        return Arrays.equals(
                array(i), offsets[i], offsets[i] + lengths[i], array(k), offsets[k], offsets[k] + lengths[k]);
    }

    /** Returns the total length of all arguments in bytes. */
    public long lengthSum() {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += lengths[i];
        }
        return sum;
    }

    /** Returns the total length of the long arguments. */
    public long longArgumentBytes() {
        return longArguments == null
                ? 0
                : longArguments.values().stream()
                        .mapToLong(LongArgument::length)
                        .sum();
    }

    /** Returns the command's size when encoded as a RESP array of bulk strings. */
    public long encodedLength() {
        long bytes = 3L + Decimals.length(count);
        for (int i = 0; i < count; i++) {
            bytes += 5L + Decimals.length(lengths[i]) + lengths[i];
        }
        return bytes;
    }

    /** Returns the approximate heap size of a {@link #copy}. */
    public long heldBytes() {
        return 80 + 36L * count + lengthSum();
    }

    /** Returns a copy that may be retained. */
    public Args copy() {
        return copied(false);
    }

    /** Like {@link #copy}, but shares the long arguments. The caller must {@link #release} the result. */
    public Args retainedCopy() {
        return copied(true);
    }

    /** Releases the long arguments, which must not be read afterwards. Idempotent. */
    public void release() {
        if (longArguments != null) {
            longArguments.values().forEach(LongArgument::release);
            longArguments = null;
        }
    }

    private Args copied(boolean sharesLongArguments) {
        Args copy = new Args(count);
        for (int i = 0; i < count; i++) {
            LongArgument argument = longArgument(i);
            if (argument != null && sharesLongArguments) {
                argument.retain();
                copy.add(argument);
            } else if (argument == null && offsets[i] == 0) {
                copy.add(arrays[i], 0, lengths[i]);
            } else {
                copy.add(bytes(i));
            }
        }
        return copy;
    }

    /** Returns all arguments as arrays that may be retained. */
    public byte[][] toArrays() {
        byte[][] all = new byte[count][];
        for (int i = 0; i < count; i++) {
            all[i] = bytes(i);
        }
        return all;
    }

    /** Returns the arguments from index {@code first} onwards. They share their bytes with this instance. */
    public Args from(int first) {
        Args rest = new Args();
        for (int i = first; i < count; i++) {
            LongArgument argument = longArgument(i);
            if (argument == null) {
                rest.add(arrays[i], offsets[i], lengths[i]);
            } else {
                rest.add(argument);
            }
        }
        return rest;
    }

    /** Returns the arguments from index {@code first} onwards, decoded by {@link #latin}. */
    public List<String> latinFrom(int first) {
        return IntStream.range(first, count).mapToObj(this::latin).toList();
    }
}
