package dev.vedette.topology;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A proposal to found a Raft group. The master durably accepts only the first, so there is never a second group.
 *
 * @param voters the address of each initial voter, by voter id
 */
public record Founding(Map<String, String> voters, ClusterMap map) {

    public Founding {
        voters = Collections.unmodifiableMap(new TreeMap<>(voters));
    }

    /** Returns the Raft group's id. Foundings that differ in cluster, generation or voters never share a group. */
    public String groupId() {
        String name = clusterId() + " " + map.version() + " " + String.join(" ", voters.keySet());
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    public String clusterId() {
        return map.clusterId();
    }
}
