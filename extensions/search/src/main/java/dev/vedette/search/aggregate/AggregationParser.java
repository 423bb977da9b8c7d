package dev.vedette.search.aggregate;

import dev.vedette.commands.Args;
import dev.vedette.search.aggregate.Aggregation.CursorOptions;
import dev.vedette.search.aggregate.Aggregation.Load;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.expression.Expression;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.ResultLimit;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.options.QueryOptions;
import dev.vedette.search.query.QueryText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses the arguments of FT.AGGREGATE, and the steps of FT.HYBRID. The result does not refer to the {@link Args}. */
final class AggregationParser {

    /** The steps, reducers and listed properties of one aggregation. */
    static final int PARTS_MAX = 4096;

    private static final Step.Page DEFAULT_PAGE = new Step.Page(List.of(), 0, 10);
    private static final int DEFAULT_CURSOR_COUNT = 1000;

    private final ArgumentReader in;
    private final QueryOptions options;
    private final boolean hybrid;
    private final List<Load> loads = new ArrayList<>();

    /** PARAMS may follow an expression, so each step is built from the parameters at the end. */
    private final List<Function<Map<String, byte[]>, Step>> steps = new ArrayList<>();

    private ResultLimit resultLimit = ResultLimit.NONE;
    private boolean loadsAll;
    private boolean scored;
    private boolean grouped;
    private @Nullable CursorOptions cursor;
    private int parts;
    private long expressionBytes;

    // As in Redis, SORTBY, MAX and LIMIT between two GROUPBYs modify one step, which runs where the first of them is.
    private int pagePosition = -1;
    private Step.Page page = DEFAULT_PAGE;
    private boolean pageHasCount;
    private final Set<String> appliedAfterPage = new HashSet<>();

    AggregationParser(ArgumentReader in, int defaultDialect, boolean hybrid) {
        this.in = in;
        this.hybrid = hybrid;
        options = new QueryOptions(defaultDialect);
    }

    /** @throws SearchException if an argument is invalid */
    static Aggregation parse(Args args, int defaultDialect, ResultLimit limit) {
        AggregationParser parser = new AggregationParser(new ArgumentReader(args, 3), defaultDialect, false);
        parser.resultLimit = limit;
        while (parser.in.hasNext()) {
            parser.readClause();
        }
        return parser.finish(args.text(2));
    }

    void readClause() {
        count(1);
        if (!options.accept(in)) {
            clause();
        }
    }

    /** Adds the defaults of FT.HYBRID: ten rows, which without LOAD have their key and their combined score. */
    Aggregation finishHybrid(String text, boolean scoreHasAlias) {
        scored = true;
        if (loads.isEmpty() && !loadsAll) {
            loads.add(new Load(Inputs.KEY, Inputs.KEY));
            if (!scoreHasAlias) {
                loads.add(new Load(Inputs.SCORE, Inputs.SCORE));
            }
        }
        setPage(page);
        return finish(text);
    }

    private Aggregation finish(String text) {
        QueryText query = options.text(text);
        List<Step> built =
                steps.stream().map(step -> step.apply(query.parameters())).toList();
        return new Aggregation(
                query, options.scorer(), options.timeoutMillis(), scored, loadsAll, loads, built, cursor);
    }

    private void clause() {
        if (in.accept("load")) {
            load();
        } else if (in.accept("apply")) {
            String text = in.byteText("APPLY");
            String name = in.accept("as") ? in.byteText("AS") : text;
            appliedAfterPage.add(name);
            steps.add(parameters -> new Step.Apply(expression(text, parameters), name));
        } else if (in.accept("filter")) {
            String text = in.byteText("FILTER");
            steps.add(parameters -> new Step.Filter(expression(text, parameters)));
        } else if (in.accept("groupby")) {
            group();
        } else if (in.accept("sortby")) {
            sort();
        } else if (in.accept("limit")) {
            limit();
        } else if (in.accept("withcursor")) {
            cursor();
        } else if (in.accept("addscores")) {
            scored = true;
            loads.addFirst(new Load(Inputs.SCORE, Inputs.SCORE));
        } else if (in.accept("format")) {
            if (!in.accept("string")) {
                throw new SearchException(
                        "FORMAT " + ArgumentReader.quoteBytes(in.byteText("FORMAT")) + " is not supported; use STRING");
            }
        } else if (!in.accept("withcount") && !in.accept("withoutcount")) { // the total is always exact
            int position = in.position() - 2;
            throw new SearchException("Unknown argument " + ArgumentReader.quoteBytes(in.byteText("")) + " at position "
                    + position + " for <main>");
        }
    }

    private Expression expression(String text, Map<String, byte[]> parameters) {
        Expression expression = Expression.parseBytes(text, parameters);
        expressionBytes += expression.length();
        if (expressionBytes > Limits.QUERY_BYTES_MAX) {
            throw new SearchException(
                    "The expressions together are longer than the limit of " + Limits.QUERY_BYTES_MAX + " bytes");
        }
        return expression;
    }

