package dev.vedette.search.query;

import static dev.vedette.search.query.Trees.field;

import dev.vedette.search.query.Pattern.Kind;
import dev.vedette.search.schema.Attribute;
import dev.vedette.syntax.Doubles;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Generates trees in the parser's canonical form, and prints them with varying spaces and few parentheses. */
final class RandomQuery {

    private static final float[] VECTOR = {1, 2};
    private static final int[] LETTERS =
            "xyzw09_é語😀 -|@{}()\"'*%$\\:~.".codePoints().toArray();
    private static final double[] NUMBERS = {0, 1, -2.5, 1e-7, 3e30, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY
    };

    private final Random random;
    private final int dialect;

    RandomQuery(Random random, int dialect) {
        this.random = random;
        this.dialect = dialect;
    }

    Node tree() {
        Node filter = random.nextInt(20) == 0 ? new Node.All() : node(4);
        return dialect == 2 && random.nextInt(4) == 0
                ? new Node.Nearest(filter, field("v"), VECTOR, random.nextInt(100), 1 + random.nextInt(9), "d")
                : filter;
    }

    private Node node(int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(8)) {
            case 0, 1 -> new Node.And(several(() -> nodeOtherThan(Node.And.class, depth - 1)));
            case 2, 3 -> new Node.Or(several(() -> nodeOtherThan(Node.Or.class, depth - 1)));
            case 4 -> new Node.Not(node(depth - 1));
            case 5 -> new Node.Optional(node(depth - 1));
            case 6 -> new Node.Weighted(node(depth - 1), 1.5 + random.nextInt(4));
            default -> leaf();
        };
    }

    private Node nodeOtherThan(Class<? extends Node> type, int depth) {
        Node node = node(depth);
        return type.isInstance(node) ? leaf() : node;
    }

    private Node leaf() {
        List<Attribute> fields = random.nextBoolean() ? List.of(field("t"), field("u")) : List.of(field("u"));
        return switch (random.nextInt(dialect == 1 ? 9 : 10)) {
            case 0 -> new Node.Text(fields, pattern(Kind.PREFIX, Kind.FUZZY_3), false, false);
            case 1 -> new Node.Near(several(() -> word(fields, false)), 0, true);
            case 2 -> new Node.Near(several(() -> word(fields, true)), random.nextInt(5), random.nextBoolean());
            case 3 -> new Node.Tags(field("tag"), several(() -> pattern(Kind.EXACT, Kind.WILDCARD)));
            case 4 -> new Node.Range(field("n"), number(), random.nextBoolean(), number(), random.nextBoolean());
            case 5 -> new Node.Radius(field("g"), random.nextDouble(-180, 180), random.nextDouble(-90, 90), 12.5);
            case 6 -> new Node.Missing(field("tag"));
            case 7, 8 -> word(fields, true);
            default -> new Node.VectorRange(field("v"), VECTOR, random.nextDouble(), null);
        };
    }

    private Node word(List<Attribute> fields, boolean stemmed) {
        return new Node.Text(fields, pattern(Kind.EXACT, Kind.EXACT), stemmed, false);
    }

    private Pattern pattern(Kind first, Kind last) {
        Kind kind = Kind.values()[random.nextInt(first.ordinal(), last.ordinal() + 1)];
        StringBuilder text = new StringBuilder();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            text.appendCodePoint(LETTERS[random.nextInt(LETTERS.length)]);
        }
        return new Pattern(kind, kind == Kind.WILDCARD ? "x?" + escape(text.toString()) : text.toString());
    }

    private double number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    private <T> List<T> several(Supplier<T> supplier) {
        List<T> list = new ArrayList<>();
        for (int left = 2 + random.nextInt(2); left > 0; left--) {
            list.add(supplier.get());
        }
        return list;
    }

    String print(Node node) {
        return switch (node) {
            case Node.And and -> join(and.children(), " ", true);
            case Node.Or or -> join(or.children(), "|", false);
            // The space keeps a hyphen from becoming a number's sign.
            case Node.Not not -> "- " + operand(not.child());
            case Node.Optional optional -> "~" + space() + operand(optional.child());
            case Node.Weighted weighted -> group(weighted.child()) + "=>{$weight:" + space() + weighted.weight() + "}";
            case Node.Text text -> modifier(text) + print(text.pattern());
            case Node.Near near -> print(near);
            case Node.Tags tags ->
                tags.patterns().stream()
                        .map(pattern -> space() + print(pattern) + space())
                        .collect(Collectors.joining("|", "@tag:{", "}"));
            case Node.Range range ->
                "@n:[" + bound(range.min(), range.minInclusive()) + " " + bound(range.max(), range.maxInclusive())
                        + "]";
            case Node.Radius radius ->
                "@g:[" + radius.longitude() + " " + radius.latitude() + " " + radius.meters() + " m]";
            case Node.Missing _ -> "ismissing(" + space() + "@tag)";
            case Node.VectorRange range -> "@v:[VECTOR_RANGE " + range.radius() + " $vec]";
            case Node.Nearest nearest ->
                print(nearest.filter()) + space() + "=>[" + space() + "KNN " + nearest.k() + " @v $vec EF_RUNTIME "
                        + nearest.efRuntime() + " AS d]";
            case Node.All _ -> "*";
            case Node.None _ -> "";
        };
    }

    private String join(List<Node> children, String operator, boolean intersection) {
        return children.stream()
                .map(child -> bindsTighter(child, intersection) ? print(child) : group(child))
                .collect(Collectors.joining(space() + operator + space()));
    }

    /** Returns whether a child of an intersection or a union needs no parentheses. */
    private boolean bindsTighter(Node child, boolean intersection) {
        if (dialect == 2) {
            return !(child instanceof Node.Or);
        }
        // Plain words would join their neighbours in an intersection, and a field modifier would extend over them.
        return switch (child) {
            case Node.Or or -> or.children().stream().noneMatch(RandomQuery::isPlainWord);
            case Node.And _, Node.Not _, Node.Optional _ -> false;
            case Node.Text text -> text.fields().size() == 2;
            case Node.Near near ->
                intersection || ((Node.Text) near.words().getFirst()).fields().size() == 2;
            default -> true;
        };
    }

    private static boolean isPlainWord(Node node) {
        return node instanceof Node.Text text && text.stemmed();
    }

    private String operand(Node child) {
        return dialect == 2 && (child instanceof Node.And || child instanceof Node.Or)
                        || random.nextInt(4) == 0
                        || dialect == 1 && child instanceof Node.And
                ? group(child)
                : print(child);
    }

    private String group(Node node) {
        return "(" + space() + print(node) + space() + ")";
    }

    private String print(Node.Near near) {
        Node.Text first = (Node.Text) near.words().getFirst();
        String words = near.words().stream()
                .map(word -> print(((Node.Text) word).pattern()))
                .collect(Collectors.joining(" "));
        return first.stemmed()
                ? modifier(first) + "(" + words + ")=>{$slop:" + near.slop() + ";$inorder:" + near.inOrder() + "}"
                : modifier(first) + '"' + words + '"';
    }

    private String modifier(Node.Text text) {
        return text.fields().size() == 2 ? "" : "@u:" + space();
    }

    private static String print(Pattern pattern) {
        String text = escape(pattern.text());
        return switch (pattern.kind()) {
            case EXACT -> text;
            case PREFIX -> text + "*";
            case SUFFIX -> "*" + text;
            case INFIX -> "*" + text + "*";
            case WILDCARD -> "w'" + pattern.text() + "'";
            case FUZZY_1 -> "%" + text + "%";
            case FUZZY_2 -> "%%" + text + "%%";
            case FUZZY_3 -> "%%%" + text + "%%%";
        };
    }

    private static String escape(String text) {
        return text.replaceAll("[\\p{Punct} &&[^_]]", "\\\\$0");
    }

    private String bound(double value, boolean inclusive) {
        return space() + (inclusive ? "" : "(") + Doubles.text(value);
    }

    private String space() {
        return random.nextInt(3) == 0 ? " " : "";
    }
}
