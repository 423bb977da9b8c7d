package dev.vedette.search.limits;

import java.util.concurrent.atomic.AtomicLong;

/** The memory that search may use in one server. Thread-safe. */
public final class MemoryBudget {

    private final AtomicLong queryBytes = new AtomicLong();

    boolean takeForQuery(long bytes) {
        if (queryBytes.addAndGet(bytes) <= Runtime.getRuntime().maxMemory() / 2) {
            return true;
        }
        giveBack(bytes);
        return false;
    }

    void giveBack(long bytes) {
        queryBytes.addAndGet(-bytes);
    }
}
