package dev.vedette.controller.hosts;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The node that runs a {@link ShardedGroupMode}. It is called on the voter's event loop, and its futures complete there. */
public interface Host {
    /**
     * @param name the group's {@code --master-name}
     * @param founders the voters' addresses on the command line, sorted and including this one
     * @param mayFound false if the group is known to have a map
     * @param ports the ports that this host's servers may use, in the order of preference
     * @param downAfterMs null for early verdicts, as {@link LostHosts} describes them
     */
    record Settings(
            String name,
            String memberId,
            List<String> founders,
            boolean mayFound,
            List<Integer> ports,
            @Nullable Long downAfterMs) {}

    /** The memory of the data of all this host's servers, and the most that they may use. */
    record Usage(long usedBytes, long limitBytes) {}

    /** One running server. */
    interface Server {
        /** Delivers a committed map. A server that is busy gets only the newest. */
        Future<?> put(ClusterMap map);

        /** Starts a lossless failover of this master. */
        Future<?> handOver(Endpoint successor);

        /** @param discard true to skip saving, because the data is no longer needed */
        Future<?> stop(boolean discard);
    }

    Settings settings();

    /** Starts a server of the map, with its files if it has any. Completes when it listens, which is before it has loaded them. */
    Future<Server> start(Node server, ClusterMap map);

    /** Deletes the files of the stopped servers that this map has removed. */
    Future<?> deleteRemoved(ClusterMap map);

    Future<Usage> usage();

    /** See {@link Monitor#expectedPauseMs}. */
    long expectedPauseMs();
}
