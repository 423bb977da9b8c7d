package dev.vedette.topology;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of a map. Its size depends on what has changed, not on the size of the cluster.
 *
 * @param nodes the added and changed nodes
 * @param shards the added and changed shards
 * @param definitions a patch, or null if they are unchanged
 * @param group null if it is unchanged
 */
public record MapDelta(
        String clusterId,
        long baseVersion,
        long version,
        long currentEpoch,
        WriteQuorum writeQuorum,
        Map<String, Node> nodes,
        List<String> removedNodes,
        Map<String, Shard> shards,
        List<String> removedShards,
        List<SlotMark> marks,
        List<Migration> migrations,
        List<String> voters,
        int featureLevel,
        @Nullable Definitions definitions,
        @Nullable Group group) {

    public static MapDelta between(ClusterMap base, ClusterMap next) {
        return new MapDelta(
                next.clusterId(),
                base.version(),
                next.version(),
                next.currentEpoch(),
                next.writeQuorum(),
                changed(base.nodes(), next.nodes()),
                removed(base.nodes(), next.nodes()),
                changed(base.shards(), next.shards()),
                removed(base.shards(), next.shards()),
                next.marks(),
                next.migrations(),
                next.voters(),
                next.featureLevel(),
                base.definitions().patchTo(next.definitions()),
                Objects.equals(base.group(), next.group()) ? null : next.group());
    }

    public boolean appliesTo(ClusterMap map) {
        return map.clusterId().equals(clusterId) && map.version() == baseVersion;
    }

    /** Returns the newer map. Throws IllegalArgumentException unless the delta {@link #appliesTo} this one. */
    public ClusterMap applyTo(ClusterMap base) {
        if (!appliesTo(base)) {
            throw new IllegalArgumentException("The delta is for version " + baseVersion + " of cluster " + clusterId);
        }
        return new ClusterMap(
                clusterId,
                version,
                currentEpoch,
                base.sharded(),
                writeQuorum,
                patched(base.nodes(), nodes, removedNodes),
                patched(base.shards(), shards, removedShards),
                marks,
                migrations,
                voters,
                featureLevel,
                definitions == null ? base.definitions() : base.definitions().patched(definitions),
                group == null ? base.group() : group);
    }

    static <T> Map<String, T> changed(Map<String, T> base, Map<String, T> next) {
        Map<String, T> changed = new TreeMap<>(next);
        changed.entrySet().removeIf(entry -> entry.getValue().equals(base.get(entry.getKey())));
        return changed;
    }

    static List<String> removed(Map<String, ?> base, Map<String, ?> next) {
        return base.keySet().stream().filter(id -> !next.containsKey(id)).toList();
    }

    private static <T> Map<String, T> patched(Map<String, T> base, Map<String, T> changed, List<String> removed) {
        Map<String, T> patched = new TreeMap<>(base);
        patched.putAll(changed);
        removed.forEach(patched::remove);
        return patched;
    }
}
