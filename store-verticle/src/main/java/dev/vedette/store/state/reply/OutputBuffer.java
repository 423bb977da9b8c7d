package dev.vedette.store.state.reply;

import dev.vedette.keyspace.Blob;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a session has written and its connection has not yet taken. It knows nothing of RESP.
 *
 * <p>The content is a list of immutable parts, followed by a short array, the <em>tail</em>, to which new bytes go. A
 * session without a socket has no parts, so its tail grows. A <em>position</em> counts all bytes since the session began,
 * and therefore stays valid however the content is stored.
 */
public final class OutputBuffer {

    /** The limit for a buffer without parts. */
    static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 16;

    private static final byte[] NONE = new byte[0];
    private static final int FIRST_BYTES = 1024;
    private static final int REUSED_BYTES_MAX = 32 * 1024;
    /** Limits the parts of a long string, so that the account follows a reader's progress. */
    private static final int PIECES_PER_SHARED_PART = 16;
    /** A string that is stored in several blobs may share pieces of this fraction of the usual minimum. */
    private static final int SHARED_PIECE_DIVISOR = 8;

    byte[] tail = NONE;
    int tailLength;

    private final Deque<ByteBuf> parts = new ArrayDeque<>(0);
    private @Nullable OutputParts factory;
    private long tailPosition;
    private long takenBytes;
    private boolean borrowing;
    private int peakLength;

    OutputBuffer() {}

    /** Stores long output in parts from now on. The buffer must be empty. */
    public void useParts(OutputParts newFactory) {
        release();
        factory = newFactory;
    }

    /** Returns the position of the next byte. */
    public long position() {
        return tailPosition + tailLength;
    }

    /** Returns the position of the first byte that is still buffered. */
    public long takenBytes() {
        return takenBytes;
    }

    public long size() {
        return position() - takenBytes;
    }

    /** Returns whether the tail holds all the content. */
    public boolean isContiguous() {
        return tailPosition == takenBytes;
    }

    boolean usesParts() {
        return factory != null;
    }

    // ------------------------------------------------------------------ appending

    /** Ensures that {@code count} more bytes fit into the tail. */
    void makeRoom(int count) {
        long most = factory == null ? ARRAY_BYTES_MAX : factory.heapBytesMax;
        if ((long) tailLength + count > most) {
            seal();
        }
        if (tail.length - tailLength < count) {
            long doubled = Math.min(most, Math.max(FIRST_BYTES, 2L * tail.length));
            tail = Arrays.copyOf(tail, Math.max((int) doubled, tailLength + count));
        }
    }

    /** Returns whether a string of this length is always copied, and in one piece. */
    boolean isShort(long count) {
        return factory == null || count < factory.sharedBytesMin;
    }

    /**
     * Appends a prefix of the range, and returns its length.
     *
     * @param mayShare whether the range belongs to a string that is not {@linkplain #isShort short}
     */
    int appendPrefix(Blob blob, int at, int count, boolean mayShare) {
        if (mayShare && factory != null && isWorthSharing(count, factory)) {
            ByteBuf shared = factory.share(blob, at, Math.min(count, PIECES_PER_SHARED_PART * factory.sharedBytesMin));
            if (shared != null) {
                seal();
                return addPart(shared);
            }
        }
        int copied = factory == null ? count : Math.min(count, factory.heapBytesMax);
        if (tail.length - tailLength < copied) {
            makeRoom(copied);
        }
        blob.read(at, tail, tailLength, copied);
        tailLength += copied;
        return copied;
    }

    private boolean isWorthSharing(int count, OutputParts sizes) {
        // Output that fits into the tail takes a single write, which saves more than a short copy costs.
        boolean fits = isContiguous() && count <= Math.min(tail.length - tailLength, sizes.heapBytesMax);
        return !fits && count >= sizes.sharedBytesMin / SHARED_PIECE_DIVISOR;
    }

    /** Turns the tail's content into parts. */
    private void seal() {
        peakLength = peakLength();
        if (factory != null) {
            for (int at = 0; at < tailLength; ) {
                at += addPart(factory.copyPrefix(tail, at, tailLength - at));
            }
            tailLength = 0;
        }
    }

    private int addPart(ByteBuf part) {
        parts.add(part);
        tailPosition += part.readableBytes();
        return part.readableBytes();
    }

