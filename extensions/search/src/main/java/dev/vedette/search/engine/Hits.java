package dev.vedette.search.engine;

import java.util.List;

/**
 * The first hits of a search, in order.
 *
 * @param total the exact number of matches
 */
public record Hits(long total, List<Match> hits) {}
