package dev.vedette.wire.bus;

import io.vertx.core.json.JsonObject;

/**
 * A sentinel event, published on the clustered bus when it is logged.
 *
 * @param sentinel the sentinel's {@code host:port}
 * @param sentinelId the sentinel's 40-character run ID
 * @param timeMillis the sender's Unix time in milliseconds
 * @param level the log level marker: {@code #} warning, {@code *} notice, {@code -} verbose or {@code .} debug
 * @param type the event name, for example {@code +switch-master}
 * @param text the rest of the log line
 */
public record SentinelEvent(
        String sentinel, String sentinelId, long timeMillis, String level, String type, String text) {

    /** The address on which clustered sentinels publish their events. */
    public static final String ADDRESS = "vedette.sentinel.events";

    static final JsonCodec<SentinelEvent> CODEC = new JsonCodec<>(
            "vedette.SentinelEvent",
            e -> new JsonObject()
                    .put("sentinel", e.sentinel)
                    .put("sentinelId", e.sentinelId)
                    .put("timeMillis", e.timeMillis)
                    .put("level", e.level)
                    .put("type", e.type)
                    .put("text", e.text),
            j -> new SentinelEvent(
                    j.getString("sentinel", ""),
                    j.getString("sentinelId", ""),
                    j.getLong("timeMillis", 0L),
                    j.getString("level", "#"),
                    j.getString("type", ""),
                    j.getString("text", "")));
}
