package dev.vedette.replication.backlog;

import dev.vedette.bus.local.StreamBytes;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replication backlog: the most recent bytes of the change stream, at least repl-backlog-size of them. It feeds all
 * replicas and serves partial resyncs.
 *
 * <p>The backlog is a linked list of off-heap blocks, each at a fixed stream position:
 *
 * <pre>
 *    start                                                     end
 *      |  block      |  block      |  block      |  block ....|  free  |
 *                 ^ cursor of a slow replica            ^ cursor of a fast one
 * </pre>
 *
 * <p>Replicas hold cursors, not copies, so ten slow replicas use as much memory as the slowest one. Slices go to the
 * socket without copying. A slice retains its block's memory until it is released, even after the block is trimmed.
 * {@link #trim} removes blocks from the head once neither the configured size nor a reader needs them. Bytes retained
 * for a slow replica are also available for partial resyncs.
 *
 * <p>A position is the number of stream bytes before a point. Redis's PSYNC offsets are 1-based, so the byte at
 * position p has offset p + 1.
 */
public final class Backlog {

    /** The minimum repl-backlog-size, as in Redis. */
    public static final long SIZE_BYTES_MIN = 16 * 1024;

    public static final int BLOCK_BYTES_MIN = 16 * 1024;

    /** Blocks are at most 1/BLOCKS_MIN of the backlog size, so that trimming stays close to the configured size. */
    private static final int BLOCKS_MIN = 16;

    private static final class Block {
        final long start;
        final ByteBuf bytes;
        final int capacity;
        int used;
        /** The position of the first {@link #append} call that started in this block (a command boundary), or -1. */
        long firstCommand = -1;

        @Nullable
        Block next;

        Block(long start, ByteBuf bytes) {
            this.start = start;
            this.bytes = bytes;
            this.capacity = bytes.capacity();
        }

        long end() {
            return start + used;
        }
    }

    private @Nullable Block first;
    private @Nullable Block last;
    private boolean released;
    private long start;
    private long end;
    private long sizeBytes;
    private long memoryBytes;

    /** Creates an empty backlog that starts at the given stream position. */
    public Backlog(long position, long sizeBytes) {
        this.start = position;
        this.end = position;
        this.sizeBytes = Math.max(sizeBytes, SIZE_BYTES_MIN);
    }

    /** Returns the position after the last byte. */
    public long end() {
        return end;
    }

    /**
     * Returns repl_backlog_first_byte_offset: the offset of the oldest byte, or of the next byte if the backlog is
     * empty.
     */
    public long firstByteOffset() {
        return start + 1;
    }

    /** Returns repl_backlog_histlen: the number of stream bytes stored. */
    public long historyBytes() {
        return end - start;
    }

    /** Returns the total capacity of all blocks. */
    public long memoryBytes() {
        return memoryBytes;
    }

    /**
     * Estimates the memory that {@link #trim} would free for this position: whole blocks that are needed neither for
     * the configured size nor for the bytes from {@code position} onwards.
     */
    public long bytesBefore(long position) {
        long required = Math.max(sizeBytes, end - position) + blockLimit();
        return Math.max(0, memoryBytes - required) / BLOCK_BYTES_MIN * BLOCK_BYTES_MIN;
    }

    /** Returns the position up to which appends need no new block. */
    public long roomUntil() {
        return last == null ? end : last.start + last.capacity;
    }

    /** Returns true if the stream can be served starting at this 1-based offset. */
    public boolean covers(long offset) {
        return offset > start && offset <= end + 1;
    }

    /** Appends complete commands. Whole chunks become blocks without a copy. */
    public void append(StreamBytes commands) {
        long boundary = end;
        for (ByteBuf part : commands.parts()) {
            if (part.readableBytes() == StreamBytes.CHUNK_BYTES && StreamBytes.CHUNK_BYTES <= blockLimit()) {
                fill(link(new Block(end, part.retainedSlice())), StreamBytes.CHUNK_BYTES, boundary);
            } else {
                copy(part, boundary);
            }
        }
    }

    private void copy(ByteBuf part, long boundary) {
        for (int from = part.readerIndex(); from < part.writerIndex(); ) {
            Block tail = last == null || last.used == last.capacity ? grow() : last;
            int count = Math.min(part.writerIndex() - from, tail.capacity - tail.used);
            tail.bytes.setBytes(tail.used, part, from, count);
            fill(tail, count, boundary);
            from += count;
        }
    }

    private void fill(Block tail, int count, long boundary) {
        if (end == boundary && tail.firstCommand < 0) {
            tail.firstCommand = end;
        }
        tail.used += count;
        end += count;
    }

    private Block grow() {
        return link(new Block(end, StreamBytes.allocate(BLOCK_BYTES_MIN)));
    }

    private Block link(Block block) {
        if (last == null) {
            first = block;
        } else {
            last.next = block;
        }
        last = block;
        memoryBytes += block.capacity;
        return block;
    }

    /** Returns the maximum size of a new block. */
    private long blockLimit() {
        return Math.clamp(sizeBytes / BLOCKS_MIN, BLOCK_BYTES_MIN, StreamBytes.CHUNK_BYTES);
    }

    /** Returns the earliest known command boundary in the backlog, or {@link #end} if no boundary is known. */
    public long firstCommand() {
        for (Block block = first; block != null; block = block.next) {
            if (block.firstCommand >= 0) {
                return block.firstCommand;
            }
        }
        return end;
    }

    /**
     * Returns the bytes between two positions as zero-copy slices. The caller must release each slice.
     *
     * @throws IllegalArgumentException if the range is not in the backlog
     */
    public List<ByteBuf> slices(long from, long to) {
        if (to > end) {
            throw new IllegalArgumentException("position " + to + " is not within " + start + ".." + end);
        }
        List<ByteBuf> slices = new ArrayList<>();
        Cursor cursor = cursorAt(from);
        while (cursor.position < to) {
            slices.add(Objects.requireNonNull(
                    cursor.next((int) Math.min(Integer.MAX_VALUE, to - cursor.position)), "the backlog is released"));
        }
        return slices;
    }

    /** Sets the minimum number of bytes to keep. Takes effect at the next {@link #trim}. */
    public void resize(long newSizeBytes) {
        sizeBytes = Math.max(newSizeBytes, SIZE_BYTES_MIN);
    }

    /**
     * Removes blocks from the head that neither the configured size nor any reader needs.
     *
     * @param neededFrom the position of the slowest reader, or {@link #end} if there are no readers
     */
    public void trim(long neededFrom) {
        while (first != null && first != last) {
            Block head = first;
            if (head.end() > neededFrom || historyBytes() - head.used <= sizeBytes) {
                return;
            }
            first = head.next;
            start = head.end();
            memoryBytes -= head.capacity;
            head.bytes.release();
        }
    }

    /** Frees all blocks. Outstanding slices stay valid until they are released; cursors return no more data. */
    public void release() {
        if (released) {
            return;
        }
        released = true;
        for (Block block = first; block != null; block = block.next) {
            block.bytes.release();
        }
        first = null;
        last = null;
        memoryBytes = 0;
        start = end;
    }

    /**
     * Creates a cursor at the given position.
     *
     * @throws IllegalArgumentException if the position is not in the backlog
     */
    public Cursor cursorAt(long position) {
        if (position < start || position > end) {
            throw new IllegalArgumentException("position " + position + " is not within " + start + ".." + end);
        }
        return new Cursor(position);
    }

    /** One reader's position in the backlog. */
    public final class Cursor {
        private long position;
        private @Nullable Block block;

        private Cursor(long position) {
            this.position = position;
        }

        /** Returns the position of the first byte that {@link #next} will return. */
        public long position() {
            return position;
        }

        /** Returns the number of unread bytes; 0 after the backlog is released. */
        public long remaining() {
            return released ? 0 : end - position;
        }

        /**
         * Returns a zero-copy slice of up to {@code maxBytes} unread bytes, or null if all bytes have been read. The
         * caller must release the slice.
         */
        public @Nullable ByteBuf next(int maxBytes) {
            if (remaining() == 0) {
                return null;
            }
            Block at = block == null ? blockAt(position) : block;
            while (position == at.end() && at.next != null) {
                at = at.next;
            }
            block = at;
            int from = (int) (position - at.start);
            int count = Math.min(maxBytes, at.used - from);
            position += count;
            return at.bytes.retainedSlice(from, count);
        }
    }

    private Block blockAt(long position) {
        Block block = first;
        while (block != null) {
            if (position < block.end()) {
                return block;
            }
            block = block.next;
        }
        throw new IllegalStateException("no block holds position " + position);
    }
}
