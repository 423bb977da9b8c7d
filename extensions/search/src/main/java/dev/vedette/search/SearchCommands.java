package dev.vedette.search;

import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FOLLOWS_MAP;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.TOUCHES_ARBITRARY_KEYS;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.store.extension.ModuleCommand.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;
import java.util.function.Consumer;

/** The declarations of the FT.* commands. docs/reference/search.md has their full syntax. */
final class SearchCommands {

    /** A method reference would load the handlers at start-up. */
    @SuppressWarnings("UnnecessaryLambda")
    private static final Consumer<ModuleCall> HANDLER = call -> SearchHandlers.run(call);

    static final List<ModuleCommand> FAMILY = List.of(
            writes("ft.create", "Creates a search index.", -3).flags(DENYOOM).syntax("index definition+"),
            writes("ft.alter", "Adds attributes to an index, and rebuilds it.", -4)
                    .flags(DENYOOM)
                    .syntax("index SCHEMA definition+"),
            drops("ft.dropindex", "Deletes an index, and with DD its documents.")
                    .since("2.0.0")
                    .syntax("index [DD]"),
            drops("ft.drop", "Deletes an index, and without KEEPDOCS its documents.")
                    .syntax("index [KEEPDOCS]"),
            writes("ft.aliasadd", "Adds an alias for an index.", 3).syntax("alias index"),
            writes("ft.aliasupdate", "Adds an alias, or points it to another index.", 3)
                    .syntax("alias index"),
            writes("ft.aliasdel", "Deletes an alias.", 2).syntax("alias"),
            reads("ft._list", "Returns the names of all indexes.", 1)
                    .since("2.0.0")
                    .syntax(""),
            reads("ft.aliaslist", "Returns the aliases of an index.", 2)
                    .since("8.10.0")
                    .syntax("index"),
            reads("ft.info", "Returns an index's definition, size, progress and failures.", 2)
                    .syntax("index"),
            reads("ft.tagvals", "Returns the distinct values of a tag attribute.", 3)
                    .syntax("index attribute"),
            reads("ft.search", "Returns the documents that match a query.", -3).syntax("index query [option+]"),
            reads("ft.aggregate", "Groups, transforms and sorts the documents that match a query.", -3)
                    .since("1.1.0")
                    .syntax("index query [step+]"),
            reads("ft.explain", "Returns a query's parse tree.", -3).syntax("index query [option+]"),
            reads("ft.explaincli", "Returns a query's parse tree as lines.", -3).syntax("index query [option+]"),
            reads("ft.hybrid", "Combines the rankings of a text query and a vector query.", -7)
                    .since("8.4.0")
                    .syntax("index SEARCH=query VSIM=attribute vector [clause+]"),
            reads("ft.profile", "Runs a query, and reports its times and counts.", -5)
                    .since("2.2.0")
                    .syntax("index type [LIMITED] QUERY query+"),
            search("ft.cursor", "A container for the cursors of aggregations.", -2)
                    .since("1.1.0")
                    .syntax("")
                    .sub(
                            reads("read", "Returns the next rows of a cursor.", -4)
                                    .since("1.1.0")
                                    .syntax("index cursor:integer [COUNT=count:integer]"),
                            reads("del", "Deletes a cursor.", 4).since("1.1.0").syntax("index cursor:integer"),
                            ModuleCommand.help(
                                            "ft.cursor",
                                            "1.1.0",
                                            "READ <index> <cursor> [COUNT <count>]",
                                            "    Return the next rows of a cursor.",
                                            "DEL <index> <cursor>",
                                            "    Delete a cursor.")
                                    .group("search")
                                    .acl(AclCategory.SEARCH)
                                    .syntax("")),
            reads("_ft.shard", "Internal: runs one shard's part of a query.", -2)
                    .syntax("request+"),
            drops("_ft.define", "Internal: applies a definition that another shard has received.")
                    .flags(FOLLOWS_MAP)
                    .syntax("request+"));

    static final List<ModuleCommand> SUGGESTIONS = List.of(
            writes("ft.sugadd", "Adds a suggestion to a dictionary.", -4)
                    .flags(DENYOOM)
                    .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE))
                    .syntax("key#0 string score:double [INCR] [PAYLOAD=payload]"),
            writes("ft.sugdel", "Deletes a suggestion.", 3)
                    .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE))
                    .syntax("key#0 string"),
            reads("ft.sugget", "Returns the best suggestions for a prefix.", -3)
                    .keys(KeySpec.at(1, KeySpec.READ))
                    .syntax("key#0 prefix [FUZZY] [TRIM] [WITHSCORES] [WITHPAYLOADS] [MAX=max:integer]"),
            reads("ft.suglen", "Returns the number of suggestions in a dictionary.", 2)
                    .keys(KeySpec.at(1, KeySpec.READ))
                    .syntax("key#0"));

    private SearchCommands() {}

    private static ModuleCommand search(String name, String summary, int arity) {
        return command(name, summary)
                .since("1.0.0")
                .group("search")
                .acl(AclCategory.SEARCH)
                .arity(arity);
    }

    private static ModuleCommand reads(String name, String summary, int arity) {
        return search(name, summary, arity).flags(READONLY).runs(HANDLER);
    }

    private static ModuleCommand writes(String name, String summary, int arity) {
        return search(name, summary, arity).flags(WRITE).runs(HANDLER);
    }

    /** Declares a write that may delete keys of any slot. */
    private static ModuleCommand drops(String name, String summary) {
        return writes(name, summary, -2).flags(TOUCHES_ARBITRARY_KEYS).acl(AclCategory.DANGEROUS);
    }
}
