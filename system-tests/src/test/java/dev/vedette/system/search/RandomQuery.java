package dev.vedette.system.search;

import static dev.vedette.system.search.ModelDocument.pick;

import dev.vedette.system.search.ModelDocument.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** Generates the clauses of one query. Each has its text and a predicate that shares no code with the server. */
final class RandomQuery {

    private static final double EARTH_RADIUS_KM = 6371;

    record Clause(String text, Predicate<ModelDocument> matches) {}

    /** @param distance returns NaN for a document without a vector */
    record Target(String attribute, String parameter, ToDoubleFunction<ModelDocument> distance) {}

    private final Random random;
    private final int dialect;
    private final Collection<ModelDocument> documents;
    private final List<Object> parameters = new ArrayList<>();

    /** @param documents no radius will be so close to one of them that rounding decides the match */
    RandomQuery(Random random, int dialect, Collection<ModelDocument> documents) {
        this.random = random;
        this.dialect = dialect;
        this.documents = documents;
    }

    /** Returns the names and values for PARAMS. */
    List<Object> parameters() {
        return parameters;
    }

    /** Every operand is in parentheses, because the dialects differ in precedence. */
    Clause clause(int depth) {
        if (depth == 0 || random.nextInt(4) == 0) {
            return leaf();
        }
        Clause left = clause(depth - 1);
        int operator = random.nextInt(5);
        if (operator == 0) {
            return new Clause("-(" + left.text + ")", left.matches.negate());
        }
        Clause right = clause(depth - 1);
        return operator < 3
                ? new Clause("(" + left.text + ") (" + right.text + ")", left.matches.and(right.matches))
                : new Clause("(" + left.text + ")|(" + right.text + ")", left.matches.or(right.matches));
    }

    private Clause leaf() {
        return switch (random.nextInt(dialect == 1 ? 7 : 9)) {
            case 0, 1 -> term();
            case 2 -> affix();
            case 3 -> phrase();
            case 4 -> tags();
            case 5 -> range();
            case 6 -> circle();
            case 7 -> vectorRange();
            default -> new Clause("ismissing(@tags)", document -> !document.has("tags"));
        };
    }

    /** Only the title is stemmed. */
    private Clause term() {
        List<String> group = pick(random, ModelDocument.STEM_GROUPS);
        String word = pick(random, group);
        return inText(word, title -> !Collections.disjoint(title, group), body -> body.contains(word));
    }

    private Clause affix() {
        String word = ModelDocument.word(random);
        int length = random.nextInt(2, word.length() + 1);
        boolean prefix = random.nextInt(3) > 0;
        String part = prefix ? word.substring(0, length) : word.substring(word.length() - length);
        Predicate<List<String>> found =
                words -> words.stream().anyMatch(each -> prefix ? each.startsWith(part) : each.endsWith(part));
        return inText(prefix ? part + "*" : "*" + part, found, found);
    }

    private Clause phrase() {
        List<String> phrase = List.of(ModelDocument.word(random), ModelDocument.word(random));
        Predicate<List<String>> found = words -> Collections.indexOfSubList(words, phrase) >= 0;
        return inText('"' + String.join(" ", phrase) + '"', found, found);
    }

    private Clause inText(String text, Predicate<List<String>> inTitle, Predicate<List<String>> inBody) {
        Predicate<ModelDocument> title = document -> inTitle.test(document.values("title", String.class));
        Predicate<ModelDocument> body = document -> inBody.test(document.values("body", String.class));
        return switch (random.nextInt(3)) {
            case 0 -> new Clause("@title:" + text, title);
            case 1 -> new Clause("@body:(" + text + ")", body);
            default -> new Clause(text, title.or(body));
        };
    }

    private Clause tags() {
        String tag = pick(random, ModelDocument.TAGS);
        String other = pick(random, ModelDocument.TAGS);
        return switch (random.nextInt(4)) {
            case 0 -> anyTag("ne*", each -> each.startsWith("ne"));
            case 1 -> anyTag(escape(tag) + " | " + escape(other), each -> each.equals(tag) || each.equals(other));
            default -> anyTag(escape(tag), tag::equals);
        };
    }

