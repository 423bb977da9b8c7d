package dev.vedette.search.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.search.index.Catalog;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.DefinitionWriter;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.ModuleCall;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The commands that change indexes and aliases in this server. A handler that throws {@link SearchException} has changed
 * nothing.
 *
 * <p>Commands from the master or the AOF are idempotent, because a slot migration sends definitions that may exist already.
 */
public final class DefinitionHandlers {

    /** Client libraries match this text, including its case. */
    static final String UNKNOWN_INDEX = "Unknown index name";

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

    /** FT.CREATE. */
    public static void create(ModuleCall call) {
        if (call.databaseNumber() != 0 && !call.fromMaster()) {
            throw new SearchException("Cannot create index on db != 0");
        }
        Catalog catalog = Catalog.of(call);
        String name = call.args().text(1);
        IndexDefinition existing = catalog.find(name);
        if (existing != null && !call.fromMaster()) {
            throw new SearchException(
                    existing.name().equals(name)
                            ? "Index already exists"
                            : "Index name conflicts with an existing alias");
        }
        IndexDefinition definition = DefinitionParser.create(call.args(), catalog.host()::jsonPathError);
        if (!Catalog.permits(call, definition, false)) {
            return;
        }
        catalog.removeAlias(name);
        if (existing == null || !same(existing, definition)) {
            catalog.put(definition);
        }
        changed(call);
    }

    /** FT.ALTER. */
    public static void alter(ModuleCall call) {
        Catalog catalog = Catalog.of(call);
        IndexDefinition old = catalog.find(call.args().text(1));
        if (old == null) {
            rejectOrSkip(call, UNKNOWN_INDEX);
        } else if (Catalog.permits(call, old, false)) {
            IndexDefinition altered =
                    DefinitionParser.alter(old, call.args(), call.fromMaster(), catalog.host()::jsonPathError);
            if (!same(old, altered)) {
                catalog.put(altered);
            }
            changed(call);
        }
    }

    /** FT.DROPINDEX, which deletes the documents only with DD. */
    public static void dropIndex(ModuleCall call) {
        remove(call, hasOption(call.args(), "dd"));
    }

    /** FT.DROP, which deletes the documents unless KEEPDOCS is given. */
    public static void drop(ModuleCall call) {
        remove(call, !hasOption(call.args(), "keepdocs"));
    }

    private static boolean hasOption(Args args, String option) {
        if (args.count() > 3) {
            throw new SearchException("ERR wrong number of arguments for '" + args.text(0) + "' command");
        }
        // Some clients send an empty argument in place of the option.
        if (args.count() == 2 || args.length(2) == 0) {
            return false;
        }
        if (!args.is(2, option)) {
            throw new SearchException("Unknown argument");
        }
        return true;
    }

    private static void remove(ModuleCall call, boolean deletesDocuments) {
        Catalog catalog = Catalog.of(call);
        IndexDefinition definition = catalog.find(call.args().text(1));
        if (definition == null) {
            rejectOrSkip(call, UNKNOWN_INDEX);
            return;
        }
        if (!Catalog.permits(call, definition, false)
                || (deletesDocuments && !Catalog.permits(call, definition, true))) {
            return;
        }
        if (deletesDocuments && !catalog.deleteDocuments(call, definition.name())) {
            return;
        }
        catalog.drop(definition.name());
        // A replica's index may still be building, so it gets one DEL per key instead of DD.
        call.propagate("FT.DROPINDEX".getBytes(UTF_8), definition.name().getBytes(UTF_8));
        changed(call);
    }

    /** FT.ALIASADD. */
    public static void aliasAdd(ModuleCall call) {
        setAlias(call, call.fromMaster());
    }

    /** FT.ALIASUPDATE. */
    public static void aliasUpdate(ModuleCall call) {
        setAlias(call, true);
    }

    private static void setAlias(ModuleCall call, boolean replaces) {
        if (call.args().length(1)
                > DefinitionParser.DEFINITION_BYTES_MAX - call.args().length(2)) {
            throw new SearchException(
                    "An alias and its index name are limited to " + DefinitionParser.DEFINITION_BYTES_MAX + " bytes");
        }
        Catalog catalog = Catalog.of(call);
        String alias = call.args().text(1);
        String name = call.args().text(2);
        IndexDefinition target = catalog.find(name);
        if (target == null || !target.name().equals(name)) {
            rejectOrSkip(call, UNKNOWN_INDEX + " (or name is an alias itself)");
            return;
        }
        IndexDefinition previous = catalog.find(alias);
        if (previous != null && previous.name().equals(alias)) {
            rejectOrSkip(call, "Alias conflicts with an existing index name");
            return;
        }
        if (previous != null && !replaces) {
            throw new SearchException("Alias already exists");
        }
        if (Catalog.permits(call, target, false) && (previous == null || Catalog.permits(call, previous, false))) {
            catalog.setAlias(alias, name);
            changed(call);
        }
    }

    /** FT.ALIASDEL. */
    public static void aliasDelete(ModuleCall call) {
        Catalog catalog = Catalog.of(call);
        String alias = call.args().text(1);
        IndexDefinition target = catalog.aliases().containsKey(alias) ? catalog.find(alias) : null;
        if (target == null) {
            rejectOrSkip(call, "Alias does not exist");
        } else if (Catalog.permits(call, target, false)) {
            catalog.removeAlias(alias);
            changed(call);
        }
    }

    private static boolean same(IndexDefinition one, IndexDefinition other) {
        return Arrays.deepEquals(DefinitionWriter.command(one), DefinitionWriter.command(other));
    }

    /** Rejects a client's command, and makes the master's command a no-op. */
    private static void rejectOrSkip(ModuleCall call, String error) {
        if (!call.fromMaster()) {
            throw new SearchException(error);
        }
        call.out().ok();
    }

    private static void changed(ModuleCall call) {
        call.definitionsChanged();
        call.out().ok();
    }
}
