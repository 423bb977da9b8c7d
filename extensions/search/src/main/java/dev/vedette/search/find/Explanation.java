package dev.vedette.search.find;

import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.rows.QueryRunner;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.text.Phonetics;
import dev.vedette.search.text.Stemmer;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** FT.EXPLAIN and FT.EXPLAINCLI: a parsed query in Redis's notation, which RedisInsight draws as a tree. */
public final class Explanation {

    private final List<String> lines = new ArrayList<>();
    private final RowSource source;
    private final String language;
    private int depth;

    private Explanation(RowSource source, String language) {
        this.source = source;
        this.language = language;
    }

    public static void explain(ModuleCall call, QueryRunner runner, boolean asLines) {
        SearchArguments arguments =
                new SearchArguments(call.args(), (int) call.integerDirective("search-default-dialect"));
        runner.run(call, call.args().text(1), arguments.timeoutMillis(), source -> {
            Explanation plan = new Explanation(source, arguments.language(source.definition()));
            plan.add(QueryParser.parse(arguments.query(source.definition()), source.definition()));
            plan.line("");
            if (!asLines) {
                return out -> out.bulk(String.join("\n", plan.lines));
            }
            return out -> {
                out.array(plan.lines.size());
                plan.lines.forEach(line -> out.simple(ByteText.encode(line)));
            };
        });
    }

    private void add(Node node) {
        switch (node) {
            case Node.All _ -> line("<WILDCARD>");
            case Node.None _ -> line("<empty>");
            case Node.And and -> block("INTERSECT {", and.children(), this::add);
            case Node.Or or -> block("UNION {", or.children(), this::add);
            case Node.Not not -> block("NOT{", List.of(not.child()), this::add);
            case Node.Optional optional -> block("OPTIONAL{", List.of(optional.child()), this::add);
            case Node.Missing missing -> line("ISMISSING{" + missing.field().name() + "}");
            case Node.Text text -> addText(text);
            case Node.Tags tags -> block("TAG:@" + tags.field().name() + " {", tags.patterns(), tag -> line(term(tag)));
            case Node.Weighted weighted -> {
                add(weighted.child());
                append(" => { $weight: " + NumberText.of(weighted.weight(), 6) + "; }");
            }
            case Node.Near near when near.slop() == 0 && near.inOrder() -> block("EXACT {", near.words(), this::add);
            case Node.Near near -> {
                block("INTERSECT {", near.words(), this::add);
                append(" => { $slop: " + near.slop() + "; $inorder: " + near.inOrder() + "; }");
            }
            case Node.Range range -> {
                String lower = number(range.min()) + (range.minInclusive() ? " <= @" : " < @");
                String upper = (range.maxInclusive() ? " <= " : " < ") + number(range.max());
                line("NUMERIC {" + lower + range.field().name() + upper + "}");
            }
            case Node.Radius(Attribute field, double longitude, double latitude, double meters) ->
                line(String.format(Locale.ROOT, "GEO %s:{%f,%f --> %f m}", field.name(), longitude, latitude, meters));
            case Node.VectorRange range ->
                line("VECTOR {Vectors within " + range.radius() + " in @"
                        + range.field().name() + "}");
            case Node.Nearest nearest -> {
                block("VECTOR {", List.of(nearest.filter()), this::add);
                append(" => {K=" + nearest.k() + " nearest vectors in @"
                        + nearest.field().name() + "}");
            }
        }
    }

    private void addText(Node.Text text) {
        long searchable = source.definition().attributes().stream()
                .filter(field -> field.type() instanceof Attribute.Text && !field.has(Attribute.Option.NOINDEX))
                .count();
        String scope = text.fields().size() >= searchable
                ? ""
                : text.fields().stream().map(Attribute::name).collect(Collectors.joining("|", "@", ":"));
        String word = term(text.pattern());
        List<String> variants = new ArrayList<>(List.of(word));
        if (text.stemmed() && !text.fields().stream().allMatch(field -> field.has(Attribute.Option.NOSTEM))) {
            variants.add("+" + Stemmer.stem(word, language) + "(expanded)");
        }
        if (text.phonetic()) {
            variants.add("<" + Phonetics.code(word) + "(expanded)");
        }
        if (variants.size() > 1) {
            block(scope + "UNION {", variants, variant -> line(scope + variant));
        } else {
            line(scope + word);
        }
    }

    private static String term(Pattern pattern) {
        return switch (pattern.kind()) {
            case EXACT -> pattern.text().isEmpty() ? "\"\"" : pattern.text();
            case PREFIX -> "PREFIX{" + pattern.text() + "*}";
            case SUFFIX -> "SUFFIX{*" + pattern.text() + "}";
            case INFIX -> "INFIX{*" + pattern.text() + "*}";
            case WILDCARD -> "WILDCARD{" + pattern.text() + "}";
            case FUZZY_1, FUZZY_2, FUZZY_3 -> "FUZZY{" + pattern.text() + "}";
        };
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%f", value).replace("Infinity", "inf");
    }

    private <T> void block(String head, List<T> children, Consumer<T> addChild) {
        line(head);
        depth++;
        children.forEach(addChild);
        depth--;
        line("}");
    }

    private void line(String text) {
        lines.add("  ".repeat(depth) + text);
        source.deadline().check();
        source.memory().take(4L * lines.getLast().length());
    }

    private void append(String text) {
        lines.add(lines.removeLast() + text);
    }
}
