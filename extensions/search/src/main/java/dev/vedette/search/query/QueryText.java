package dev.vedette.search.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A query as the client sent it, with the options that affect its parsing.
 *
 * @param inFields the attributes of INFIELDS; empty for all
 * @param slop -1 if not given
 */
public record QueryText(
        String text,
        int dialect,
        Map<String, byte[]> parameters,
        boolean verbatim,
        boolean keepsStopWords,
        List<String> inFields,
        int slop,
        boolean inOrder) {

    /** Marks a query in which tags do not score. It is a parameter, so that older shards ignore it. */
    static final String UNSCORED_TAGS = "__unscored_tags";

    public QueryText withoutTagScores() {
        return withParameter(UNSCORED_TAGS, new byte[0]);
    }

    public QueryText withParameter(String name, byte[] value) {
        Map<String, byte[]> more = new HashMap<>(parameters);
        more.put(name, value);
        return new QueryText(text, dialect, more, verbatim, keepsStopWords, inFields, slop, inOrder);
    }

    public QueryText withText(String other) {
        return new QueryText(other, dialect, parameters, verbatim, keepsStopWords, inFields, slop, inOrder);
    }
}
