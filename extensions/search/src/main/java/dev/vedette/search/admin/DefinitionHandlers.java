package dev.vedette.search.admin;

import dev.vedette.commands.Args;
import dev.vedette.search.index.Catalog;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionChange;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.ModuleCall;
import org.jspecify.annotations.Nullable;

/** The commands that change indexes and aliases. A handler that throws {@link SearchException} has changed nothing. */
public final class DefinitionHandlers {

    /** A full server still accepts its first aliases. */
    private static final int ALIASES_ALWAYS_ALLOWED = 4;

    /** A new alias leaves this much memory free, so that it is refused before writes are. */
    private static final long ALIAS_FREE_BYTES = 4 << 20;

    private DefinitionHandlers() {}

    /** Returns the error that a command from a file would cause in any server, or null. Thread-safe. */
    public static @Nullable String error(Args command, JsonDocument.PathSyntax paths) {
        try {
            if (command.is(0, "ft.create")) {
                DefinitionParser.create(command, paths::pathError);
            } else if (command.is(0, "ft.alter")) {
                Args anyIndex = Args.of("FT.CREATE", "index", "SCHEMA", "field", "TAG");
                DefinitionParser.alter(
                        DefinitionParser.create(anyIndex, paths::pathError), command, true, paths::pathError);
            }
            return command.is(0, "ft.synupdate") ? "synonyms are not supported" : null;
        } catch (SearchException refused) {
            return refused.reply();
        }
    }

    /** Handles FT.CREATE, FT.ALTER, FT.DROPINDEX, FT.DROP and the alias commands. */
    public static void define(ModuleCall call) {
        if (call.commandName().equals("ft.create") && call.databaseNumber() != 0 && !call.fromMaster()) {
            throw new SearchException("Cannot create index on db != 0");
        }
        Catalog catalog = Catalog.of(call);
        if (!call.fromMaster() && addsAlias(call, catalog) && !call.hasRoomFor(ALIAS_FREE_BYTES)) {
            throw new SearchException("OOM not enough memory for another alias (jvm_heap_max, process_memory_limit)."
                    + " Delete aliases or keys, or give the server more memory");
        }
        if (!call.fromMaster() && catalog.clusterDefinitions().areShared()) {
            catalog.clusterDefinitions().run(call);
            return;
        }
        var rules = new DefinitionRules(
                catalog::find, call::mayAccessPrefix, catalog.host()::jsonPathError, call.fromMaster());
        DefinitionChange change = rules.decide(call.commandName(), call.args());
        if (change == null) {
            call.out().ok();
        } else {
            apply(call, change);
        }
    }

    /** The alias commands lack the denyoom flag, so that a full server can still move an alias to another index. */
    private static boolean addsAlias(ModuleCall call, Catalog catalog) {
        boolean sets =
                call.commandName().equals("ft.aliasadd") || call.commandName().equals("ft.aliasupdate");
        return sets
                && catalog.aliases().size() >= ALIASES_ALWAYS_ALLOWED
                && catalog.find(call.args().text(1)) == null;
    }

    /** Applies and propagates a change in this server, and replies. */
    public static void apply(ModuleCall call, DefinitionChange change) {
        Catalog catalog = Catalog.of(call);
        if (change.deletesDocuments() && !catalog.deleteDocuments(call, change.name())) {
            return;
        }
        catalog.clusterDefinitions().changedLocally();
        boolean forwarded = call.commandName().equals("_ft.define");
        // A replica's index may still be building, so it gets one DEL per key instead of DD.
        if (change.index() == null || forwarded) {
            call.propagate(change.command(catalog.find(change.name())));
        }
        change.applyTo(catalog);
        call.definitionsChanged();
        if (forwarded) {
            call.out().integer(1);
        } else {
            call.out().ok();
        }
    }
}
