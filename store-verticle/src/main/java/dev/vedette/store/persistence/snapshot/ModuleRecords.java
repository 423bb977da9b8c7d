package dev.vedette.store.persistence.snapshot;

import dev.vedette.commands.Args;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.ModuleRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which content of modules' auxiliary records can be loaded, for both the server and the tools. */
public final class ModuleRecords {

    private ModuleRecords() {}

    /** Groups the commands of Vedette's own {@link DefinitionRecord} by index, so that they are checked like Redis's. */
    static ModuleRecord of(List<byte[][]> commands) {
        Map<String, List<byte[][]>> byIndex = new LinkedHashMap<>();
        for (byte[][] command : commands) {
            byte[] index = command[Math.min(isAlias(command) ? 2 : 1, command.length - 1)];
            byIndex.computeIfAbsent(ByteText.of(index), _ -> new ArrayList<>()).add(command);
        }
        return new ModuleRecord(
                DefinitionRecord.TYPE_NAME,
                byIndex.isEmpty() ? ModuleRecord.Content.EMPTY : ModuleRecord.Content.TRANSLATED_INDEXES,
                byIndex.size(),
                List.copyOf(byIndex.keySet()),
                List.copyOf(byIndex.values()));
    }

    private static boolean isAlias(byte[][] definition) {
        return ByteText.of(definition[0]).equalsIgnoreCase("FT.ALIASADD");
    }

    /** Returns the commands that recreate the supported indexes, and passes a noun phrase for all other content to {@code refused}. */
    public static List<byte[][]> definitions(ModuleRecord record, Consumer<String> refused) {
        if (record.content() != ModuleRecord.Content.EMPTY && record.indexes().isEmpty()) {
            refused.accept(describe(record));
        }
        List<byte[][]> supported = new ArrayList<>();
        for (List<byte[][]> index : record.indexes()) {
            error(index)
                    .ifPresentOrElse(
                            error -> refused.accept(describe(index.getFirst()) + " (" + error + ")"),
                            () -> supported.addAll(index));
        }
        return supported;
    }

    /** Returns the commands that recreate the record's content. Throws if any of it would be lost. */
    static List<byte[][]> load(ModuleRecord record) throws FatalDumpException {
        List<String> refused = new ArrayList<>();
        List<byte[][]> definitions = definitions(record, refused::add);
        if (!refused.isEmpty()) {
            throw FatalDumpException.moduleData(record, String.join(", ", refused));
        }
        return definitions;
    }

    private static Optional<String> error(List<byte[][]> index) {
        if (!InstalledExtensions.replace("redisearch.so")) {
            return Optional.of("the search extension is not installed");
        }
        return index.stream()
                .flatMap(command -> Stream.ofNullable(InstalledExtensions.definitionError(Args.of(command))))
                .findFirst();
    }

    /** Names the content as a noun phrase. */
    public static String describe(ModuleRecord record) {
        return switch (record.content()) {
            case EMPTY -> "the search module's empty record " + record.typeName();
            case TRANSLATED_INDEXES -> "the search module's index definitions";
            case SEARCH_INDEXES -> "the unknown encoding of the search index " + names(record);
            case SEARCH_DICTIONARIES -> "the spelling dictionary " + names(record);
            case UNKNOWN -> "the data of the module type " + record.typeName() + " outside of keys";
        };
    }

    /** Names the index or alias that one command of a {@link DefinitionRecord} creates. */
    public static String describe(byte[][] definition) {
        return (isAlias(definition) ? "the index alias " : "the search index ")
                + Quoting.quote(DefinitionRecord.name(definition));
    }

    private static String names(ModuleRecord record) {
        long more = record.count() - record.names().size();
        return record.names().stream().map(Quoting::quote).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** Names content that Vedette cannot load, and the ways to continue without it. */
    public static String refusal(ModuleRecord record, String content) {
        String onSource = switch (record.content()) {
            case TRANSLATED_INDEXES -> "run FT.DROPINDEX on the source, which keeps the keys";
            case SEARCH_INDEXES -> "run FT.DROPINDEX on the source for each index in FT._LIST, which keeps the keys";
            case SEARCH_DICTIONARIES -> "remove the terms on the source with FT.DICTDEL";
            case EMPTY, UNKNOWN -> "remove the module from the source";
        };
        return "Vedette cannot load " + content + ". To continue without it, " + onSource
                + ", or rewrite the file with 'vedette convert --to vedette --skip-unsupported INPUT OUTPUT'";
    }
}
