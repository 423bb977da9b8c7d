package dev.vedette.search.limits;

/**
 * The value of {@code search-max-search-results} or {@code search-max-aggregate-results}.
 *
 * @param rows negative for no limit besides {@link Limits#RESULTS_MAX}
 */
public record ResultLimit(long rows) {

    public static final ResultLimit NONE = new ResultLimit(-1);

    /** Checks the arguments of LIMIT. Clients match Redis's texts. */
    public void check(long offset, long count) {
        if (rows >= 0 && Math.max(offset, count) > rows) {
            throw new SearchException((count > rows ? "LIMIT" : "OFFSET") + " exceeds maximum of " + rows);
        }
    }

    /** Returns how many of {@code count} rows from an offset on are within the limit. */
    public int cap(int offset, int count) {
        return rows < 0 ? count : Math.clamp(rows - offset, 0, count);
    }
}
