package dev.vedette.search.aggregate;

import dev.vedette.commands.Args;
import dev.vedette.search.aggregate.Aggregation.CursorOptions;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.ResultLimit;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner;
import dev.vedette.store.extension.ModuleCall;
import org.jspecify.annotations.Nullable;

/** FT.AGGREGATE, FT.HYBRID and FT.CURSOR. The handlers throw {@link SearchException} before they write a reply. Thread: the event loop. */
public final class AggregateHandlers {

    private AggregateHandlers() {}

    /** @param cursors null for FT.PROFILE */
    public static void aggregate(ModuleCall call, Args args, QueryRunner queries, @Nullable Cursors cursors) {
        String index = args.text(1);
        ResultLimit limit = new ResultLimit(call.integerDirective("search-max-aggregate-results"));
        Aggregation aggregation =
                AggregationParser.parse(args, (int) call.integerDirective("search-default-dialect"), limit);
        queries.run(call, index, aggregation.timeoutMillis(), source -> {
            Result result = Pipeline.run(aggregation, source);
            CursorOptions options = aggregation.cursor();
            if (options == null) {
                return out -> result.write(out, 0, limit.cap(0, result.rows().size()));
            }
            if (cursors == null) {
                throw new SearchException("FT.PROFILE does not support cursor");
            }
            Cursor cursor = new Cursor(source.definition(), index, result, options);
            return out -> cursors.start(cursor, out);
        });
    }

    public static void hybrid(ModuleCall call, Args args, QueryRunner queries, boolean profiled) {
        long startNanos = System.nanoTime();
        Hybrid hybrid = new Hybrid(args, (int) call.integerDirective("search-default-dialect"));
        queries.run(call, args.text(1), hybrid.timeoutMillis(), source -> {
            Result result = hybrid.run(source);
            return out -> result.writeHybrid(out, (System.nanoTime() - startNanos) / 1e6, profiled);
        });
    }

    public static void readCursor(ModuleCall call, Cursors cursors) {
        ArgumentReader in = new ArgumentReader(call.args(), 4);
        long count = in.accept("count") ? in.longInteger("COUNT", 0, Long.MAX_VALUE) : 0;
        if (in.hasNext()) {
            throw new SearchException("Unknown argument " + ArgumentReader.quoteBytes(in.byteText("READ")));
        }
        long id = id(call.args());
        Cursor cursor = permitted(call, cursors, id, "Cursor not found, id: " + id);
        if (count > 0) {
            cursor.setPageRows((int) Math.min(count, Integer.MAX_VALUE));
        }
        cursors.read(id, cursor, call.out());
    }

    public static void deleteCursor(ModuleCall call, Cursors cursors) {
        long id = id(call.args());
        permitted(call, cursors, id, "Cursor does not exist");
        cursors.close(id);
        call.out().ok();
    }

    private static long id(Args args) {
        if (!args.isInteger(3)) {
            throw new SearchException("Bad cursor ID");
        }
        return args.integer(3);
    }

    /** Checks the permissions again, because any connection can use a cursor, and a user's permissions can change. */
    private static Cursor permitted(ModuleCall call, Cursors cursors, long id, String missing) {
        Cursor cursor = cursors.find(call.args().text(2), id);
        if (cursor == null) {
            throw new SearchException(missing);
        }
        cursor.index().requireAccess(call::mayAccessPrefix, false);
        return cursor;
    }
}
