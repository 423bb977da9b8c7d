package dev.vedette.search.expression;

import org.jspecify.annotations.Nullable;

/** The properties that an expression reads. */
@FunctionalInterface
public interface Scope {

    /** Returns one of the {@link Values}, or null if the property is missing. The name has one byte per char. */
    @Nullable
    Object value(String name);

    /** Called before each function call. Throws to abort a slow evaluation. */
    default void checkDeadline() {}
}
