package dev.vedette.sentinel.decide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the replicas that may be ahead of the selected one. They would need a full sync unless it catches up before its promotion. */
final class CatchUpSources {

    /** Each source that has just become unresponsive delays the promotion. */
    private static final int SOURCES_MAX = 2;

    private CatchUpSources() {}

    /** Returns the sources, highest offset first. */
    static List<Address> of(Master master, Replica chosen) {
        List<Replica> sources = new ArrayList<>();
        for (Replica other : master.replicas()) {
            MonitoredServer server = other.node();
            // The selection does not wait for the INFO of a replica that cannot be promoted.
            boolean mayBeAhead = other.reported().offset() > chosen.reported().offset()
                    || server.infoMs() < master.failover().startedMs();
            if (mayBeAhead
                    && !other.address().equals(chosen.address())
                    && isLiveReplica(server)
                    && isLiveReplica(chosen.node())) {
                sources.add(other);
            }
        }
        return sources.stream()
                .sorted(Comparator.comparingLong(source -> -source.reported().offset()))
                .limit(SOURCES_MAX)
                .map(Replica::address)
                .toList();
    }

    private static boolean isLiveReplica(MonitoredServer server) {
        return server.role() == Info.Role.REPLICA
                && server.link().connected()
                && !server.health().down();
    }
}