    // ------------------------------------------------------------------ editing

    /** Moves the bytes from position {@code from} on to the earlier position {@code to}. */
    void moveBack(long from, long to) {
        if (to >= tailPosition) {
            int start = (int) (to - tailPosition);
            int passed = (int) (from - to);
            byte[] moved = Arrays.copyOfRange(tail, start + passed, tailLength);
            System.arraycopy(tail, start, tail, start + moved.length, passed);
            System.arraycopy(moved, 0, tail, start, moved.length);
            return;
        }
        seal();
        Deque<ByteBuf> moved = removeParts(from);
        Deque<ByteBuf> passed = removeParts(to);
        moved.forEach(this::addPart);
        passed.forEach(this::addPart);
    }

    /** Discards the buffered bytes from the position on. */
    void truncate(long position) {
        tailLength = Math.clamp(position - tailPosition, 0, tailLength);
        if (!isContiguous()) {
            removeParts(Math.max(position, takenBytes)).forEach(ByteBuf::release);
        }
    }

    private Deque<ByteBuf> removeParts(long from) {
        Deque<ByteBuf> removed = new ArrayDeque<>();
        while (tailPosition > from) {
            ByteBuf last = parts.removeLast();
            tailPosition -= last.readableBytes();
            if (tailPosition < from) {
                addPart(last.readRetainedSlice((int) (from - tailPosition)));
            }
            removed.addFirst(last);
        }
        return removed;
    }

    /** Returns a copy of the bytes from the position on. */
    public byte[] copyFrom(long position) {
        byte[] all = new byte[Math.toIntExact(size())];
        int at = 0;
        for (ByteBuf part : parts) {
            part.getBytes(part.readerIndex(), all, at, part.readableBytes());
            at += part.readableBytes();
        }
        System.arraycopy(tail, 0, all, at, tailLength);
        return position == takenBytes ? all : Arrays.copyOfRange(all, (int) (position - takenBytes), all.length);
    }

    // ------------------------------------------------------------------ emptying

    /** Empties a buffer that {@linkplain #useParts uses parts}. The receiver takes ownership of them. */
    public void drainTo(Consumer<ByteBuf> receiver) {
        seal();
        while (!parts.isEmpty()) {
            receiver.accept(parts.remove());
        }
        takenBytes = tailPosition;
    }

    /** Empties the buffer. Keeps the tail for reuse, unless it has grown large. */
    void clear() {
        peakLength = peakLength();
        long end = position();
        truncate(takenBytes);
        takenBytes = end;
        tailPosition = end;
        if (tail.length > REUSED_BYTES_MAX && !borrowing) {
            tail = NONE;
        }
    }

    /** Empties the buffer and frees all its memory. */
    public void release() {
        clear();
        releaseChunk();
        tail = NONE;
        borrowing = false;
    }

    /** Gives up the chunk that later parts would fill. Call when no output waits for the socket any more. */
    public void releaseChunk() {
        if (factory != null) {
            factory.reset();
        }
    }

    // ------------------------------------------------------------------ memory

    /** Returns whether {@link #borrow} may be called. */
    public boolean canBorrow() {
        return tailLength == 0 && !borrowing;
    }

    /** Uses the caller's array as the tail until {@link #giveBack}. */
    public void borrow(byte[] array) {
        tail = array;
        borrowing = true;
    }

    /** Returns the borrowed array, or null if there is none or it still holds output. */
    public byte @Nullable [] giveBack() {
        byte[] borrowed = borrowing && tailLength == 0 ? tail : null;
        if (borrowed != null) {
            tail = NONE;
        }
        borrowing = false;
        return borrowed;
    }

    /** Returns the heap memory besides the unsent bytes themselves. */
    public long overheadBytes() {
        return (borrowing ? 0 : tail.length - tailLength) + (factory == null ? 0 : factory.referenceBytes());
    }

    /** Returns the session's unsent bytes, here or in its connection, that are the values' own memory. */
    public long sharedBytes() {
        return factory == null ? 0 : factory.sharedBytes();
    }

    /** Returns the highest length of the tail since {@link #resetPeak}. */
    public int peakLength() {
        return Math.max(peakLength, tailLength);
    }

    public void resetPeak() {
        peakLength = 0;
    }
}
