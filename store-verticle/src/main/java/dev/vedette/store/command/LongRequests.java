package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.keyspace.IncomingString;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.Eviction;
import dev.vedette.store.state.memory.MemoryState;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Provides the memory for long requests while they arrive, and decides whether they fit. Thread: the store's event loop. */
@ApiStatus.Internal
public final class LongRequests {

    /** An arriving request reserves memory this far ahead. Its declared length is not trusted any further. */
    public static final int RESERVED_BYTES = 2 << 20;

    /** Below this length, copying a string costs less than the objects of a new value. */
    private static final int STORED_BYTES_MIN = 128 * 1024;

    private final Instance instance;
    private final Dataset dataset;
    private final MemoryState memory;
    private final CommandTable<Command> commands;
    private final Eviction eviction;
    private final Scripts scripts;
    private final ArgumentArrays arrays = new ArgumentArrays();

    LongRequests(
            Instance instance,
            Dataset dataset,
            MemoryState memory,
            CommandTable<Command> commands,
            Eviction eviction,
            Scripts scripts) {
        this.instance = instance;
        this.dataset = dataset;
        this.memory = memory;
        this.commands = commands;
        this.eviction = eviction;
        this.scripts = scripts;
    }

    /** Returns an empty argument in the keyspace's memory. The caller must release it. */
    public PagedArgument newArgument(int length) {
        return new PagedArgument(new IncomingString(dataset.keyspace, length), arrays);
    }

    /**
     * Returns the length from which a command's long arguments are received in pages. Pages save a copy if the command stores
     * them or is queued, and otherwise cost one.
     *
     * @param head the arguments that have arrived
     */
    public int pagedBytesMin(Args head, boolean inTransaction) {
        return inTransaction || storesPages(head) ? STORED_BYTES_MIN : RESERVED_BYTES;
    }

    /** Returns whether the command that starts with these arguments stores a long string without copying it. */
    public boolean storesPages(Args head) {
        Command command = head.count() < 2 || head.longArgument(0) != null ? null : commands.find(head);
        return command != null && command.has(CommandFlag.STORES_STRINGS);
    }

    /**
     * Returns the error for a client's request that does not fit in memory, or null. May evict keys.
     *
     * @param head the arguments that have arrived
     * @param totalBytes the request's size up to the end of the current argument
     * @param missingBytes the part of that size that has not arrived
     */
    public @Nullable String refusal(Args head, long totalBytes, long missingBytes) {
        boolean stored = storesPages(head);
        long copiedBytes = (stored ? 0 : totalBytes) + (dataset.changes.isOpen() ? totalBytes : 0);
        // Any other handler may need the arguments on the heap.
        long heapBytes = stored ? 0 : totalBytes;
        boolean fits = fits(Math.max(missingBytes, RESERVED_BYTES), copiedBytes, heapBytes);
        if (!fits && totalBytes < instance.settings().maxMemoryBytes && !scripts.isBusy()) {
            fits = fitsAfterEviction(totalBytes, missingBytes, copiedBytes, heapBytes);
        }
        return fits ? null : memory.headroom.doesNotFit("a request of at least " + totalBytes + " bytes");
    }

    /** Requests count towards maxmemory, so a full cache evicts for one as it arrives. */
    private boolean fitsAfterEviction(long totalBytes, long missingBytes, long copiedBytes, long heapBytes) {
        if (!eviction.canEvictFor(heapBytes, totalBytes + copiedBytes)) {
            return false;
        }
        // A declared length alone must not evict keys.
        double arrived = Math.min(1, (double) (totalBytes - missingBytes + RESERVED_BYTES) / totalBytes);
        long copied = (long) (arrived * copiedBytes);
        long onHeap = (long) (arrived * heapBytes);
        eviction.evictForRequest(onHeap, RESERVED_BYTES + copied - onHeap);
        return fits(RESERVED_BYTES, copied, onHeap);
    }

    private boolean fits(long moreBytes, long copiedBytes, long heapBytes) {
        return (heapBytes == 0 || memory.headroom.hasRoomOnHeap(heapBytes))
                && memory.clients.hasRoomFor(moreBytes)
                && memory.headroom.hasRoomForCopy(moreBytes + copiedBytes);
    }
}
