package dev.vedette.store.appendonly;

import dev.vedette.store.appendonly.DiskProgress.Policy;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.thread.Scheduling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes and does what else is done to the files, in the order in which it was asked for. The event loop gives, and
 * never waits; what the disk has is told on the event loop.
 *
 * <p>While nothing is under way and the system takes writes into its memory at once, the event loop does so itself ({@link
 * #writeHere}): a write takes two microseconds, waking a thread and being woken by it takes fifty. With {@code everysec} the
 * disk is asked on a further thread, so that changes are written meanwhile.
 *
 * <p>Changes that cannot be written wait here and are tried again each second. Once too many wait, or the disk has failed to
 * make something permanent, they are dropped until {@link #next}: a later success would not bring back what was lost.
 */
final class LogThread implements Runnable {

    /** Hears how it goes, on the event loop. */
    interface Listener {
        /** The system has the change stream up to there. */
        void written(long offset);

        /**
         * The disk has the change stream up to there.
         *
         * @param beganMillis when it was asked to, by the wall clock
         */
        void synced(long offset, long beganMillis, long tookMillis);

        /** Writing fails for that reason, or works again (null). */
        void failing(@Nullable String reason);

        /** Something may be lost: only a new base brings the files up to date. */
        void lost(String reason);
    }

    /** Something that is done to the files. */
    @FunctionalInterface
    interface Work {
        void on(LogFiles files) throws IOException;
    }

    private static final class Batch {
        final long end;
        final byte[] bytes;
        final int length;

        Batch(long end, byte[] bytes, int length) {
            this.end = end;
            this.bytes = bytes;
            this.length = length;
        }
    }

    private static final int BUFFER_BYTES = 256 * 1024;
    /** So much is gathered before it is written, even if more is there. */
    private static final int TOGETHER_BYTES_MAX = 1024 * 1024;

    private static final long WAITING_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 8);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SYNC_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A write that takes longer has waited for the disk. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** For so long the event loop writes nothing itself after one that was not quick. */
    private static final long WARY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LogFiles files;
    private final Executor loop;
    private final Executor syncer;
    private final Listener listener;
    private final LongSupplier nanos;
    private final Queue<Object> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private volatile @Nullable Thread parked;
    /** There may be something to do since the thread last looked. */
    private volatile boolean woken;

    private volatile boolean ended;

    /** When to ask the disk; any thread may change it. */
    volatile Policy policy = Policy.EVERYSEC;
    /** Somebody else writes much: the disk is not asked meanwhile (no-appendfsync-on-rewrite). */
    volatile boolean resting;
    /** Each second is written down (aof-timestamp-enabled). */
    volatile boolean stamped;
    /** DEBUG AOF-FLUSH-SLEEP: microseconds before each write. */
    volatile long delayMicros;

    // Below: of whoever holds the lock, which is this thread, or the event loop while this one has nothing to do.
    private final ReentrantLock lock = new ReentrantLock();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final List<Batch> unwritten = new ArrayList<>();
    private long unwrittenBytes;
    private boolean failing;
    private long triedNanos;
    private long writtenOffset;
    private boolean unsynced;
    private long syncedNanos;
    private long stampedSecond;
    private long waryUntilNanos;
    /** The disk is being asked on another thread; its result is why it failed, or null. */
    private @Nullable FutureTask<@Nullable IOException> syncing;

    private Consumer<@Nullable IOException> onSynced = failure -> {};

    /**
     * @param syncer asks the disk, and may take its time
     * @param nanos a clock as {@link System#nanoTime}
     */
    LogThread(LogFiles files, Executor loop, Executor syncer, Listener listener, LongSupplier nanos) {
        this.files = files;
        this.loop = loop;
        this.syncer = syncer;
        this.listener = listener;
        this.nanos = nanos;
        this.syncedNanos = nanos.getAsLong() - SYNC_NANOS;
        this.waryUntilNanos = nanos.getAsLong();
    }

    // ------------------------------------------------------------------ from the event loop

    /**
     * Changes that end at that offset; nobody changes the array any more.
     *
     * @return whether the system has them already; else {@link Listener#written} tells
     */
    boolean write(long endOffset, byte[] bytes, int length) {
        Batch batch = new Batch(endOffset, bytes, length);
        waitingBytes.addAndGet(length);
        if (writesAtOnce() && length <= BUFFER_BYTES && lock.tryLock()) {
            try {
                if (isIdle()) {
                    return writeHere(batch);
                }
            } finally {
                lock.unlock();
            }
        }
        give(batch);
        return false;
    }

    /** Whether the event loop most likely writes by itself what it gives. */
    boolean writesAtOnce() {
        return policy != Policy.ALWAYS && delayMicros == 0 && !lock.isLocked();
    }

    private boolean isIdle() {
        return queue.isEmpty()
                && unwritten.isEmpty()
                && syncing == null
                && files.isOpen()
                && nanos.getAsLong() - waryUntilNanos >= 0;
    }

    /** Writes on the event loop; where that fails the thread goes on with it. */
    private boolean writeHere(Batch batch) {
        boolean wasSynced = !unsynced;
        long began = nanos.getAsLong();
        unwritten.add(batch);
        unwrittenBytes += batch.length;
        boolean written = writeUnwritten();
        long ended = nanos.getAsLong();
        if (ended - began > QUICK_NANOS) {
            waryUntilNanos = ended + WARY_NANOS;
        }
        if (wasSynced || !written) {
            wake(); // to ask the disk when it is time
        }
        return written;
    }

    /** Does something to the files when all changes so far are written. */
    void then(Work work, Consumer<@Nullable IOException> done) {
        give((Runnable) () -> {
            IOException failure = attempt(work);
            loop.execute(() -> done.accept(failure));
        });
    }

    /** See {@link LogFiles#goOn}. */
    void goOn(long commandBytes, @Nullable String replid, long offset, Consumer<@Nullable IOException> done) {
        then(
                open -> {
                    open.goOn(commandBytes, replid, offset);
                    writtenOffset = offset;
                },
                done);
    }

    /** See {@link LogFiles#next}. Where changes before it could not be written, the increment waits for its base. */
    void next(
            long number,
            byte[] head,
            boolean waits,
            @Nullable String replid,
            long offset,
            Consumer<@Nullable IOException> done) {
        give((Runnable) () -> {
            boolean gap = !waits && (!unwritten.isEmpty() || !files.isOpen() || files.isWaiting());
            IOException failure = attempt(open -> open.next(number, head, waits || gap, replid, offset));
            if (failure == null) {
                if (gap) {
                    loop.execute(() -> listener.lost("changes before the rewrite could not be written"));
                }
                drop();
                writtenOffset = offset;
                unsynced = true;
                if (failing) {
                    failing = false;
                    loop.execute(() -> listener.failing(null));
                }
            }
            loop.execute(() -> done.accept(failure));
        });
    }

    /** See {@link LogFiles#place}; {@code offset} is where the changes given so far end, written or not. */
    void place(
            @Nullable String replid, long offset, List<ReplicaAddress> replicas, Consumer<@Nullable IOException> done) {
        then(open -> open.place(replid, offset - unwrittenBytes, replicas), done);
    }

    /** Asks the disk at once, whatever the policy, and tells how far it has come. */
    void syncNow() {
        give((Runnable) this::sync);
    }

    /** Ends the thread when all that was given is done. */
    void end() {
        give((Runnable) () -> ended = true);
    }

    long waitingBytes() {
        return waitingBytes.get();
    }

    private void give(Object item) {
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

    // ------------------------------------------------------------------ on the thread

    private @Nullable IOException attempt(Work work) {
        try {
            work.on(files);
            return null;
        } catch (IOException e) {
            if (files.isDamaged()) {
                lose("the disk failed to keep what was written: " + ConfigRewriter.reason(e));
            }
            return e;
        }
    }

    @Override
    public void run() {
        Scheduling.answerSoon(); // clients wait for this thread
        while (!ended) {
            long idleNanos = turn();
            if (idleNanos > 0) {
                await(idleNanos);
            }
        }
    }

    /** Does what is next; for how long there will be nothing to do if nothing is given, 0 when there may be more. */
    long turn() {
        woken = false;
        lock.lock();
        try {
            return next();
        } finally {
            lock.unlock();
        }
    }

    private long next() {
        if (syncing != null && syncing.isDone()) {
            awaitSync();
        }
        Object item = queue.poll();
        if (item instanceof Batch batch) {
            unwritten.add(batch);
            unwrittenBytes += batch.length;
            if (unwrittenBytes >= TOGETHER_BYTES_MAX) {
                writeOut();
                syncIfDue();
            }
            return 0;
        }
        writeOut();
        if (item instanceof Runnable task) {
            awaitSync();
            task.run();
            return 0;
        }
        return syncIfDue();
    }

    private void await(long nanos) {
        parked = Thread.currentThread();
        if (!woken) {
            if (nanos == Long.MAX_VALUE) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, nanos);
            }
        }
        parked = null;
    }

    private void drop() {
        waitingBytes.addAndGet(-unwrittenBytes);
        unwritten.clear();
        unwrittenBytes = 0;
    }

    private void writeOut() {
        if (unwritten.isEmpty()) {
            return;
        }
        if (!files.isOpen()) {
            drop();
            return;
        }
        if (failing && nanos.getAsLong() - triedNanos < RETRY_NANOS) {
            return;
        }
        if (writeUnwritten() && policy != Policy.ALWAYS) {
            long offset = writtenOffset;
            loop.execute(() -> listener.written(offset));
        }
    }

    private boolean writeUnwritten() {
        triedNanos = nanos.getAsLong();
        files.mark();
        try {
            if (delayMicros > 0) {
                TimeUnit.MICROSECONDS.sleep(delayMicros);
            }
            stamp();
            writeBatches();
        } catch (IOException e) {
            failed(ConfigRewriter.reason(e));
            return false;
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
            return false;
        }
        writtenOffset = unwritten.getLast().end;
        unsynced = true;
        drop();
        if (failing) {
            failing = false;
            loop.execute(() -> listener.failing(null));
        }
        return true;
    }

    private void stamp() throws IOException {
        if (stamped) {
            long second = System.currentTimeMillis() / 1000;
            if (second != stampedSecond) {
                files.annotate("#TS:" + second + "\r\n");
                stampedSecond = second;
            }
        }
    }

    private void writeBatches() throws IOException {
        buffer.clear();
        for (Batch batch : unwritten) {
            int at = 0;
            while (at < batch.length) {
                int count = Math.min(buffer.remaining(), batch.length - at);
                buffer.put(batch.bytes, at, count);
                at += count;
                if (!buffer.hasRemaining()) {
                    files.write(buffer.flip());
                    buffer.clear();
                }
            }
        }
        if (buffer.position() > 0) {
            files.write(buffer.flip());
        }
    }

    /** What was written of the changes goes again: they stay together, and are tried again as a whole. */
    private void failed(String reason) {
        try {
            files.backToMark();
        } catch (IOException e) {
            lose("the file cannot be cut back to its last whole change: " + ConfigRewriter.reason(e));
            return;
        }
        if (waitingBytes.get() > WAITING_BYTES_MAX) {
            lose("too many changes wait for room on the disk: " + reason);
        } else if (!failing) {
            failing = true;
            loop.execute(() -> listener.failing(reason));
        }
    }

    private void lose(String reason) {
        onSynced = outdated -> {};
        awaitSync();
        failing = false;
        unsynced = false;
        drop();
        attempt(LogFiles::giveUp);
        loop.execute(() -> listener.lost(reason));
    }

    /** Asks the disk if it is time; nanoseconds until there is something to do, if nothing comes. */
    private long syncIfDue() {
        long idle = failing ? RETRY_NANOS : Long.MAX_VALUE;
        Policy now = policy;
        if (!unsynced || syncing != null || now == Policy.NO || resting && now != Policy.ALWAYS || files.isWaiting()) {
            return idle;
        }
        long left = now == Policy.ALWAYS ? 0 : syncedNanos + SYNC_NANOS - nanos.getAsLong();
        if (left > 0) {
            return Math.min(left, idle);
        }
        sync();
        return idle;
    }

    private void sync() {
        if (!files.isOpen() || files.isWaiting()) {
            return;
        }
        long began = nanos.getAsLong();
        long beganMillis = System.currentTimeMillis();
        syncedNanos = began;
        unsynced = false;
        long offset = writtenOffset;
        LogFiles.Written written = files.written();
        FutureTask<@Nullable IOException> task = new FutureTask<>(written::force);
        syncing = task;
        onSynced = failure -> {
            if (attempt(open -> open.forced(written, failure)) == null) {
                long took = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began);
                loop.execute(() -> listener.synced(offset, beganMillis, took));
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

    /** Until the disk has answered, if it was asked; asks it here where nobody has begun to. */
    private void awaitSync() {
        FutureTask<@Nullable IOException> asked = syncing;
        if (asked == null) {
            return;
        }
        asked.run();
        IOException failure;
        try {
            failure = asked.get();
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
            failure = new IOException("interrupted");
        } catch (ExecutionException e) {
            failure = new IOException(e.getCause());
        }
        syncing = null;
        onSynced.accept(failure);
    }
}
