package dev.vedette.vectorset.command;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.QueryThreads;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.vectorset.filter.Filter;
import dev.vedette.vectorset.set.Embedding;
import dev.vedette.vectorset.set.Shape;
import dev.vedette.vectorset.set.SimilarityQuery;
import dev.vedette.vectorset.set.VectorSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One VSIM command. */
final class Similarity {

    private static final int COUNT_DEFAULT = 10;
    private static final int EFFORT_DEFAULT = 100;
    private static final int FILTER_EFFORT_PER_MATCH = 100;
    /** The heap that a candidate or a match takes, without its name and attributes. */
    private static final int MATCH_BYTES = 100;
    /** Fewer candidates fit into the store's reserve. */
    private static final int CHECKED_CANDIDATES = 1000;

    private final ModuleCall call;
    private boolean withScores;
    private boolean withAttributes;
    private boolean exact;
    private boolean inForeground;
    private long count = COUNT_DEFAULT;
    private int effort = EFFORT_DEFAULT;
    private long filterEffort;
    private float epsilon = 1;
    private @Nullable Filter filter;
    private int filterBytes;

    private record Found(List<SimilarityQuery.Match> matches) {}

    Similarity(ModuleCall call) {
        this.call = call;
    }

    void run() {
        VectorSet set = call.progress() == null ? Handlers.read(call) : Handlers.peek(call);
        if (set == null) {
            call.out().array(0);
            return;
        }
        Arguments in = new Arguments(call.args(), 2);
        Embedding vector =
                set.shape().encode(in.takeOption("ele") ? vectorOf(set, in.bytes()) : project(set, in.vector()));
        while (in.hasNext()) {
            readOption(in);
        }
        int wanted = (int) Math.min(count, set.count());
        checkMemory(set, wanted);
        long steps = filterEffort == 0 ? (long) wanted * FILTER_EFFORT_PER_MATCH : filterEffort;
        SimilarityQuery query = new SimilarityQuery(vector, wanted, effort, filter, steps, exact);
        Found found = Handlers.search(
                call,
                set,
                !inForeground && query.isLong(set, filterBytes),
                Found.class,
                () -> new Found(query.run(set, withAttributes)));
        if (found != null) {
            reply(found.matches.stream()
                    .takeWhile(match -> 1 - match.score() <= epsilon)
                    .toList());
        }
    }

    private static float[] vectorOf(VectorSet set, byte[] name) {
        int element = set.find(name);
        if (element < 0) {
            throw new Refusal("ERR element not found in set");
        }
        return set.shape().decode(set.vector(element));
    }

    /** A query may also have the reduced dimensions. */
    private static float[] project(VectorSet set, float[] vector) {
        Shape shape = set.shape();
        if (vector.length == shape.inputDimensions()) {
            return set.project(vector);
        } else if (vector.length == shape.dimensions()) {
            return vector;
        }
        throw shape.inputDimensions() == 0
                ? Refusal.dimensions(vector.length, shape)
                : Refusal.inputDimensions(vector.length, shape);
    }

    private void readOption(Arguments in) {
        if (in.takeFlag("withscores")) {
            withScores = true;
        } else if (in.takeFlag("withattribs")) {
            withAttributes = true;
        } else if (in.takeFlag("truth")) {
            exact = true;
        } else if (in.takeFlag("nothread")) {
            inForeground = true;
        } else if (in.takeOption("count")) {
            count = in.integer(1, Long.MAX_VALUE, "ERR invalid COUNT");
        } else if (in.takeOption("ef")) {
            effort = (int) in.integer(1, Arguments.EFFORT_MAX, "ERR invalid EF");
        } else if (in.takeOption("filter-ef")) {
            filterEffort = in.integer(1, Long.MAX_VALUE, "ERR invalid FILTER-EF");
        } else if (in.takeOption("epsilon")) {
            double limit = in.number("ERR invalid EPSILON");
            if (limit <= 0) {
                throw new Refusal("ERR invalid EPSILON");
            }
            epsilon = (float) limit;
        } else if (in.takeOption("filter")) {
            filterBytes = call.args().length(in.position());
            filter = parseFilter(in.bytes());
        } else {
            throw new Refusal("ERR syntax error in VSIM command");
        }
    }

    private static Filter parseFilter(byte[] expression) {
        try {
            return Filter.parse(ByteText.of(expression));
        } catch (IllegalArgumentException invalid) {
            throw new Refusal("ERR syntax error in FILTER expression near: " + invalid.getMessage());
        }
    }

    /** Allows for a query of this size on each thread of the lane. */
    private void checkMemory(VectorSet set, int wanted) {
        long candidates = Math.min(Math.max(wanted, effort), set.count());
        long bytes = candidates * MATCH_BYTES + (withAttributes ? set.memoryBytes() / set.count() * wanted : 0);
        if ((withAttributes || candidates > CHECKED_CANDIDATES)
                && bytes > CHECKED_CANDIDATES * MATCH_BYTES
                && !call.hasRoomFor(bytes * QueryThreads.THREADS_PER_LANE)) {
            throw new Refusal("OOM not enough memory for this query; use a smaller COUNT or EF");
        }
    }

    private void reply(List<SimilarityQuery.Match> matches) {
        ReplyWriter out = call.out();
        int details = (withScores ? 1 : 0) + (withAttributes ? 1 : 0);
        boolean asMap = out.protocol() == 3 && details > 0;
        if (asMap) {
            out.map(matches.size());
        } else {
            out.array(matches.size() * (1L + details));
        }
        for (SimilarityQuery.Match match : matches) {
            out.bulk(match.name());
            if (asMap && details > 1) {
                out.array(details);
            }
            if (withScores) {
                out.dbl(match.score());
            }
            if (withAttributes) {
                ElementHandlers.bulkOrNil(out, match.attributes());
            }
        }
    }
}
