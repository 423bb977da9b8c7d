package dev.vedette.replication.replica;

import dev.vedette.bus.local.StreamFeed;
import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.bus.StoreClient;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * Delivers one link's command stream to the store, preserving its order. Use only on the verticle's context.
 *
 * <pre>
 *   messages (ApplyStream) --openFeed--> buffering --store caught up--> direct calls (StreamFeed)
 *        ^                                                                   |
 *        '----------------------- the feed is not ready ---------------------'
 * </pre>
 */
final class MasterStream {

    /** An ApplyMark barrier is sent after this many bytes of messages. */
    private static final long MARK_EVERY_BYTES = 1024 * 1024;
    /** The maximum number of bytes in flight to the store. */
    private static final long IN_FLIGHT_BYTES_MAX = 8 * 1024 * 1024;

    private final StoreClient store;
    private final long term;

    private long inFlightBytes;
    private long sinceMarkBytes;
    private @Nullable StreamFeed feed;
    private boolean feedAsked;
    /** Buffers input while the last messages are in flight, before the switch to the feed; null at other times. */
    private @Nullable Buffer beforeFeed;

    private boolean ended;
    private Runnable drained = () -> {};

    MasterStream(StoreClient store, long term) {
        this.store = store;
        this.term = term;
    }

    /** Sets the callback that runs when {@link #isFull} may have become false. */
    void onDrained(Runnable callback) {
        drained = callback;
    }

    /** Passes bytes to the store. They need not end at a command boundary. */
    void take(Buffer bytes) {
        StreamFeed direct = feed;
        if (direct != null && direct.isReady()) {
            direct.take(bytes);
        } else if (beforeFeed != null) {
            beforeFeed.appendBuffer(bytes);
        } else {
            feed = null; // reopened by the next openFeed
            send(bytes);
        }
    }

    /** Returns whether {@link #take} applies the bytes before it returns. */
    boolean isDirect() {
        return feed != null && feed.isReady();
    }

    /** Returns true if too many bytes are in flight, so that the socket should be paused. */
    boolean isFull() {
        return inFlightBytes > IN_FLIGHT_BYTES_MAX || (beforeFeed != null && beforeFeed.length() > IN_FLIGHT_BYTES_MAX);
    }

    /** Requests a direct feed into the store, unless one is already open or requested. */
    void openFeed() {
        if (feedAsked || feed != null) {
            return;
        }
        feedAsked = true;
        store.<StreamFeed>ask(new ToStore.OpenFeed(term))
                .compose(opened -> {
                    beforeFeed = Buffer.buffer(); // send no more messages, so that the barrier is the last one
                    return store.<Object>ask(new ToStore.ApplyMark(term)).map(taken -> opened);
                })
                .onComplete(opened -> {
                    feedAsked = false;
                    Buffer early = beforeFeed;
                    beforeFeed = null;
                    if (ended) {
                        return;
                    }
                    if (opened.succeeded()) {
                        feed = opened.result();
                    }
                    if (early != null && early.length() > 0) {
                        take(early);
                    }
                    drained.run();
                });
    }

    /** Discards input that is buffered for a pending feed, because the link has closed. */
    void end() {
        ended = true;
    }

    private void send(Buffer bytes) {
        store.tell(new ToStore.ApplyStream(term, bytes));
        inFlightBytes += bytes.length();
        sinceMarkBytes += bytes.length();
        if (sinceMarkBytes >= MARK_EVERY_BYTES) {
            long marked = inFlightBytes;
            sinceMarkBytes = 0;
            store.<Object>ask(new ToStore.ApplyMark(term)).onComplete(taken -> {
                inFlightBytes -= Math.min(inFlightBytes, marked);
                drained.run();
            });
        }
    }
}
