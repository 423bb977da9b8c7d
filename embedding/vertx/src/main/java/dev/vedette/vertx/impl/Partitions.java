package dev.vedette.vertx.impl;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The network partitions between the nodes of one deployment, which are identified by their ports. Thread-safe. */
final class Partitions {

    /** The node of a connection's other end if that is a client or is not known yet. */
    static final int NO_NODE = 0;

    private record Pair(int first, int second) {}

    private final Set<Pair> separated = ConcurrentHashMap.newKeySet();
    /** The node that opened a connection, by the connection's source and destination ports. */
    private final Map<Pair, Integer> initiators = new ConcurrentHashMap<>();
    /** Notified after each heal. */
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

    void separate(int node, int other) {
        separated.add(new Pair(node, other));
        separated.add(new Pair(other, node));
    }

    boolean separates(int node, int other) {
        return !separated.isEmpty() && separated.contains(new Pair(node, other));
    }

    /** Ends all partitions of a node. */
    void heal(int node) {
        if (separated.removeIf(pair -> pair.first == node || pair.second == node)) {
            waiting.forEach(Runnable::run);
        }
    }

    void addHealListener(Runnable listener) {
        waiting.add(listener);
    }

    void removeHealListener(Runnable listener) {
        waiting.remove(listener);
    }

    void opened(int node, int sourcePort, int destinationPort) {
        initiators.put(new Pair(sourcePort, destinationPort), node);
    }

    void closed(int sourcePort, int destinationPort) {
        initiators.remove(new Pair(sourcePort, destinationPort));
    }

    /** Returns the node that opened a connection, or {@link #NO_NODE}. */
    int initiator(int sourcePort, int destinationPort) {
        return initiators.getOrDefault(new Pair(sourcePort, destinationPort), NO_NODE);
    }
}
