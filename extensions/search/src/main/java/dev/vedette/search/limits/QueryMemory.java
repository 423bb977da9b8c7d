package dev.vedette.search.limits;

import dev.vedette.search.limits.MemoryBudget.Use;

/** The share of the {@link MemoryBudget} that one query holds, or all cursors together. Thread-safe. */
public final class QueryMemory implements AutoCloseable {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    /** Always granted, so that large queries and cursors cannot lock out small queries. */
    private static final long BYTES_MIN = 256 << 10;

    private final MemoryBudget budget;
    private final MemoryBudget.Share taken;

    public QueryMemory(MemoryBudget budget) {
        this.budget = budget;
        this.taken = budget.share(Use.QUERIES);
    }

    /** Reserves heap memory, or throws a {@link SearchException} and reserves nothing. */
    public synchronized void take(long bytes) {
        long total = taken.bytes() + bytes;
        if (total > BYTES_MAX || total > BYTES_MIN && !budget.admitsQueryBytes(bytes)) {
            throw new SearchException("OOM The query needs more than the free memory, or a quarter of the heap ("
                    + (BYTES_MAX >> 20) + " MB); return fewer documents or fields, or delete cursors");
        }
        taken.set(total);
    }

    public synchronized void giveBack(long bytes) {
        taken.add(-Math.min(bytes, taken.bytes()));
    }

    public synchronized long takenBytes() {
        return taken.bytes();
    }

    @Override
    public synchronized void close() {
        taken.set(0);
    }
}
