package dev.vedette.wire.rdb;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** A string that is not stored in one array. A writer may request it more than once, and must get the same bytes. */
@ApiStatus.Internal
@FunctionalInterface
public interface RdbPieces {
    /** Receives pieces of any length, and does not retain them. */
    interface Sink extends RdbSink {
        void write(MemorySegment piece) throws IOException;

        @Override
        default void write(byte[] array, int offset, int length) throws IOException {
            write(MemorySegment.ofArray(array).asSlice(offset, length));
        }
    }

    /** Writes all pieces in order. */
    void writeTo(Sink sink) throws IOException;

    static RdbPieces of(List<MemorySegment> segments) {
        return sink -> {
            for (MemorySegment segment : segments) {
                sink.write(segment);
            }
        };
    }
}
