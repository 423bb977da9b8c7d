package dev.vedette.wire.rdb;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A stream's state for idempotent producers (XADD IDMP), as RDB version 13 and later store it.
 *
 * @param durationSeconds how long a message ID is remembered
 * @param maxSize how many message IDs are remembered per producer
 * @param added the number of entries that were ever added with a message ID
 * @param duplicates the number of duplicates that were ever rejected
 */
@ApiStatus.Internal
public record RdbIdempotence(
        long durationSeconds, long maxSize, List<Producer> producers, long added, long duplicates) {

    /** The state of a stream that never used the feature, under Redis's default configuration. */
    public static final RdbIdempotence UNUSED = new RdbIdempotence(100, 100, List.of(), 0, 0);

    static final long DURATION_SECONDS_MAX = 86_400;
    static final long MAX_SIZE_MAX = 10_000;

    /** A producer and its remembered messages, oldest first. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Producer(byte[] id, List<Message> messages) {}

    /** A message ID and the ID of the stream entry that the message created. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Message(byte[] id, long millis, long sequence) {}

    /** Returns true if a format without this state loses nothing but the two statistics. */
    public boolean isDefault() {
        return producers.isEmpty() && durationSeconds == UNUSED.durationSeconds && maxSize == UNUSED.maxSize;
    }
}
