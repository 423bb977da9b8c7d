package dev.vedette.search.find;

import dev.vedette.commands.Args;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.ResultLimit;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.options.QueryOptions;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowRequest.Load;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Languages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A copy of the arguments of FT.SEARCH. It is created on the event loop and not modified once the query runs. */
final class SearchArguments {

    private static final Set<String> UNSUPPORTED =
            Set.of("WITHPAYLOADS", "PAYLOAD", "EXPANDER", "EXPLAINSCORE", "FORMAT", "WITHCURSOR", "ADDSCORES");

    private final String query;
    private final QueryOptions shared;
    private final Filters filters = new Filters();
    private final Markup markup = new Markup();
    private boolean noContent;
    private boolean keepsStopWords;
    private boolean withScores;
    private boolean withSortKeys;
    private boolean inOrder;
    private int slop = -1;
    private boolean hasLimit;
    private int offset;
    private int count = 10;
    private boolean ascending = true;
    private List<String> inFields = List.of();
    private @Nullable String sortBy;
    private @Nullable String language;
    private @Nullable List<byte[]> keys;
    private @Nullable List<Load> returned;

    SearchArguments(Args args, int defaultDialect) {
        QueryParser.checkLength(args.length(2));
        query = args.text(2);
        shared = new QueryOptions(defaultDialect);
        ArgumentReader in = new ArgumentReader(args, 3);
        while (in.hasNext()) {
            if (!shared.accept(in)) {
                readOption(in);
            }
        }
    }

    private void readOption(ArgumentReader in) {
        int position = in.position();
        String argument = in.text("FT.SEARCH");
        String option = argument.toUpperCase(Locale.ROOT);
        switch (option) {
            case "NOCONTENT" -> noContent = true;
            case "NOSTOPWORDS" -> keepsStopWords = true;
            case "WITHSCORES" -> withScores = true;
            case "WITHSORTKEYS" -> withSortKeys = true;
            case "INORDER" -> inOrder = true;
            case "SLOP" -> slop = in.atLeast(option, -1);
            case "FILTER" -> filters.readNumeric(in);
            case "GEOFILTER" -> filters.readGeo(in);
            case "INFIELDS" -> inFields = in.texts(option);
            case "INKEYS" -> readKeys(in);
            case "RETURN" -> readReturn(in);
            case "LANGUAGE" -> readLanguage(in);
            case "SORTBY" -> readOrder(in);
            case "LIMIT" -> readLimit(in);
            case "HIGHLIGHT" -> markup.readHighlight(in);
            case "SUMMARIZE" -> markup.readSummarize(in);
            case "WITHCOUNT", "WITHOUTCOUNT" -> {
                // The total is always exact, which satisfies both.
            }
            default ->
                throw new SearchException(
                        UNSUPPORTED.contains(option)
                                ? option + " is not supported in FT.SEARCH"
                                : "Unknown argument " + ArgumentReader.quote(argument) + " at position "
                                        + (position - 2) + " for <main>");
        }
    }

    private void readKeys(ArgumentReader in) {
        List<byte[]> list = new ArrayList<>();
        for (ArgumentReader names = in.counted("INKEYS"); names.hasNext(); ) {
            list.add(names.bytes("INKEYS"));
        }
        keys = list;
    }

    private void readReturn(ArgumentReader in) {
        ArgumentReader fields = in.counted("RETURN");
        Map<String, Load> byName = new LinkedHashMap<>();
        while (fields.hasNext()) {
            String source = fields.text("RETURN");
            String name = source;
            if (fields.accept("as")) {
                if (!fields.hasNext()) {
                    throw new SearchException("RETURN path AS name - must be accompanied with NAME");
                }
                name = fields.text("RETURN");
            }
            byName.putIfAbsent(name, new Load(source, name));
            if (byName.size() > Limits.ATTRIBUTES_MAX) {
                throw new SearchException("RETURN exceeds the limit of " + Limits.ATTRIBUTES_MAX + " fields");
            }
        }
        returned = List.copyOf(byName.values());
    }

    private void readLanguage(ArgumentReader in) {
        String name = in.text("LANGUAGE").toLowerCase(Locale.ROOT);
        if (!Languages.NAMES.contains(name)) {
            throw new SearchException("No such language: " + name + " is not supported");
        }
        language = name;
    }

    private void readOrder(ArgumentReader in) {
        if (sortBy != null) {
            throw new SearchException("Multiple SORTBY steps are not allowed");
        }
        sortBy = in.text("SORTBY");
        ascending = in.accept("asc") || !in.accept("desc");
    }

    /** Applies {@code search-max-search-results}. */
    void restrictTo(ResultLimit limit) {
        limit.check(offset, hasLimit ? count : 0);
        count = limit.cap(offset, count);
    }

    private void readLimit(ArgumentReader in) {
        hasLimit = true;
        offset = in.atLeast("LIMIT", 0);
        count = in.atLeast("LIMIT", 0);
        if ((long) offset + count > Limits.RESULTS_MAX) {
            throw new SearchException("LIMIT exceeds maximum of " + Limits.RESULTS_MAX);
        }
    }

    /** Returns the query, including FILTER and GEOFILTER. */
    QueryText query(IndexDefinition index) {
        QueryText base = shared.text(query);
        QueryText text = new QueryText(
                query, base.dialect(), base.parameters(), base.verbatim(), keepsStopWords, inFields, slop, inOrder);
        return text.withText(filters.applyTo(text, index));
    }

    /** Without SORTBY, a KNN query is ordered by distance, so that LIMIT keeps the nearest documents. */
    RowRequest request(QueryText text, Node parsed, List<Load> loads) {
        String order = sortBy == null && parsed instanceof Node.Nearest nearest ? nearest.distanceName() : sortBy;
        return new RowRequest(
                text, language, shared.scorer(), keys, order, ascending, offset, count, returnsAll(), loads);
    }

    boolean hasContent() {
        return !noContent && (returned == null || !returned.isEmpty());
    }

    boolean returnsAll() {
        return !noContent && returned == null;
    }

    /** Returns the fields of RETURN, if the reply has content. */
    List<Load> returned() {
        return noContent || returned == null ? List.of() : returned;
    }

    String language(IndexDefinition index) {
        return Objects.requireNonNullElse(language, index.language());
    }

    @Nullable
    String sortBy() {
        return sortBy;
    }

    Markup markup() {
        return markup;
    }

    boolean withScores() {
        return withScores;
    }

    boolean withSortKeys() {
        return withSortKeys;
    }

    long timeoutMillis() {
        return shared.timeoutMillis();
    }
}
