package dev.vedette.search.options;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.QueryText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects VERBATIM, PARAMS, DIALECT, TIMEOUT and SCORER. It keeps no reference to the arguments. */
public final class QueryOptions {

    private final Map<String, byte[]> parameters = new HashMap<>();
    private int dialect;
    private boolean verbatim;
    private long timeoutMillis = -1;
    private String scorer = "BM25STD";

    public QueryOptions(int defaultDialect) {
        dialect = defaultDialect;
    }

    /**
     * Consumes the next option if it is one of these.
     *
     * @throws SearchException if the option's values are missing or invalid
     */
    public boolean accept(ArgumentReader in) {
        if (in.accept("VERBATIM")) {
            verbatim = true;
        } else if (in.accept("PARAMS")) {
            readParameters(in.counted("PARAMS"));
        } else if (in.accept("DIALECT")) {
            dialect = (int) integer(in, 1, 4, "DIALECT requires a non negative integer >=1 and <= 4");
        } else if (in.accept("TIMEOUT")) {
            timeoutMillis = integer(in, 0, Long.MAX_VALUE, "TIMEOUT requires a non negative integer");
        } else if (in.accept("SCORER")) {
            scorer = in.text("SCORER").toUpperCase(Locale.ROOT);
        } else {
            return false;
        }
        return true;
    }

    public QueryText text(String query) {
        return new QueryText(query, dialect, Map.copyOf(parameters), verbatim, false, List.of(), -1, false);
    }

    /** Returns 0 for no timeout, or -1 if TIMEOUT was not given. */
    public long timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns the name in upper case. The engine validates it. */
    public String scorer() {
        return scorer;
    }

    private void readParameters(ArgumentReader pairs) {
        if (pairs.remaining() % 2 != 0) {
            throw new SearchException("Parameters must be specified in PARAM VALUE pairs");
        }
        while (pairs.hasNext()) {
            String name = pairs.text("PARAMS");
            if (parameters.put(name, pairs.bytes("PARAMS")) != null) {
                throw new SearchException("Duplicate parameter " + ArgumentReader.quote(name));
            }
        }
    }

    /** Redis has its own error texts for these options. */
    private static long integer(ArgumentReader in, long min, long max, String error) {
        try {
            return in.longInteger("", min, max);
        } catch (SearchException invalid) {
            throw new SearchException(error);
        }
    }
}
