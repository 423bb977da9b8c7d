package dev.vedette.search.engine.storage;

import dev.vedette.keyspace.NativeBlocks;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Collects a file's bytes, first on the heap and then in native chunks. Closing it joins them into one contiguous block. */
final class FileOutput extends OutputStream {

    /** Each chunk is freed as soon as it is copied, so closing needs only this much extra memory. */
    private static final long CHUNK_BYTES_MAX = 4 << 20;

    private final MemoryFile file;
    private final int heapBytesMax;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private final List<MemorySegment> chunks = new ArrayList<>();
    private final Queue<Arena> chunkArenas = new ArrayDeque<>();
    private long freeInLastChunk;
    private long length;
    private boolean closed;

    FileOutput(MemoryFile file, int heapBytesMax) {
        this.file = file;
        this.heapBytesMax = heapBytesMax;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // The arena is closed by its owner, which outlives this call.
    public void write(byte[] bytes, int offset, int count) {
        length += count;
        if (length <= heapBytesMax) {
            head.write(bytes, offset, count);
            return;
        }
        for (int done = 0; done < count; ) {
            if (freeInLastChunk == 0) {
                Arena arena = Arena.ofShared();
                chunkArenas.add(arena);
                chunks.add(NativeBlocks.allocate(
                        arena, Math.clamp(length, NativeBlocks.MAPPED_BYTES_MIN, CHUNK_BYTES_MAX)));
                freeInLastChunk = chunks.getLast().byteSize();
            }
            MemorySegment chunk = chunks.getLast();
            int part = (int) Math.min(count - done, freeInLastChunk);
            MemorySegment.copy(
                    bytes, offset + done, chunk, ValueLayout.JAVA_BYTE, chunk.byteSize() - freeInLastChunk, part);
            freeInLastChunk -= part;
            done += part;
        }
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // The arena is closed by its owner, which outlives this call.
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            MemorySegment start = MemorySegment.ofArray(head.toByteArray());
            if (chunks.isEmpty()) {
                file.fill(start, null);
                return;
            }
            Arena arena = Arena.ofShared();
            // Lucene aligns vectors to cache lines, relative to the start of the file.
            MemorySegment whole = NativeBlocks.allocate(arena, length).copyFrom(start);
            long at = start.byteSize();
            for (MemorySegment chunk : chunks) {
                MemorySegment.copy(chunk, 0, whole, at, Math.min(chunk.byteSize(), length - at));
                at += chunk.byteSize();
                chunkArenas.remove().close();
            }
            file.fill(whole, arena);
        } finally {
            chunkArenas.forEach(Arena::close);
            file.release();
        }
    }
}
