package dev.vedette.timeseries.command;

import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import java.nio.ByteBuffer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Rows in a buffer: a big-endian timestamp and the doubles of each. Shards send their rows in this form. */
final class PackedRows implements Rows {

    private static final int CHECKED_BYTES_MIN = 1 << 16;

    private final ByteBuffer bytes;
    private final int rowBytes;
    private int at;

    PackedRows(ByteBuffer bytes, int columns) {
        this.bytes = bytes;
        rowBytes = Long.BYTES * (1 + columns);
        at = -rowBytes;
    }

    /** Returns the newest sample of a series, or its rule's open bucket. */
    static Rows newest(SeriesValue series, @Nullable Sample openBucket) {
        ByteBuffer row = ByteBuffer.allocate(2 * Long.BYTES);
        if (openBucket != null) {
            row.putLong(openBucket.time()).putDouble(openBucket.value());
        } else if (!series.samples().isEmpty()) {
            row.putLong(series.samples().lastTime()).putDouble(series.samples().lastValue());
        }
        return new PackedRows(row.flip(), 1);
    }

    /** Returns the bytes of the rows, or null if {@code hasRoom} refuses their size. */
    static byte @Nullable [] pack(Rows rows, int columns, long limit, LongPredicate hasRoom) {
        ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES * (1 + columns));
        for (long count = 0; count < limit && rows.next(); count++) {
            if (!buffer.hasRemaining()) {
                long larger = 2L * buffer.capacity();
                if (larger > CHECKED_BYTES_MIN && (larger > Integer.MAX_VALUE || !hasRoom.test(2 * larger))) {
                    return null;
                }
                buffer = ByteBuffer.allocate((int) larger).put(buffer.flip());
            }
            buffer.putLong(rows.time());
            for (int i = 0; i < columns; i++) {
                buffer.putDouble(rows.value(i));
            }
        }
        byte[] bytes = new byte[buffer.position()];
        buffer.get(0, bytes);
        return bytes;
    }

    @Override
    public boolean next() {
        at += rowBytes;
        return at <= bytes.limit() - rowBytes;
    }

    @Override
    public long time() {
        return bytes.getLong(at);
    }

    @Override
    public double value(int column) {
        return bytes.getDouble(at + Long.BYTES * (1 + column));
    }
}
