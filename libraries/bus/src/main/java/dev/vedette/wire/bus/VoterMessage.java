package dev.vedette.wire.bus;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import org.jetbrains.annotations.ApiStatus;

/**
 * A request or reply between two voters of a Raft group.
 *
 * @param from the sender's name, which {@link #addressOf} turns into the address for the reply
 * @param id the number of the request, which its reply repeats
 * @param kind {@link #REQUEST}, {@link #REPLY} or {@link #FAILURE}
 * @param topic selects the receiver's handler
 * @param body the opaque payload, or the reason for a failure
 */
@ApiStatus.Internal
public record VoterMessage(String from, long id, String kind, String topic, Buffer body) {

    public static final String REQUEST = "request";
    public static final String REPLY = "reply";
    public static final String FAILURE = "failure";

    static final JsonCodec<VoterMessage> CODEC = new JsonCodec<>(
            "vedette.VoterMessage",
            m -> new JsonObject()
                    .put("from", m.from)
                    .put("id", m.id)
                    .put("kind", m.kind)
                    .put("topic", m.topic)
                    .put("body", m.body),
            j -> new VoterMessage(
                    j.getString("from", ""),
                    j.getLong("id", 0L),
                    j.getString("kind", ""),
                    j.getString("topic", ""),
                    j.getBuffer("body", Buffer.buffer())));

    /** Returns the address at which the voter with this name receives messages. */
    public static String addressOf(String voter) {
        return "vedette.voter." + voter;
    }
}
