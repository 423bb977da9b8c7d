package dev.vedette.store.type.stream;

import dev.vedette.wire.rdb.RdbIdempotence.Message;
import dev.vedette.wire.rdb.RdbIdempotence.Producer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication state of one stream (XADD IDMP): for each producer, the idempotent IDs of its recent messages and
 * the entries that they created.
 *
 * <p>A record expires {@link #durationSeconds} after the time in its entry's ID. A producer keeps at most {@link
 * #maxSize} records, and loses its oldest first. Readers ignore expired records, and {@link #expire} frees them.
 */
final class StreamIdempotency {

    /** Redis's default for both the duration in seconds and the number of records per producer. */
    public static final int DEFAULT_LIMIT = 100;

    /** The {@linkplain #isShared shared} state of the streams that have no limits yet. */
    static final StreamIdempotency UNSET = new StreamIdempotency();

    private static final StreamIdempotency DEFAULT = withLimits(DEFAULT_LIMIT, DEFAULT_LIMIT);

    private static final int PRODUCER_BYTES = 280;
    private static final int RECORD_BYTES = 160;
    /** This object, the map of producers, and the key's entry in the index of newer features. */
    private static final int TABLE_BYTES = 256;

    /** One producer's records, oldest first. Only the instance whose token is {@code owner} may modify them. */
    private record Window(Object owner, LinkedHashMap<ByteBuffer, StreamId> records) {}

    /** Ordered by last write, oldest first. Null while there is no producer. */
    private @Nullable LinkedHashMap<ByteBuffer, Window> producers;

    private Object owner = new Object();
    private int durationSeconds;
    private int maxSize;
    private boolean custom;
    private long added;
    private long duplicates;
    private long bytes;

    /** Returns an empty state with the server's limits, which may be {@linkplain #isShared shared}. */
    static StreamIdempotency inheriting(int durationSeconds, int maxSize) {
        return durationSeconds == DEFAULT_LIMIT && maxSize == DEFAULT_LIMIT
                ? DEFAULT
                : withLimits(durationSeconds, maxSize);
    }

    private static StreamIdempotency withLimits(int durationSeconds, int maxSize) {
        StreamIdempotency state = new StreamIdempotency();
        state.inherit(durationSeconds, maxSize);
        return state;
    }

    /** Returns whether the streams that never used IDMP share this instance. It must then not be modified. */
    boolean isShared() {
        return this == UNSET || this == DEFAULT;
    }

    /** Returns a copy that shares each producer's records copy-on-write. */
    StreamIdempotency copy() {
        StreamIdempotency copy = new StreamIdempotency();
        copy.producers = producers == null ? null : new LinkedHashMap<>(producers);
        copy.durationSeconds = durationSeconds;
        copy.maxSize = maxSize;
        copy.custom = custom;
        copy.added = added;
        copy.duplicates = duplicates;
        copy.bytes = bytes;
        if (producers != null) {
            owner = new Object();
        }
        return copy;
    }

    long memoryBytes() {
        return bytes + (producers == null ? 0 : TABLE_BYTES);
    }

    // ------------------------------------------------------------------ limits and counters

    /** Returns how long a record is kept, or 0 if the limits are unset and the server's directives apply. */
    public int durationSeconds() {
        return durationSeconds;
    }

    /** Returns the maximum number of records per producer, or 0 if the limits are unset. */
    public int maxSize() {
        return maxSize;
    }

    /** Adopts the server's limits, unless limits are already set. */
    public void inherit(int defaultDurationSeconds, int defaultMaxSize) {
        if (durationSeconds == 0) {
            durationSeconds = defaultDurationSeconds;
            maxSize = defaultMaxSize;
        }
    }

    /** Sets this stream's own limits and drops all records. */
    public void configure(int newDurationSeconds, int newMaxSize) {
        durationSeconds = newDurationSeconds;
        maxSize = newMaxSize;
        custom = newDurationSeconds != DEFAULT_LIMIT || newMaxSize != DEFAULT_LIMIT;
        producers = null;
        bytes = 0;
    }

    /** Returns whether there are no records and no configured limits, so that an older format loses only counters. */
    public boolean isPlain() {
        return producers == null && !custom;
    }

    /** Like {@link #isPlain()}, but ignores the records that have expired at the given time. */
    public boolean isPlain(long nowMillis) {
        return !custom
                && (producers == null || producers.values().stream().allMatch(window -> live(window, nowMillis) == 0));
    }

    /** Returns the number of records ever added. */
    public long added() {
        return added;
    }

    /** Returns the number of duplicates ever detected. */
    public long duplicates() {
        return duplicates;
    }

    public void countDuplicate() {
        duplicates++;
    }

    /** Sets the counters, after the records have been loaded. */
    public void setCounters(long addedCount, long duplicateCount) {
        added = addedCount;
        duplicates = duplicateCount;
    }

    // ------------------------------------------------------------------ records

    /** Returns the entry that the message created, or null if it is unknown or its record has expired. */
    public @Nullable StreamId find(byte[] producer, byte[] iid, long nowMillis) {
        Window window = producers == null ? null : producers.get(ByteBuffer.wrap(producer));
        StreamId entry = window == null ? null : window.records.get(ByteBuffer.wrap(iid));
        return entry == null || isExpired(entry, nowMillis) ? null : entry;
    }

    /** Adds a record as the producer's newest. The limits must be set, and the arrays are retained. */
    @SuppressWarnings("ReferenceEquality")
    public void record(byte[] producer, byte[] iid, StreamId entry) {
        LinkedHashMap<ByteBuffer, Window> all = producers;
        if (all == null) {
            all = new LinkedHashMap<>();
            producers = all;
        }
        ByteBuffer name = ByteBuffer.wrap(producer);
        Window window = all.remove(name);
        if (window == null) {
            window = new Window(owner, new LinkedHashMap<>());
            bytes += PRODUCER_BYTES + producer.length;
        } else if (!window.owner.equals(owner)) {
            window = new Window(owner, new LinkedHashMap<>(window.records));
        }
        all.put(name, window);
        if (window.records.putLast(ByteBuffer.wrap(iid), entry) == null) {
            bytes += RECORD_BYTES + iid.length;
        }
        if (window.records.size() > maxSize) {
            bytes -= RECORD_BYTES + window.records.pollFirstEntry().getKey().capacity();
        }
        added++;
    }

    /** Frees the least recently written producers whose records have all expired. Takes amortized constant time. */
    public void expire(long nowMillis) {
        LinkedHashMap<ByteBuffer, Window> all = producers;
        if (all == null) {
            return;
        }
        Iterator<Map.Entry<ByteBuffer, Window>> oldestFirst = all.entrySet().iterator();
        while (oldestFirst.hasNext()) {
            Map.Entry<ByteBuffer, Window> producer = oldestFirst.next();
            Window window = producer.getValue();
            if (!isExpired(window.records.lastEntry().getValue(), nowMillis) || live(window, nowMillis) > 0) {
                return;
            }
            bytes -= PRODUCER_BYTES + producer.getKey().capacity();
            for (ByteBuffer iid : window.records.keySet()) {
                bytes -= RECORD_BYTES + iid.capacity();
            }
            oldestFirst.remove();
        }
        producers = null;
    }

    /** Returns the number of producers that have an unexpired record. */
    public long liveProducers(long nowMillis) {
        return producers == null
                ? 0
                : producers.values().stream()
                        .filter(window -> live(window, nowMillis) > 0)
                        .count();
    }

    /** Returns the number of unexpired records. */
    public long liveRecords(long nowMillis) {
        return producers == null
                ? 0
                : producers.values().stream()
                        .mapToLong(window -> live(window, nowMillis))
                        .sum();
    }

    /** Returns all producers with their records, including expired ones that have not been freed. */
    @SuppressWarnings("ByteBufferBackingArray") // Every key wraps a whole array.
    public List<Producer> producers() {
        List<Producer> all = new ArrayList<>();
        if (producers != null) {
            producers.forEach((name, window) -> {
                List<Message> messages = new ArrayList<>(window.records.size());
                window.records.forEach(
                        (iid, entry) -> messages.add(new Message(iid.array(), entry.millis(), entry.sequence())));
                all.add(new Producer(name.array(), messages));
            });
        }
        return all;
    }

    private int live(Window window, long nowMillis) {
        int live = 0;
        for (StreamId entry : window.records.values()) {
            live += isExpired(entry, nowMillis) ? 0 : 1;
        }
        return live;
    }

    private boolean isExpired(StreamId entry, long nowMillis) {
        return entry.millis() >= 0 && entry.millis() <= nowMillis - durationSeconds * 1000L;
    }
}
