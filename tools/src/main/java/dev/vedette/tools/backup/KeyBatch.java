package dev.vedette.tools.backup;

import dev.vedette.tools.backup.ComparedServer.Pending;
import dev.vedette.tools.host.KeyState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keys that a comparison reads together, in the same way on both servers.
 *
 * @param large true for a single key that DUMP would block its server with
 */
record KeyBatch(int database, List<String> keys, boolean large) {

    /** Divides keys into batches by their greatest memory usage on these servers. */
    static List<KeyBatch> split(int database, List<String> keys, List<ComparedServer> servers) throws ToolException {
        Map<String, Long> sizes = HashMap.newHashMap(keys.size());
        for (ComparedServer server : servers) {
            if (server.select(database)) {
                server.measure(keys, sizes);
            }
        }
        List<KeyBatch> batches = new ArrayList<>();
        List<String> small = new ArrayList<>();
        long bytes = 0;
        for (String key : keys) {
            long size = sizes.getOrDefault(key, 0L);
            if (size > ComparedServer.LARGE_BYTES) {
                batches.add(new KeyBatch(database, List.of(key), true));
                continue;
            }
            small.add(key);
            bytes += size;
            if (bytes > ComparedServer.LARGE_BYTES || small.size() == ComparedServer.BATCH_KEYS) {
                batches.add(new KeyBatch(database, small, false));
                small = new ArrayList<>();
                bytes = 0;
            }
        }
        if (!small.isEmpty()) {
            batches.add(new KeyBatch(database, small, false));
        }
        return batches;
    }

    /**
     * Requests the state of each key.
     *
     * @param expiring false if the keys are known to have no TTL
     * @param horizonMillis 0, or a {@link PagedDigest#horizon} that is the same for both servers
     */
    Pending<List<KeyState>> request(ComparedServer server, boolean expiring, long horizonMillis) throws ToolException {
        if (!server.select(database)) {
            return () -> Collections.nCopies(keys.size(), KeyState.MISSING);
        }
        return large
                ? () -> List.of(PagedDigest.of(server, keys.getFirst(), horizonMillis))
                : server.requestStates(keys, expiring);
    }
}
