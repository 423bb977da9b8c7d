package dev.vedette.search.index;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner.Query;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ReplyWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the queries of transactions and scripts on the event loop. Those of one iteration share half a second of waiting. */
final class BlockingQueries {

    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    /** A search after a write needs a refresh. This much of its wait counts as its own execution, if it succeeds. */
    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ExtensionHost host;
    private final Feeder feeder;
    private long waitedNanos;

    /** The first documents load Lucene's classes. Waits for small indexes use up this allowance first; it is never renewed. */
    private long classLoadingNanos = TimeUnit.SECONDS.toNanos(3);

    BlockingQueries(ExtensionHost host, Feeder feeder) {
        this.host = host;
        this.feeder = feeder;
    }

    Consumer<ReplyWriter> run(PendingQuery pending, Deadline timeout, Query query) {
        long earlierNanos = waitedNanos;
        try (LocalRowSource source = open(pending, timeout)) {
            while (!source.ready().isDone()) {
                waitOnce(timeout, pending.index(), () -> false);
            }
            waitedNanos = Math.max(earlierNanos, waitedNanos - REFRESH_NANOS);
            return query.run(source);
        }
    }

    private LocalRowSource open(PendingQuery pending, Deadline timeout) {
        while (true) {
            LocalRowSource source = pending.open(timeout, true);
            if (source != null) {
                return source;
            }
            waitOnce(timeout, pending.index(), () -> feeder.stepFor(pending.index()));
        }
    }

    /** Does one step of the work, or sleeps briefly if it returns false. Throws if no time is left. */
    private void waitOnce(Deadline timeout, LiveIndex index, BooleanSupplier work) {
        timeout.check();
        boolean loading = classLoadingNanos > 0 && index.isSmall();
        if (!loading && waitedNanos >= WAIT_NANOS_MAX) {
            throw new SearchException(
                    "TRYAGAIN Searches inside MULTI or a script wait at most 0.5 s for indexing; search outside the transaction");
        }
        long start = System.nanoTime();
        if (!work.getAsBoolean()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (loading) {
            classLoadingNanos -= System.nanoTime() - start;
            return;
        }
        if (waitedNanos == 0) {
            host.later(() -> waitedNanos = 0);
        }
        waitedNanos += System.nanoTime() - start;
    }
}