    private void load() {
        if (grouped) {
            throw new SearchException("LOAD cannot be applied after projectors or reducers");
        }
        boolean all = in.accept("*");
        List<Load> listed = all ? List.of() : listedLoads();
        // As in Redis, FT.HYBRID loads before it combines its two queries, wherever LOAD is written.
        if (steps.isEmpty() || hybrid) {
            loadsAll |= all;
            loads.addAll(listed);
        } else {
            steps.add(_ -> new Step.LateLoad(listed, all));
        }
    }

    private List<Load> listedLoads() {
        List<Load> listed = new ArrayList<>();
        ArgumentReader list = counted("LOAD");
        while (list.hasNext()) {
            String source = list.property("LOAD");
            listed.add(new Load(source, list.accept("as") ? list.byteText("LOAD") : source));
        }
        return listed;
    }

    private void group() {
        closePage();
        grouped = true;
        Set<String> names = new HashSet<>();
        List<String> properties = new ArrayList<>();
        ArgumentReader list = counted("GROUPBY");
        while (list.hasNext()) {
            String property = list.byteText("GROUPBY");
            if (!property.startsWith("@")) {
                throw ArgumentReader.badArguments(
                        "GROUPBY",
                        "Unknown property " + ArgumentReader.quoteBytes(property) + ". Did you mean "
                                + ArgumentReader.quoteBytes("@" + property) + "?");
            }
            properties.add(unique(property.substring(1), names));
        }
        List<Reducer> reducers = new ArrayList<>();
        while (in.accept("reduce")) {
            count(1);
            Reducer reducer = Reducer.parse(in);
            unique(reducer.name(), names);
            reducers.add(reducer);
        }
        steps.add(_ -> new Step.Group(properties, reducers));
    }

    private static String unique(String name, Set<String> names) {
        if (!names.add(name)) {
            throw new SearchException("Property " + ArgumentReader.quoteBytes(name) + " specified more than once");
        }
        return name;
    }

    private void sort() {
        List<SortKey> keys = new ArrayList<>();
        ArgumentReader list = counted("SORTBY");
        while (list.hasNext()) {
            String property = list.byteText("SORTBY");
            if (!property.startsWith("@") && !keys.isEmpty()) {
                throw new SearchException(
                        "MISSING ASC or DESC after sort field " + ArgumentReader.quoteBytes(property));
            }
            boolean ascending = list.accept("asc") || !list.accept("desc");
            keys.add(new SortKey(property.startsWith("@") ? property.substring(1) : property, ascending));
        }
        // Redis refuses a second SORTBY, and a SORTBY of a property that APPLY has added after LIMIT.
        if (!page.keys().isEmpty()) {
            setPage(pageHasCount ? page : new Step.Page(page.keys(), 0, Limits.RESULTS_MAX + 1));
            closePage();
        } else if (pagePosition >= 0 && keys.stream().anyMatch(key -> appliedAfterPage.contains(key.property()))) {
            steps.remove(pagePosition);
            pagePosition = -1;
        }
        int max = in.accept("max") ? in.integer("MAX", 0, Limits.RESULTS_MAX) : 0;
        pageHasCount |= max > 0;
        setPage(new Step.Page(keys, page.offset(), max > 0 ? max : page.count()));
    }

    private void setPage(Step.Page changed) {
        page = changed;
        if (pagePosition < 0) {
            pagePosition = steps.size();
            appliedAfterPage.clear();
            steps.add(_ -> changed);
        } else {
            steps.set(pagePosition, _ -> changed);
        }
    }

    private void closePage() {
        pagePosition = -1;
        page = DEFAULT_PAGE;
        pageHasCount = false;
    }

    /** Clients pass a huge count to get all rows, so the limit on results applies to the rows that exist. */
    private void limit() {
        long offset = in.longInteger("LIMIT", 0, Limits.RESULTS_MAX);
        long count = in.longInteger("LIMIT", 0, Long.MAX_VALUE);
        resultLimit.check(offset, count);
        pageHasCount = true;
        setPage(new Step.Page(page.keys(), (int) offset, (int) Math.min(count, Limits.RESULTS_MAX + 1)));
    }

    private void cursor() {
        long count = DEFAULT_CURSOR_COUNT;
        long idleMillis = Cursors.IDLE_MILLIS_MAX;
        while (true) {
            if (in.accept("count")) {
                count = in.longInteger("COUNT", 1, Long.MAX_VALUE);
            } else if (in.accept("maxidle")) {
                idleMillis = Math.min(in.longInteger("MAXIDLE", 1, Long.MAX_VALUE), Cursors.IDLE_MILLIS_MAX);
            } else {
                cursor = new CursorOptions((int) Math.min(count, Integer.MAX_VALUE), idleMillis);
                return;
            }
        }
    }

    private ArgumentReader counted(String clause) {
        ArgumentReader list = in.counted(clause);
        count(list.remaining());
        return list;
    }

    private void count(int more) {
        if (more > PARTS_MAX - parts) {
            throw new SearchException(
                    "The aggregation has more than the limit of " + PARTS_MAX + " steps, reducers and properties");
        }
        parts += more;
    }
}
