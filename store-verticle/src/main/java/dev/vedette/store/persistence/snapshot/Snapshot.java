package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.HeldEntries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.KeyspaceSnapshot;
import dev.vedette.keyspace.SegmentVisitor;
import dev.vedette.store.platform.thread.BackgroundPace;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;
import java.util.BitSet;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One snapshot in progress. The event loop collects references to entries, and a worker thread encodes them.
 *
 * <pre>
 *   event loop:  scan slices, and writes to unscanned entries --> batches of entries
 *   worker:      batches --> DataSetWriter --> sink (a file or a replica)
 * </pre>
 *
 * <p>A scan slice takes at most {@link #SLICE_NANOS}, and slices are at least a millisecond apart. Encoding never runs
 * on the event loop, however large a value is. The scan pauses while {@link #PENDING_MAX} entries wait to be encoded. A
 * slow sink therefore costs one reference per waiting entry, plus the values overwritten or deleted since the snapshot
 * point. Large ones among them are written first, which frees their memory.
 */
final class Snapshot implements SegmentVisitor, Runnable {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int PENDING_MAX = 256 * 1024;

    /** Keys between progress reports. */
    private static final int PROGRESS_KEYS = 1024;
    /** Entries written per call. */
    private static final int SOME = 16;

    /** The failure of a snapshot that gave way to writes; see {@link Keyspace#abortSnapshots}. */
    static final class AbortedException extends IOException {
        private static final long serialVersionUID = 1;

        AbortedException() {
            super("not enough memory for the values that changed during the snapshot");
        }
    }

    private record Batch(int database, HeldEntries entries) {}

    /** A captured value that has lost its key. Only this snapshot keeps it in memory. */
    private record Orphan(int database, HeldEntries.HeldValue value) {}

    private final SnapshotEnvironment environment;
    private final DumpStyle style;
    private final SnapshotSink sink;
    private final Function<RdbSink, DataSetWriter> writer;
    private final LongConsumer progress;
    private final Consumer<@Nullable Throwable> ended;

    // Owned by the event loop.
    private @Nullable KeyspaceSnapshot cut;
    private boolean over;
    private boolean aborted;

    // Lock-free, because the worker could be descheduled while holding a lock that the event loop needs.
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
    private final Queue<Orphan> orphans = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();
    /** True while the scan is paused. The thread that clears the flag resumes the scan. */
    private final AtomicBoolean resting = new AtomicBoolean();

    private volatile boolean walked;
    /** Set and interrupted under this object's monitor. */
    private volatile @Nullable Thread worker;

    private volatile boolean cancelled;
    /** Written by the worker only. */
    private volatile long batchesWritten;

    // Owned by the worker.
    private long keysWritten;
    private int selected = -1;
    private final BitSet sized = new BitSet();
    private final BackgroundPace pace = new BackgroundPace();

    private Snapshot(
            DumpStyle style,
            Function<RdbSink, DataSetWriter> writer,
            SnapshotSink sink,
            SnapshotEnvironment environment,
            LongConsumer progress,
            Consumer<@Nullable Throwable> ended) {
        this.environment = environment;
        this.style = style;
        this.writer = writer;
        this.sink = sink;
        this.progress = progress;
        this.ended = ended;
    }

    /**
     * Fixes the snapshot point. Call on the event loop.
     *
     * @param progress receives the number of keys written, on the worker thread
     * @param ended called once on the event loop, with null on success or with the failure; an {@link
     *     InterruptedException} means that the snapshot was cancelled
     */
    static Snapshot of(
            Keyspace keyspace,
            DumpStyle style,
            SnapshotSink sink,
            SnapshotEnvironment environment,
            LongConsumer progress,
            Consumer<@Nullable Throwable> ended) {
        Snapshot snapshot = new Snapshot(style, style::dataSet, sink, environment, progress, ended);
        snapshot.cut = keyspace.beginSnapshot(snapshot);
        return snapshot;
    }

    /** Like {@link #of}, for the keys of some hash slots, which are written as {@link SlotCommandWriter}. */
    static Snapshot ofSlots(
            Keyspace keyspace,
            BitSet slots,
            DumpStyle style,
            SnapshotSink sink,
            SnapshotEnvironment environment,
            LongConsumer progress,
            Consumer<@Nullable Throwable> ended) {
        Snapshot snapshot = new Snapshot(
                style,
                out -> new SlotCommandWriter(new DataSetCommands(style, out)),
                sink,
                environment,
                progress,
                ended);
        snapshot.cut = keyspace.beginSnapshot(snapshot, slots);
        return snapshot;
    }

    private KeyspaceSnapshot cut() {
        return Objects.requireNonNull(cut, "no cut yet");
    }

    /** Returns the number of keys at the snapshot point. */
    long keys() {
        return cut().size();
    }

    /** Starts the scan and the worker. Call once, on the event loop. */
    void start() {
        environment.workers().execute(this);
        slice();
    }

    /** Cancels the snapshot as soon as possible; {@code ended} is still called. Call on the event loop. */
    synchronized void cancel() {
        aborted = false;
        cancelled = true;
        Thread at = worker;
        if (at != null) {
            at.interrupt();
        }
    }

    // ------------------------------------------------------------------ on the event loop

    private void slice() {
        if (over || rests()) {
            return;
        }
        if (cut().walk(System.nanoTime() + SLICE_NANOS)) {
            walked = true;
            LockSupport.unpark(worker);
        } else {
            environment.later().after(1, this::slice);
        }
    }

    private boolean rests() {
        if (pending.get() < PENDING_MAX) {
            return false;
        }
        resting.set(true);
        return !endsRest(); // the worker may have caught up before it could see the flag
    }

    private boolean endsRest() {
        return pending.get() <= PENDING_MAX / 2 && resting.compareAndSet(true, false);
    }

    @Override
    public void visit(int database, HeldEntries entries) {
        pending.addAndGet(entries.count());
        entries.onOrphaned(value -> orphans.add(new Orphan(database, value)));
        batches.add(new Batch(database, entries));
        LockSupport.unpark(worker);
    }

    @Override
    public long finishedVisits() {
        return batchesWritten;
    }

    @Override
    public void abort() {
        if (!cancelled) {
            environment.log().log(
                    System.Logger.Level.WARNING,
                    "Aborting a snapshot: the values that changed since its start do not fit in memory. Give this server more memory.");
            cancel();
            aborted = true;
        }
    }

    private void end(@Nullable Throwable failure) {
        over = true;
        // Another snapshot may keep running, and must not inherit these pins.
        batches.forEach(batch -> batch.entries.release());
        batches.clear();
        orphans.clear();
        cut().end();
        ended.accept(aborted && failure != null ? new AbortedException() : failure);
    }

    // ------------------------------------------------------------------ on the worker

    @Override
    public void run() {
        Throwable failure = null;
        try {
            begin();
            if (sink.canWait()) {
                Scheduling.yieldToOthers();
            }
            sink.open();
            encode();
            sink.complete();
        } catch (IOException | InterruptedException | RuntimeException | Error wrong) {
            failure = cancelled ? new InterruptedException("cancelled") : wrong;
        }
        finish();
        if (failure != null) {
            sink.discard();
        }
        Throwable outcome = failure;
        environment.loop().execute(() -> end(outcome));
    }

    private synchronized void begin() throws InterruptedException {
        worker = Thread.currentThread();
        checkCancelled();
    }

    /** Stops {@link #cancel} from interrupting this thread, which may be reused for other work. */
    private synchronized void finish() {
        worker = null;
        Thread.interrupted();
    }

    private void checkCancelled() throws InterruptedException {
        if (cancelled) {
            throw new InterruptedException("cancelled");
        }
    }

    private void encode() throws IOException, InterruptedException {
        DataSetWriter out = writer.apply((array, offset, length) -> {
            if (cancelled) {
                throw new IOException("cancelled");
            }
            sink.write(array, offset, length);
            pace();
        });
        out.begin();
        long written = 0;
        for (Batch batch = next(); batch != null; batch = next()) {
            HeldEntries.Reader held = batch.entries.reader();
            boolean more = true;
            while (more) {
                more = writeSome(batch.database, held, out);
                pace();
            }
            batchesWritten = ++written;
            batches.remove().entries.release();
        }
        progress.accept(keysWritten);
        out.end();
    }

    private void pace() {
        if (sink.canWait()) {
            pace.step();
        }
    }

    /** A separate, frequently called method, so that the JIT compiles it before the first large snapshot. */
    private boolean writeSome(int database, HeldEntries.Reader held, DataSetWriter out)
            throws IOException, InterruptedException {
        for (int i = 0; i < SOME; i++) {
            Orphan orphan = orphans.poll();
            if (orphan != null) {
                writeOrphan(orphan, out);
                continue;
            }
            Object entry = held.next();
            if (entry == null) {
                return false;
            }
            write(database, entry, out);
            held.finishEntry();
        }
        return true;
    }

    private void writeOrphan(Orphan orphan, DataSetWriter out) throws IOException, InterruptedException {
        Object entry = orphan.value.entry();
        if (entry != null) {
            write(orphan.database, entry, out);
            orphan.value.finish();
        }
    }

    private void write(int database, Object entry, DataSetWriter out) throws IOException, InterruptedException {
        if (database != selected) {
            selected = database;
            out.selectDb(selected);
            if (!sized.get(selected)) {
                sized.set(selected);
                out.resizeDb(cut().size(selected), cut().ttlCount(selected));
            }
        }
        out.write(entry);
        if (++keysWritten % PROGRESS_KEYS == 0 || style.keyDelayMicros() != 0) {
            progress.accept(keysWritten);
            checkCancelled();
            style.delay(keysWritten);
        }
    }

    /** Blocks until the next batch is available, and leaves it in the queue. Returns null after the last one. */
    private @Nullable Batch next() throws InterruptedException {
        while (!Thread.interrupted()) {
            boolean last = walked;
            Batch batch = batches.peek();
            if (batch != null) {
                pending.addAndGet(-batch.entries.count());
                if (endsRest()) {
                    environment.loop().execute(this::slice);
                }
                return batch;
            }
            if (last) {
                return null;
            }
            LockSupport.park(this);
        }
        throw new InterruptedException();
    }
}
