package dev.vedette.search.find;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.ResultLimit;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.QueryRunner;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ModuleCall;

/** Executes FT.SEARCH. Only the options are parsed on the event loop. */
public final class SearchHandler {

    private SearchHandler() {}

    /** Throws {@code SearchException} for an invalid option, before any reply is written. */
    public static void search(ModuleCall call, Args args, QueryRunner runner) {
        SearchArguments arguments = new SearchArguments(args, (int) call.integerDirective("search-default-dialect"));
        arguments.restrictTo(new ResultLimit(call.integerDirective("search-max-search-results")));
        runner.run(call, args.text(1), arguments.timeoutMillis(), source -> find(arguments, source)::write);
    }

    private static SearchReply find(SearchArguments arguments, RowSource source) {
        IndexDefinition index = source.definition();
        QueryText text = arguments.query(index);
        Node query = QueryParser.parse(text, index);
        Content content = new Content(arguments, index, query, source.deadline());
        Rows found = source.fetch(arguments.request(text, query, content.loads()));
        return new SearchReply(
                arguments, found, found.rows().stream().map(content::of).toList());
    }
}
