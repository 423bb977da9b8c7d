package dev.vedette.search.aggregate;

import dev.vedette.search.query.QueryText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parsed FT.AGGREGATE, or the text query and the steps of FT.HYBRID, which has not been checked against a schema yet.
 *
 * @param timeoutMillis -1 if not given
 * @param scored whether the property {@code __score} exists
 * @param loadsAll whether {@code LOAD *} precedes the first step
 * @param loads the properties that are loaded before the first step
 * @param cursor null without WITHCURSOR
 */
record Aggregation(
        QueryText query,
        String scorer,
        long timeoutMillis,
        boolean scored,
        boolean loadsAll,
        List<Load> loads,
        List<Step> steps,
        @Nullable CursorOptions cursor) {

    /** @param source an attribute's name, a hash field, a JSON path or {@code __key} */
    record Load(String source, String name) {}

    record CursorOptions(int count, long idleMillisMax) {}
}
