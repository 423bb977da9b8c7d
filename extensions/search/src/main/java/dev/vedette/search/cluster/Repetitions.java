package dev.vedette.search.cluster;

import dev.vedette.commands.Args;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ModuleCall;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes a command that has failed on this shard only because its effect is already in place. */
final class Repetitions {

    private static final String EXTENSION = "search";

    private final ExtensionHost host;

    Repetitions(ExtensionHost host) {
        this.host = host;
    }

    static boolean isUnknownIndex(String error) {
        return error.startsWith("Unknown index name") || error.startsWith("No such index");
    }

    /** @param name the command's name in lower case */
    boolean isRepetition(ModuleCall call, String name, Args args, String error) {
        return switch (name) {
            case "ft.create" -> error.startsWith("Index already exists") && hasSameIndex(call, args);
            case "ft.alter" -> error.startsWith("Duplicate field in schema");
            case "ft.dropindex", "ft.drop" -> isUnknownIndex(error);
            case "ft.aliasadd" -> error.startsWith("Alias already exists") && hasSameAlias(call, args);
            case "ft.aliasdel" -> error.startsWith("Alias does not exist");
            default -> false;
        };
    }

    /** Returns the key prefixes of this shard's indexes. */
    List<byte[]> prefixes(ModuleCall call) {
        return definitions(call, "ft.create")
                .flatMap(create -> parse(create).prefixes().stream())
                .toList();
    }

    private boolean hasSameIndex(ModuleCall call, Args create) {
        DefinitionDigest requested = DefinitionDigest.of(parse(create));
        return definitions(call, "ft.create")
                .filter(index -> index.text(1).equals(create.text(1)))
                .map(this::parse)
                .anyMatch(requested::matches);
    }

    private static boolean hasSameAlias(ModuleCall call, Args aliasAdd) {
        return definitions(call, "ft.aliasadd")
                .anyMatch(alias ->
                        alias.text(1).equals(aliasAdd.text(1)) && alias.text(2).equals(aliasAdd.text(2)));
    }

    private IndexDefinition parse(Args create) {
        return DefinitionParser.create(create, host::jsonPathError);
    }

    private static Stream<Args> definitions(ModuleCall call, String command) {
        return call.state(EXTENSION).definitions().stream()
                .map(Args::of)
                .filter(definition -> definition.is(0, command));
    }
}
