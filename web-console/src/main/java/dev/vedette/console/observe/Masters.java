package dev.vedette.console.observe;

import dev.vedette.client.topology.MasterClaim;
import dev.vedette.health.view.NodeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines the current master for each master name that sentinels monitor. A server's own role is ignored, because a
 * partitioned master keeps reporting that role until it is demoted.
 *
 * <p>It applies {@link MasterClaim#choose} to the sentinels' INFO, the most recent change first. INFO has no epochs, so the highest known
 * epoch counts while it is recent or a reachable sentinel confirms its address. Not thread-safe; owned by {@link DeploymentState}.
 */
final class Masters {

    /** Maximum number of master names; further names are ignored. */
    static final int NAMES_MAX = 1000;

    /** How long an announced master is trusted before any sentinel's INFO confirms it. */
    static final long NEWS_MILLIS = 5000;

    private record Configuration(String master, long epoch, long learnedMillis) {}

    private final Map<String, Configuration> configurations = new HashMap<>();
    private final Map<String, String> present = new TreeMap<>();
    /** Maps each former master to its master name. */
    private final Map<String, String> former = new LinkedHashMap<>();

    /** Records a configuration from a sentinel, unless the same or a higher epoch is already known. */
    void announced(String name, String master, long epoch, long nowMillis) {
        Configuration known = configurations.get(name);
        if ((known == null && configurations.size() < NAMES_MAX) || (known != null && epoch > known.epoch())) {
            configurations.put(name, new Configuration(master, epoch, nowMillis));
        }
    }

    /**
     * Returns the ID of the current master for each name.
     *
     * @param sentinelViews the views of the reachable sentinels
     */
    Map<String, String> of(List<NodeView.SentinelView> sentinelViews, long nowMillis) {
        if (sentinelViews.isEmpty() && configurations.values().stream().noneMatch(known -> isNews(known, nowMillis))) {
            return Map.copyOf(present); // No sentinel is reachable: keep the last known masters.
        }
        Map<String, List<NodeView.SentinelView>> byName = sentinelViews.stream()
                .collect(Collectors.groupingBy(NodeView.SentinelView::master, TreeMap::new, Collectors.toList()));
        configurations.forEach((name, known) -> {
            if (isNews(known, nowMillis)) {
                byName.putIfAbsent(name, List.of());
            }
        });
        byName.forEach((name, said) -> {
            String master = master(name, said, nowMillis);
            String before = present.size() < NAMES_MAX || present.containsKey(name) ? present.put(name, master) : null;
            if (before != null && !before.equals(master) && former.size() < NAMES_MAX) {
                former.put(before, name);
            }
        });
        present.keySet().retainAll(byName.keySet());
        present.values().forEach(former::remove);
        return Map.copyOf(present);
    }

    /** Returns the name under which the node used to be the master, or an empty string. */
    String formerName(String node) {
        return former.getOrDefault(node, "");
    }

    private static boolean isNews(Configuration known, long nowMillis) {
        return nowMillis - known.learnedMillis() <= NEWS_MILLIS;
    }

    private String master(String name, List<NodeView.SentinelView> sentinelViews, long nowMillis) {
        Configuration known = configurations.get(name);
        List<MasterClaim<String>> claims = new ArrayList<>();
        if (known != null && isNews(known, nowMillis)) {
            claims.add(new MasterClaim<>(known.master(), known.epoch()));
        }
        sentinelViews.stream()
                .sorted(Comparator.comparingLong(NodeView.SentinelView::sinceMillis)
                        .reversed())
                .map(NodeView.SentinelView::address)
                .forEach(address -> claims.add(new MasterClaim<>(
                        address, known != null && known.master().equals(address) ? known.epoch() : -1)));
        return MasterClaim.choose(claims, null).map(MasterClaim::master).orElse("");
    }
}
