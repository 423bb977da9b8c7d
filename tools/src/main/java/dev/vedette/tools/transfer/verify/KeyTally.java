package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.ServerKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The number of keys on one side, without the excluded ones.
 *
 * @param persistent the number of keys without a TTL in each database that has some
 */
record KeyTally(long keys, Map<Integer, Long> persistent) {

    /** {@code excluded} has every excluded name that may exist. */
    static KeyTally of(ServerKeys side, List<String> excluded) throws ToolException {
        long keys = 0;
        Map<Integer, Long> persistent = new HashMap<>(side.persistentKeys());
        for (Map.Entry<Integer, Long> database : side.keyCounts().entrySet()) {
            keys += database.getValue();
            for (long ttl : side.timesToLive(database.getKey(), excluded)) {
                keys -= ttl >= -1 ? 1 : 0;
                persistent.merge(database.getKey(), ttl == -1 ? -1L : 0L, Long::sum);
            }
        }
        persistent.values().removeIf(count -> count == 0);
        return new KeyTally(keys, persistent);
    }

    /** Detects keys that the source has gained or lost outside its replication stream. Keys with a TTL expire at different moments. */
    boolean isMatchedBy(KeyTally copy) {
        return copy.persistent.entrySet().containsAll(persistent.entrySet());
    }
}
