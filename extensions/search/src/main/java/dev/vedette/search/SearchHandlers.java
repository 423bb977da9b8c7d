package dev.vedette.search;

import dev.vedette.search.admin.DefinitionHandlers;
import dev.vedette.search.admin.Profile;
import dev.vedette.search.admin.ReportHandlers;
import dev.vedette.search.aggregate.AggregateHandlers;
import dev.vedette.search.cluster.ShardHandler;
import dev.vedette.search.find.Explanation;
import dev.vedette.search.find.SearchHandler;
import dev.vedette.search.index.Catalog;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.suggest.SuggestionHandlers;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;

/** Routes each FT.* command to its handler. This class and all others load only with the first such command or index. */
final class SearchHandlers {

    private SearchHandlers() {}

    static ExtensionState newState(ExtensionHost host) {
        return new Catalog(host);
    }

    static void run(ModuleCall call) {
        try {
            if (call.commandName().startsWith("ft.sug")) {
                SuggestionHandlers.run(call);
            } else {
                route(call, Catalog.of(call));
            }
        } catch (SearchException refused) {
            call.fail(ByteText.encode(refused.reply()));
        }
    }

    private static void route(ModuleCall call, Catalog catalog) {
        switch (call.commandName()) {
            case "ft.search" -> SearchHandler.search(call, call.args(), catalog.queries());
            case "ft.aggregate" -> AggregateHandlers.aggregate(call, call.args(), catalog.queries(), catalog.cursors());
            case "ft.hybrid" -> AggregateHandlers.hybrid(call, call.args(), catalog.queries(), false);
            case "ft.cursor|read" -> {
                AggregateHandlers.readCursor(call, catalog.cursors());
                catalog.countCursorRead();
            }
            case "ft.cursor|del" -> AggregateHandlers.deleteCursor(call, catalog.cursors());
            case "ft.explain" -> Explanation.explain(call, catalog.reports(), false);
            case "ft.explaincli" -> Explanation.explain(call, catalog.reports(), true);
            case "ft.profile" -> Profile.profile(call, catalog.queries());
            case "ft._list" -> ReportHandlers.list(call);
            case "ft.info" -> ReportHandlers.info(call);
            case "ft.aliaslist" -> ReportHandlers.aliases(call);
            case "ft.tagvals" -> ReportHandlers.tagValues(call);
            case "_ft.shard" -> ShardHandler.serve(call, catalog.shardQueries());
            case "_ft.define" -> catalog.clusterDefinitions().serve(call, DefinitionHandlers::apply);
            default -> DefinitionHandlers.define(call);
        }
    }
}
