package dev.vedette.search.index;

import dev.vedette.store.extension.ExtensionHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The scan of the keyspace that all indexes share. It only counts keys and collects their names, so a slow index does not delay
 * it. An index that joins during a pass takes part in the next one. Thread: the event loop.
 */
final class KeyScan {

    private static final int KEYS_PER_STEP = 64;

    private final ExtensionHost host;
    private final Prefixes prefixes;
    private final Consumer<LiveIndex> onScanned;
    private final Map<LiveIndex, Count> current = new HashMap<>();
    private final Set<LiveIndex> next = new HashSet<>();
    private long cursor;

    /** The keys that an index covers, including all changes up to a {@link LiveIndex#keysVersion}. */
    record Count(long version, long keys) {}

    KeyScan(ExtensionHost host, Prefixes prefixes, Consumer<LiveIndex> onScanned) {
        this.host = host;
        this.prefixes = prefixes;
        this.onScanned = onScanned;
    }

    /** Has no effect on an index that takes part in the current pass. */
    void add(LiveIndex index) {
        if (!current.containsKey(index)) {
            next.add(index);
        }
    }

    void remove(LiveIndex index) {
        current.remove(index);
        next.remove(index);
    }

    /** Scans a few keys. Returns false if no index needs a scan. */
    boolean step() {
        if (current.isEmpty()) {
            if (next.isEmpty()) {
                return false;
            }
            next.forEach(index -> current.put(index, new Count(index.keysVersion(), 0)));
            next.clear();
            cursor = 0;
        }
        List<byte[]> keys = new ArrayList<>();
        cursor = host.scanKeys(cursor, KEYS_PER_STEP, keys::add);
        for (byte[] key : keys) {
            for (LiveIndex index : prefixes.covering(key)) {
                Count count = current.get(index);
                if (count != null && index.scanned(key)) {
                    current.put(index, new Count(count.version(), count.keys() + 1));
                }
            }
        }
        if (cursor == 0) {
            current.forEach(LiveIndex::scanEnded);
            current.keySet().forEach(onScanned);
            current.clear();
        }
        return true;
    }
}
