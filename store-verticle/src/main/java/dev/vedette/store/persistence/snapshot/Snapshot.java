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
 * point.
 */
final class Snapshot implements SegmentVisitor, Runnable {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int PENDING_MAX = 256 * 1024;

    /** Keys between progress reports. */
    private static final int PROGRESS_KEYS = 1024;
    /** Entries written per call. */
    private static final int SOME = 16;

    private record Batch(int database, HeldEntries entries) {}

    private final SnapshotEnvironment environment;
    private final DumpStyle style;
    private final SnapshotSink sink;
    private final Function<RdbSink, DataSetWriter> writer;
    private final LongConsumer progress;
    private final Consumer<@Nullable Throwable> ended;

    // Owned by the event loop.
    private @Nullable KeyspaceSnapshot cut;
    private boolean over;

    // Lock-free, because the low-priority worker could be descheduled while holding a lock that the event loop needs.
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();
    /** True while the scan is paused. The thread that clears the flag resumes the scan. */
    private final AtomicBoolean resting = new AtomicBoolean();

    private volatile boolean walked;
    /** Set and interrupted under this object's monitor. */
    private volatile @Nullable Thread worker;

    private volatile boolean cancelled;
    /** Written by the worker only. */
    private volatile long batchesWritten;
    /** Owned by the worker. */
    private long keysWritten;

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
        batches.add(new Batch(database, entries));
        LockSupport.unpark(worker);
    }

    @Override
    public long finishedVisits() {
        return batchesWritten;
    }

    private void end(@Nullable Throwable failure) {
        over = true;
        cut().end();
        ended.accept(failure);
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
        batches.clear();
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
        });
        out.begin();
        BitSet sized = new BitSet();
        int selected = -1;
        long written = 0;
        BackgroundPace pace = new BackgroundPace();
        for (Batch batch = next(); batch != null; batch = next()) {
            if (batch.database != selected) {
                selected = batch.database;
                out.selectDb(selected);
                if (!sized.get(selected)) {
                    sized.set(selected);
                    out.resizeDb(cut().size(selected), cut().ttlCount(selected));
                }
            }
            HeldEntries.Reader held = batch.entries.reader();
            boolean more = true;
            while (more) {
                more = writeSome(held, out);
                if (sink.canWait()) {
                    pace.step();
                }
            }
            batchesWritten = ++written;
            batch.entries.release();
        }
        progress.accept(keysWritten);
        out.end();
    }

    /** A separate, frequently called method, so that the JIT compiles it before the first large snapshot. */
    private boolean writeSome(HeldEntries.Reader held, DataSetWriter out) throws IOException, InterruptedException {
        for (int i = 0; i < SOME; i++) {
            Object entry = held.next();
            if (entry == null) {
                return false;
            }
            out.write(entry);
            if (++keysWritten % PROGRESS_KEYS == 0 || style.keyDelayMicros() != 0) {
                progress.accept(keysWritten);
                checkCancelled();
                style.delay(keysWritten);
            }
        }
        return true;
    }

    /** Blocks until the next batch is available. Returns null after the last one. */
    private @Nullable Batch next() throws InterruptedException {
        while (!Thread.interrupted()) {
            boolean last = walked;
            Batch batch = batches.poll();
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
