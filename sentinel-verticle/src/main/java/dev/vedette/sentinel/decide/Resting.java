package dev.vedette.sentinel.decide;

/**
 * Slows the ticks and probes while all groups {@linkplain QuorumView#resting rest}. Each tick still sends a PING to the master, so
 * {@code down-after-milliseconds} keeps its meaning for a master that hangs on a healthy host.
 */
final class Resting {
    static final long TICK_MS = 1000;

    /** The PING interval for replicas and sentinels. A promotion requires a reply within the last five seconds. */
    static final long PING_MS = 3500;

    /** The multiple of the hello period. Only a sentinel outside the group needs hellos, and it ends the rest. */
    static final long HELLO_FACTOR = 15;

    private Resting() {}

    /** Returns true if all groups rest, and this sentinel's own links show nothing amiss. */
    static boolean applies(State state) {
        for (Master master : state.masters()) {
            QuorumView view = master.quorum();
            if (view == null || !view.resting() || master.failover().inProgress() || !isUp(master.node())) {
                return false;
            }
            for (Replica replica : master.replicas()) {
                if (!isUp(replica.node())) {
                    return false;
                }
            }
        }
        for (Peer peer : state.peers()) {
            if (!peer.link().connected()) {
                return false;
            }
        }
        return state.masters().size() > 0 && !state.tilt();
    }

    private static boolean isUp(MonitoredServer server) {
        return !server.link().anyClosed(true) && !server.health().down();
    }

    /** Ends a rest, during which silent Pub/Sub connections were normal. */
    static void end(StepContext t) {
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            master = master.with(heard(t, master.node()));
            for (Replica replica : master.replicas()) {
                master = master.with(replica.with(heard(t, replica.node())));
            }
            t.put(master);
        }
    }

    private static MonitoredServer heard(StepContext t, MonitoredServer server) {
        return server.with(server.link().withPubSubMessage(t.now()));
    }
}
