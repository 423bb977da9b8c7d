package dev.vedette.search.limits;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * The time by which a query must finish, and the memory that it holds until then. Thread-safe.
 *
 * @param nanos a value of {@link System#nanoTime}
 * @param wanted returns false once the client has gone
 */
public record Deadline(long nanos, BooleanSupplier wanted, QueryMemory memory) {

    /** A client that has gone is noticed after this time. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Creates a deadline whose memory counts towards no server's budget. */
    public Deadline(long nanos, BooleanSupplier wanted) {
        this(nanos, wanted, new QueryMemory(new MemoryBudget()));
    }

    /** As in Redis, a timeout of 0 means none. */
    public static Deadline afterMillis(long millis, BooleanSupplier wanted) {
        long span = millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
        return new Deadline(System.nanoTime() + Math.min(span, Long.MAX_VALUE / 4), wanted);
    }

    public Deadline within(MemoryBudget budget) {
        return new Deadline(nanos, wanted, new QueryMemory(budget));
    }

    public long nanosLeft() {
        return nanos - System.nanoTime();
    }

    public boolean hasPassed() {
        return nanosLeft() <= 0 || !wanted.getAsBoolean();
    }

    /** Throws {@link #exceeded} if the deadline has passed. Also lets other coordinators run, whose virtual threads are not preempted. */
    @SuppressWarnings("ThreadPriorityCheck")
    public void check() {
        if (Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
        if (hasPassed()) {
            throw exceeded();
        }
    }

    /** Blocks a query's thread for a result of another thread. */
    public <T> T await(Future<T> result) {
        while (true) {
            try {
                return result.get(Math.min(CHECK_NANOS, nanosLeft()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException notYet) {
                check();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw exceeded();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof SearchException refused
                        ? refused
                        : new IllegalStateException(failed);
            }
        }
    }

    public static SearchException exceeded() {
        return new SearchException("Timeout limit was reached; raise TIMEOUT or search-timeout");
    }
}
