package dev.vedette.store.config;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import dev.vedette.store.extension.Extension;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the settings of the modules that are built in: the arguments on a {@code loadmodule} line, and directives that Vedette does not
 * declare. A setting that changes results either applies or stops the start. Only tuning is skipped.
 */
final class ModuleSettings {

    /** One argument of a {@code loadmodule} line, with the name of the equivalent directive. */
    private record Argument(String name, String directive, String value) {}

    /** Stands for the value of a last argument that has none. No directive accepts it. */
    private static final String MISSING = "?";

    private static final Map<String, String> PREFIXES = Map.of("timeseries", "ts-", "bf", "bf-", "search", "search-");

    /** Most directives are their module's prefix and the argument, with hyphens. These are the others, and Valkey's names. */
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("ts-chunk-type", "ts-encoding"),
            Map.entry("bf.bloom-capacity", "bf-initial-size"),
            Map.entry("bf.bloom-fp-rate", "bf-error-rate"),
            Map.entry("bf.bloom-expansion", "bf-expansion-factor"),
            Map.entry("search-maxsearchresults", "search-max-search-results"),
            Map.entry("search-maxaggregateresults", "search-max-aggregate-results"),
            Map.entry("search-maxexpansions", "search-max-prefix-expansions"),
            Map.entry("search-maxprefixexpansions", "search-max-prefix-expansions"),
            Map.entry("search-minprefix", "search-min-prefix"),
            Map.entry("search-minstemlen", "search-min-stem-len"),
            Map.entry("search-extload", "search-ext-load"));

    /** Behaviour that cannot be changed, with a pattern for Redis's default and for the values that describe Vedette. */
    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("search-on-timeout", "fail|return(-strict)?"),
            Map.entry("search-on-oom", "fail|return|ignore"),
            Map.entry("search-min-prefix", "1|2"),
            Map.entry("search-max-prefix-expansions", "[2-9]\\d\\d|[1-9]\\d{3,}"),
            Map.entry("search-min-stem-len", "4"),
            Map.entry("search-min-phonetic-term-len", "3"),
            Map.entry("search-multi-text-slop", "100"),
            Map.entry("search-default-scorer", "bm25std"),
            Map.entry("search-bm25std-tanh-factor", "4"),
            Map.entry("search-cursor-max-idle", "300000"),
            Map.entry("search-index-cursor-limit", "128"),
            Map.entry("search-ext-load", ""),
            Map.entry("json.max-document-size", "0|67108864|64mb"),
            Map.entry("json.max-path-limit", "128"));

    /** Arguments that tune the module's implementation, and have no value. */
    private static final Set<String> TUNING_FLAGS = Set.of(
            "search-nogc",
            "search-no-mem-pools",
            "search-safemode",
            "search-concurrent-write-mode",
            "search-use-coordinator");

    /** The same, with a value. So are those of the search module that start with an underscore. */
    private static final String TUNING = "(ts|search)-(oss-)?global-password|ts-(oss-acl-username|global-user)"
            + "|search-(-.*|fork-?gc-.*|gc-policy|gcscansize|maxdoctablesize|workers|workers-priority-bias-threshold"
            + "|min-operation-workers|mt-mode|privileged-threads-num|((worker|index|io|reader|writer)-)?threads"
            + "|partitions|conn-per-shard|cursor-reply-threshold|topology-validation-timeout|bg-index-sleep-.*"
            + "|indexer-yield-every-ops|partial-indexed-docs|raw-docid-encoding|union-iterator-heap|vss-max-resize"
            + "|tiered-hnsw-buffer-limit|hnsw-block-size|enable-unstable-features|frisoini|log-level)";

    private ModuleSettings() {}

    /** Applies a {@code loadmodule} line or a module's directive. As in Redis, a declared directive overrides it, wherever that is written. */
    static void apply(ServerConfig config, ConfigLine line) throws FatalConfigException {
        for (Argument argument : arguments(line)) {
            String refusal = refusal(argument, line);
            if (refusal != null) {
                throw line.refuse(refusal);
            }
            if (Directives.find(argument.directive) != null) {
                config.changeDefault(argument.directive, argument.value);
            }
        }
    }

    private static @Nullable String refusal(Argument argument, ConfigLine line) {
        Directive directive = Directives.find(argument.directive);
        if (directive != null) {
            return read(directive, argument) instanceof ParsedValue.Refused refused
                    ? argument.name + " sets " + directive.name() + ": " + refused.reason()
                    : null;
        }
        String fixed = FIXED.get(argument.directive);
        if (fixed != null) {
            return ByteText.lower(argument.value).matches(fixed)
                    ? null
                    : "Vedette cannot change " + argument.directive + ", so results would differ. Remove "
                            + argument.name + " to accept the built-in behaviour";
        }
        return !isLoadModule(line) || isTuning(argument.directive)
                ? null
                : "Vedette does not support the module argument " + argument.name + ". Correct or remove it";
    }

    private static ParsedValue read(Directive directive, Argument argument) {
        return directive.syntax().read(List.of(argument.value), directive.defaultValue());
    }

    private static boolean isTuning(String directive) {
        return TUNING_FLAGS.contains(directive) || directive.matches(TUNING);
    }

    /** Returns a warning for each argument of an accepted {@code loadmodule} line that has no effect. Values may be passwords, and are omitted. */
    static List<String> warnings(ServerConfig config, ConfigLine line) {
        List<String> warnings = new ArrayList<>();
        for (Argument argument : arguments(line)) {
            Directive directive = Directives.find(argument.directive);
            String subject = "The argument " + argument.name + " of module "
                    + line.words().get(1);
            if (directive == null) {
                warnings.add(subject + " is ignored, because the built-in module has no such setting. Remove it");
            } else if (!read(directive, argument).equals(new ParsedValue.Accepted(config.valueOf(directive)))) {
                warnings.add(subject + " is overridden by " + directive.name() + ". Remove one of them");
            }
        }
        return warnings;
    }

    private static boolean isLoadModule(ConfigLine line) {
        return line.words().getFirst().equals("loadmodule");
    }

    /** Returns no arguments for a module that is not built in. */
    private static List<Argument> arguments(ConfigLine line) {
        List<String> words = line.words();
        if (!isLoadModule(line)) {
            String name = words.getFirst();
            return List.of(new Argument(name, RENAMED.getOrDefault(name, name), words.get(1)));
        }
        Extension module = words.size() > 2 ? InstalledExtensions.replacing(words.get(1)) : null;
        List<Argument> arguments = new ArrayList<>();
        for (Iterator<String> rest = words.listIterator(2); module != null && rest.hasNext(); ) {
            String name = rest.next();
            String directive = directive(module, name);
            boolean hasValue = rest.hasNext() && !TUNING_FLAGS.contains(directive);
            arguments.add(new Argument(name, directive, hasValue ? rest.next() : MISSING));
        }
        return List.copyOf(arguments);
    }

    private static String directive(Extension module, String argument) {
        String name = ByteText.lower(argument).replaceFirst("^--", "").replace('_', '-');
        String prefix = PREFIXES.getOrDefault(module.name(), ByteText.lower(module.name()) + ".");
        boolean isComplete = name.startsWith(prefix) || prefix.equals("bf-") && name.startsWith("cf-");
        String directive = isComplete ? name : prefix + name;
        return RENAMED.getOrDefault(directive, directive);
    }
}
