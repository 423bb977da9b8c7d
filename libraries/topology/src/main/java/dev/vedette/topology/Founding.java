package dev.vedette.topology;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A proposal to found a Raft group. The master durably accepts only the first, so there is never a second group.
 *
 * @param voters the address of each initial voter, by voter id
 */
public record Founding(Map<String, String> voters, ClusterMap map) {

    public Founding {
        voters = Collections.unmodifiableMap(new TreeMap<>(voters));
    }

    public String clusterId() {
        return map.clusterId();
    }
}
