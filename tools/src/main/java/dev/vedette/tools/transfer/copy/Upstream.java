package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Side;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The master of a source that is a replica. It takes the writes, so it gets the fence and sets the offset to reach. One thread. */
final class Upstream {

    private static final long REPLY_MILLIS_MAX = 10_000;

    private final ServerConnections nodes;
    private final MasterWatch watch;
    private @Nullable History goal;

    Upstream(Side source, MasterWatch watch) {
        this.nodes = source.nodes().fork(REPLY_MILLIS_MAX);
        this.watch = watch;
    }

    /** Returns the master at the top of the server's replication chain, which may be the server itself. */
    MasterWatch.Master of(MasterWatch.Master server) throws ToolException {
        Set<Endpoint> visited = new HashSet<>();
        MasterWatch.Master current = server;
        while (!MasterWatch.isMaster(current.info())) {
            Endpoint next = Endpoint.masterOf(current.info());
            current = new MasterWatch.Master(Member.standalone(next), nodes.info(next));
            // Behind NAT or a tunnel, the address can lead to an unrelated server.
            if (!visited.add(next) || !current.replicationId().equals(server.replicationId())) {
                throw ToolException.failed("the server at " + next + " is not the master of " + server.address());
            }
        }
        return current;
    }

    /** Waits until the replica has every write that its master has accepted so far. */
    void awaitReplica() throws ToolException {
        goal = null;
        nodes.await(() -> {
            MasterWatch.Master replica = watch.refresh().masters().getFirst();
            if (goal == null || !goal.replicationId().equals(replica.replicationId())) {
                goal = History.of(of(replica).info());
            }
            long behind = goal.offset() - History.of(replica.info()).offset();
            return behind > 0 ? replica.address() + " is " + behind + " bytes behind its master" : null;
        });
    }
}
