package dev.vedette.search.document;

import dev.vedette.search.expression.Expression;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** Caches each parsed FILTER for as long as a definition references its source text. Thread-safe. */
final class Filters {

    private static final Map<String, Expression> PARSED = Collections.synchronizedMap(new WeakHashMap<>());

    private Filters() {}

    static Expression parsed(String source) {
        // Parse a copy: an expression that referenced the weak key would never be collected.
        return PARSED.computeIfAbsent(source, key -> Expression.parse(String.valueOf(key.toCharArray())));
    }
}
