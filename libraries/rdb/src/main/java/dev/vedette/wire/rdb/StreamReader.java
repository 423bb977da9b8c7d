package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_2;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_3;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_4;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_5;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Parses one stream value. Each stream type adds fields to the one before it. */
final class StreamReader {

    private static final int ID_BYTES = 16;

    private final RdbInput in;
    private final int type;
    private final RdbVisitor visitor;
    private final ElementBuffer buffer;

    StreamReader(RdbInput in, int type, RdbVisitor visitor, ElementBuffer buffer) {
        this.in = in;
        this.type = type;
        this.visitor = visitor;
        this.buffer = buffer;
    }

    void read() throws IOException {
        long blocks = in.count("a number of stream nodes");
        long live = 0;
        for (long i = 0; i < blocks; i++) {
            live += block();
        }
        boolean counted = type >= TYPE_STREAM_LISTPACKS_2;
        RdbStream state = new RdbStream(
                in.count64(),
                in.count64(),
                in.count64(),
                counted ? in.count64() : 0,
                counted ? in.count64() : 0,
                counted ? in.count64() : 0,
                counted ? in.count64() : 0,
                counted ? in.count64() : 0,
                counted);
        if (state.length() != live) {
            visitor.repaired("a stream declares " + state.length() + " entries but contains " + live);
            state = state.withLength(live);
        }
        visitor.streamState(state);
        long groups = in.count("a number of consumer groups");
        for (long i = 0; i < groups; i++) {
            visitor.streamGroup(in.string(), in.count64(), in.count64(), counted ? in.count64() : -1);
            group();
        }
        if (type >= TYPE_STREAM_LISTPACKS_4) {
            visitor.streamIdempotence(idempotence());
        }
    }

    private long block() throws IOException {
        byte[] id = in.string();
        if (id.length != ID_BYTES) {
            throw in.corrupt("Stream node key entry is not the size of a stream ID");
        }
        byte[] listpack = buffer.read(in.openString());
        long live = new StreamBlob(listpack, buffer.length()).validate();
        if (live < 0) {
            throw in.corrupt("Stream listpack integrity check failed.");
        }
        ByteBuffer parts = ByteBuffer.wrap(id);
        visitor.streamBlock(parts.getLong(), parts.getLong(), listpack, buffer.length());
        return live;
    }

    private void group() throws IOException {
        long pending = in.count("a number of pending entries");
        for (long i = 0; i < pending; i++) {
            visitor.streamPending(in.longBigEndian(), in.longBigEndian(), in.longLittleEndian(), in.count64());
        }
        long consumers = in.count("a number of consumers");
        for (long i = 0; i < consumers; i++) {
            visitor.streamConsumer(in.string(), in.longLittleEndian());
            if (type >= TYPE_STREAM_LISTPACKS_3) {
                visitor.streamConsumerActive(in.longLittleEndian());
            }
            long owned = in.count("a number of pending entries");
            for (long k = 0; k < owned; k++) {
                visitor.streamOwned(in.longBigEndian(), in.longBigEndian());
            }
        }
        long nacked = type >= TYPE_STREAM_LISTPACKS_5 ? in.count("a number of released entries") : 0;
        for (long i = 0; i < nacked; i++) {
            visitor.streamNacked(in.longBigEndian(), in.longBigEndian());
        }
    }

    private RdbIdempotence idempotence() throws IOException {
        long duration = setting("duration", RdbIdempotence.DURATION_SECONDS_MAX);
        long maxSize = setting("max entries", RdbIdempotence.MAX_SIZE_MAX);
        List<RdbIdempotence.Producer> producers = new ArrayList<>();
        for (long left = in.count("a number of producers"); left > 0; left--) {
            byte[] id = in.string();
            List<RdbIdempotence.Message> messages = new ArrayList<>();
            for (long more = in.count("a number of message IDs"); more > 0; more--) {
                messages.add(new RdbIdempotence.Message(in.string(), in.count64(), in.count64()));
            }
            if (!messages.isEmpty()) {
                producers.add(new RdbIdempotence.Producer(id, messages));
            }
        }
        return new RdbIdempotence(duration, maxSize, producers, in.count64(), in.count64());
    }

    private long setting(String name, long max) throws IOException {
        long value = in.count64();
        if (value < 1 || value > max) {
            throw in.corrupt("Stream IDMP " + name + " out of range");
        }
        return value;
    }
}
