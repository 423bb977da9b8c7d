package dev.vedette.controller.simulation;

import static dev.vedette.topology.ClusterMap.VERSIONS_PER_GENERATION;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tree of maps that recoveries of the voters create. Each generation branches off one map of an earlier generation. */
final class Generations {
    private static final Pattern FOUNDED = Pattern.compile("(?:OK )?Founded generation (\\d+) from map version (\\d+)");

    private final Map<Long, Long> baseVersions = new HashMap<>();
    private final Set<Long> forced = new HashSet<>();

    /** Records the outcome of RECOVER-VOTERS. Returns false for any other text. */
    boolean record(String text, boolean lossAccepted) {
        Matcher founded = FOUNDED.matcher(text);
        if (!founded.lookingAt()) {
            return false;
        }
        long generation = Long.parseLong(founded.group(1));
        baseVersions.put(generation, Long.parseLong(founded.group(2)));
        if (lossAccepted) {
            forced.add(generation);
        }
        return true;
    }

    /** Returns true if the newest map does not descend from this version, and a forced recovery separates the two. */
    boolean isAbandoned(long version, long newestVersion) {
        long own = version;
        long newest = newestVersion;
        boolean byForce = false;
        while (own / VERSIONS_PER_GENERATION != newest / VERSIONS_PER_GENERATION) {
            long generation = Math.max(own, newest) / VERSIONS_PER_GENERATION;
            byForce |= forced.contains(generation);
            if (own > newest) {
                own = baseVersions.getOrDefault(generation, 0L);
            } else {
                newest = baseVersions.getOrDefault(generation, 0L);
            }
        }
        return byForce && version > Math.min(own, newest);
    }
}