    private static Clause anyTag(String text, Predicate<String> wanted) {
        return new Clause(
                "@tags:{" + text + "}",
                document -> document.values("tags", String.class).stream().anyMatch(wanted));
    }

    private static String escape(String tag) {
        return tag.replace(" ", "\\ ").replace("-", "\\-");
    }

    private Clause range() {
        double one = ModelDocument.price(random);
        double other = ModelDocument.price(random);
        double min = random.nextInt(5) == 0 ? Double.NEGATIVE_INFINITY : Math.min(one, other);
        double max = random.nextInt(5) == 0 ? Double.POSITIVE_INFINITY : Math.max(one, other);
        boolean aboveMin = random.nextBoolean();
        boolean belowMax = random.nextBoolean();
        String field = pick(random, List.of("price", "rank"));
        return new Clause(
                "@" + field + ":[" + bound(min, aboveMin) + " " + bound(max, belowMax) + "]",
                document -> document.values(field, Number.class).stream()
                        .mapToDouble(Number::doubleValue)
                        .anyMatch(n -> (aboveMin ? n > min : n >= min) && (belowMax ? n < max : n <= max)));
    }

    private static String bound(double value, boolean exclusive) {
        return (exclusive ? "(" : "") + Double.toString(value).replace("Infinity", "inf");
    }

    private Clause circle() {
        Place center = ModelDocument.place(random);
        ToDoubleFunction<ModelDocument> nearest = document -> document.values("place", Place.class).stream()
                .mapToDouble(place -> kilometers(center, place))
                .min()
                .orElse(Double.NaN);
        double radius = radius(1, 500, 0.5, nearest);
        return new Clause(
                "@place:[" + center.longitude() + " " + center.latitude() + " " + radius + " km]",
                document -> nearest.applyAsDouble(document) <= radius);
    }

    private static double kilometers(Place from, Place to) {
        double a = Math.toRadians(from.latitude());
        double b = Math.toRadians(to.latitude());
        double cosine = Math.sin(a) * Math.sin(b)
                + Math.cos(a) * Math.cos(b) * Math.cos(Math.toRadians(from.longitude() - to.longitude()));
        return EARTH_RADIUS_KM * Math.acos(Math.min(1, cosine));
    }

    private Clause vectorRange() {
        Target target = target();
        double radius = radius(0.01, target.attribute.equals("cosine") ? 2 : 40, 1e-3, target.distance);
        return new Clause(
                "@" + target.attribute + ":[VECTOR_RANGE " + radius + " $" + target.parameter + "]",
                document -> target.distance.applyAsDouble(document) <= radius);
    }

    private double radius(double min, double max, double margin, ToDoubleFunction<ModelDocument> distance) {
        return DoubleStream.generate(() -> random.nextDouble(min, max))
                .filter(radius ->
                        documents.stream().noneMatch(each -> Math.abs(distance.applyAsDouble(each) - radius) < margin))
                .findFirst()
                .orElseThrow();
    }

    /** Chooses a metric and a query vector, and adds the vector to the parameters. */
    Target target() {
        String metric = pick(random, List.of("l2", "ip", "cosine"));
        List<Integer> query = ModelDocument.vector(random);
        String name = "v" + parameters.size();
        parameters.add(name);
        parameters.add(ModelDocument.blob(query));
        return new Target(metric, name, document -> {
            List<Integer> stored = document.values("vector", Integer.class);
            return stored.isEmpty() ? Double.NaN : distance(metric, query, stored);
        });
    }

    private static double distance(String metric, List<Integer> a, List<Integer> b) {
        return switch (metric) {
            case "l2" -> dot(a, a) - 2 * dot(a, b) + dot(b, b);
            case "ip" -> 1 - dot(a, b);
            default -> 1 - dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b));
        };
    }

    private static double dot(List<Integer> a, List<Integer> b) {
        double sum = 0;
        for (int i = 0; i < a.size(); i++) {
            sum += (double) a.get(i) * b.get(i);
        }
        return sum;
    }
}
