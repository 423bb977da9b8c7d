package dev.vedette.store.sharding;

import dev.vedette.topology.Node;
import java.util.List;
import java.util.Set;

/** This node's outgoing connections for pub/sub messages. Delivery is in order and at most once. */
public interface MessageLinks {

    /** Drops all messages; for servers without a network. */
    MessageLinks NONE = new MessageLinks() {
        @Override
        public void send(Node to, byte[] command) {}

        @Override
        public void retain(Set<String> nodeIds) {}

        @Override
        public List<Status> status() {
            return List.of();
        }

        @Override
        public long overflows() {
            return 0;
        }
    };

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
