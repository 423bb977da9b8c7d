package dev.vedette.store.sharding;

import dev.vedette.topology.Node;
import java.util.List;
import java.util.Set;

/** This node's outgoing connections for pub/sub messages. Delivery is in order and at most once. */
public interface MessageLinks {

    /** One link, for CLUSTER LINKS. */
    record Status(String nodeId, long createdMillis, long unconfirmedBytes) {}

    /** Sends a RESP-encoded command, connecting first if necessary. The array must not be modified afterwards. */
    void send(Node to, byte[] command);

    /** Closes the links to all other nodes. */
    void retain(Set<String> nodeIds);

    List<Status> status();

    /** Returns how many links were closed for exceeding their buffer limit. */
    long overflows();
}
