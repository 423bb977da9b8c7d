package dev.vedette.search;

import dev.vedette.commands.Args;
import dev.vedette.search.admin.DefinitionHandlers;
import dev.vedette.search.admin.ServerInfo;
import dev.vedette.search.index.Catalog;
import dev.vedette.search.index.SearchUsage;
import dev.vedette.search.suggest.DictionaryType;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The counterpart of Redis's search module. */
public final class SearchExtension implements Extension {

    @Override
    public String name() {
        return Catalog.EXTENSION;
    }

    @Override
    public int version() {
        return 80_800;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new DictionaryType(SearchCommands.SUGGESTIONS));
    }

    @Override
    public List<ModuleCommand> commands() {
        return SearchCommands.FAMILY;
    }

    @Override
    public ExtensionState newState(ExtensionHost host) {
        return SearchHandlers.newState(host);
    }

    @Override
    public @Nullable String definitionError(Args command, JsonDocument.PathSyntax paths) {
        return DefinitionHandlers.error(command, paths);
    }

    @Override
    public Map<String, Map<String, Object>> info(@Nullable ExtensionState state) {
        return ServerInfo.sections(version(), state == null ? SearchUsage.NONE : ((Catalog) state).usage());
    }

    @Override
    public boolean followsMap() {
        return true;
    }

    @Override
    public boolean replaces(String library) {
        return library.matches("(redi|valkey[-_]?)?search([.-].*)?");
    }
}
