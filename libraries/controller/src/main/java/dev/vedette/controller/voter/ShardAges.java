package dev.vedette.controller.voter;

import dev.vedette.controller.Platform;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import java.util.HashMap;
import java.util.Map;

/** Measures for how long this process has known the present version of each shard. */
public final class ShardAges {
    private record Age(long version, long sinceMs) {}

    private final Platform platform;
    private final Map<String, Age> ages = new HashMap<>();

    public ShardAges(Platform platform) {
        this.platform = platform;
    }

    /** Call for each new map. */
    public void observe(ClusterMap map) {
        ages.keySet().retainAll(map.shards().keySet());
        map.shards().values().forEach(this::ageMs);
    }

    public long ageMs(Shard shard) {
        Age fresh = new Age(shard.version(), platform.nowMs());
        return fresh.sinceMs
                - ages.merge(shard.id(), fresh, (old, _) -> old.version == fresh.version ? old : fresh).sinceMs;
    }

    void restart(Shard shard) {
        ages.remove(shard.id());
    }
}
