package dev.vedette.search.limits;

/** The share of the {@link MemoryBudget} that one query holds, or all cursors together. Thread-safe. */
public final class QueryMemory implements AutoCloseable {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    private final MemoryBudget budget;
    private long takenBytes;

    public QueryMemory(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Reserves heap memory, or throws a {@link SearchException} and reserves nothing. */
    public synchronized void take(long bytes) {
        if (takenBytes + bytes > BYTES_MAX || !budget.takeForQuery(bytes)) {
            throw new SearchException("OOM The query needs more than the free memory, or a quarter of the heap ("
                    + (BYTES_MAX >> 20) + " MB); return fewer documents or fields, or delete cursors");
        }
        takenBytes += bytes;
    }

    public synchronized void giveBack(long bytes) {
        takenBytes -= bytes;
        budget.giveBack(bytes);
    }

    public synchronized long takenBytes() {
        return takenBytes;
    }

    @Override
    public synchronized void close() {
        giveBack(takenBytes);
    }
}
