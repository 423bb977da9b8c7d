package dev.vedette.node;

import dev.vedette.controller.node.StartRules;
import dev.vedette.membership.HazelcastMember;
import io.vertx.core.Future;

/** A node's servers: one, none on a witness, or those of a sharded group. The methods are called in this order. */
interface NodeServers {
    /** Subscribes the node to its voter, and returns the commands of the operator. Called on the sentinel's event loop. */
    NodeCommands subscribe();

    /**
     * Starts the servers, once the group has admitted the node. Completes when a single server has loaded its data.
     *
     * @param joinsNow true on the node's first start in its group
     */
    Future<Void> start(StartRules.Serve serve, boolean joinsNow, Future<HazelcastMember> member);

    /** Gives up the node's roles if possible, and stops the servers. Called on the sentinel's event loop, also before they have started. */
    Future<Void> stop(String signal);
}
