package dev.vedette.wire.rdb;

import org.jetbrains.annotations.ApiStatus;

/** The bytes of a {@link DumpPayload}, which need not be in one array. */
@ApiStatus.Internal
public record PayloadBytes(int length, Content content) {

    static final int BUFFER_BYTES = 64 * 1024;

    /** Provides random access to the bytes. */
    @FunctionalInterface
    public interface Content {
        void read(int at, byte[] to, int offset, int count);
    }

    static PayloadBytes of(byte[] array) {
        return new PayloadBytes(
                array.length, (at, to, offset, count) -> System.arraycopy(array, at, to, offset, count));
    }

    byte[] toArray(int at, int count) {
        byte[] copy = new byte[count];
        content.read(at, copy, 0, count);
        return copy;
    }

    /** Returns the CRC-64 of the bytes before {@code end}. */
    long checksum(int end) {
        byte[] buffer = new byte[Math.min(end, BUFFER_BYTES)];
        long crc = 0;
        for (int at = 0; at < end; ) {
            int count = Math.min(buffer.length, end - at);
            content.read(at, buffer, 0, count);
            crc = Crc64.update(crc, buffer, 0, count);
            at += count;
        }
        return crc;
    }

    /** Returns a reader of the bytes before {@code end}. */
    RdbReader reader(int end) {
        byte[] buffer = toArray(0, Math.min(length, BUFFER_BYTES));
        int buffered = Math.min(end, buffer.length);
        return new RdbReader(new Source(buffered, end), false, buffer, buffered);
    }

    /** Reads a range of the bytes. */
    final class Source implements RdbSource {
        private final int end;
        private int position;

        private Source(int position, int end) {
            this.position = position;
            this.end = end;
        }

        /** Returns an independent source that starts at another position. */
        Source from(long start) {
            return new Source((int) start, end);
        }

        @Override
        public int fill(byte[] array, int offset, int countMax) {
            if (position == end) {
                return -1;
            }
            int count = Math.min(countMax, end - position);
            content.read(position, array, offset, count);
            position += count;
            return count;
        }
    }
}
