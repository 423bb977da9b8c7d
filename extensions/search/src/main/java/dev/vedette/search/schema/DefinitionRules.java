package dev.vedette.search.schema;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.store.extension.JsonDocument;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides the effect of FT.CREATE and the other changes of definitions, without applying it.
 *
 * @param indexes returns the index of a name or alias
 * @param access returns whether the client may read, or with true modify, all keys with a prefix
 * @param idempotent true for commands from the master or the AOF, which replace a definition that exists already
 */
public record DefinitionRules(
        Function<String, @Nullable IndexDefinition> indexes,
        BiPredicate<byte[], Boolean> access,
        JsonDocument.PathSyntax paths,
        boolean idempotent) {

    /** Client libraries match this text, including its case. */
    public static final String UNKNOWN_INDEX = "Unknown index name";

    /** Throws {@link SearchException} for a refusal. Returns null for an idempotent command that is skipped. */
    public @Nullable DefinitionChange decide(String command, Args args) {
        IndexDefinition old = indexes.apply(args.text(1));
        return switch (command) {
            case "ft.create" -> create(args, old);
            case "ft.alter" -> old == null ? rejectOrSkip(UNKNOWN_INDEX) : alter(args, old);
            case "ft.dropindex" -> drop(old, hasOption(args, "dd"));
            case "ft.drop" -> drop(old, !hasOption(args, "keepdocs"));
            case "ft.aliasadd" -> setAlias(args, old, idempotent);
            case "ft.aliasupdate" -> setAlias(args, old, true);
            case "ft.aliasdel" -> deleteAlias(args.text(1), old);
            default -> throw new SearchException("ERR '" + command + "' does not change a definition");
        };
    }

    /** Returns whether the command would change nothing, as after it has run once. */
    public boolean isInPlace(String command, Args args) {
        DefinitionChange change = new DefinitionRules(indexes, access, paths, true).decide(command, args);
        if (change == null) {
            return command.startsWith("ft.drop") || command.equals("ft.aliasdel");
        }
        return change.isInPlace(indexes.apply(change.name()));
    }

    private DefinitionChange create(Args args, @Nullable IndexDefinition old) {
        if (old != null && !idempotent) {
            throw new SearchException(
                    old.name().equals(args.text(1))
                            ? "Index already exists"
                            : "Index name conflicts with an existing alias");
        }
        IndexDefinition index = DefinitionParser.create(args, paths::pathError);
        index.requireAccess(access, false);
        return new DefinitionChange(index.name(), index, false);
    }

    private DefinitionChange alter(Args args, IndexDefinition old) {
        old.requireAccess(access, false);
        return new DefinitionChange(old.name(), DefinitionParser.alter(old, args, idempotent, paths::pathError), false);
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

    private @Nullable DefinitionChange drop(@Nullable IndexDefinition old, boolean deletesDocuments) {
        if (old == null) {
            return rejectOrSkip(UNKNOWN_INDEX);
        }
        old.requireAccess(access, false);
        if (deletesDocuments) {
            old.requireAccess(access, true);
        }
        return new DefinitionChange(old.name(), null, deletesDocuments);
    }

    private @Nullable DefinitionChange setAlias(Args args, @Nullable IndexDefinition old, boolean replaces) {
        if (args.length(1) > DefinitionParser.DEFINITION_BYTES_MAX - args.length(2)) {
            throw new SearchException(
                    "An alias and its index name are limited to " + DefinitionParser.DEFINITION_BYTES_MAX + " bytes");
        }
        IndexDefinition target = indexes.apply(args.text(2));
        if (target == null || !target.name().equals(args.text(2))) {
            return rejectOrSkip(UNKNOWN_INDEX + " (or name is an alias itself)");
        }
        if (old != null) {
            if (old.name().equals(args.text(1))) {
                return rejectOrSkip("Alias conflicts with an existing index name");
            }
            if (!replaces) {
                throw new SearchException("Alias already exists");
            }
            old.requireAccess(access, false);
        }
        target.requireAccess(access, false);
        return new DefinitionChange(args.text(1), target, false);
    }

    private @Nullable DefinitionChange deleteAlias(String alias, @Nullable IndexDefinition old) {
        if (old == null || old.name().equals(alias)) {
            return rejectOrSkip("Alias does not exist");
        }
        old.requireAccess(access, false);
        return new DefinitionChange(alias, null, false);
    }

    private @Nullable DefinitionChange rejectOrSkip(String error) {
        if (!idempotent) {
            throw new SearchException(error);
        }
        return null;
    }
}
