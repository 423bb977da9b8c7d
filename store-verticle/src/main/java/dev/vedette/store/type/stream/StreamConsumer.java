package dev.vedette.store.type.stream;

import dev.vedette.keyspace.ValueMemory;

/** A consumer in a {@link StreamGroup}: its name, its activity times and the IDs of its pending entries. */
public final class StreamConsumer {

    /** The value of {@link #activeAtMillis} for a consumer that has never received an entry. */
    public static final long NEVER = -1;

    private final byte[] name;

    /** The index by which the group's pending entries refer to this consumer. */
    final int number;

    private long seenAtMillis;
    private long activeAtMillis = NEVER;
    private final StreamIds owned;

    StreamConsumer(ValueMemory memory, byte[] name, int number, long seenAtMillis) {
        this(name, number, seenAtMillis, StreamIds.withDetails(memory, 0));
    }

    private StreamConsumer(byte[] name, int number, long seenAtMillis, StreamIds owned) {
        this.name = name;
        this.number = number;
        this.seenAtMillis = seenAtMillis;
        this.owned = owned;
    }

    StreamConsumer copy(ValueMemory memory) {
        StreamConsumer copy = new StreamConsumer(name, number, seenAtMillis, owned.copy(memory));
        copy.activeAtMillis = activeAtMillis;
        return copy;
    }

    StreamIds owned() {
        return owned;
    }

    /** Returns the name, which must not be modified. */
    public byte[] name() {
        return name;
    }

    /** Returns the time of the consumer's last command, in Unix milliseconds. */
    public long seenAtMillis() {
        return seenAtMillis;
    }

    /** Updates the last-seen time. */
    public void seen(long nowMillis) {
        seenAtMillis = nowMillis;
    }

    /** Returns when the consumer last read or claimed an entry, in Unix milliseconds, or {@link #NEVER}. */
    public long activeAtMillis() {
        return activeAtMillis;
    }

    /** Updates the time of the last successful read or claim. */
    public void active(long nowMillis) {
        activeAtMillis = nowMillis;
    }

    /** Returns the number of pending entries that this consumer owns. */
    public long pending() {
        return owned.size();
    }
}
