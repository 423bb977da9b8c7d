package dev.vedette.store.type.stream;

import dev.vedette.keyspace.Value;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbStream;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds streams from an RDB. */
public final class StreamLoader implements ValueLoader {

    private @Nullable StreamValue value;
    private boolean streamCounted;
    private @Nullable StreamGroup group;
    private @Nullable StreamConsumer consumer;
    /** The pending entries of the current group that have no consumer yet. */
    private long ownerless;

    @Override
    public void begin(int sizeHint) {
        value = new StreamValue();
        group = null;
        ownerless = 0;
    }

    public void streamBlock(long millis, long sequence, byte[] listpack, int length) throws IOException {
        if (!Objects.requireNonNull(value).load(millis, sequence, listpack, length)) {
            throw RdbFormatException.corrupt("Listpack re-added with existing key");
        }
    }

    public void streamState(RdbStream state) {
        StreamValue stream = Objects.requireNonNull(value);
        StreamId last = new StreamId(state.lastMillis(), state.lastSequence());
        streamCounted = state.isCounted();
        if (streamCounted) {
            stream.loaded(
                    last,
                    new StreamId(state.firstMillis(), state.firstSequence()),
                    new StreamId(state.deletedMillis(), state.deletedSequence()),
                    state.entriesAdded());
        } else {
            stream.loaded(last);
        }
    }

    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) throws IOException {
        endGroup();
        StreamValue stream = Objects.requireNonNull(value);
        StreamId last = new StreamId(lastMillis, lastSequence);
        StreamGroup created = stream.createGroup(name, last, streamCounted ? entriesRead : stream.entriesUpTo(last));
        if (created == null) {
            throw RdbFormatException.corrupt("Duplicated consumer group name");
        }
        group = created;
    }

    public void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) throws IOException {
        if (begunGroup().addPending(new StreamId(millis, sequence), deliveredAtMillis, deliveries) < 0) {
            throw RdbFormatException.corrupt("Duplicated global PEL entry loading stream consumer group");
        }
        ownerless++;
    }

    public void streamConsumer(byte[] name, long seenAtMillis) throws IOException {
        consumer = begunGroup().createConsumer(name, seenAtMillis);
        if (consumer == null) {
            throw RdbFormatException.corrupt("Duplicate stream consumer detected.");
        }
        consumer.active(seenAtMillis); // the best estimate, for the formats that lack the active time
    }

    public void streamConsumerActive(long activeAtMillis) {
        Objects.requireNonNull(consumer).active(activeAtMillis);
    }

    public void streamNacked(long millis, long sequence) throws IOException {
        StreamGroup of = begunGroup();
        long position = of.findPending(new StreamId(millis, sequence));
        if (position < 0) {
            throw RdbFormatException.corrupt("Stream NACK zone entry not found in group global PEL");
        }
        if (of.owner(position) != null || of.isReleased(position)) {
            throw RdbFormatException.corrupt("Stream NACK zone entry has a consumer or is listed twice");
        }
        of.release(position, of.deliveries(position));
        ownerless--;
    }

    public void streamIdempotence(RdbIdempotence state) {
        if (state.equals(RdbIdempotence.UNUSED)) {
            return;
        }
        StreamIdempotency idempotency = Objects.requireNonNull(value).writableIdempotency();
        if (!state.isDefault()) {
            idempotency.configure((int) state.durationSeconds(), (int) state.maxSize());
        }
        for (RdbIdempotence.Producer producer : state.producers()) {
            for (RdbIdempotence.Message message : producer.messages()) {
                idempotency.record(producer.id(), message.id(), new StreamId(message.millis(), message.sequence()));
            }
        }
        idempotency.setCounters(state.added(), state.duplicates());
    }

    public void streamOwned(long millis, long sequence) throws IOException {
        StreamGroup of = begunGroup();
        StreamConsumer owner = consumer;
        if (owner == null) {
            throw new IllegalStateException("pending entry outside a consumer");
        }
        long position = of.findPending(new StreamId(millis, sequence));
        if (position < 0) {
            throw RdbFormatException.corrupt("Consumer entry not found in group global PEL");
        }
        if (of.owner(position) != null) {
            throw RdbFormatException.corrupt("Duplicated consumer PEL entry loading a stream consumer group");
        }
        of.assign(position, owner);
        ownerless--;
    }

    private StreamGroup begunGroup() {
        StreamGroup now = group;
        if (now == null) {
            throw new IllegalStateException("stream data outside a consumer group");
        }
        return now;
    }

    private void endGroup() throws IOException {
        group = null;
        consumer = null;
        if (ownerless != 0) {
            throw RdbFormatException.corrupt("Stream CG PEL entry without consumer");
        }
    }

    @Override
    public @Nullable Value current() {
        return value;
    }

    @Override
    public Value finish() throws IOException {
        endGroup();
        Value finished = Objects.requireNonNull(value);
        value = null;
        return finished;
    }
}
