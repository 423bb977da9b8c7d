package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.snapshot.SnapshotDownload;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Copies one shard as a replica does: a snapshot, then the stream. */
public final class ReplicationFeed extends SourceFeed {

    private static final int SEGMENT_BYTES = 16 << 20;
    private static final long IDLE_MILLIS = 50;
    private static final long HELD_MILLIS = 2;

    private record Download(Endpoint master, RawConnection connection) {}

    private record FullSync(SourceLink.Session session, Buffer firstBytes, int database) {}

    private volatile long lastOffset = Long.MAX_VALUE;
    private volatile @Nullable Download download;

    /** The snapshot at whose offset the copy is held. */
    private volatile @Nullable Path heldSnapshot;

    private final AtomicLong repairsRequested = new AtomicLong();
    private volatile long repairsDone;
    private volatile boolean hasStaleKeys;

    ReplicationFeed(CopyContext context, MasterWatch.Master master, boolean replaces, Path file) {
        super(context, master, replaces, file);
    }

    @Override
    @Nullable
    String sync() throws ToolException, IOException {
        FullSync sync = fromMaster(this::downloadFrom);
        try (RawConnection _ = sync.session().connection();
                StreamSpool spool = new StreamSpool(file, SEGMENT_BYTES);
                StaleKeys stale = new StaleKeys(context, slots, writer, file)) {
            SourceLink link = new SourceLink(context, slots, sync.session(), spool);
            Background<String> receiver =
                    new Background<>(() -> link.run(sync.firstBytes().getBytes()));
            try {
                replaceCopy(sync.session().master(), sync.session().start());
                return follow(sync, link, receiver, spool, stale);
            } finally {
                receiver.cancel();
            }
        } catch (FullSyncNeeded needed) {
            return String.valueOf(needed.getMessage());
        }
    }

    private FullSync downloadFrom(Endpoint master) throws ToolException, IOException {
        Files.deleteIfExists(file);
        RawConnection connection = context.source().nodes().openForSync(master);
        download = new Download(master, connection);
        try {
            InfoFields info = SourceLink.masterInfo(connection);
            requireHistory(info);
            if (hasCopy) {
                context.report("Continuing from " + master + " with a full sync.");
            }
            SnapshotDownload snapshot = SnapshotDownload.unverified(
                    file, connection, context.source().nodes().saveWatch(master), true);
            if (snapshot.offset() < 0) {
                throw ToolException.permanent("it does not allow PSYNC");
            }
            int database = MasterWatch.isMaster(info) ? 0 : SnapshotDownload.streamDatabase(file);
            History start = new History(info.text("run_id"), snapshot.replicationId(), snapshot.offset(), true);
            return new FullSync(
                    new SourceLink.Session(master, connection, start, System.nanoTime()), snapshot.rest(), database);
        } catch (ToolException | IOException failure) {
            connection.close();
            throw failure;
        } finally {
            download = null;
        }
    }

    private @Nullable String follow(
            FullSync sync, SourceLink link, Background<String> receiver, StreamSpool spool, StaleKeys stale)
            throws ToolException, IOException, FullSyncNeeded {
        long startOffset = sync.session().start().offset();
        StreamRouter router = new StreamRouter(context, slots, writer, stale, indexes, startOffset, sync.database());
        while (true) {
            boolean ended = receiver.isDone();
            byte[] bytes = spool.take(IDLE_MILLIS, () -> lastOffset - startOffset);
            if (bytes.length == 0 && !spool.isEmpty()) {
                context.source().nodes().pause(HELD_MILLIS);
            }
            SourceLink.Session session = link.session();
            stale.follow(session.master(), session.start().replicationId());
            try {
                router.apply(bytes);
            } catch (RespFormatException invalid) {
                throw ToolException.failed(
                        session.master() + " sent an invalid replication stream: " + invalid.getMessage());
            } finally {
                copied = new Copied(session.master(), session.start().at(router.lastWriteOffset()));
            }
            long requested = repairsRequested.get();
            boolean allTaken = takeRepairs(stale, router.offset());
            boolean isHeld = lastOffset != Long.MAX_VALUE;
            hasStaleKeys = !stale.repair(router.offset(), isHeld || context.isAwaited(), stopping) || !allTaken;
            if (!hasStaleKeys) {
                applied = new Applied(
                        session.start().replicationId(),
                        router.offset(),
                        writer.flush().generation());
                repairsDone = requested;
                if (stopping) {
                    return null;
                }
            }
            if (ended && bytes.length == 0 && spool.isEmpty()) {
                return receiver.result();
            }
        }
    }

    /** Starts the repair of the pending keys. Returns false if some must wait for spare capacity. */
    private boolean takeRepairs(StaleKeys stale, long offset) throws ToolException, IOException {
        Path snapshot = offset == lastOffset ? heldSnapshot : null;
        int limit = snapshot == null ? stale.spareCapacity() : Integer.MAX_VALUE;
        List<Key> keys =
                pending.isEmpty() ? List.of() : pending.stream().limit(limit).toList();
        keys.forEach(pending::remove);
        if (snapshot == null) {
            stale.add(keys);
        } else if (!keys.isEmpty()) {
            // A value from the source would be ahead of the snapshot, and so differ again.
            stale.repairFrom(snapshot, Set.copyOf(keys));
        }
        return keys.size() < limit || pending.isEmpty();
    }

    @Override
    void repair(Key key) {
        if (copies(key)) {
            super.repair(key);
            repairsRequested.incrementAndGet();
        }
    }

    /** Returns true until the target has every key that was passed to {@link #repair}. */
    public boolean hasRequestedRepairs() {
        return repairsDone != repairsRequested.get();
    }

    boolean hasStaleKeys() {
        return hasStaleKeys;
    }

    @Override
    long bytesBehind(MasterWatch.View goal) {
        return hasRequestedRepairs() ? -1 : super.bytesBehind(goal);
    }

    /** Stops the copy for a comparison, or resumes it. The source's writes queue in the spool meanwhile. */
    public void setHeld(boolean held) {
        heldSnapshot = null;
        lastOffset = held ? 0 : Long.MAX_VALUE;
    }

    public boolean copies(int slot) {
        return slots.contains(slot);
    }

    /** Returns once the target has the writes up to exactly the snapshot's offset. Holds the copy there, and repairs from that file. */
    public void advanceTo(long offset, Path snapshot) throws ToolException {
        lastOffset = offset;
        Patience patience = context.source().nodes().patience();
        for (long reached = appliedOffset(); reached != offset; reached = appliedOffset()) {
            patience.observe(Long.toString(reached));
            if (reached > offset || patience.isExhausted()) {
                throw ToolException.failed("cannot compare: the copy is at the source's offset " + reached
                        + " instead of " + offset + "; try again when both sides are stable");
            }
            context.source().nodes().pause(1);
        }
        heldSnapshot = snapshot;
    }

    /** Returns the source's offset up to which the target has all writes, or -1 during a full sync. */
    private long appliedOffset() {
        Applied now = applied;
        return now == null ? -1 : now.offset();
    }

    @Override
    void supervise() {
        super.supervise();
        Download current = download;
        MasterWatch.Master owner = context.sourceMasters().view().ownerOf(slots);
        if (current != null && owner != null && !owner.address().equals(current.master())) {
            current.connection().close();
        }
    }
}
