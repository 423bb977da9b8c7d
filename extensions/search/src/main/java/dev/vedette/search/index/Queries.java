package dev.vedette.search.index;

import dev.vedette.search.cluster.ClusterRowSource;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner.Query;
import dev.vedette.search.rows.RowSource;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Lane;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.QueryThreads;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits queries. A query waits in the line of its index, fixes its point in time, and gets a thread once its snapshot exists.
 * Thread: the event loop.
 */
final class Queries {

    private static final long WAITING_CHECK_MILLIS = 50;

    /** Coordinators wait for shards, including this server. So they have virtual threads, and never hold a query thread. */
    private static final int COORDINATORS_PER_INDEX = 32;

    private final ExtensionHost host;
    private final Indexes indexes;
    private final Scheduler scheduler;
    private final MemoryBudget budget;
    private final BlockingQueries blocking;
    private final Map<LineName, Line> lines = new HashMap<>();
    private boolean checkScheduled;
    private volatile boolean closed;

    private record Request(PendingQuery pending, Deadline deadline, Query query, DeferredReply reply) {}

    /** FT.INFO has its own line, so that it does not wait behind searches. */
    private record LineName(String index, boolean onlyStatus) {}

    private final class Line {
        final Executor threads = scheduler.newQueryLane();
        final Executor coordinators = new Lane(Thread::startVirtualThread, COORDINATORS_PER_INDEX);
        final Queue<Request> waiting = new ArrayDeque<>();

        /** The requests that wait for their snapshot or a thread. The thread that removes one must finish it. */
        final Map<LocalRowSource, Request> opened = new ConcurrentHashMap<>();

        int unfinished;
    }

    Queries(ExtensionHost host, Indexes indexes, Scheduler scheduler, MemoryBudget budget) {
        this.host = host;
        this.indexes = indexes;
        this.scheduler = scheduler;
        this.budget = budget;
        blocking = new BlockingQueries(host, indexes.feeder());
    }

    /** Runs a query on this server or, in cluster mode, on all shards. */
    void runEverywhere(ModuleCall call, String name, long timeoutMillis, boolean onlyStatus, Query query) {
        Shards shards = host.shards();
        if (shards == null) {
            runHere(call, name, null, timeoutMillis, onlyStatus, query);
        } else if (call.mayBlock()) {
            LiveIndex index = indexes.require(name);
            index.definition().requireAccess(call::mayAccessPrefix, false);
            DeferredReply reply = call.defer();
            Deadline deadline = deadline(timeoutMillis, reply);
            RowSource source = new ClusterRowSource(host, index.definition(), deadline);
            Line line = enter(index, onlyStatus);
            line.coordinators.execute(() -> {
                Consumer<ReplyWriter> result = compute(query, source);
                host.later(() -> {
                    source.memory().close();
                    line.unfinished--;
                    reply.complete(result);
                });
            });
        } else if (shards.all().stream()
                .allMatch(shard -> shard.local() || shard.slots().isEmpty())) {
            runHere(call, name, ownSlots(shards), timeoutMillis, onlyStatus, query);
        } else {
            throw new SearchException("ERR A search over several shards cannot run inside MULTI or a script");
        }
    }

    static BitSet ownSlots(Shards shards) {
        BitSet slots = new BitSet();
        shards.all().stream().filter(Shards.Shard::local).forEach(shard -> slots.or(shard.slots()));
        return slots;
    }

    /** @param slots null outside cluster mode */
    void runHere(
            ModuleCall call, String name, @Nullable BitSet slots, long timeoutMillis, boolean onlyStatus, Query query) {
        LiveIndex index = indexes.require(name);
        index.definition().requireAccess(call::mayAccessPrefix, false);
        PendingQuery pending = new PendingQuery(host, indexes, index, slots, onlyStatus);
        if (call.mayBlock()) {
            DeferredReply reply = call.defer();
            Line line = enter(index, onlyStatus);
            line.waiting.add(new Request(pending, deadline(timeoutMillis, reply), query, reply));
            advance(line, false);
        } else {
            blocking.run(pending, deadline(timeoutMillis, null), query).accept(call.out());
        }
    }

