package dev.vedette.json;

import dev.vedette.json.Selector.Segment;
import java.util.List;

/** The operators and functions of filter expressions. */
final class Filters {

    interface Condition {
        boolean test(Query query, Node current);
    }

    /** A literal, a query or a function. An empty list stands for a missing value. */
    interface Operand {
        List<Node> values(Query query, Node current);
    }

    private interface Relation {
        boolean holds(Query query, Node left, Node right);
    }

    private Filters() {}

    static Condition all(List<Condition> terms) {
        return shortCircuit(terms, false);
    }

    static Condition any(List<Condition> terms) {
        return shortCircuit(terms, true);
    }

    private static Condition shortCircuit(List<Condition> terms, boolean decisive) {
        if (terms.size() == 1) {
            return terms.getFirst();
        }
        return (query, current) -> {
            for (Condition term : terms) {
                query.budget.spend(1);
                if (term.test(query, current) == decisive) {
                    return decisive;
                }
            }
            return !decisive;
        };
    }

    static Condition compare(Operand left, String operator, Operand right) {
        return switch (operator) {
            case "==" -> anyPair(left, right, Filters::equal);
            case "!=" -> {
                Condition equal = anyPair(left, right, Filters::equal);
                yield (query, current) -> !equal.test(query, current);
            }
            case "<" -> anyPair(left, right, (query, a, b) -> Comparison.less(a, b, query.budget));
            case "<=" ->
                anyPair(left, right, (query, a, b) -> Comparison.less(a, b, query.budget) || equal(query, a, b));
            case ">" -> compare(right, "<", left);
            case ">=" -> compare(right, "<=", left);
            case "=~" -> matches(left, right, false);
            default -> throw new IllegalArgumentException(operator);
        };
    }

    private static boolean equal(Query query, Node a, Node b) {
        return Comparison.equal(a, b, false, query.budget);
    }

    /** Tests a regular expression against the whole string, or against any part of it. */
    static Condition matches(Operand subject, Operand pattern, boolean whole) {
        Regex regex = new Regex(whole);
        return anyPair(
                subject,
                pattern,
                (query, a, b) -> a.kind() == Kind.STRING && b.kind() == Kind.STRING && regex.test(a, b, query.budget));
    }

    private static Condition anyPair(Operand left, Operand right, Relation relation) {
        return (query, current) -> {
            List<Node> lefts = left.values(query, current);
            List<Node> rights = lefts.isEmpty() ? lefts : right.values(query, current);
            for (Node b : rights) {
                for (Node a : lefts) {
                    query.budget.spend(1);
                    if (relation.holds(query, a, b)) {
                        return true;
                    }
                }
            }
            return false;
        };
    }

    static Operand relative(List<Segment> segments) {
        return (query, current) -> query.values(segments, current);
    }

    static Operand absolute(List<Segment> segments) {
        return (query, current) -> query.values(segments, query.root);
    }

    static Operand length(Operand argument) {
        return (query, current) -> {
            List<Node> values = argument.values(query, current);
            if (values.size() != 1) {
                return List.of();
            }
            Node value = values.getFirst();
            query.budget.spendAccess(value);
            if (value.kind() == Kind.STRING) {
                query.budget.spendBytes(value.textLength());
                return List.of(Numbers.of(Strings.codePoints(value)));
            }
            return value.kind().isContainer() ? List.of(Numbers.of(Containers.size(value))) : List.of();
        };
    }

    static Operand count(Operand argument) {
        return (query, current) ->
                List.of(Numbers.of(argument.values(query, current).size()));
    }

    static Operand value(Operand argument) {
        return (query, current) -> {
            List<Node> values = argument.values(query, current);
            return values.size() == 1 ? values : List.of();
        };
    }
}
