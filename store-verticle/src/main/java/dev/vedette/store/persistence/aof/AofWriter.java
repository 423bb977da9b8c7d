package dev.vedette.store.persistence.aof;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.file.FileErrors;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.store.state.disk.DiskProgress.Policy;
import dev.vedette.store.state.disk.StreamMark;
import dev.vedette.syntax.ByteText;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that performs all AOF I/O, in submission order. The event loop only enqueues work, so a slow or frozen file
 * system never blocks it. With {@code everysec}, fsync runs on a further thread so that writes continue meanwhile.
 *
 * <p>A failed write, of data or of the manifest, is rolled back and retried every second. A failed fsync cannot be retried:
 * the writer then drops all changes until the next {@link #rotate}.
 */
final class AofWriter implements Runnable {

    /** Receives progress and failures on the event loop. */
    interface Listener {
        /** The changes up to {@code end} are in the page cache. */
        void written(StreamMark end);

        /** The changes up to {@code end} are fsynced. {@code startMillis} is the wall-clock start of the fsync. */
        void synced(StreamMark end, long startMillis, long tookMillis);

        /** Writes fail for the given reason, or work again if it is null. */
        void failing(@Nullable String reason);

        /** Changes were dropped. Only a new base makes the AOF complete again. */
        void lost(String reason);
    }

    /** An operation that runs on the writer thread. */
    @FunctionalInterface
    interface Task {
        void run(AofFiles files) throws IOException;
    }

    /**
     * Changes to append. The writer releases the bytes. An empty batch only updates the history.
     *
     * @param streamBytes how many of the bytes belong to the replication stream
     */
    record Batch(@Nullable AofHistory history, StreamMark end, StreamBytes bytes, long streamBytes) {

        long length() {
            return bytes.length();
        }

        boolean isMixed() {
            return streamBytes != length();
        }
    }

    /** The writer stops collecting batches and writes once it has this many bytes. */
    private static final int GROUP_BYTES_MAX = 1024 * 1024;

    private static final long DELAY_STEP_MICROS = 100_000;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FSYNC_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AofFiles files;
    private final Executor loop;
    private final Executor syncer;
    private final Listener listener;
    private final LongSupplier nanos;
    private final Queue<Object> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable Thread parked;
    private volatile boolean woken;

    volatile Policy policy = Policy.EVERYSEC;
    /** Suspends periodic fsyncs during a rewrite ({@code no-appendfsync-on-rewrite}). */
    volatile boolean fsyncSuspended;
    /** {@code aof-timestamp-enabled}. */
    volatile boolean timestamps;
    /** Delay before each write (DEBUG AOF-FLUSH-SLEEP). */
    volatile long delayMicros;

    // The remaining fields belong to the writer thread.
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(CheckpointFile.APPEND_BYTES_MAX);
    private final List<Batch> unwritten = new ArrayList<>();
    private long unwrittenBytes;
    private boolean stopping;
    private boolean failing;
    private long triedNanos;
    private StreamMark written = StreamMark.NONE;
    private boolean unsynced;
    private long syncedNanos;
    private long stampedSecond;
    /** The fsync in progress. Its result is the failure, or null. */
    private @Nullable FutureTask<@Nullable IOException> syncing;

    private Consumer<@Nullable IOException> onSynced = failure -> {};

    /**
     * @param syncer runs background fsyncs
     * @param nanos a monotonic clock
     */
    AofWriter(AofFiles files, Executor loop, Executor syncer, Listener listener, LongSupplier nanos) {
        this.files = files;
        this.loop = loop;
        this.syncer = syncer;
        this.listener = listener;
        this.nanos = nanos;
        this.syncedNanos = nanos.getAsLong() - FSYNC_INTERVAL_NANOS;
    }

    // ------------------------------------------------------------------ called on the event loop

    void write(Batch batch) {
        pendingBytes.addAndGet(batch.length());
        enqueue(batch);
    }

    /** Runs a task after an attempt to write all earlier batches. {@code done} receives the failure, or null. */
    void submit(Task task, Consumer<@Nullable IOException> done) {
        enqueueTask(() -> {
            IOException failure = attempt(task);
            loop.execute(() -> done.accept(failure));
        });
    }

    /** See {@link AofFiles#resume}. A manifest that cannot be written is reported as a failing write, not to {@code done}. */
    void resume(
            Map<String, Checksum> loaded,
            @Nullable AofHistory history,
            StreamMark end,
            long verbatimBytes,
            Consumer<@Nullable IOException> done) {
        submit(
                open -> {
                    open.resume(loaded, history, end.offset(), verbatimBytes);
                    written = end;
                    writeOut();
                },
                done);
    }

    /** See {@link AofFiles#rotate}. The new file is also detached if earlier changes could not be written. */
    void rotate(
            long id,
            byte[] head,
            boolean detach,
            @Nullable AofHistory history,
            StreamMark at,
            Consumer<@Nullable IOException> done) {
        submit(
                open -> {
                    boolean gap = !detach && (!unwritten.isEmpty() || !open.isOpen() || open.isDetached());
                    open.rotate(id, head, detach || gap, history, at.offset());
                    if (gap) {
                        loop.execute(() -> listener.lost("changes before the rewrite could not be written"));
                    }
                    drop(unwritten);
                    written = at;
                    unsynced = true;
                    stampedSecond = 0;
                    recovered();
                },
                done);
    }

    /** Fsyncs regardless of the policy, and reports the progress. */
    void syncNow() {
        enqueueTask(this::sync);
    }

    /** Delays all further work until {@code previous}, which used the same directory, has stopped. */
    void runAfter(AofWriter previous) {
        enqueueTask(previous::awaitStop);
    }

    /** Stops the thread after all earlier work. */
    void stop() {
        enqueueTask(() -> stopping = true);
    }

    /** Blocks until the thread has stopped. Returns false if interrupted. */
    boolean awaitStop() {
        try {
            stopped.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the number of bytes that have been submitted but not written. */
    long pendingBytes() {
        return pendingBytes.get();
    }

    private void enqueueTask(Runnable task) {
        enqueue(task);
    }

    private void enqueue(Object item) {
        queue.add(item);
        wake();
    }

    private void wake() {
        woken = true;
        Thread waiting = parked;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }

    // ------------------------------------------------------------------ the writer thread

    @Override
    public void run() {
        Scheduling.useShortTimeSlice(); // clients wait for this thread
        try {
            while (!stopping) {
                long idleNanos = step();
                if (idleNanos > 0) {
                    park(idleNanos);
                }
            }
        } finally {
            drop(unwritten);
            stopped.countDown();
        }
    }

    /** Does the next piece of work. Returns how many nanoseconds the thread may sleep, or 0 if more work may be ready. */
    long step() {
        woken = false;
        if (syncing != null && syncing.isDone()) {
            awaitSync();
        }
        Object item = queue.poll();
        if (item instanceof Batch batch) {
            unwritten.add(batch);
            unwrittenBytes += batch.length();
            if (unwrittenBytes >= GROUP_BYTES_MAX) {
                writeOut();
                syncIfDue();
            }
            return 0;
        }
        if (item instanceof Runnable && failing) {
            triedNanos -= RETRY_NANOS; // retry now, because the task may close the file
        }
        writeOut();
        if (item instanceof Runnable task) {
            awaitSync();
            task.run();
            return 0;
        }
        return syncIfDue();
    }

    private void park(long idleNanos) {
        parked = Thread.currentThread();
        if (!woken) {
            if (idleNanos == Long.MAX_VALUE) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, idleNanos);
            }
        }
        parked = null;
    }

    private @Nullable IOException attempt(Task task) {
        try {
            task.run(files);
            return null;
        } catch (IOException e) {
            if (files.isDamaged()) {
                lose(FileErrors.describe(e));
            }
            return e;
        }
    }

    /** Removes batches from the front of {@link #unwritten}. */
    private void drop(List<Batch> batches) {
        long bytes = 0;
        for (Batch batch : batches) {
            bytes += batch.length();
            batch.bytes().release();
        }
        batches.clear();
        unwrittenBytes -= bytes;
        pendingBytes.addAndGet(-bytes);
    }

    private void writeOut() {
        if (!files.isOpen()) {
            drop(unwritten);
            recovered();
            return;
        }
        if (!failing && unwritten.isEmpty() && !files.isManifestStale()
                || failing && nanos.getAsLong() - triedNanos < RETRY_NANOS) {
            return;
        }
        triedNanos = nanos.getAsLong();
        StreamMark before = written;
        IOException failure = writeUnwritten();
        StreamMark end = written;
        if (end.sequence() != before.sequence() && policy != Policy.ALWAYS) {
            loop.execute(() -> listener.written(end));
        }
        if (failure == null) {
            recovered();
        } else {
            failed(failure);
        }
    }

    private @Nullable IOException writeUnwritten() {
        try {
            files.mark();
            files.updateManifest();
            while (!unwritten.isEmpty()) {
                List<Batch> group = nextGroup();
                writeGroup(group);
                files.mark();
                written = group.getLast().end();
                unsynced = true;
                drop(group);
            }
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    /** Returns the batches that can be written together: one mixed batch, or stream batches of one history. */
    private List<Batch> nextGroup() {
        Batch first = unwritten.getFirst();
        int count = 1;
        while (!first.isMixed()
                && count < unwritten.size()
                && !unwritten.get(count).isMixed()
                && Objects.equals(unwritten.get(count).history(), first.history())) {
            count++;
        }
        return unwritten.subList(0, count);
    }

    private void writeGroup(List<Batch> group) throws IOException {
        Batch first = group.getFirst();
        files.setHistory(first.history());
        files.updateManifest();
        delay();
        long second = timestamps ? System.currentTimeMillis() / 1000 : stampedSecond;
        if (second != stampedSecond) {
            files.appendMixed(List.of(ByteBuffer.wrap(ByteText.bytes("#TS:" + second + "\r\n"))), 0);
        }
        if (first.isMixed()) {
            files.appendMixed(first.bytes().views(), first.streamBytes());
        } else {
            writeStream(group);
        }
        stampedSecond = second;
    }

    /** Sleeps in steps, so that lowering the delay also ends one that is in progress. */
    private void delay() {
        try {
            for (long sleptMicros = 0; sleptMicros < delayMicros; sleptMicros += DELAY_STEP_MICROS) {
                TimeUnit.MICROSECONDS.sleep(Math.min(DELAY_STEP_MICROS, delayMicros - sleptMicros));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeStream(List<Batch> group) throws IOException {
        buffer.clear();
        for (Batch batch : group) {
            for (ByteBuf part : batch.bytes().parts()) {
                gather(part.nioBuffer());
            }
        }
        if (buffer.position() > 0) {
            files.append(buffer.flip());
        }
    }

    /** Collects bytes into large appends, because each append also writes a checkpoint record. */
    private void gather(ByteBuffer bytes) throws IOException {
        for (int end = bytes.limit(); bytes.position() < end; ) {
            buffer.put(bytes.limit(Math.min(end, bytes.position() + buffer.remaining())));
            if (!buffer.hasRemaining()) {
                files.append(buffer.flip());
                buffer.clear();
            }
        }
    }

    /** Removes a partial write, so that the file ends with a complete command and the group can be retried. */
    private void failed(IOException failure) {
        try {
            files.rollBack();
        } catch (IOException e) {
            lose(FileErrors.describe(e));
            return;
        }
        if (!failing) {
            failing = true;
            loop.execute(() -> listener.failing(FileErrors.describe(failure)));
        }
    }

    private void recovered() {
        if (failing) {
            failing = false;
            loop.execute(() -> listener.failing(null));
        }
    }

    private void lose(String reason) {
        onSynced = outdated -> {};
        awaitSync();
        unsynced = false;
        drop(unwritten);
        attempt(AofFiles::discardUnsynced);
        loop.execute(() -> listener.lost(reason));
        recovered();
    }

    /** Starts an fsync if the policy asks for one. Returns the nanoseconds until the next scheduled work. */
    private long syncIfDue() {
        long idle = failing ? RETRY_NANOS : Long.MAX_VALUE;
        Policy now = policy;
        if (!unsynced
                || syncing != null
                || now == Policy.NO
                || fsyncSuspended && now != Policy.ALWAYS
                || files.isDetached()) {
            return idle;
        }
        long left = now == Policy.ALWAYS ? 0 : syncedNanos + FSYNC_INTERVAL_NANOS - nanos.getAsLong();
        if (left > 0) {
            return Math.min(left, idle);
        }
        sync();
        return idle;
    }

    private void sync() {
        if (!files.isOpen() || files.isDetached()) {
            return;
        }
        long startNanos = nanos.getAsLong();
        long startMillis = System.currentTimeMillis();
        syncedNanos = startNanos;
        unsynced = false;
        StreamMark end = written;
        AofFiles.Fsync fsync = files.prepareFsync();
        FutureTask<@Nullable IOException> task = new FutureTask<>(fsync::run);
        syncing = task;
        onSynced = failure -> {
            if (attempt(open -> open.fsyncEnded(fsync, failure)) == null) {
                long tookMillis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startNanos);
                loop.execute(() -> listener.synced(end, startMillis, tookMillis));
            }
        };
        if (policy == Policy.ALWAYS) {
            awaitSync();
        } else {
            syncer.execute(() -> {
                task.run();
                wake();
            });
        }
    }

    /** Waits for the pending fsync, if any. Runs it on this thread if no other thread has started it. */
    private void awaitSync() {
        FutureTask<@Nullable IOException> pending = syncing;
        if (pending == null) {
            return;
        }
        pending.run();
        IOException failure;
        try {
            failure = pending.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = new IOException("interrupted");
        } catch (ExecutionException e) {
            failure = new IOException(e.getCause());
        }
        syncing = null;
        onSynced.accept(failure);
    }
}
