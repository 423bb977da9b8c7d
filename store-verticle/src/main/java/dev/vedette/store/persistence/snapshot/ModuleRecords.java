package dev.vedette.store.persistence.snapshot;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.ModuleRecord;
import java.util.stream.Collectors;

/** Describes modules' auxiliary records, so that the server and the tools report them in the same words. */
public final class ModuleRecords {

    private ModuleRecords() {}

    /** Names the content as a noun phrase. */
    public static String describe(ModuleRecord record) {
        return switch (record.content()) {
            case EMPTY -> "the search module's empty record " + record.typeName();
            case SEARCH_INDEXES -> "the search index " + names(record);
            case SEARCH_DICTIONARIES -> "the spelling dictionary " + names(record);
            case UNKNOWN -> "the data of the module type " + record.typeName() + " outside of keys";
        };
    }

    /** Names the index or alias that one command of a {@link DefinitionRecord} creates. */
    public static String describe(byte[][] definition) {
        boolean alias = ByteText.of(definition[0]).equalsIgnoreCase("FT.ALIASADD");
        return (alias ? "the index alias " : "the search index ") + Quoting.quote(DefinitionRecord.name(definition));
    }

    private static String names(ModuleRecord record) {
        long more = record.count() - record.names().size();
        return record.names().stream().map(Quoting::quote).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** Names content that Vedette cannot load, and the ways to continue without it. */
    public static String refusal(ModuleRecord record) {
        String onSource = switch (record.content()) {
            case SEARCH_INDEXES -> "run FT.DROPINDEX on the source for each index in FT._LIST, which keeps the keys";
            case SEARCH_DICTIONARIES -> "remove the terms on the source with FT.DICTDEL";
            case EMPTY, UNKNOWN -> "remove the module from the source";
        };
        return "Vedette cannot load " + describe(record) + ". To continue without it, " + onSource
                + ", or rewrite the file with 'vedette convert --to vedette --skip-unsupported INPUT OUTPUT'";
    }
}
