package dev.vedette.consensus;

import dev.vedette.topology.MapJson;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** The JSON bodies of requests, log entries and snapshots. */
final class Payloads {
    /** The reply to IDENTIFY. */
    record Self(String id, @Nullable String clusterId, long generation, boolean failed, int featureLevel) {}

    /** The id and address of the voter to add, and the id of the one to remove. */
    record VoterChange(
            @Nullable String add,
            @Nullable String address,
            @Nullable String remove) {}

    record MembershipQuery(long term) {}

    record Membership(boolean removed) {}

    private Payloads() {}

    static Buffer write(Object record) {
        return Buffer.buffer(MapJson.write(record));
    }

    /** Throws IllegalArgumentException if the input is malformed. */
    static <T> T read(Buffer json, Class<T> type) {
        return MapJson.read(json.toString(), type);
    }
}