    private Deadline deadline(long timeoutMillis, @Nullable DeferredReply reply) {
        return Deadline.afterMillis(
                        timeoutMillis < 0 ? host.integerDirective("search-timeout") : timeoutMillis,
                        () -> !closed && (reply == null || reply.isWanted()))
                .within(budget);
    }

    private Line enter(LiveIndex index, boolean onlyStatus) {
        Line line = lines.computeIfAbsent(new LineName(index.definition().name(), onlyStatus), _ -> new Line());
        line.unfinished++;
        scheduleCheck();
        return line;
    }

    /** Returns the number of an index's queries that run or wait, without FT.INFO and FT.EXPLAIN. */
    int unfinished(LiveIndex index) {
        Line line = lines.get(new LineName(index.definition().name(), false));
        return line == null ? 0 : line.unfinished;
    }

    /** Starts the waiting queries of an index if it is ready; if {@code urgent}, even before their turn. */
    void advance(String index, boolean urgent) {
        for (boolean onlyStatus : new boolean[] {false, true}) {
            Line line = lines.get(new LineName(index, onlyStatus));
            if (line != null) {
                advance(line, urgent);
            }
        }
    }

    /** All waiting requests open together, so that they share one refresh and retain one reader. */
    private void advance(Line line, boolean urgent) {
        if (urgent || line.opened.size() < QueryThreads.THREADS_PER_LANE) {
            while (!line.waiting.isEmpty() && open(line, line.waiting.element())) {
                line.waiting.remove();
            }
        }
    }

    /** Returns false if the request must keep waiting. */
    private boolean open(Line line, Request request) {
        try {
            LocalRowSource source = request.pending().open(request.deadline(), false);
            if (source == null) {
                return false;
            }
            line.opened.put(source, request);
            var _ = source.ready().whenCompleteAsync((_, closing) -> run(line, source, closing == null), line.threads);
        } catch (SearchException refused) {
            refuse(line, request, refused);
        }
        return true;
    }

    /** Thread: a query thread. Without a snapshot, the index has failed or was replaced, and the request starts again. */
    private void run(Line line, LocalRowSource source, boolean hasSnapshot) {
        Request request = line.opened.remove(source);
        if (request == null) {
            return;
        }
        Consumer<ReplyWriter> result = hasSnapshot ? compute(request.query(), source) : null;
        // A server that has stopped runs no further tasks, and only closing frees off-heap segments.
        source.closeIndex();
        host.later(() -> {
            source.close();
            if (result == null) {
                line.waiting.add(request);
            } else {
                line.unfinished--;
                request.reply().complete(result);
            }
            advance(line, false);
        });
    }

    private void refuse(Line line, Request request, SearchException error) {
        line.unfinished--;
        host.later(() -> request.reply().complete(out -> out.error(ByteText.encode(error.reply()))));
    }

    private void scheduleCheck() {
        if (!checkScheduled && !lines.isEmpty()) {
            checkScheduled = true;
            host.after(WAITING_CHECK_MILLIS, () -> {
                checkScheduled = false;
                lines.values().forEach(this::checkDeadlines);
                lines.values().removeIf(line -> line.unfinished == 0);
                scheduleCheck();
            });
        }
    }

    private void checkDeadlines(Line line) {
        line.opened.forEach((source, request) -> {
            if (request.deadline().hasPassed() && line.opened.remove(source) != null) {
                source.close();
                refuse(line, request, Deadline.exceeded());
            }
        });
        for (Request request : List.copyOf(line.waiting)) {
            if (request.deadline().hasPassed() && line.waiting.remove(request)) {
                LiveIndex index = request.pending().index();
                refuse(line, request, index.isFarBehind() ? index.notBuilt() : Deadline.exceeded());
            }
        }
        advance(line, false);
    }

    private Consumer<ReplyWriter> compute(Query query, RowSource source) {
        try {
            source.deadline().check();
            return query.run(source);
        } catch (SearchException refused) {
            return out -> out.error(ByteText.encode(refused.reply()));
        } catch (RuntimeException | Error bug) {
            host.log().log(
                    Level.ERROR, "A query of the index " + source.definition().name() + " failed", bug);
            return out -> out.error("ERR internal error, see the server's log");
        }
    }

    void close() {
        closed = true;
    }
}
