package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.query.RangeQuery;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.series.SeriesValue;
import dev.vedette.wire.resp.HashSlot;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/** Runs label queries: on this server's keys, on all shards, or as one shard's part. */
final class LabelQueryHandlers {

    private LabelQueryHandlers() {}

    static void query(ModuleCall call) {
        // The declared name, because rename-command may have changed the first argument.
        byte[][] words = call.args().toArrays();
        words[0] = ByteText.bytes(call.commandName());
        LabelQuery query = LabelQuery.parse(Args.of(words));
        Predicate<byte[]> mayRead = call.otherKeys().readAccess();
        Shards shards = call.shards();
        if (shards == null || shards.serves(ShardQuery.allSlots())) {
            List<SeriesValue> selected = select(call, query);
            List<Match> matches = permitted(query, matches(call, query, selected), mayRead);
            QueryMemory memory = new QueryMemory(call, query);
            memory.check(memory.groupingBytes(selected));
            new MatchReplies(query, call.out()).write(matches);
        } else if (call.mayBlock()) {
            new ShardQuery(shards, query, List.of(words), mayRead, call.defer()).send();
        } else {
            throw new Refusal(
                    "ERR Can not run multi sharded command inside a multi exec, lua, or when blocking is not allowed");
        }
    }

    private static List<SeriesValue> select(ModuleCall call, LabelQuery query) {
        List<SeriesValue> selected = query.filter().select(call.otherKeys());
        RangeQuery range = query.range();
        if (range != null && range.aggregation() != null && range.aggregation().reportsEmpty()) {
            long buckets = 0;
            for (SeriesValue series : selected) {
                Sample open = ReadHandlers.openBucket(call, series, query.latest());
                buckets = Buckets.saturatedSum(buckets, range.rowsWithEmptyBuckets(series, open));
                ReadHandlers.checkBuckets(buckets);
            }
        }
        return selected;
    }

    /** Returns a view that creates each match on demand, so that a query over all series needs almost no memory. */
    static List<Match> matches(ModuleCall call, LabelQuery query, List<SeriesValue> selected) {
        return new AbstractList<>() {
            @Override
            public Match get(int index) {
                SeriesValue series = selected.get(index);
                return new Match(
                        series.key(),
                        series.options().labels(),
                        () -> query.rows(series, ReadHandlers.openBucket(call, series, query.latest())));
            }

            @Override
            public int size() {
                return selected.size();
            }
        };
    }

    /** Refuses the whole query if the user may not read a match. Like SCAN, TS.QUERYINDEX shows names to every user. */
    static List<Match> permitted(LabelQuery query, List<Match> matches, Predicate<byte[]> mayRead) {
        if (!query.keysOnly() && !matches.stream().allMatch(match -> mayRead.test(ByteText.bytes(match.key())))) {
            throw new Refusal(
                    "NOPERM TSDB: current user doesn't have read permission to one or more keys that match the specified filter");
        }
        return matches;
    }

    /** Handles {@code _TS.SHARD slots query...}. Replies with the key, the labels and the {@link PackedRows} of each match. */
    static void serveShard(ModuleCall call) {
        BitSet slots = BitSet.valueOf(call.args().bytes(1));
        LabelQuery query = LabelQuery.parse(call.args().from(2));
        Shards shards = call.shards();
        if (shards == null || slots.length() > HashSlot.COUNT || !shards.serves(slots)) {
            throw new Refusal("TRYAGAIN This server does not serve all slots of the query now");
        }
        List<SeriesValue> selected = select(call, query).stream()
                .filter(series -> slots.get(HashSlot.of(ByteText.bytes(series.key()))))
                .toList();
        List<Match> matches = permitted(
                query, matches(call, query, selected), call.otherKeys().readAccess());
        // Assumes that the merging server has as much free heap as this one, and that each shard sends as much.
        int senders = shards.all().size();
        QueryMemory memory = new QueryMemory(call, query);
        long mergedBytes = memory.mergedBytes(matches);
        memory.check(senders * mergedBytes);
        ReplyWriter out = call.out();
        out.array(matches.size());
        boolean fits = true;
        for (Match match : matches) {
            byte[] rows = fits
                    ? PackedRows.pack(
                            match.rows().get(), query.columns(), out.isMuted() ? 0 : query.limit(), call::hasRoomFor)
                    : null;
            mergedBytes += rows == null ? 0 : rows.length;
            fits = rows != null && memory.fits(senders * mergedBytes);
            if (rows == null || !fits) {
                out.error("OOM The samples do not fit in memory; add COUNT or AGGREGATION, or narrow the range");
            } else {
                out.array(3);
                SeriesReplies.text(out, match.key());
                SeriesReplies.labels(
                        out, match.labels().stream().filter(query::needs).toList());
                out.bulk(rows);
            }
        }
    }
}
