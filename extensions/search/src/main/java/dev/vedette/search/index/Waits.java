package dev.vedette.search.index;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks a query's thread for a result of another thread. */
final class Waits {

    /** A client that has gone is noticed after this time. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private Waits() {}

    static <T> T await(Future<T> result, Deadline deadline) {
        while (true) {
            try {
                return result.get(Math.min(CHECK_NANOS, deadline.nanosLeft()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException notYet) {
                deadline.check();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw Deadline.exceeded();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof SearchException refused
                        ? refused
                        : new IllegalStateException(failed);
            }
        }
    }
}
