package dev.vedette.wire.bus;

import org.jetbrains.annotations.ApiStatus;

/**
 * The event-bus addresses of one node's verticles.
 *
 * @param node a name that is unique within the JVM; by convention the {@code host:port} of the node's RESP port
 */
public record NodeAddresses(String node) {

    /** Returns the local address at which the store verticle receives {@code ToStore} records. */
    public String store() {
        return "vedette.node." + node + ".store";
    }

    /** Returns the local address at which the replication verticle receives {@code ToReplication} records. */
    public String replication() {
        return "vedette.node." + node + ".replication";
    }

    /** Returns the local address at which the voter of a cluster-mode server receives {@code ToVoter} records. */
    @ApiStatus.Internal
    public String voter() {
        return "vedette.node." + node + ".voter";
    }

    /** Returns the clustered address at which the node receives {@link NodeCommand} requests from the console. */
    public String command() {
        return "vedette.node." + node + ".command";
    }
}
