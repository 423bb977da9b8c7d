package dev.vedette.search.query;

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

    /** The parameter that holds the vector of FT.HYBRID. It also marks that command's queries, in a way that older shards ignore. */
    public static final String HYBRID_VECTOR = "__hybrid_vector";
}
