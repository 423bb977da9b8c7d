package dev.vedette.search.query;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a query by recursive descent, in linear time and to a bounded depth.
 *
 * <p>In dialect 2, {@code -}, {@code ~} and {@code @field:} apply to one clause, and intersection binds tighter than union. In
 * dialect 1, a run of plain words is one clause, union binds tighter than intersection, {@code @field:} applies to a union, and
 * {@code -} and {@code ~} apply to the intersection that follows.
 *
 * <p>The private methods return null for a clause that has only stop words.
 */
public final class QueryParser {

    /** @param explicit whether a field modifier has selected the fields */
    private record Scope(List<Attribute> fields, boolean explicit) {}

    private final QueryScanner in;
    private final Fields fields;
    private final TextClauses texts;
    private final RangeClauses ranges;
    private final VectorClauses vectors;
    private final Proximity proximity;
    private final boolean scoresTags;
    private int depth;

    /** The position of the arrow before KNN, or else the end of the text. */
    private int filterEnd;

    private QueryParser(QueryText query, IndexDefinition index) {
        // Dialects 3 and 4 have the syntax of dialect 2.
        if (query.dialect() < 1 || query.dialect() > 4) {
            throw new SearchException("DIALECT " + query.dialect() + " is not supported; use DIALECT 2");
        }
        // A char takes at most three bytes, so short queries need no encoding.
        if (query.text().length() > Limits.QUERY_BYTES_MAX / 3) {
            checkLength(query.text().getBytes(StandardCharsets.UTF_8).length);
        }
        // As in Redis, tags only filter in FT.HYBRID.
        scoresTags = !query.parameters().containsKey(QueryText.UNSCORED_TAGS);
        in = new QueryScanner(query);
        fields = new Fields(in, index, query.inFields());
        texts = new TextClauses(in, query.keepsStopWords() ? Set.of() : index.stopWords(), !query.verbatim());
        ranges = new RangeClauses(in, fields);
        vectors = new VectorClauses(in, fields);
        proximity = new Proximity(query.slop(), query.inOrder());
    }

    /**
     * Returns the query's tree. An empty query, or one with only stop words, matches nothing.
     *
     * @throws SearchException if the query is invalid or exceeds a limit
     */
    public static Node parse(QueryText query, IndexDefinition index) {
        return new QueryParser(query, index).query();
    }

    /** Returns a text that matches only the documents that also match the clauses. They apply before any KNN. */
    public static String restrict(QueryText query, IndexDefinition index, String clauses) {
        QueryParser parser = new QueryParser(query, index);
        Node root = parser.query();
        Node filter = root instanceof Node.Nearest nearest ? nearest.filter() : root;
        if (filter instanceof Node.None) {
            return query.text();
        }
        String original = filter instanceof Node.All ? "" : "(" + query.text().substring(0, parser.filterEnd) + ") ";
        return original + clauses + query.text().substring(parser.filterEnd);
    }

    /** Refuses a query of more than {@link Limits#QUERY_BYTES_MAX} bytes. */
    public static void checkLength(int bytes) {
        if (bytes > Limits.QUERY_BYTES_MAX) {
            throw new SearchException("The query exceeds the limit of " + Limits.QUERY_BYTES_MAX + " bytes");
        }
    }

    private Node query() {
        Node filter = in.skipSeparators() == QueryScanner.END ? null : expression(new Scope(fields.allText(), false));
        Node root = filter == null ? new Node.None() : proximity.applyToAll(filter);
        in.skipSeparators();
        filterEnd = in.position();
        if (in.takeArrow('[')) {
            root = vectors.nearest(root);
        }
        if (in.skipSeparators() != QueryScanner.END) {
            throw in.syntaxError();
        }
        return root;
    }

    /** Reads the whole filter, or the content of parentheses. */
    private @Nullable Node expression(Scope scope) {
        if (in.skipSeparators() == '*' && !in.isWordAt(1) && !in.isParameterAt(1)) {
            if (scope.explicit() || in.isDialect1() && depth > 0) {
                throw in.syntaxError();
            }
            in.take('*');
            return new Node.All();
        }
        return in.isDialect1() ? intersection(scope, "") : union(scope);
    }

    private @Nullable Node union(Scope scope) {
        List<Node> children = new ArrayList<>();
        do {
            Node child = in.isDialect1() ? clause(scope) : intersection(scope, "");
            if (child instanceof Node.Or or) {
                children.addAll(or.children());
            } else if (child != null) {
                children.add(child);
            }
            in.skipSeparators();
        } while (in.take('|'));
        return children.size() > 1 ? new Node.Or(children) : only(children);
    }

    /** @param terminators the characters that end the intersection although they start a clause */
    private @Nullable Node intersection(Scope scope, String terminators) {
        List<Node> children = new ArrayList<>();
        do {
            addConjunct(children, in.isDialect1() ? union(scope) : clause(scope));
        } while (startsClause(in.skipSeparators()) && terminators.indexOf(in.peek()) < 0);
        return children.size() > 1 ? new Node.And(children) : only(children);
    }

    private static boolean startsClause(int c) {
        return c != QueryScanner.END && c != ')' && c != '|' && c != '=';
    }

    private static void addConjunct(List<Node> children, @Nullable Node child) {
        if (child instanceof Node.And and) {
            children.addAll(and.children());
        } else if (child != null) {
            children.add(child);
        }
    }

