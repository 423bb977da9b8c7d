package dev.vedette.membership;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides when to log host reachability: once when two consecutive checks find a host unreachable, and once when it
 * recovers.
 */
final class UnreachedHosts {

    private final Map<String, String> reported = new TreeMap<>();
    private Set<String> before = Set.of();

    /**
     * Records the result of a check.
     *
     * @param problems the problem of each unreachable host
     * @return at most two log lines: one for newly unreachable hosts and one for recovered hosts
     */
    List<String> now(Map<String, String> problems) {
        Map<String, String> fresh = new TreeMap<>();
        problems.forEach((host, problem) -> {
            if (before.contains(host) && !reported.containsKey(host)) {
                fresh.put(host, problem);
            }
        });
        Set<String> back = new TreeSet<>(reported.keySet());
        back.removeAll(problems.keySet());
        before = new HashSet<>(problems.keySet());
        reported.putAll(fresh);
        reported.keySet().removeAll(back);
        List<String> lines = new ArrayList<>();
        if (!fresh.isEmpty()) {
            lines.add("Unreachable cluster hosts: "
                    + fresh.entrySet().stream()
                            .map(host -> host.getKey() + " (" + host.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
        if (!back.isEmpty()) {
            lines.add("Cluster hosts reachable again: " + String.join(", ", back)
                    + (reported.isEmpty() ? "; all hosts are now reachable" : ""));
        }
        return lines;
    }
}
