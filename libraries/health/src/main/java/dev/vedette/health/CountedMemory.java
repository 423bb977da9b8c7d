package dev.vedette.health;

import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
import java.util.Map;

/**
 * A server's memory use as maxmemory counts it.
 *
 * @param limitBytes 0 if there is no limit
 * @param evicts whether the policy has keys that it could evict
 */
record CountedMemory(long usedBytes, long limitBytes, boolean evicts) {
    static CountedMemory of(NodeView node) {
        InfoFields info = node.info();
        String policy = info.text("maxmemory_policy");
        String evictable = policy.startsWith("volatile") ? "expires" : "keys";
        boolean hasEvictableKeys = info.sections().getOrDefault("Keyspace", Map.of()).values().stream()
                .anyMatch(
                        database -> InfoFields.whole(InfoFields.parts(database).getOrDefault(evictable, ""), 0) > 0);
        return new CountedMemory(
                node.memoryBytes() - info.number("mem_not_counted_for_evict", 0),
                info.number("maxmemory", 0),
                !policy.equals("noeviction") && hasEvictableKeys);
    }

    /** Returns whether a master in this state rejects writes with OOM. */
    boolean isExceeded() {
        return limitBytes > 0 && usedBytes > limitBytes && !evicts;
    }
}
