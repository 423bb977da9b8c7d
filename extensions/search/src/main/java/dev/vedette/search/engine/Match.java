package dev.vedette.search.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One document of {@link IndexSnapshot#scan}.
 *
 * @param values the {@linkplain Hits.Hit#sortValue sort value} of each column, or null
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Match(byte[] key, double score, Map<String, Double> distances, List<@Nullable Object> values) {}
