package dev.vedette.wire.bus;

import io.vertx.core.json.JsonObject;

/**
 * A failover leader's announcement of the new master. It lets all sentinels switch without waiting for a hello.
 *
 * @param master the master's name
 * @param epoch the configuration epoch of the new address; receivers ignore it unless it is higher than their own
 * @param sentinelId the leader's run ID
 * @param host the new master's host
 * @param port the new master's port
 */
public record MasterSwitched(String master, long epoch, String sentinelId, String host, int port) {

    /** The address on which the leader publishes the announcement. */
    public static final String ADDRESS = "vedette.sentinel.switch";

    static final JsonCodec<MasterSwitched> CODEC = new JsonCodec<>(
            "vedette.MasterSwitched",
            s -> new JsonObject()
                    .put("master", s.master)
                    .put("epoch", s.epoch)
                    .put("sentinelId", s.sentinelId)
                    .put("host", s.host)
                    .put("port", s.port),
            j -> new MasterSwitched(
                    j.getString("master", ""),
                    j.getLong("epoch", 0L),
                    j.getString("sentinelId", ""),
                    j.getString("host", ""),
                    j.getInteger("port", 0)));
}
