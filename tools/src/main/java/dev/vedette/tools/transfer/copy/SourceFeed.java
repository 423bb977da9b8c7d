package dev.vedette.tools.transfer.copy;

import dev.vedette.commands.Args;
import dev.vedette.commands.ReplicatedIndexes;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.backup.SnapshotDownload;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Background;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.Patience;
import dev.vedette.tools.nodes.Table;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one shard of the source into the target: a snapshot, then the stream. If either side loses its position, it
 * starts over with a full sync. {@link #run} takes a thread; the other methods are thread-safe.
 */
final class SourceFeed {

    private static final int SEGMENT_BYTES = 16 << 20;
    private static final long IDLE_MILLIS = 50;
    private static final long HELD_MILLIS = 2;

    /** The limit for full syncs without a stable period between them. */
    private static final int FULL_SYNCS_MAX = 5;

    private static final Duration STABLE_PERIOD = Duration.ofMinutes(10);

    /** The time that a master that has lost its history gets to hand over to a replica. */
    private static final Duration FAILOVER_GRACE = Duration.ofSeconds(5);

    /** The source's position up to which the target's masters of this generation have all writes. */
    private record Applied(String replicationId, long offset, int targetGeneration) {}

    /** The position of the last write that the copy may contain, and its master. At first, the position at the start. */
    private record Copied(NodeAddress master, History history) {}

    private record Download(NodeAddress master, RawConnection connection) {}

    private record FullSync(SourceLink.Session session, Buffer firstBytes) {}

    final ReplicatedIndexes indexes = new ReplicatedIndexes();

    private final CopyContext context;
    private final SlotSet slots;
    private final Path file;
    private final ClusterWriter writer;
    private final StreamGate gate = new StreamGate();
    private final AtomicLong keysCopied = new AtomicLong();
    private volatile long keysTotal = -1;
    private volatile @Nullable Applied applied;
    private volatile Copied copied;
    private volatile @Nullable Download download;
    private volatile boolean stopping;

    /** True once the target may have copied keys of these slots. */
    private boolean hasCopy;

    /**
     * Creates a feed for the master's slots.
     *
     * @param replaces true if another feed has copied these slots before
     * @param file the name for the snapshot, and the prefix for the spool's files
     */
    SourceFeed(CopyContext context, MasterWatch.Master master, boolean replaces, Path file) {
        this.context = context;
        this.slots = master.slots();
        this.file = file;
        writer = context.target().writer();
        copied = new Copied(master.address(), History.of(master.info()));
        hasCopy = replaces;
    }

    void run() throws ToolException, IOException {
        try (writer) {
            for (int fullSyncs = 1; ; fullSyncs++) {
                long startNanos = System.nanoTime();
                String cause = replicate(fullSync());
                if (cause == null) {
                    return;
                }
                boolean wasStable = applied != null && System.nanoTime() - startNanos > STABLE_PERIOD.toNanos();
                applied = null;
                keysTotal = -1;
                context.requireOnlyCopiedKeys(cause);
                if (wasStable) {
                    fullSyncs = 0;
                } else if (fullSyncs == FULL_SYNCS_MAX) {
                    throw ToolException.failed(
                            "gave up after " + FULL_SYNCS_MAX + " full syncs: " + cause
                                    + ". If the source's log mentions an output buffer limit, raise 'client-output-buffer-limit replica'.");
                }
                context.report("The slots " + Table.slots(slots) + " need another full sync: " + cause + ".");
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Downloads a snapshot from a master that may replace the copy. */
    private FullSync fullSync() throws ToolException, IOException {
        Retries retries = new Retries(context.source(), context.out());
        while (true) {
            NodeAddress master = awaitMaster();
            try {
                return downloadFrom(master);
            } catch (ToolException failure) {
                String reason = "cannot replicate from " + master + ": " + failure.getMessage();
                if (reason.matches(".*(NOPERM|authentication|unknown command|does not allow).*")) {
                    throw ToolException.failed(reason);
                }
                retries.failed(reason);
            }
        }
    }

    /** Returns a master that has all copied writes, or a promoted replica that lacks some once the copy is backed up. */
    private NodeAddress awaitMaster() throws ToolException {
        Patience grace = null;
        for (MasterWatch.View view = context.sourceMasters().refresh();
                ;
                view = context.sourceMasters().poll()) {
            MasterWatch.Master owner = view.unsettled() == null ? view.ownerOf(slots) : null;
            Copied last = copied;
            if (owner != null) {
                if (last.history().isContinuedBy(owner.info())) {
                    return owner.address();
                }
                long shared = last.history().sharedBy(owner.info());
                if (shared != History.UNRELATED && !owner.address().equals(last.master())) {
                    context.report("Warning: the source's history has changed. Its new master " + owner.address()
                            + " lacks the last "
                            + (last.history().offset() - shared) + " bytes of writes that " + last.master()
                            + " accepted. Those writes are lost from the source, and the target will lack them too.");
                    if (hasCopy) {
                        context.keepCopy().run();
                    }
                    copied = new Copied(owner.address(), History.of(owner.info()));
                    return owner.address();
                }
                if (grace == null) {
                    grace = new Patience(FAILOVER_GRACE, System::nanoTime);
                } else if (grace.isExhausted() || !context.sourceMasters().hasSeenReplicas()) {
                    throw ToolException.failed("the source's history has changed: " + owner.address()
                            + " has restarted or loaded other data, and may have lost writes"
                            + (hasCopy ? ". The target keeps them, and may have the only copy" : ""));
                }
            }
            context.source().nodes().pause(Retries.PAUSE_MILLIS);
        }
    }

    private FullSync downloadFrom(NodeAddress master) throws ToolException, IOException {
        Files.deleteIfExists(file);
        RawConnection connection = context.source().nodes().openForSync(master);
        download = new Download(master, connection);
        try {
            InfoFields info = SourceLink.masterInfo(connection);
            if (!copied.history().isContinuedBy(info)) {
                throw ToolException.failed("its history has changed");
            }
            if (hasCopy) {
                context.report("Continuing from " + master + " with a full sync.");
            }
            SnapshotDownload snapshot = SnapshotDownload.unverified(
                    file, connection, context.source().nodes().saveWatch(master));
            if (snapshot.offset() < 0) {
                throw ToolException.failed("it does not allow PSYNC");
            }
            History start = new History(info.text("run_id"), snapshot.replicationId(), snapshot.offset(), true);
            return new FullSync(new SourceLink.Session(master, connection, start, System.nanoTime()), snapshot.rest());
        } catch (ToolException | IOException failure) {
            connection.close();
            throw failure;
        } finally {
            download = null;
        }
    }

    /** Loads the snapshot and applies the stream. Returns the reason why that cannot continue, or null after {@link #stop}. */
    private @Nullable String replicate(FullSync sync) throws ToolException, IOException {
        try (RawConnection _ = sync.session().connection();
                StreamSpool spool = new StreamSpool(file, SEGMENT_BYTES);
                StaleKeys stale = new StaleKeys(context, slots, writer, file)) {
            SourceLink link = new SourceLink(context, slots, sync.session(), spool);
            Background<String> receiver =
                    new Background<>(() -> link.run(sync.firstBytes().getBytes()));
            try {
                verify(sync.session());
                context.awaitTarget().run();
                writer.startOver();
                load(sync.session());
                return follow(sync.session().start().offset(), link, receiver, spool, stale);
            } finally {
                receiver.cancel();
            }
        } catch (FullSyncNeeded needed) {
            return String.valueOf(needed.getMessage());
        } catch (ToolException failure) {
            // Another full sync cannot fix an unusable snapshot.
            if (keysTotal < 0 || !writer.hasLostWrites()) {
                throw failure;
            }
            return String.valueOf(failure.getMessage());
        }
    }

    /** Converts the snapshot for the target, and counts its keys. */
    private void verify(SourceLink.Session session) throws ToolException {
        context.target().convert(file);
        keysCopied.set(0);
        indexes.clear();
        keysTotal = SnapshotLoad.count(file, session.master().toString(), slots, command -> {
            context.target().unusable().addCommand(command);
            indexes.apply(Args.of(command));
        });
    }

    /** Replaces any earlier copy with the verified snapshot. */
    private void load(SourceLink.Session session) throws ToolException, IOException {
        if (hasCopy) {
            context.reloads().incrementAndGet();
            writer.clear(slots);
            context.libraries().deleteAll(slots, writer);
        }
        hasCopy = true;
        copied = new Copied(session.master(), session.start());
        new SnapshotLoad(
                        writer,
                        slots,
                        IntUnaryOperator.identity(),
                        code -> context.libraries().load(slots, code, writer),
                        keysCopied::incrementAndGet)
                .copy(file);
        Files.delete(file);
    }

    private @Nullable String follow(
            long startOffset, SourceLink link, Background<String> receiver, StreamSpool spool, StaleKeys stale)
            throws ToolException, IOException, FullSyncNeeded {
        StreamRouter router = new StreamRouter(context, slots, writer, stale, indexes, startOffset);
        gate.startAt(startOffset);
        while (true) {
            boolean ended = receiver.isDone();
            if (gate.isEmpty()) {
                gate.fill(spool.take(IDLE_MILLIS));
            } else {
                context.source().nodes().pause(HELD_MILLIS);
            }
            byte[] bytes = gate.drain();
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
            if (stale.repair(router.offset(), stopping)) {
                applied = new Applied(
                        session.start().replicationId(),
                        router.offset(),
                        writer.flush().generation());
                if (stopping) {
                    return null;
                }
            }
            if (ended && bytes.length == 0 && gate.isEmpty()) {
                return receiver.result();
            }
        }
    }

    SlotSet slots() {
        return slots;
    }

    /** Returns the number of keys in the snapshot, or -1 until it has been received and verified. */
    long keysTotal() {
        return keysTotal;
    }

    long keysCopied() {
        return keysCopied.get();
    }

    StreamGate gate() {
        return gate;
    }

    /** Returns the source's offset up to which the target has all writes, or -1 during a full sync. */
    long appliedOffset() {
        Applied now = applied;
        return now == null ? -1 : now.offset();
    }

    boolean isStreaming() {
        return applied != null;
    }

    /** Returns the bytes of the stream that the target lacks to reach the goal, or -1 during a full sync or a failover. */
    long bytesBehind(MasterWatch.View goal) {
        Applied now = applied;
        MasterWatch.Master owner = goal.ownerOf(slots);
        if (now == null
                || owner == null
                || !now.replicationId().equals(owner.replicationId())
                || now.targetGeneration() != context.target().watch().view().generation()) {
            return -1;
        }
        return Math.max(0, History.of(owner.info()).offset() - now.offset());
    }

    /** Returns whether one of these masters provably has all writes that were copied. */
    boolean isContinuedBy(MasterWatch.View view) {
        Copied last = copied;
        return view.masters().stream().anyMatch(master -> last.history().isContinuedBy(master.info()));
    }

    /** Ends any wait for a node that is no longer a master. */
    void supervise() {
        writer.supervise();
        Download current = download;
        MasterWatch.Master owner = context.sourceMasters().view().ownerOf(slots);
        if (current != null && owner != null && !owner.address().equals(current.master())) {
            current.connection().close();
        }
    }

    /** Makes {@link #run} return once no full sync, transaction or repair is incomplete. */
    void stop() {
        stopping = true;
    }
}
