package dev.vedette.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.UUID;

/** The JSON forms of requests, log entries and snapshots. Parsing throws a runtime exception on malformed input. */
final class Payloads {

    private Payloads() {}

    /** Returns the Raft group's id. Foundings that differ in cluster, generation or voters never share a group. */
    static String groupId(Founding founding) {
        String name = founding.clusterId() + " " + founding.map().version() + " "
                + String.join(" ", founding.voters().keySet());
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }

    static Buffer map(ClusterMap map) {
        return Buffer.buffer(MapJson.write(map));
    }

    static ClusterMap map(byte[] json) {
        return MapJson.read(new String(json, UTF_8), ClusterMap.class);
    }

    static Buffer change(MapChange change) {
        return Buffer.buffer(MapJson.write(change));
    }

    static MapChange change(byte[] json) {
        return MapJson.read(new String(json, UTF_8), MapChange.class);
    }

    static Buffer founding(Founding founding) {
        return Buffer.buffer(MapJson.write(founding));
    }

    static Founding founding(Buffer json) {
        return MapJson.read(json.toString(), Founding.class);
    }

    static Buffer verdict(Verdict verdict) {
        return JsonObject.of("version", verdict.version(), "refusal", verdict.refusal())
                .toBuffer();
    }

    static Verdict verdict(Buffer bytes) {
        JsonObject json = bytes.toJsonObject();
        return new Verdict(json.getLong("version"), json.getString("refusal"));
    }

    static Buffer identity(Identity identity) {
        return JsonObject.of("id", identity.voter().id(), "clusterId", identity.clusterId())
                .put("generation", identity.generation())
                .put("failed", identity.failed())
                .put("featureLevel", identity.featureLevel())
                .toBuffer();
    }

    static Identity identity(Buffer bytes, String address) {
        JsonObject json = bytes.toJsonObject();
        return new Identity(
                new Voter(json.getString("id"), address),
                json.getString("clusterId"),
                json.getLong("generation"),
                json.getBoolean("failed"),
                json.getInteger("featureLevel", 0));
    }
}
