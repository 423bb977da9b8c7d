package dev.vedette.search.engine.storage;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.apache.lucene.store.ByteBuffersDataInput;
import org.apache.lucene.store.ByteBuffersIndexInput;
import org.apache.lucene.store.IndexInput;
import org.jspecify.annotations.Nullable;

/** The content of one file, which is empty until its output is closed. Reference-counted and thread-safe. */
final class MemoryFile {

    private final MemoryBudget budget;
    private MemorySegment content = MemorySegment.ofArray(new byte[0]);
    private @Nullable Arena arena;

    /** The directory and the output hold one reference each, and so does every input of native content. */
    private int references = 2;

    MemoryFile(MemoryBudget budget) {
        this.budget = budget;
    }

    /** @param owner the arena of native content, which this file closes; null for an array */
    synchronized void fill(MemorySegment bytes, @Nullable Arena owner) {
        content = bytes;
        arena = owner;
        budget.add(use(), length());
    }

    private Use use() {
        return arena == null ? Use.OTHER_HEAP : Use.OFF_HEAP;
    }

    synchronized long length() {
        return content.byteSize();
    }

    synchronized IndexInput open(String name) {
        if (arena == null) {
            ByteBuffer buffer = content.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
            return new ByteBuffersIndexInput(new ByteBuffersDataInput(List.of(buffer)), name);
        }
        references++;
        return new NativeInput(name, content, this);
    }

    synchronized void release() {
        if (--references != 0) {
            return;
        }
        budget.add(use(), -length());
        if (arena != null) {
            arena.close();
        }
    }
}
