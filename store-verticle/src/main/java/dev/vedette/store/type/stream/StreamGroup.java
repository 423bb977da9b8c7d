package dev.vedette.store.type.stream;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream's consumer group: its read position, its consumers and its pending entries list (PEL) of delivered but
 * unacknowledged entries.
 *
 * <p>Pending entries are addressed by opaque positions, where -1 means none. Adding or removing a pending entry
 * invalidates all positions. A pending entry has an owner unless it was released by XNACK ({@link #release}), or is
 * between {@link #addPending} and {@link #assign}.
 */
public final class StreamGroup {

    /** The value of {@link #entriesRead} when the count is unknown. */
    public static final long UNKNOWN = -1;

    private static final int DELIVERED_AT = 0;
    private static final int DELIVERIES = 1;
    /** Holds the owner's number, {@link #NO_OWNER}, or a release rank, which is less than both. */
    private static final int CONSUMER = 2;

    private static final int NO_OWNER = -1;
    private static final int CONSUMER_BYTES = 160;
    private static final int OBJECT_BYTES = 264;

    private final ValueMemory memory;
    private final byte[] name;
    private StreamId lastId;
    private long entriesRead;
    private final StreamIds pending;
    /** Sorted by name. */
    private final List<StreamConsumer> consumers = new ArrayList<>();

    private @Nullable StreamConsumer[] byNumber = new StreamConsumer[2];
    private long nameBytes;

    private long released;
    private long nextReleaseRank = Long.MIN_VALUE;

    /**
     * The pending IDs by {@link #rank}. Built by the first {@link #release} or {@link #longestIdleFirst}, so that other
     * groups do not pay for it.
     */
    private @Nullable StreamIds deliveryIndex;

    StreamGroup(ValueMemory memory, byte[] name, StreamId lastId, long entriesRead) {
        this(memory, name, lastId, entriesRead, StreamIds.withDetails(memory, 3));
    }

    private StreamGroup(ValueMemory memory, byte[] name, StreamId lastId, long entriesRead, StreamIds pending) {
        this.memory = memory;
        this.name = name;
        this.lastId = lastId;
        this.entriesRead = entriesRead;
        this.pending = pending;
    }

    /** Returns a copy in the given memory; see {@link BlobList#copy}. */
    StreamGroup copy(ValueMemory to) {
        StreamGroup copy = new StreamGroup(to, name, lastId, entriesRead, pending.copy(to));
        copy.byNumber = new StreamConsumer[byNumber.length];
        for (StreamConsumer consumer : consumers) {
            StreamConsumer own = consumer.copy(to);
            copy.consumers.add(own);
            copy.byNumber[own.number] = own;
        }
        copy.nameBytes = nameBytes;
        copy.released = released;
        copy.nextReleaseRank = nextReleaseRank;
        copy.deliveryIndex = deliveryIndex == null ? null : deliveryIndex.copy(to);
        return copy;
    }

    /** Frees the blobs of a group that has been removed. */
    void free() {
        pending.clear();
        consumers.forEach(consumer -> consumer.owned().clear());
        if (deliveryIndex != null) {
            deliveryIndex.clear();
        }
    }

    /** Returns the size without the blobs. */
    long memoryBytes() {
        return OBJECT_BYTES + name.length + (long) CONSUMER_BYTES * consumers.size() + nameBytes;
    }

    /** Returns the name, which must not be modified. */
    public byte[] name() {
        return name;
    }

    /** Returns the last delivered ID. */
    public StreamId lastId() {
        return lastId;
    }

    /** Returns the number of entries ever added to the stream up to {@link #lastId}, or {@link #UNKNOWN}. */
    public long entriesRead() {
        return entriesRead;
    }

    /** Sets the last delivered ID and the entries-read counter. */
    public void setLast(StreamId id, long read) {
        lastId = id;
        entriesRead = read;
    }

    // ------------------------------------------------------------------ consumers

    /** Returns the consumers, sorted by name. */
    public List<StreamConsumer> consumers() {
        return Collections.unmodifiableList(consumers);
    }

    /** Returns the consumer with the name, or null. */
    public @Nullable StreamConsumer consumer(byte[] consumerName) {
        int at = position(consumerName);
        return at < 0 ? null : consumers.get(at);
    }

    /** Creates a consumer. Returns null if the name is taken. */
    public @Nullable StreamConsumer createConsumer(byte[] consumerName, long nowMillis) {
        int at = position(consumerName);
        if (at >= 0) {
            return null;
        }
        int number = freeNumber();
        StreamConsumer consumer = new StreamConsumer(memory, consumerName, number, nowMillis);
        byNumber[number] = consumer;
        consumers.add(-at - 1, consumer);
        nameBytes += consumerName.length;
        return consumer;
    }

    /** Removes a consumer and its pending entries. */
    public void deleteConsumer(StreamConsumer consumer) {
        StreamIds owned = consumer.owned();
        for (long position = owned.first(); position >= 0; position = owned.next(position)) {
            long inGroup = pending.find(owned.millis(position), owned.sequence(position));
            unindex(inGroup);
            pending.remove(inGroup);
        }
        owned.clear();
        consumers.remove(position(consumer.name()));
        byNumber[consumer.number] = null;
        nameBytes -= consumer.name().length;
    }

    private int freeNumber() {
        int used = consumers.size();
        if (used == byNumber.length) {
            byNumber = Arrays.copyOf(byNumber, 2 * used);
        }
        // Unless consumers were deleted, all lower numbers are taken.
        for (int i = used; i < byNumber.length; i++) {
            if (byNumber[i] == null) {
                return i;
            }
        }
        int number = 0;
        while (byNumber[number] != null) {
            number++;
        }
        return number;
    }

    private int position(byte[] consumerName) {
        return ByName.find(consumers, StreamConsumer::name, consumerName);
    }

    // ------------------------------------------------------------------ pending entries

    /** Returns the number of pending entries. */
    public long pending() {
        return pending.size();
    }

    /** Returns the position of the pending entry with the lowest ID. */
    public long firstPending() {
        return pending.first();
    }

    /** Returns the position of the pending entry with the highest ID. */
    public long lastPending() {
        return pending.last();
    }

    /** Returns the position of the next pending entry. */
    public long nextPending(long position) {
        return pending.next(position);
    }

    /** Returns the position of the pending entry with the ID. */
    public long findPending(StreamId id) {
        return pending.find(id.millis(), id.sequence());
    }

    /** Returns the position of the first pending entry whose ID is at least {@code id}. */
    public long pendingFrom(StreamId id) {
        return pending.ceiling(id.millis(), id.sequence());
    }

    /** Returns the position of the consumer's first pending entry whose ID is at least {@code id}. */
    public long pendingFrom(StreamConsumer consumer, StreamId id) {
        StreamIds owned = consumer.owned();
        long position = owned.ceiling(id.millis(), id.sequence());
        return position < 0 ? -1 : pending.find(owned.millis(position), owned.sequence(position));
    }

    /** Returns the position of the consumer's next pending entry. */
    public long nextPending(StreamConsumer consumer, long position) {
        StreamIds owned = consumer.owned();
        long next = owned.next(owned.find(pending.millis(position), pending.sequence(position)));
        return next < 0 ? -1 : pending.find(owned.millis(next), owned.sequence(next));
    }

    public StreamId pendingId(long position) {
        return new StreamId(pending.millis(position), pending.sequence(position));
    }

    /** Returns the pending entry's last delivery time. */
    public long deliveredAtMillis(long position) {
        return pending.detail(position, DELIVERED_AT);
    }

    /** Returns the pending entry's delivery count. */
    public long deliveries(long position) {
        return pending.detail(position, DELIVERIES);
    }

    /** Returns the consumer that owns the pending entry, or null if it is released or not yet assigned. */
    public @Nullable StreamConsumer owner(long position) {
        long number = pending.detail(position, CONSUMER);
        return number < 0 ? null : byNumber[(int) number];
    }

    /** Adds a pending entry with no owner. Returns its position, or -1 if the ID is already pending. */
    public long addPending(StreamId id, long deliveredAtMillis, long deliveries) {
        long position = pending.add(id.millis(), id.sequence());
        if (position >= 0) {
            pending.setDetail(position, CONSUMER, NO_OWNER);
            setDelivery(position, deliveredAtMillis, deliveries);
        }
        return position;
    }

    /** Sets the pending entry's delivery time and delivery count. */
    public void deliver(long position, long deliveredAtMillis, long deliveries) {
        unindex(position);
        setDelivery(position, deliveredAtMillis, deliveries);
    }

    private void setDelivery(long position, long deliveredAtMillis, long deliveries) {
        pending.setDetail(position, DELIVERED_AT, deliveredAtMillis);
        pending.setDetail(position, DELIVERIES, deliveries);
        index(position);
    }

    /** Assigns the pending entry to the consumer, removing it from its previous owner. */
    public void assign(long position, StreamConsumer consumer) {
        if (owner(position) == consumer) {
            return;
        }
        detach(position);
        consumer.owned().add(pending.millis(position), pending.sequence(position));
        pending.setDetail(position, CONSUMER, consumer.number);
        index(position);
    }

    /** Removes the pending entry from the group and from its owner. */
    public void removePending(long position) {
        detach(position);
        pending.remove(position);
    }

    /** Removes the entry from its owner or from the released entries, and from the delivery index. */
    private void detach(long position) {
        unindex(position);
        StreamConsumer owner = owner(position);
        if (owner != null) {
            StreamIds owned = owner.owned();
            owned.remove(owned.find(pending.millis(position), pending.sequence(position)));
        } else if (isReleased(position)) {
            released--;
        }
    }

    // ------------------------------------------------------------------ released entries

    /**
     * Takes the pending entry from its owner and queues it for redelivery behind the other released entries. Its
     * delivery time becomes 0, so it satisfies any minimum idle time.
     */
    public void release(long position, long deliveries) {
        // Build the index now, because a snapshot reads it from another thread.
        deliveryIndex();
        detach(position);
        pending.setDetail(position, CONSUMER, nextReleaseRank++);
        pending.setDetail(position, DELIVERED_AT, 0);
        pending.setDetail(position, DELIVERIES, deliveries);
        released++;
        index(position);
    }

    /** Returns whether the pending entry was released and has not been claimed since. */
    public boolean isReleased(long position) {
        return pending.detail(position, CONSUMER) < NO_OWNER;
    }

    /** Returns the number of released entries. */
    public long released() {
        return released;
    }

    /** Iterates over the IDs of the released entries in release order. Modifies nothing. */
    public Iterator<StreamId> releasedIds() {
        return released == 0
                ? Collections.emptyIterator()
                : deliveryIndex().ids().limit(released).iterator();
    }

    // ------------------------------------------------------------------ delivery index

    /**
     * Iterates over the pending IDs: the released ones in release order, then the others by delivery time. The stream
     * must have been looked up for writing. Any change to a pending entry invalidates the iterator.
     */
    public Iterator<StreamId> longestIdleFirst() {
        return deliveryIndex().ids().iterator();
    }

    private StreamIds deliveryIndex() {
        if (deliveryIndex == null) {
            deliveryIndex = StreamIds.ranked(memory);
            for (long position = pending.first(); position >= 0; position = pending.next(position)) {
                index(position);
            }
        }
        return deliveryIndex;
    }

    /** Returns the release rank of a released entry, which is negative, and otherwise the delivery time. */
    private long rank(long position) {
        return isReleased(position) ? pending.detail(position, CONSUMER) : Math.max(0, deliveredAtMillis(position));
    }

    private void index(long position) {
        if (deliveryIndex != null) {
            deliveryIndex.add(rank(position), pending.millis(position), pending.sequence(position));
        }
    }

    private void unindex(long position) {
        if (deliveryIndex != null) {
            deliveryIndex.remove(
                    deliveryIndex.find(rank(position), pending.millis(position), pending.sequence(position)));
        }
    }

    /** Leaves out idle times, which each node takes from its own clock. */
    void digest(ValueDigest digest) {
        boolean exact = digest.scope() == ValueDigest.Scope.EXACT;
        digest.ordered(name());
        lastId().digest(digest);
        for (long at = firstPending(); at >= 0; at = nextPending(at)) {
            StreamConsumer owner = owner(at);
            pendingId(at).digest(digest);
            digest.ordered(owner == null ? new byte[0] : owner.name());
            digest.ordered(exact ? deliveries(at) : 0);
        }
        if (exact) {
            digest.ordered(entriesRead());
            releasedIds().forEachRemaining(id -> id.digest(digest));
            consumers().forEach(consumer -> digest.ordered(consumer.name()));
        }
    }
}
