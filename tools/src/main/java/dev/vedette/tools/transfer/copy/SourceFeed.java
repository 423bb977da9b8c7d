package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.commands.Args;
import dev.vedette.commands.ReplicatedIndexes;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.StoredValue;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.RequestLimits;
import dev.vedette.tools.transfer.destination.SizeCheck;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Copies one shard of the source into the target: a snapshot, then the changes. If either side loses its position, it
 * starts over with a full sync. {@link #run} takes a thread; the other methods are thread-safe.
 */
abstract class SourceFeed {

    /** The limit for full syncs without a stable period between them. */
    private static final int FULL_SYNCS_MAX = 5;

    private static final Duration STABLE_PERIOD = Duration.ofMinutes(10);

    /** The time that a master that has lost its history gets to hand over to a replica. */
    private static final Duration FAILOVER_GRACE = Duration.ofSeconds(5);

    /** Bounds the memory of {@link #pending}. */
    private static final int PENDING_KEYS_MAX = 200_000;

    /** The source's position up to which the target's masters of this generation have all writes. */
    record Applied(String replicationId, long offset, int targetGeneration) {}

    /** The position of the last write that the copy may contain, and its master. At first, the position at the start. */
    record Copied(Endpoint master, History history) {}

    @FunctionalInterface
    interface Reading<T> {
        T from(Endpoint master) throws ToolException, IOException;
    }

    final CopyContext context;
    final SlotSet slots;
    final Path file;
    final ClusterWriter writer;
    final ReplicatedIndexes indexes = new ReplicatedIndexes();

    /** The keys that must be copied again. */
    final Set<Key> pending = ConcurrentHashMap.newKeySet();

    private final AtomicLong keysCopied = new AtomicLong();
    private volatile long keysTotal = -1;
    volatile @Nullable Applied applied;
    volatile Copied copied;

    volatile boolean stopping;

    /** True once the target may have copied keys of these slots. */
    boolean hasCopy;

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
        writer = new ClusterWriter(context.target());
        copied = new Copied(master.address(), History.of(master.info()));
        hasCopy = replaces;
    }

    void run() throws ToolException, IOException {
        try (writer) {
            for (int fullSyncs = 1; ; fullSyncs++) {
                long startNanos = System.nanoTime();
                String cause = trySync();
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

    /** Copies the key again if it belongs to this shard. Blocks while too many are pending. */
    void repair(Key key) {
        while (!stopping && !offer(key)) {
            context.source().nodes().pause(Retries.PAUSE_MILLIS);
        }
    }

    /** Returns false if too many keys are pending. */
    boolean offer(Key key) {
        boolean fits = pending.size() < PENDING_KEYS_MAX;
        if (fits && copies(key)) {
            pending.add(key);
        }
        return fits;
    }

    boolean copies(Key key) {
        return slots.contains(key.slot()) && context.target().takes(key.database()) && !context.excludes(key);
    }

    /** Copies a snapshot and follows the changes. Returns the reason why that cannot continue, or null after {@link #stop}. */
    abstract @Nullable String sync() throws ToolException, IOException;

    private @Nullable String trySync() throws ToolException, IOException {
        try {
            return sync();
        } catch (ToolException failure) {
            // Another full sync cannot fix an unusable snapshot.
            if (keysTotal < 0 || !writer.hasLostWrites()) {
                throw failure;
            }
            return String.valueOf(failure.getMessage());
        }
    }

    void requireHistory(InfoFields master) throws ToolException {
        if (!copied.history().isContinuedBy(master)) {
            throw ToolException.failed("its history has changed");
        }
    }

    /** Reads from a master that may replace the copy, and retries through outages. */
    <T> T fromMaster(Reading<T> reading) throws ToolException, IOException {
        Retries retries = new Retries(context.source(), context.out());
        while (true) {
            Endpoint master = awaitMaster();
            try {
                return reading.from(master);
            } catch (ToolException failure) {
                String reason = "cannot copy from " + master + ": " + failure.getMessage();
                if (failure.isPermanent()) {
                    throw ToolException.failed(reason);
                }
                retries.failed(reason);
            }
        }
    }

    /** Returns a master that has all copied writes, or a promoted replica that lacks some once the copy is backed up. */
    private Endpoint awaitMaster() throws ToolException {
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

    /** Reduces the file to the keys that are copied, converts it for the target, and returns its number of keys. */
    long verify(Endpoint master) throws ToolException {
        context.target().exclusions().removeFrom(file);
        context.target().convert(file);
        Demands demands = Demands.of(List.of(new BackupManifest.Part(file, slots, -1)));
        for (int database : demands.databases()) {
            if (!context.target().takes(database)) {
                throw ToolException.failed(
                        master + " has keys in database " + database + ", but a cluster has only database 0");
            }
        }
        // The Check step reads no snapshot for a target with the default limits.
        if (demands.largeValuesIn(slots).stream().anyMatch(value -> value.bytes() > RequestLimits.DEFAULT_BYTES)) {
            SizeCheck.require(context.target(), demands);
        }
        demands.addTo(context.target().unusable());
        demands.indexes().definitions().forEach(command -> indexes.apply(Args.of(command)));
        return demands.keys();
    }

    /** Verifies the snapshot in the file, and only then replaces any earlier copy with it. */
    void replaceCopy(Endpoint master, History start) throws ToolException, IOException {
        keysCopied.set(0);
        indexes.clear();
        keysTotal = verify(master);
        context.awaitTarget().run();
        writer.startOver();
        if (hasCopy) {
            context.reloads().incrementAndGet();
            context.clear(slots, _ -> true, writer);
            context.libraries().deleteAll(slots, writer);
        }
        hasCopy = true;
        copied = new Copied(master, start);
        load(_ -> keysCopied.incrementAndGet());
    }

    void load(Consumer<StoredValue> onKey) throws ToolException, IOException {
        new SnapshotLoad(
                        writer,
                        slots,
                        IntUnaryOperator.identity(),
                        code -> context.libraries().load(slots, code, writer),
                        onKey)
                .copy(file);
        Files.delete(file);
    }

    /** Returns the number of keys in the snapshot, or -1 until it has been received and verified. */
    long keysTotal() {
        return keysTotal;
    }

    long keysCopied() {
        return keysCopied.get();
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

    /** Ends any wait for a server that is no longer a master. */
    void supervise() {
        writer.supervise();
    }

    /** Makes {@link #run} return once no full sync, transaction or repair is incomplete. */
    void stop() {
        stopping = true;
    }
}
