package dev.vedette.keyspace;

import dev.vedette.machine.NativeAccess;
import dev.vedette.machine.OperatingSystem;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.machine.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A reserved off-heap address range, managed with mmap(2), mprotect(2) and madvise(2). Only written pages use memory.
 *
 * <p>The range starts out read-only, so it counts against neither the commit limit ({@code vm.overcommit_memory=2}) nor
 * {@code ulimit -d}. {@link #makeWritable} commits it incrementally. Unwritten memory reads as zeros, and reads never
 * crash while the range is mapped. The range is unmapped by {@link #close} or when this object becomes unreachable.
 * Addresses are not bounds-checked; callers such as {@link Cells} must stay within the range.
 *
 * <p>Supported on Linux and macOS. On other systems, without {@link NativeAccess}, or if mmap fails, {@link #bytes} is 0.
 */
final class NativeMemory {

    /** A segment that spans the whole address space, or an empty one if no range can be reserved. */
    @SuppressWarnings("restricted")
    static final MemorySegment ALL =
            NativeAccess.ENABLED ? MemorySegment.NULL.reinterpret(Long.MAX_VALUE) : MemorySegment.NULL;

    /** The size and alignment of a huge page. */
    static final int HUGE_PAGE_BYTES = 2 << 20;

    private static final boolean MAC = OperatingSystem.MACOS.isCurrent();
    private static final boolean LINUX = OperatingSystem.LINUX.isCurrent();
    private static final long OS_PAGE_BYTES_MAX = 64 << 10;
    private static final long RESERVED_BYTES_MIN = 64L << 20;
    /** Memory is released in chunks of this size so that other threads do not wait long for the kernel's mmap lock. */
    private static final long PIECE_BYTES = 64L << 20;

    /** Ranges up to this size are released synchronously, which takes under a millisecond. */
    private static final long AT_ONCE_BYTES_MAX = 8L << 20;

    private static final int PROT_READ = 1;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_PRIVATE_ANONYMOUS_NORESERVE = MAC ? 0x1042 : 0x4022;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_HUGEPAGE = 14;
    private static final int MADV_NOHUGEPAGE = 15;
    private static final long FAILED = -1;

    /** The system calls, linked lazily on the first reservation. */
    private static final class Calls {
        static final SystemCall MMAP = new SystemCall("mmap");
        static final SystemCall MUNMAP = new SystemCall("munmap");
        static final SystemCall MPROTECT = new SystemCall("mprotect");
        static final SystemCall MADVISE = new SystemCall("madvise");

        private Calls() {}
    }

    /** Holds the background thread that unmaps large ranges. It ends when it is idle. */
    private static final class Returns {
        static final ExecutorService THREAD = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("vedette-memory").factory());

        private Returns() {}
    }

    private static final class Range implements Runnable {
        final long from;
        final long bytes;
        /** No byte beyond this offset was ever written. */
        volatile long usedBytes;

        private final AtomicBoolean unmapped = new AtomicBoolean();

        Range(long from, long bytes) {
            this.from = from;
            this.bytes = bytes;
            this.usedBytes = bytes;
        }

        @Override
        public void run() {
            if (bytes == 0 || unmapped.getAndSet(true)) {
                return;
            }
            long used = usedBytes;
            for (long at = 0; !MAC && used > PIECE_BYTES && at < used; at += PIECE_BYTES) {
                advise(from + at, Math.min(PIECE_BYTES, used - at), MADV_DONTNEED);
            }
            Calls.MUNMAP.succeeds(from, bytes, 0);
        }
    }

    private final Range range;
    private final long address;
    private final long bytes;
    /** Unmaps the range once unreachable. Unlike a {@code Cleaner} of our own, an automatic arena needs no thread. */
    @SuppressWarnings("unused")
    private final MemorySegment lifetime;

    /** Length of the writable prefix of the range. */
    private long writableBytes;

    @SuppressWarnings("restricted")
    private NativeMemory(Range range) {
        this.range = range;
        long aligned = range.from + HUGE_PAGE_BYTES - 1 & -HUGE_PAGE_BYTES;
        this.address = aligned;
        this.bytes = Math.max(0, range.bytes - HUGE_PAGE_BYTES);
        this.lifetime = range.bytes == 0
                ? MemorySegment.NULL
                : MemorySegment.NULL.reinterpret(Arena.ofAuto(), unreachable -> range.run());
    }

    /**
     * Reserves {@code wanted} bytes, halving the size each time mmap fails. Returns an empty range if all attempts
     * fail. If the process has an address space limit, a range takes at most a quarter of the remaining space.
     */
    static NativeMemory reserve(long wanted) {
        return reserve(wanted, RESERVED_BYTES_MIN);
    }

    /** Reserves a range of at least {@code bytes} and makes a prefix writable. Returns null if either fails. */
    static @Nullable NativeMemory map(long bytes, long writableBytes) {
        long rounded = bytes + HUGE_PAGE_BYTES - 1 & -HUGE_PAGE_BYTES;
        NativeMemory memory = reserve(rounded, rounded);
        if (memory.bytes > 0 && memory.makeWritable(writableBytes)) {
            return memory;
        }
        memory.close(0);
        return null;
    }

    private static NativeMemory reserve(long wanted, long least) {
        if (NativeAccess.ENABLED && (LINUX || MAC)) {
            long most = ProcessLimits.addressBytesLeft() / 4;
            for (long bytes = Math.min(wanted, most & -RESERVED_BYTES_MIN); bytes >= least; bytes /= 2) {
                long from =
                        Calls.MMAP.call(0, bytes + HUGE_PAGE_BYTES, PROT_READ, MAP_PRIVATE_ANONYMOUS_NORESERVE, -1, 0);
                if (from != FAILED) {
                    return new NativeMemory(new Range(from, bytes + HUGE_PAGE_BYTES));
                }
            }
        }
        return new NativeMemory(new Range(0, 0));
    }

    /** Returns the start address, a multiple of {@link #HUGE_PAGE_BYTES}. */
    long address() {
        return address;
    }

    long bytes() {
        return bytes;
    }

    /**
     * Makes the first {@code end} bytes writable.
     *
     * @return false if the OS cannot commit the memory; the part that was already writable stays writable
     */
    boolean makeWritable(long end) {
        if (end > writableBytes) {
            long pageEnd = end + OS_PAGE_BYTES_MAX - 1 & -OS_PAGE_BYTES_MAX;
            if (!Calls.MPROTECT.succeeds(address + writableBytes, pageEnd - writableBytes, PROT_READ_WRITE)) {
                return false;
            }
            writableBytes = pageEnd;
        }
        return true;
    }

    /** Requests transparent huge pages from the offset onwards, which reduces TLB misses for random access. */
    void preferHugePages(long from) {
        if (LINUX && from < bytes) {
            advise(address + from, bytes - from, MADV_HUGEPAGE);
        }
    }

    /**
     * Disables transparent huge pages from the offset onwards. Zeroing a huge page stalls the first writer for a
     * millisecond, or longer under CPU contention.
     */
    void avoidHugePages(long from) {
        if (LINUX && from < bytes) {
            advise(address + from, bytes - from, MADV_NOHUGEPAGE);
        }
    }

    /** Returns part of the range's memory to the OS, after which it reads as zeros. Does nothing on macOS. */
    void giveBack(long from, long length) {
        if (LINUX) {
            advise(address + from, length, MADV_DONTNEED);
        }
    }

    /**
     * Unmaps the range, which must not be accessed afterwards. A heavily used range is unmapped on a background thread.
     * Others are unmapped synchronously so that they cannot pile up: the address space holds only a few thousand
     * ranges.
     *
     * @param usedBytes the length of the prefix that may have been written
     */
    void close(long usedBytes) {
        range.usedBytes = Math.min(range.bytes, usedBytes + HUGE_PAGE_BYTES);
        if (usedBytes <= AT_ONCE_BYTES_MAX) {
            range.run();
        } else {
            Returns.THREAD.execute(range);
        }
    }

    private static void advise(long from, long length, int advice) {
        // Ignore failure: it costs only speed or memory.
        if (length > 0) {
            Calls.MADVISE.succeeds(from, length, advice);
        }
    }
}