    private static @Nullable Node only(List<Node> children) {
        return children.isEmpty() ? null : children.getFirst();
    }

    private @Nullable Node clause(Scope scope) {
        int c = in.skipSeparators();
        Node node;
        if (c == '(' || c == '~' || c == '-' && !texts.isNegativeNumber()) {
            node = nested(scope, (char) c);
        } else if (c == '@') {
            node = fieldClause(scope);
        } else if (takeIsMissing()) {
            node = missing();
        } else {
            node = in.isDialect1() && texts.isPlainWord() ? words(scope) : texts.read(scope.fields());
        }
        return in.takeArrow('{') ? withAttributes(node) : node;
    }

    private @Nullable Node nested(Scope scope, char operator) {
        descend();
        in.take(operator);
        Node node;
        if (operator == '(') {
            node = expression(scope);
            in.skipSeparators();
            in.expect(')');
        } else {
            node = in.isDialect1() ? intersection(scope, operator == '-' ? "-~\"" : "~") : clause(scope);
            if (operator == '~') {
                node = new Node.Optional(node == null ? new Node.None() : node);
            } else if (node != null) {
                node = new Node.Not(node);
            }
        }
        depth--;
        return node;
    }

    private void descend() {
        if (++depth > Limits.QUERY_NESTING_MAX) {
            throw new SearchException("The query exceeds the nesting limit of " + Limits.QUERY_NESTING_MAX + " levels");
        }
    }

    /** Reads a run of plain words, which is one clause in dialect 1. */
    private @Nullable Node words(Scope scope) {
        List<Node> words = new ArrayList<>();
        do {
            addConjunct(words, texts.read(scope.fields()));
            in.skipSeparators();
        } while (texts.isPlainWord() && !isMissingAhead());
        return words.size() > 1 ? new Node.And(words) : only(words);
    }

    private @Nullable Node fieldClause(Scope scope) {
        if (scope.explicit() && !in.isDialect1()) {
            throw in.syntaxError(in.position(), "field modifiers cannot be nested");
        }
        Fields.Name name = fields.read();
        if (in.skipSpace() != ':' && in.peek() != '|') {
            return ranges.comparison(name);
        }
        List<Fields.Name> names = new ArrayList<>(List.of(name));
        while (in.take('|')) {
            names.add(fields.readBare());
            in.skipSpace();
        }
        in.expect(':');
        in.skipSpace();
        if (names.size() == 1 && in.take('{')) {
            Node tags = TagClauses.read(in, fields.find(name, Attribute.Tag.class));
            return scoresTags ? tags : new Node.Weighted(tags, 0);
        }
        if (names.size() == 1 && in.take('[')) {
            return bracketed(name);
        }
        Scope selected = new Scope(fields.text(names), true);
        descend();
        Node node = in.isDialect1() ? union(selected) : clause(selected);
        // As in Redis, a syntax error in the clause takes precedence over an invalid field.
        names.forEach(each -> fields.find(each, Attribute.Text.class));
        depth--;
        return node;
    }

    private Node bracketed(Fields.Name name) {
        if (in.takeKeyword("VECTOR_RANGE")) {
            return vectors.range(name);
        }
        for (String relation : List.of("WITHIN", "CONTAINS", "INTERSECTS", "DISJOINT")) {
            if (in.takeKeyword(relation)) {
                throw new SearchException("GEOSHAPE queries (" + relation + ") are not supported");
            }
        }
        return ranges.bracketed(name);
    }

    private boolean isMissingAhead() {
        int start = in.position();
        boolean found = takeIsMissing();
        in.moveTo(start);
        return found;
    }

    /** Consumes {@code ismissing(} if a field follows. Otherwise, "ismissing" is an ordinary word. */
    private boolean takeIsMissing() {
        int start = in.position();
        if (in.takeKeyword("ismissing") && in.skipSpace() == '(' && in.take('(') && in.skipSpace() == '@') {
            return true;
        }
        in.moveTo(start);
        return false;
    }

    private Node missing() {
        in.countClause();
        Attribute field = fields.require(fields.read(), Attribute.Type.class);
        in.expect(')');
        if (!field.has(Attribute.Option.INDEXMISSING)) {
            throw new SearchException(
                    "'ismissing' requires field '" + field.name() + "' to be defined with 'INDEXMISSING'");
        }
        return new Node.Missing(field);
    }

    private @Nullable Node withAttributes(@Nullable Node clause) {
        ClauseAttributes attributes = new ClauseAttributes();
        attributes.read(in);
        Node node = clause instanceof Node.VectorRange range ? vectors.apply(attributes, range) : clause;
        if (attributes.has("phonetic")) {
            boolean phonetic = attributes.flag("phonetic", true);
            node = node == null ? null : TextClauses.withPhonetic(node, phonetic);
        }
        boolean limitsDistance = attributes.has("slop") || attributes.has("inorder");
        Proximity own = new Proximity(
                attributes.integer("slop", -1, Integer.MAX_VALUE, proximity.slop()),
                attributes.flag("inorder", proximity.inOrder()));
        double weight = attributes.number("weight", 1);
        attributes.requireNoOthers();
        if (node == null) {
            return null;
        }
        Node limited = limitsDistance ? own.apply(node) : node;
        return weight == 1 ? limited : new Node.Weighted(limited, weight);
    }
}
