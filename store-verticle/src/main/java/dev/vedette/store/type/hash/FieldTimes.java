package dev.vedette.store.type.hash;

import dev.vedette.keyspace.ValueFeature;
import dev.vedette.store.type.sortedset.SortedSetValue;
import dev.vedette.store.type.table.PackedTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The expiry times of a hash's fields, stored as a sorted set whose scores are Unix milliseconds. */
final class FieldTimes implements PackedTable.Expiries {

    private static final int PACKED_MAX = 128;
    private static final int PACKED_FIELD_BYTES_MAX = 64;

    private static final long FAR_MILLIS = HashValue.REDIS_FIELD_EXPIRY_MAX_MILLIS + 1;
    private static final int EXACT_TIME_BYTES = 160;

    private final SortedSetValue times;
    /** The times beyond Redis's limit, which a score may round. Null if there are none. */
    private @Nullable Map<ByteBuffer, Long> exact;
    /** The number of times that Redis cannot even load from a dump. */
    private int farTimes;
    /** Cached, because {@link #successor} takes the sorted set's ordering away from this object. */
    private long earliestMillis;

    FieldTimes(int fieldLength) {
        this(SortedSetValue.forMember(fieldLength, PACKED_MAX, PACKED_FIELD_BYTES_MAX), Long.MAX_VALUE);
    }

    private FieldTimes(SortedSetValue times, long earliestMillis) {
        this.times = times;
        this.earliestMillis = earliestMillis;
    }

    /** Returns the earliest expiry time, or {@link Long#MAX_VALUE} if there is none. */
    @Override
    public long earliestMillis() {
        return earliestMillis;
    }

    boolean hasFarTimes() {
        return farTimes > 0;
    }

    /** Returns the field's expiry time, or -1. */
    long get(byte[] field, int offset, int length) {
        double at = times.score(field, offset, length);
        if (at >= FAR_MILLIS && exact != null) {
            return exact.getOrDefault(ByteBuffer.wrap(field, offset, length), (long) at);
        }
        return Double.isNaN(at) ? -1 : (long) at;
    }

    void set(byte[] field, int offset, int length, long atMillis) {
        forgetExact(field, offset, length);
        if (atMillis >= FAR_MILLIS) {
            if (exact == null) {
                exact = new HashMap<>();
            }
            exact.put(ByteBuffer.wrap(Arrays.copyOfRange(field, offset, offset + length)), atMillis);
            farTimes += atMillis > ValueFeature.LOADABLE_FIELD_EXPIRY_MAX_MILLIS ? 1 : 0;
        }
        times.put(field, offset, length, (double) atMillis, 0, PACKED_MAX, PACKED_FIELD_BYTES_MAX);
        changed();
    }

    void remove(byte[] field, int offset, int length) {
        if (times.remove(field, offset, length)) {
            forgetExact(field, offset, length);
            changed();
        }
    }

    private void forgetExact(byte[] field, int offset, int length) {
        Long removed = exact == null ? null : exact.remove(ByteBuffer.wrap(field, offset, length));
        if (removed != null && removed > ValueFeature.LOADABLE_FIELD_EXPIRY_MAX_MILLIS) {
            farTimes--;
        }
        if (exact != null && exact.isEmpty()) {
            exact = null;
        }
    }

    private void changed() {
        SortedSetValue.Ranked first = times.ranked(0, false);
        earliestMillis = first.next() ? Math.min((long) first.score(), Long.MAX_VALUE - 1) : Long.MAX_VALUE;
    }

    /** Returns up to {@code max} expired fields, earliest first. */
    List<byte[]> due(long nowMillis, int max) {
        List<byte[]> due = new ArrayList<>();
        SortedSetValue.Ranked first = times.ranked(0, false);
        while (due.size() < max && first.next() && first.score() <= nowMillis) {
            due.add(first.member());
        }
        return due;
    }

    FieldTimes copy() {
        return with(times.copy());
    }

    /** Like {@link #copy}, but cheaper. Afterwards this object supports only lookups of expiry times. */
    FieldTimes successor() {
        return with(times.successor());
    }

    private FieldTimes with(SortedSetValue sameTimes) {
        FieldTimes copy = new FieldTimes(sameTimes, earliestMillis);
        copy.exact = exact == null ? null : new HashMap<>(exact);
        copy.farTimes = farTimes;
        return copy;
    }

    @Override
    public long memoryBytes() {
        return 32 + times.memoryBytes() + (exact == null ? 0 : (long) EXACT_TIME_BYTES * exact.size());
    }
}
