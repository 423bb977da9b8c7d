package dev.vedette.search.index;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner.Query;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ReplyWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Runs the queries of transactions and scripts on the event loop. All those of one iteration share half a second. */
final class BlockingQueries {

    private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** Waits end this much earlier, so that an index that is behind does not fail the queries of others. */
    private static final long EXECUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The first queries load Lucene's classes. A nearly empty server, as in an application's tests, allows for that. */
    private static final long FIRST_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private static final int FIRST_QUERIES = 3;
    private static final int FIRST_KEYS_MAX = 1000;
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private final ExtensionHost host;
    private final Feeder feeder;
    private long spentNanos;
    private long queries;

    BlockingQueries(ExtensionHost host, Feeder feeder) {
        this.host = host;
        this.feeder = feeder;
    }

    Consumer<ReplyWriter> run(PendingQuery pending, Deadline timeout, Query query) {
        long start = System.nanoTime();
        boolean loads = queries++ < FIRST_QUERIES
                && host.keyCount() < FIRST_KEYS_MAX
                && !pending.index().holdsWriters();
        long end = start + (loads ? FIRST_NANOS_MAX : NANOS_MAX - spentNanos);
        Deadline deadline = timeout.notAfter(end);
        Deadline waits = timeout.notAfter(end - EXECUTION_NANOS);
        try (LocalRowSource source = open(pending, deadline, waits)) {
            Waits.await(source.ready(), waits);
            return query.run(source);
        } catch (SearchException refused) {
            if (waits.hasPassed() && !timeout.hasPassed()) {
                queries = FIRST_QUERIES;
                throw new SearchException(
                        "TRYAGAIN Searches inside MULTI or a script may take 0.5 s in total, including the wait for indexing; search outside the transaction");
            }
            throw refused;
        } finally {
            if (spentNanos == 0) {
                host.later(() -> spentNanos = 0);
            }
            spentNanos += loads ? 0 : System.nanoTime() - start;
        }
    }

    private LocalRowSource open(PendingQuery pending, Deadline deadline, Deadline waits) {
        deadline.check();
        while (true) {
            LocalRowSource source = pending.open(deadline, true);
            if (source != null) {
                return source;
            }
            waits.check();
            if (!feeder.stepFor(pending.index())) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }
}
