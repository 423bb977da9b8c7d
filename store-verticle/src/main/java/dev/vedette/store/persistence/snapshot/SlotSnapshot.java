package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time copy of some hash slots, as chunks of RESP commands. A chunk may end inside a command. Encoding runs on
 * a worker thread and pauses while {@link #CHUNKS_AHEAD} chunks are unacknowledged. Thread: the store's event loop.
 */
public final class SlotSnapshot {

    /** The maximum size of a chunk. */
    public static final int CHUNK_BYTES = 64 * 1024;

    /** Small, because the target may apply all chunks that it has received before it serves its clients again. */
    public static final int CHUNKS_AHEAD = 8;

    private final Semaphore window = new Semaphore(CHUNKS_AHEAD);
    private final AtomicLong keysWritten = new AtomicLong();
    private final Snapshot snapshot;

    /**
     * Fixes the snapshot point and starts encoding. Call between commands.
     *
     * @param chunks receives the chunks in order, on the event loop
     * @param ended called once after the last chunk, with null on success or with the failure
     */
    public SlotSnapshot(
            Keyspace keyspace,
            BitSet slots,
            ServerConfig config,
            PersistenceState state,
            SnapshotEnvironment environment,
            Consumer<byte[]> chunks,
            Consumer<@Nullable Throwable> ended) {
        Semaphore free = window;
        SnapshotSink sink = (array, offset, length) -> {
            for (int at = offset; at < offset + length; at += CHUNK_BYTES) {
                try {
                    free.acquire();
                } catch (InterruptedException cancelled) {
                    throw new InterruptedIOException("cancelled");
                }
                byte[] chunk = Arrays.copyOfRange(array, at, at + Math.min(CHUNK_BYTES, offset + length - at));
                environment.loop().execute(() -> chunks.accept(chunk));
            }
        };
        DumpStyle style = DumpStyle.now(config, state, keyspace, environment, null, false);
        snapshot = Snapshot.ofSlots(keyspace, slots, style, sink, environment, keysWritten::set, ended);
        snapshot.start();
    }

    /** Reports that the receiver has applied one chunk. */
    public void acknowledge() {
        window.release();
    }

    /** Returns the approximate number of keys encoded so far. */
    public long keysWritten() {
        return keysWritten.get();
    }

    /** Stops encoding. The end is still reported. */
    public void cancel() {
        snapshot.cancel();
    }
}
