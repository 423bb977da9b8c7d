package dev.vedette.search.engine;

import dev.vedette.search.schema.Attribute;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An index at one point in time. Its methods block, may run on any thread, and throw {@code SearchException}. */
public interface IndexSnapshot extends AutoCloseable {

    Hits search(HitRequest request);

    /**
     * Passes all matches to the consumer, in small batches and in no particular order, and returns their number. Ignores the
     * request's order and count.
     *
     * @param scored whether the consumer reads the scores
     * @param columns NUMERIC or SORTABLE attributes
     */
    long scan(HitRequest request, boolean scored, List<Attribute> columns, Consumer<List<Match>> batches);

    /** Returns the distinct tags of the live documents, sorted. See {@link HitRequest} for the parameters. */
    List<String> tagValues(Attribute field, @Nullable BitSet slots);

    long liveDocuments(@Nullable BitSet slots);

    IndexSizes sizes();

    @Override
    void close();
}
