package dev.vedette.store.type.stream;

import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.RdbIdempotence;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/** Streams, with their consumer groups and idempotent producers. */
public final class StreamType implements DataType<StreamValue> {

    @Override
    public String name() {
        return ValueType.STREAM.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(
                StreamCommands.FAMILY,
                StreamReads.FAMILY,
                StreamGroupCommands.FAMILY,
                StreamClaims.FAMILY,
                StreamDeletions.FAMILY,
                StreamReleases.FAMILY,
                IdempotencyCommands.FAMILY,
                StreamInfo.FAMILY);
    }

    @Override
    public void write(StreamValue stream, RdbWriter out) throws IOException {
        out.beginStream(stream.blockCount());
        for (int i = 0; i < stream.blockCount(); i++) {
            StreamBlock block = stream.block(i);
            out.streamBlock(block.millis(), block.sequence(), block.listpack());
        }
        RdbStream state = new RdbStream(
                stream.size(),
                stream.lastId().millis(),
                stream.lastId().sequence(),
                stream.firstId().millis(),
                stream.firstId().sequence(),
                stream.maxDeletedId().millis(),
                stream.maxDeletedId().sequence(),
                stream.entriesAdded(),
                true);
        out.streamState(state, stream.groups().size());
        for (StreamGroup group : stream.groups()) {
            group(out, group);
        }
        // For an older format, the callers have checked that only expired records and the counters are lost.
        if (out.version().holds(DataFeature.STREAM_IDEMPOTENCE)) {
            out.streamIdempotence(idempotence(stream.idempotency()));
        }
    }

    @Override
    public boolean rewrite(byte[] key, StreamValue stream, CommandWriter out) throws IOException {
        return StreamRewrite.write(key, stream, out);
    }

    private static RdbIdempotence idempotence(StreamIdempotency state) {
        boolean unset = state.durationSeconds() == 0;
        return new RdbIdempotence(
                unset ? RdbIdempotence.UNUSED.durationSeconds() : state.durationSeconds(),
                unset ? RdbIdempotence.UNUSED.maxSize() : state.maxSize(),
                state.producers(),
                state.added(),
                state.duplicates());
    }

    private static void group(RdbWriter out, StreamGroup group) throws IOException {
        StreamId last = group.lastId();
        out.streamGroup(group.name(), last.millis(), last.sequence(), group.entriesRead(), group.pending());
        for (long position = group.firstPending(); position >= 0; position = group.nextPending(position)) {
            StreamId id = group.pendingId(position);
            out.streamPending(
                    id.millis(), id.sequence(), group.deliveredAtMillis(position), group.deliveries(position));
        }
        out.streamConsumers(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            out.streamConsumer(consumer.name(), consumer.seenAtMillis(), consumer.activeAtMillis(), consumer.pending());
            StreamIds owned = consumer.owned();
            for (long at = owned.first(); at >= 0; at = owned.next(at)) {
                out.streamOwned(owned.millis(at), owned.sequence(at));
            }
        }
        out.streamNackedCount(group.released());
        for (Iterator<StreamId> ids = group.releasedIds(); ids.hasNext(); ) {
            StreamId id = ids.next();
            out.streamNacked(id.millis(), id.sequence());
        }
    }
}
