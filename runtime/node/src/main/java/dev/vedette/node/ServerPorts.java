package dev.vedette.node;

import dev.vedette.topology.Sharding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the ports of a sharded node's servers: the node's own, and those that follow it. */
final class ServerPorts {
    private static final int PORT_MAX = 65_535;

    private ServerPorts() {}

    /**
     * Returns the servers' ports for replication. A server that also has a plain or a TLS port has that at the same offset.
     *
     * @param other the node's other port for clients, or 0
     * @param reserved the ports of the node's other parts
     */
    static List<Integer> of(int first, int other, Set<Integer> reserved) {
        Set<Integer> taken = new HashSet<>(reserved);
        List<Integer> ports = new ArrayList<>();
        for (int offset = 0;
                ports.size() < Sharding.SERVERS_PER_HOST_MAX && Math.max(first, other) + offset <= PORT_MAX;
                offset++) {
            List<Integer> needed = other == 0 ? List.of(first + offset) : List.of(first + offset, other + offset);
            if (Collections.disjoint(taken, needed)) {
                taken.addAll(needed);
                ports.add(first + offset);
            }
        }
        return ports;
    }
}
