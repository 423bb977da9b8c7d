package dev.vedette.search.schema;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute.Algorithm;
import dev.vedette.search.schema.Attribute.Metric;
import java.util.EnumSet;

/** Parses the algorithm and the parameters that follow VECTOR. */
final class VectorParser {

    // The upper bounds are those of Lucene's HNSW format.
    private static final int M_MAX = 512;
    private static final int EF_CONSTRUCTION_MAX = 3200;

    private VectorParser() {}

    static Attribute.Vector parse(ArgumentReader in) {
        if (in.accept("SVS-VAMANA")) {
            throw new SearchException("The vector algorithm SVS-VAMANA is not supported; use HNSW or FLAT");
        }
        Algorithm algorithm = constant(in, Algorithm.class, "vector similarity algorithm");
        int count = parameterCount(in);
        String index = "vector similarity " + algorithm + " index ";
        boolean graph = algorithm == Algorithm.HNSW;
        ElementType elementType = null;
        Metric metric = null;
        int dimensions = 0;
        int m = 16;
        int efConstruction = 200;
        int efRuntime = 10;
        for (int i = 0; i < count; i += 2) {
            if (in.accept("TYPE")) {
                elementType = constant(in, ElementType.class, index + "`TYPE`");
            } else if (in.accept("DIM")) {
                dimensions = in.integer(index + "`DIM`", 1, Limits.DIMENSIONS_MAX);
            } else if (in.accept("DISTANCE_METRIC")) {
                metric = constant(in, Metric.class, index + "`DISTANCE_METRIC`");
            } else if (graph && in.accept("M")) {
                m = in.integer(index + "`M`", 1, M_MAX);
            } else if (graph && in.accept("EF_CONSTRUCTION")) {
                efConstruction = in.integer(index + "`EF_CONSTRUCTION`", 1, EF_CONSTRUCTION_MAX);
            } else if (graph && in.accept("EF_RUNTIME")) {
                efRuntime = in.integer(index + "`EF_RUNTIME`", 1, Limits.RESULTS_MAX);
            } else if (!skipHint(in, index)) {
                throw ArgumentReader.badArguments("algorithm " + algorithm, in.quoteNext());
            }
        }
        if (elementType == null) {
            throw missing(algorithm, "TYPE");
        }
        if (dimensions == 0) {
            throw missing(algorithm, "DIM");
        }
        if (metric == null) {
            throw missing(algorithm, "DISTANCE_METRIC");
        }
        return new Attribute.Vector(algorithm, elementType, dimensions, metric, m, efConstruction, efRuntime);
    }

    private static int parameterCount(ArgumentReader in) {
        int count = in.integer("vector similarity number of parameters", 0, Integer.MAX_VALUE);
        if (count % 2 != 0) {
            throw new SearchException("Bad number of arguments for vector similarity index: got " + count
                    + " but expected even number as algorithm parameters should be submitted as named arguments");
        }
        if (count > in.remaining()) {
            throw new SearchException("Expected " + count + " parameters but got " + in.remaining());
        }
        return count;
    }

    /** Validates and skips a parameter that tunes Redis's implementation and has no counterpart here. */
    private static boolean skipHint(ArgumentReader in, String index) {
        if (in.accept("INITIAL_CAP")) {
            in.integer(index + "`INITIAL_CAP`", 0, Integer.MAX_VALUE);
        } else if (in.accept("BLOCK_SIZE")) {
            in.integer(index + "`BLOCK_SIZE`", 0, Integer.MAX_VALUE);
        } else if (in.accept("EPSILON")) {
            in.decimal(index + "`EPSILON`");
        } else {
            return false;
        }
        return true;
    }

    private static <E extends Enum<E>> E constant(ArgumentReader in, Class<E> type, String subject) {
        EnumSet<E> constants = EnumSet.allOf(type);
        E constant = in.acceptAny(constants);
        if (constant == null) {
            throw ArgumentReader.badArguments(
                    subject, "Unknown argument " + in.quoteNext() + "; expected one of " + constants);
        }
        return constant;
    }

    private static SearchException missing(Algorithm algorithm, String parameter) {
        return new SearchException("Missing mandatory parameter: cannot create " + algorithm
                + " index without specifying " + parameter + " argument");
    }
}
