package dev.vedette.search.admin;

import dev.vedette.commands.Args;
import dev.vedette.search.aggregate.AggregateHandlers;
import dev.vedette.search.find.SearchHandler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.Locale;
import java.util.function.Consumer;

/** FT.PROFILE: runs another command's query on a {@link TimedSource}, and adds the measurements to its reply. */
public record Profile(QueryRunner runner, boolean hybrid) implements QueryRunner {

    public static void profile(ModuleCall call, QueryRunner runner) {
        Args args = call.args();
        int keyword = args.is(3, "limited") ? 4 : 3;
        if (!args.is(keyword, "query") || keyword + 1 == args.count()) {
            throw new SearchException("The QUERY keyword is expected");
        }
        Args inner = Args.of(new byte[][] {args.bytes(0), args.bytes(1)});
        for (int i = keyword + 1; i < args.count(); i++) {
            inner.add(args.array(i), args.offset(i), args.length(i));
        }
        switch (args.text(2).toUpperCase(Locale.ROOT)) {
            case "SEARCH" -> SearchHandler.search(call, inner, new Profile(runner, false));
            case "AGGREGATE" -> AggregateHandlers.aggregate(call, inner, new Profile(runner, false), null);
            case "HYBRID" -> AggregateHandlers.hybrid(call, inner, new Profile(runner, true), true);
            default -> throw new SearchException("No `SEARCH`, `AGGREGATE` or `HYBRID` provided");
        }
    }

    @Override
    public void run(ModuleCall call, String index, long timeoutMillis, Query query) {
        long receivedNanos = System.nanoTime();
        runner.run(call, index, timeoutMillis, source -> {
            TimedSource timed = new TimedSource(source);
            Consumer<ReplyWriter> results = query.run(timed);
            Object report = timed.report(receivedNanos);
            return out -> {
                writeHeader(out);
                results.accept(out);
                if (out.protocol() == 3) {
                    out.simple("Profile");
                }
                InfoReport.write(report, out);
            };
        });
    }

    /** The profile of FT.HYBRID is the last element of that command's own reply. */
    private void writeHeader(ReplyWriter out) {
        if (!hybrid && out.protocol() == 2) {
            out.array(2);
        } else if (!hybrid) {
            out.map(2);
            out.simple("Results");
        }
    }
}
