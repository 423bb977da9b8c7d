package dev.vedette.search.engine.match;

import java.util.List;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;

/** Combines Lucene queries. Long lists are nested, so that no level exceeds Lucene's JVM-wide clause limit. */
final class Clauses {

    static final Query ALL = MatchAllDocsQuery.INSTANCE;
    static final Query NONE = MatchNoDocsQuery.INSTANCE;

    private Clauses() {}

    static Query all(List<Query> queries) {
        return queries.isEmpty() ? constant(ALL, 0) : join(queries, Occur.MUST);
    }

    static Query any(List<Query> queries) {
        List<Query> possible =
                queries.stream().filter(query -> !query.equals(NONE)).toList();
        return possible.isEmpty() ? NONE : join(possible, Occur.SHOULD);
    }

    /** Like {@link #any}, with the highest score instead of the sum. */
    static Query best(List<Query> queries) {
        return queries.size() < 2 ? any(queries) : new DisjunctionMaxQuery(queries, 0);
    }

    static Query constant(Query query, float score) {
        return new BoostQuery(new ConstantScoreQuery(query), score);
    }

    /** Adds a filter, an exclusion or an optional clause to a query. */
    static Query with(Query query, Occur occur, Query other) {
        if (other.equals(occur == Occur.FILTER ? ALL : NONE)) {
            return query;
        }
        BooleanQuery.Builder combined = new BooleanQuery.Builder();
        if (query instanceof BooleanQuery intersection
                && intersection.clauses().getFirst().isRequired()
                && intersection.clauses().size() < IndexSearcher.getMaxClauseCount()) {
            intersection.forEach(combined::add);
        } else {
            combined.add(query, Occur.MUST);
        }
        return combined.add(other, occur).build();
    }

    private static Query join(List<Query> queries, Occur occur) {
        if (queries.size() == 1) {
            return queries.getFirst();
        }
        BooleanQuery.Builder joined = new BooleanQuery.Builder();
        int groupSize = Math.ceilDiv(queries.size(), IndexSearcher.getMaxClauseCount());
        for (int from = 0; from < queries.size(); from += groupSize) {
            joined.add(join(queries.subList(from, Math.min(queries.size(), from + groupSize)), occur), occur);
        }
        return joined.build();
    }
}
