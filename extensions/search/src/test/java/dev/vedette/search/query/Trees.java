package dev.vedette.search.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.syntax.Doubles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The index and the parameters of the parser's tests, and a notation that shows every part of a tree. */
final class Trees {

    static final IndexDefinition INDEX = DefinitionParser.create(
            Args.of(
                    ("FT.CREATE idx SCHEMA t TEXT INDEXEMPTY u TEXT hidden TEXT SORTABLE NOINDEX tag TAG INDEXEMPTY INDEXMISSING"
                                    + " $.code TAG CASESENSITIVE n NUMERIC g GEO v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2")
                            .split(" ")),
            _ -> null);

    private static final Map<String, byte[]> PARAMETERS = Map.of(
            "vec", blob(1, 2),
            "nan", blob(1, Float.NaN),
            "k", "3".getBytes(UTF_8),
            "open", "(3".getBytes(UTF_8),
            "word", "A-b".getBytes(UTF_8),
            "large", new byte[600_000]);

    private Trees() {}

    private static byte[] blob(float x, float y) {
        return ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(x)
                .putFloat(y)
                .array();
    }

    static Attribute field(String name) {
        return Objects.requireNonNull(INDEX.attribute(name));
    }

    static QueryText query(String text, int dialect) {
        return new QueryText(text, dialect, PARAMETERS, false, false, List.of(), -1, false);
    }

    static String parse(String text, int dialect) {
        return show(QueryParser.parse(query(text, dialect), INDEX));
    }

    /** A word has its fields unless they are all of them, and {@code =} unless it is stemmed. */
    static String show(Node node) {
        return switch (node) {
            case Node.All _ -> "all";
            case Node.None _ -> "none";
            case Node.And and -> "and" + show(and.children());
            case Node.Or or -> "or" + show(or.children());
            case Node.Not not -> "not(" + show(not.child()) + ")";
            case Node.Optional optional -> "optional(" + show(optional.child()) + ")";
            case Node.Weighted weighted -> show(weighted.child()) + "^" + Doubles.text(weighted.weight());
            case Node.Near near -> (near.inOrder() ? "ordered" : "near") + near.slop() + show(near.words());
            case Node.Text text ->
                (text.fields().size() == 2 ? "" : text.fields().getFirst().name() + ":")
                        + (text.stemmed() ? "" : "=")
                        + show(text.pattern());
            case Node.Tags tags ->
                tags.patterns().stream()
                        .map(Trees::show)
                        .collect(Collectors.joining(",", tags.field().name() + "{", "}"));
            case Node.Range range ->
                range.field().name()
                        + (range.minInclusive() ? "[" : "(")
                        + Doubles.text(range.min()) + " " + Doubles.text(range.max())
                        + (range.maxInclusive() ? "]" : ")");
            case Node.Radius radius -> "radius" + List.of(radius.longitude(), radius.latitude(), radius.meters());
            case Node.Missing missing -> "missing(" + missing.field().name() + ")";
            case Node.VectorRange range ->
                "within(" + range.radius() + " " + Arrays.toString(range.vector()) + " " + range.distanceName() + ")";
            case Node.Nearest nearest ->
                "knn(" + nearest.k() + " " + Arrays.toString(nearest.vector()) + " " + nearest.efRuntime() + " "
                        + nearest.distanceName() + " " + show(nearest.filter()) + ")";
        };
    }

    private static String show(List<Node> nodes) {
        return nodes.stream().map(Trees::show).collect(Collectors.joining(" ", "(", ")"));
    }

    private static String show(Pattern pattern) {
        return pattern.kind() == Pattern.Kind.EXACT ? pattern.text() : pattern.kind() + "<" + pattern.text() + ">";
    }
}
