package dev.vedette.store;

import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.topology.Node;
import java.util.List;
import java.util.Set;

/** Drops all messages to other nodes. */
final class NoMessageLinks implements MessageLinks {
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
}
