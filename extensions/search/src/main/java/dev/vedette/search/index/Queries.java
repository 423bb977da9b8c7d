package dev.vedette.search.index;

import dev.vedette.search.cluster.ClusterRowSource;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner.Query;
import dev.vedette.search.rows.RowSource;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts queries: checks permissions, waits for the initial scan, fixes the point in time and picks the thread. Thread: the event loop. */
final class Queries {

    private static final long WAITING_CHECK_MILLIS = 50;

    private final ExtensionHost host;
    private final Indexes indexes;
    private final MemoryBudget budget;
    private List<Request> waiting = new ArrayList<>();
    private boolean checkScheduled;
    private volatile boolean closed;

    /** @param permitted the index against which the client's permissions were checked */
    private record Request(
            LiveIndex permitted,
            @Nullable BitSet slots,
            boolean onlyStatus,
            Deadline deadline,
            Query query,
            DeferredReply reply) {}

    Queries(ExtensionHost host, Indexes indexes, MemoryBudget budget) {
        this.budget = budget;
        this.host = host;
        this.indexes = indexes;
    }

    /** Runs a query on this server or, in cluster mode, on all shards. */
    void runEverywhere(ModuleCall call, String name, long timeoutMillis, boolean onlyStatus, Query query) {
        Shards shards = host.shards();
        if (shards == null) {
            runHere(call, name, null, timeoutMillis, onlyStatus, query);
        } else if (call.mayBlock()) {
            LiveIndex index = indexes.require(name);
            if (IndexAccess.permits(call, index.definition(), false)) {
                DeferredReply reply = call.defer();
                Deadline deadline = deadline(timeoutMillis, reply);
                start(query, new ClusterRowSource(host, index.definition(), deadline), reply, () -> {});
            }
        } else if (shards.all().stream()
                .allMatch(shard -> shard.local() || shard.slots().isEmpty())) {
            runHere(call, name, ownSlots(shards), timeoutMillis, onlyStatus, query);
        } else {
            throw new SearchException("ERR A search over several shards cannot run inside MULTI or a script");
        }
    }

    private static BitSet ownSlots(Shards shards) {
        BitSet slots = new BitSet();
        shards.all().stream().filter(Shards.Shard::local).forEach(shard -> slots.or(shard.slots()));
        return slots;
    }

    /** @param slots null outside cluster mode */
    void runHere(
            ModuleCall call, String name, @Nullable BitSet slots, long timeoutMillis, boolean onlyStatus, Query query) {
        LiveIndex index = indexes.require(name);
        if (!IndexAccess.permits(call, index.definition(), false)) {
            return;
        }
        if (call.mayBlock()) {
            DeferredReply reply = call.defer();
            attempt(new Request(index, slots, onlyStatus, deadline(timeoutMillis, reply), query, reply));
            return;
        }
        if (onlyStatus) {
            host.reportChanges();
        } else {
            index.finishScan();
        }
        requireServed(slots);
        Consumer<ReplyWriter> reply;
        try (LocalRowSource source = new LocalRowSource(host, index, slots, deadline(timeoutMillis, null), true)) {
            reply = query.run(source);
        }
        reply.accept(call.out());
    }

    /** Returns the keys of the documents in this server's own slots. */
    List<byte[]> keys(LiveIndex index) {
        index.finishScan();
        Shards shards = host.shards();
        if (shards != null && shards.isMigrating()) {
            throw new SearchException("TRYAGAIN Cannot delete the documents during a slot migration");
        }
        BitSet slots = shards == null ? null : ownSlots(shards);
        try (LocalRowSource source = new LocalRowSource(host, index, slots, deadline(0, null), true)) {
            return source.allKeys();
        }
    }

    private Deadline deadline(long timeoutMillis, @Nullable DeferredReply reply) {
        return Deadline.afterMillis(
                        timeoutMillis < 0 ? host.integerDirective("search-timeout") : timeoutMillis,
                        () -> !closed && (reply == null || reply.isWanted()))
                .within(budget);
    }

    private void requireServed(@Nullable BitSet slots) {
        Shards shards = host.shards();
        if (slots != null && shards != null && !shards.serves(slots)) {
            throw new SearchException("TRYAGAIN This server does not serve all slots of the query now");
        }
    }

    private void attempt(Request request) {
        try {
            LiveIndex index = current(request.permitted());
            // Both may add to the index's overflow, so they come before the check for it.
            host.reportChanges();
            if (!index.expireFields()) {
                request.deadline().check();
                host.later(() -> attempt(request));
                return;
            }
            if (index.isScanning() && !request.onlyStatus()) {
                if (request.deadline().hasPassed()) {
                    throw index.notBuilt();
                }
                waiting.add(request);
                scheduleCheck();
                return;
            }
            requireServed(request.slots());
            LocalRowSource source = new LocalRowSource(host, index, request.slots(), request.deadline(), false);
            start(request.query(), source, request.reply(), source::close);
        } catch (SearchException refused) {
            host.later(() -> request.reply().complete(out -> out.error(ByteText.encode(refused.reply()))));
        }
    }

    /** Returns the index or its rebuilt successor, which must cover the same keys. */
    private LiveIndex current(LiveIndex permitted) {
        String name = permitted.definition().name();
        LiveIndex index = indexes.require(name);
        if (index != permitted
                && !Arrays.deepEquals(
                        index.definition().prefixes().toArray(),
                        permitted.definition().prefixes().toArray())) {
            throw new SearchException("TRYAGAIN Index " + name + " was replaced during the query");
        }
        return index;
    }

    private void scheduleCheck() {
        if (!checkScheduled) {
            checkScheduled = true;
            host.after(WAITING_CHECK_MILLIS, () -> {
                checkScheduled = false;
                retryWaiting();
            });
        }
    }

    /** Starts or fails the queries that wait for an initial scan, as far as possible. */
    void retryWaiting() {
        List<Request> due = waiting;
        waiting = new ArrayList<>();
        due.forEach(this::attempt);
    }

    /** @param finished runs on the event loop once the query has ended */
    private void start(Query query, RowSource source, DeferredReply reply, Runnable finished) {
        Thread.ofVirtual().name("vedette-search").start(() -> {
            Consumer<ReplyWriter> result = compute(query, source);
            // A server that has stopped runs no further tasks, and only closing frees off-heap segments.
            if (source instanceof LocalRowSource local) {
                local.closeIndex();
            }
            host.later(() -> {
                finished.run();
                source.memory().close();
                reply.complete(result);
            });
        });
    }

    private Consumer<ReplyWriter> compute(Query query, RowSource source) {
        try {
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
