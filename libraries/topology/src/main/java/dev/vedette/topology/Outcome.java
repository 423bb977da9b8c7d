package dev.vedette.topology;

import org.jspecify.annotations.Nullable;

/**
 * The result of applying a change.
 *
 * @param map the resulting map; the same instance if the change was refused or changed nothing
 * @param refusal the reason, worded as a Redis error without its prefix, or null if the change was accepted
 */
public record Outcome(ClusterMap map, @Nullable String refusal) {

    public boolean accepted() {
        return refusal == null;
    }
}
