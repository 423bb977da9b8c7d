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
    /** The node that opened a connection, by the connection's source port and destination node. */
    private final Map<Pair, Integer> initiators = new ConcurrentHashMap<>();
    /** The nodes of the ports other than their own. */
    private final Map<Integer, Integer> owners = new ConcurrentHashMap<>();
    /** Notified after each heal. */
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

    /** Registers a further port on which a node listens. */
    void addPort(int node, int port) {
        owners.put(port, node);
    }

    /** Returns the node that listens on a port. */
    int owner(int port) {
        return owners.getOrDefault(port, port);
    }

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

    void opened(int node, int sourcePort, int destination) {
        initiators.put(new Pair(sourcePort, destination), node);
    }

    void closed(int sourcePort, int destination) {
        initiators.remove(new Pair(sourcePort, destination));
    }

    /** Returns the node that opened a connection, or {@link #NO_NODE}. */
    int initiator(int sourcePort, int destination) {
        return initiators.getOrDefault(new Pair(sourcePort, destination), NO_NODE);
    }
}
