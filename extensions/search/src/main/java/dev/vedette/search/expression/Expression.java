package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A parsed expression. Immutable.
 *
 * <p>An index's FILTER uses {@link #parse}, {@link #properties} and {@link #test}, which take ordinary text. Aggregations use
 * the other methods, whose names and strings have one byte per char, so that binary values are preserved.
 */
public final class Expression {

    private final Term root;
    private final Set<String> byteProperties;
    private final long length;

    private Expression(Term root, Set<String> byteProperties, long length) {
        this.root = root;
        this.length = length;
        this.byteProperties = Collections.unmodifiableSet(byteProperties);
    }

    /** @throws SearchException if the text is invalid or exceeds a limit */
    public static Expression parse(String text) {
        return parseBytes(ByteText.encode(text), Map.of());
    }

    /** Like {@link #parse}, and substitutes the parameters. */
    public static Expression parseBytes(String text, Map<String, byte[]> parameters) {
        ExpressionParser parser = new ExpressionParser(text, parameters);
        return new Expression(parser.parse(), parser.properties(), parser.length());
    }

    /** Returns the properties that the expression reads, without {@code @}, in order of appearance. */
    public Set<String> properties() {
        Set<String> names = new LinkedHashSet<>();
        byteProperties.forEach(name -> names.add(ByteText.decode(name)));
        return names;
    }

    /** Returns the bytes of the text plus those of its substituted parameters. */
    public long length() {
        return length;
    }

    /** Like {@link #properties}, with one byte per char. */
    public Set<String> byteProperties() {
        return byteProperties;
    }

    /**
     * Returns whether the result is true. Returns false if the evaluation fails, as it does for a missing property outside
     * {@code exists}.
     *
     * @param values returns a Double, a String, or null for a missing property
     */
    public boolean test(Function<String, @Nullable Object> values) {
        try {
            return Values.isTrue(evaluate(name -> {
                Object value = values.apply(ByteText.decode(name));
                return value instanceof String text ? ByteText.encode(text) : value;
            }));
        } catch (SearchException e) {
            return false;
        }
    }

    /**
     * Returns one of the {@link Values}.
     *
     * @throws SearchException if a property is missing, an operand is invalid, or a result is too large
     */
    public Object evaluate(Scope scope) {
        return root.evaluate(scope);
    }
}
