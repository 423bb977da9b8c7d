package dev.vedette.search.admin;

import dev.vedette.search.index.Catalog;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;

/** The commands that describe indexes. */
public final class ReportHandlers {

    private static final long DEFAULT_TIMEOUT = -1;

    private ReportHandlers() {}

    /** FT._LIST. */
    public static void list(ModuleCall call) {
        call.out().write(set(Catalog.of(call).names()));
    }

    /** FT.INFO. Does not wait for the initial scan. */
    public static void info(ModuleCall call) {
        Catalog catalog = Catalog.of(call);
        String name = index(call).name();
        List<String> aliases = catalog.aliases().entrySet().stream()
                .filter(alias -> alias.getValue().equals(name))
                .map(Map.Entry::getKey)
                .toList();
        long indexCursors = catalog.cursors().count(name);
        long allCursors = catalog.cursors().count();
        catalog.reports().run(call, name, DEFAULT_TIMEOUT, source -> {
            InfoReport report = new InfoReport(source.definition(), source.status(), aliases, indexCursors, allCursors);
            return report::writeTo;
        });
    }

    /** FT.ALIASLIST. It does not accept an alias as the index. */
    public static void aliases(ModuleCall call) {
        String name = index(call).name();
        if (!name.equals(call.args().text(1))) {
            throw new SearchException(DefinitionRules.UNKNOWN_INDEX);
        }
        Map<String, String> aliases = Catalog.of(call).aliases();
        call.out()
                .write(set(aliases.keySet().stream()
                        .filter(alias -> name.equals(aliases.get(alias)))
                        .toList()));
    }

    /** FT.TAGVALS. */
    public static void tagValues(ModuleCall call) {
        String name = call.args().text(2);
        Catalog.of(call).queries().run(call, index(call).name(), DEFAULT_TIMEOUT, source -> {
            Attribute attribute = source.definition().attribute(name);
            if (attribute == null) {
                throw new SearchException("No such field");
            }
            if (!(attribute.type() instanceof Attribute.Tag)) {
                throw new SearchException("Not a tag field");
            }
            Reply tags = set(source.tagValues(name));
            return out -> out.write(tags);
        });
    }

    private static IndexDefinition index(ModuleCall call) {
        IndexDefinition definition = Catalog.of(call).find(call.args().text(1));
        if (definition == null) {
            throw new SearchException(DefinitionRules.UNKNOWN_INDEX);
        }
        return definition;
    }

    private static Reply set(List<String> members) {
        return new Reply.Set(members.stream().<Reply>map(Reply.Bulk::of).toList());
    }
}
