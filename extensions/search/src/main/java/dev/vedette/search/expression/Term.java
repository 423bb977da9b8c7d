package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import java.util.ArrayList;
import java.util.List;

/** A node of an expression's syntax tree. */
sealed interface Term {

    Object evaluate(Scope scope);

    record Literal(Object value) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            return value;
        }
    }

    record Property(String name) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            Object value = scope.value(name);
            if (value == null) {
                throw new SearchException(
                        "Could not find the value for a parameter name, consider using EXISTS if applicable for "
                                + Values.excerpt(name));
            }
            return value;
        }
    }

    record Not(Term operand) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            return Values.of(!Values.isTrue(operand.evaluate(scope)));
        }
    }

    record Negation(Term operand) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            return -Values.requireNumber(operand.evaluate(scope), "-");
        }
    }

    /** Operators that are applied from left to right. It is a list, so that a long chain needs no deep recursion. */
    record Chain(Term first, List<Link> links) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            Object value = first.evaluate(scope);
            for (Link link : links) {
                value = link.operator().apply(value, link.operand(), scope);
            }
            return value;
        }
    }

    record Link(Operator operator, Term operand) {}

    record Exists(Term operand) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            Object value =
                    operand instanceof Property property ? scope.value(property.name()) : operand.evaluate(scope);
            return Values.of(value != null && !Values.isNull(value));
        }
    }

    /** Evaluates only the selected branch. */
    record Case(Term condition, Term ifTrue, Term ifFalse) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            return (Values.isTrue(condition.evaluate(scope)) ? ifTrue : ifFalse).evaluate(scope);
        }
    }

    record Call(Functions.Body body, List<Term> arguments) implements Term {
        @Override
        public Object evaluate(Scope scope) {
            List<Object> values = new ArrayList<>(arguments.size());
            for (Term argument : arguments) {
                values.add(argument.evaluate(scope));
            }
            scope.checkDeadline();
            return body.apply(values);
        }
    }
}
