package dev.vedette.replication.replica;

import static dev.vedette.replication.node.ServerServices.reason;
import static java.lang.System.Logger.Level.INFO;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.TransferDecoder;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of one full sync. Receives the master's snapshot and has the store load it, from a file or
 * directly from the socket. {@link FullSyncState} lists the states.
 */
final class FullSync implements TransferDecoder.Sink {

    /** The master link that delivers the snapshot. */
    interface Link {
        /** Stops reading from the socket until {@link #resume}. */
        void pause();

        /** Resumes reading from the socket. */
        void resume();

        /** Reports transfer progress to the store. */
        void progressed();

        /** Signals that the snapshot is loaded and the command stream can be applied. */
        void synced();

        /** Signals that the snapshot could not be received or loaded; {@code line} is the log message. */
        void loadFailed(String line);
    }

    /** Prevents another sync from starting while the store is loading, even if the link has closed. */
    interface LoadGate {
        void loadBegins();

        void loadEnded();
    }

    private static final long PROGRESS_EVERY_MILLIS = 100;

    /** Makes temporary file names unique within the process. */
    private static final AtomicLong FILES = new AtomicLong();

    private final ServerServices node;
    private final ReplicationConfig config;
    private final long term;
    private final String replid;
    private final long offset;
    private final boolean withoutFile;
    private final Link link;
    private final LoadGate gate;
    private final TransferDecoder decoder = new TransferDecoder();

    private FullSyncState state = FullSyncState.PREPARING;
    private @Nullable RdbFile file;
    private @Nullable LiveSource live;
    private long progressMillis;

    /**
     * Creates a sync that waits for the transfer's header.
     *
     * @param term the current role term
     * @param replid the master's replication ID
     * @param offset the master's offset at the snapshot point
     * @param withoutFile true to load directly from the socket (diskless load)
     */
    FullSync(
            ServerServices node,
            ReplicationConfig config,
            long term,
            String replid,
            long offset,
            boolean withoutFile,
            Link link,
            LoadGate gate) {
        this.node = node;
        this.config = config;
        this.term = term;
        this.replid = replid;
        this.offset = offset;
        this.withoutFile = withoutFile;
        this.link = link;
        this.gate = gate;
    }

    private void enter(FullSyncState next) {
        state = state.to(next);
    }

    /**
     * Returns true if the whole snapshot has arrived and is waiting to be loaded. Further bytes belong to the stream.
     */
    boolean hasAll() {
        return state.hasAll();
    }

    /** Returns the snapshot's size in bytes, or 0 if it is unknown. */
    long sizeBytes() {
        return decoder.sizeBytes();
    }

    /** Returns the number of snapshot bytes received. */
    long readBytes() {
        return decoder.readBytes();
    }

    // ------------------------------------------------------------------ receiving

    /** Consumes bytes from the link and returns how many belong to the transfer. Call only until {@link #hasAll}. */
    int receive(Buffer bytes) {
        int used = decoder.feed(bytes, this);
        if (state.isOver()) {
            return bytes.length();
        }
        String error = decoder.error();
        if (error != null) {
            fail(error);
            return bytes.length();
        }
        long now = node.nowMillis();
        if (decoder.complete()) {
            link.progressed();
            receivedAll();
        } else if (now - progressMillis >= PROGRESS_EVERY_MILLIS) {
            progressMillis = now;
            link.progressed();
        }
        return used;
    }

    @Override
    public void begin(long sizeBytes) {
        String where = withoutFile ? "to parser" : "to disk";
        node.log().log(
                INFO,
                sizeBytes < 0
                        ? "MASTER <-> REPLICA sync: receiving streamed RDB from master with EOF " + where
                        : "MASTER <-> REPLICA sync: receiving " + sizeBytes + " bytes from master " + where);
        if (withoutFile) {
            beginStreaming();
        } else {
            beginFile();
        }
    }

    @Override
    public void data(Buffer bytes) {
        LiveSource toStore = live;
        RdbFile toDisk = file;
        boolean room = toStore != null ? toStore.put(bytes) : toDisk == null || toDisk.write(bytes);
        if (!room) {
            link.pause();
        }
    }

    private void beginStreaming() {
        enter(FullSyncState.STREAMING);
        LiveSource source = new LiveSource(() -> node.context().runOnContext(hop -> link.resume()));
        live = source;
        load(new ToStore.LoadSnapshot(term, null, source, replid, offset), "from socket");
    }

    private void beginFile() {
        enter(FullSyncState.RECEIVING);
        String name = "temp-" + node.nowMillis() / 1000 + "."
                + ProcessHandle.current().pid() + "." + FILES.incrementAndGet() + ".rdb";
        RdbFile begun = RdbFile.create(node.vertx(), config.directory(), name, link::resume, this::fileFailed);
        file = begun;
        node.store().tell(new ToStore.SnapshotArrives(term, begun.path(), begun.arriving()));
    }

    private void fileFailed(Throwable failure) {
        if (!state.isOver()) {
            fail(
                    "Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: "
                            + config.directory() + ": " + reason(failure));
        }
    }

    private void receivedAll() {
        LiveSource source = live;
        if (source != null) {
            source.end();
            if (state == FullSyncState.LOADED) {
                done();
            } else {
                enter(FullSyncState.DRAINING);
            }
            return;
        }
        RdbFile complete = file;
        if (complete == null) {
            throw new IllegalStateException("the transfer completed without a file or a live source");
        }
        enter(FullSyncState.CLOSING);
        link.pause();
        complete.complete().onComplete(closed -> {
            if (state.isOver()) {
                complete.abandon();
            } else if (closed.failed()) {
                fileFailed(closed.cause());
            } else {
                file = null; // the store now owns the file
                complete.arriving().end();
                enter(FullSyncState.LOADING);
                load(new ToStore.LoadSnapshot(term, complete.path(), null, replid, offset), "from disk");
            }
        });
    }

    // ------------------------------------------------------------------ loading

    private void load(ToStore.LoadSnapshot request, String where) {
        gate.loadBegins();
        boolean swaps = withoutFile && "swapdb".equals(config.disklessLoad());
        node.store().<StreamIdentity>ask(request).onComplete(answer -> {
            if (answer.succeeded()) {
                if (swaps) {
                    node.log().log(INFO, "MASTER <-> REPLICA sync: Swapping active DB with loaded DB");
                    node.log().log(INFO, "MASTER <-> REPLICA sync: Discarding old DB in background");
                }
                node.history().open(answer.result());
                loaded();
            } else {
                if (swaps) {
                    node.log().log(INFO, "MASTER <-> REPLICA sync: Discarding temporary DB in background");
                }
                String line =
                        "Failed trying to load the MASTER synchronization DB " + where + ": " + reason(answer.cause());
                if (state.isOver()) {
                    node.log().log(INFO, line); // caused by the closed link, which was already logged
                } else {
                    fail(line);
                }
            }
            gate.loadEnded();
        });
    }

    private void loaded() {
        if (state == FullSyncState.STREAMING) {
            enter(FullSyncState.LOADED);
        } else if (!state.isOver()) {
            done();
        }
    }

    private void done() {
        enter(FullSyncState.DONE);
        link.synced();
    }

    // ------------------------------------------------------------------ aborting

    private void fail(String line) {
        end();
        link.loadFailed(line);
    }

    /** Aborts an unfinished sync. A load from file that has already started runs to completion. */
    void end() {
        if (state.isOver()) {
            return;
        }
        enter(FullSyncState.ENDED);
        if (live != null) {
            live.fail("connection with the master lost");
        }
        if (file != null) {
            file.abandon();
        }
    }
}
