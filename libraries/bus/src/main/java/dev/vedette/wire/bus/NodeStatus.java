package dev.vedette.wire.bus;

import io.vertx.core.json.JsonObject;

/**
 * A server's or sentinel's status, published on the clustered bus every second and immediately after a role or link
 * change. The console builds its view of the node from it.
 *
 * @param node the {@code host:port} at which the node is reachable
 * @param kind {@link #SERVER} or {@link #SENTINEL}
 * @param timeMillis the sender's Unix time in milliseconds
 * @param info the output of {@code INFO everything}, with CRLF line endings
 */
public record NodeStatus(String node, String kind, long timeMillis, String info) {

    /** The address on which every node publishes its status. */
    public static final String ADDRESS = "vedette.status";

    /** The address on which {@code MemberBus.askStatus} requests an immediate status from all nodes. */
    public static final String ASK_ADDRESS = "vedette.status.ask";

    /**
     * The Hazelcast member attribute that holds a server's {@code host:port}. An empty host means the member's own
     * host.
     */
    public static final String MEMBER_ATTRIBUTE = "vedette.node";

    /** The {@link #kind} of a server. */
    public static final String SERVER = "server";

    /** The {@link #kind} of a sentinel. */
    public static final String SENTINEL = "sentinel";

    static final JsonCodec<NodeStatus> CODEC = new JsonCodec<>(
            "vedette.NodeStatus",
            s -> new JsonObject()
                    .put("node", s.node)
                    .put("kind", s.kind)
                    .put("timeMillis", s.timeMillis)
                    .put("info", s.info),
            j -> new NodeStatus(
                    j.getString("node", ""),
                    j.getString("kind", SERVER),
                    j.getLong("timeMillis", 0L),
                    j.getString("info", "")));
}
