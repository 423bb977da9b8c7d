package dev.vedette.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A generated path, and the values that it must select in a Gson tree. */
record RandomPath(String text, Function<JsonElement, Stream<JsonElement>> select) {

    private record Condition(String text, Predicate<JsonElement> test) {}

    static RandomPath of(RandomJson json) {
        RandomPath path = new RandomPath("$", Stream::of);
        for (int i = json.random.nextInt(1, 4); i > 0; i--) {
            RandomPath selectors = selector(json);
            if (json.random.nextInt(3) == 0) {
                selectors = selectors.union(selector(json));
            }
            if (json.random.nextInt(3) == 0) {
                path = path.then(new RandomPath("..", RandomPath::descendants));
            }
            String space = json.pick(List.of("", "", " ", "\n"));
            path = path.then(new RandomPath("[" + space + selectors.text + space + "]", selectors.select));
        }
        return path;
    }

    private RandomPath then(RandomPath next) {
        return new RandomPath(text + next.text, value -> select.apply(value).flatMap(next.select));
    }

    private RandomPath union(RandomPath other) {
        return new RandomPath(
                text + ", " + other.text, value -> Stream.concat(select.apply(value), other.select.apply(value)));
    }

    private static List<JsonElement> elements(JsonElement value) {
        return value.isJsonArray() ? value.getAsJsonArray().asList() : List.of();
    }

    private static Stream<JsonElement> children(JsonElement value) {
        return (value.isJsonObject() ? value.getAsJsonObject().asMap().values() : elements(value)).stream();
    }

    private static Stream<JsonElement> descendants(JsonElement value) {
        return Stream.concat(Stream.of(value), children(value).flatMap(RandomPath::descendants));
    }

    private static RandomPath selector(RandomJson json) {
        Random random = json.random;
        return switch (random.nextInt(5)) {
            case 0 -> new RandomPath("*", RandomPath::children);
            case 1 -> name(json.string(1));
            case 2 -> index(random.nextInt(-4, 4));
            case 3 -> slice(random.nextInt(-9, 9), random.nextInt(-9, 300), json.pick(List.of(1, 2, 7, -1, -3)));
            default -> {
                Condition condition = condition(json, 2);
                yield new RandomPath(
                        "?" + condition.text, value -> children(value).filter(condition.test));
            }
        };
    }

    private static RandomPath name(String name) {
        return new RandomPath(
                new JsonPrimitive(name).toString(),
                value -> Stream.ofNullable(
                        value.isJsonObject() ? value.getAsJsonObject().get(name) : null));
    }

    private static RandomPath index(int index) {
        return new RandomPath(Integer.toString(index), value -> {
            List<JsonElement> elements = elements(value);
            return IntStream.range(0, elements.size())
                    .filter(i -> i == index || i - elements.size() == index)
                    .mapToObj(elements::get);
        });
    }

    /** A negative step goes from the higher bound down to the lower one. */
    private static RandomPath slice(int low, int high, int step) {
        int start = step > 0 ? low : high;
        int end = step > 0 ? high : low;
        return new RandomPath(start + ":" + end + ":" + step, value -> {
            List<JsonElement> elements = elements(value);
            int size = elements.size();
            int first = start < 0 ? start + size : start;
            int limit = end < 0 ? end + size : end;
            List<JsonElement> selected = new ArrayList<>();
            int i = step > 0 ? Math.max(first, 0) : Math.min(first, size - 1);
            for (; i >= 0 && i < size && (step > 0 ? i < limit : i > limit); i += step) {
                selected.add(elements.get(i));
            }
            return selected.stream();
        });
    }

    private static Condition condition(RandomJson json, int depth) {
        int kind = json.random.nextInt(depth == 0 ? 3 : 6);
        if (kind == 0) {
            RandomPath member = name(json.string(1));
            return new Condition(
                    "@[" + member.text + "]",
                    value -> member.select.apply(value).findAny().isPresent());
        } else if (kind == 1) {
            JsonElement literal = json.scalar();
            return new Condition("@==" + literal, literal::equals);
        } else if (kind == 2) {
            int bound = json.random.nextInt(-5, 100);
            return new Condition(
                    "@ <= " + bound,
                    value -> value instanceof JsonPrimitive number
                            && number.isNumber()
                            && number.getAsDouble() <= bound);
        }
        Condition a = condition(json, depth - 1);
        Condition b = condition(json, depth - 1);
        Condition c = condition(json, depth - 1);
        return switch (kind) {
            case 3 -> new Condition("!(" + a.text + ")", a.test.negate());
            case 4 -> new Condition(a.text + "&&" + b.text, a.test.and(b.test));
            default ->
                new Condition("(" + a.text + " || " + b.text + " && " + c.text + ")", a.test.or(b.test.and(c.test)));
        };
    }
}
