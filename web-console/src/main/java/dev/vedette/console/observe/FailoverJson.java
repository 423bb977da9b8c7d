package dev.vedette.console.observe;

import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.messages.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts failovers to and from JSON, for browsers and the history file. */
public final class FailoverJson {

    private FailoverJson() {}

    public static JsonObject of(FailoverRecord failover) {
        JsonObject milestones = new JsonObject();
        failover.milestones()
                .forEach((step, atMillis) -> milestones.put(step.name().toLowerCase(Locale.ROOT), atMillis));
        JsonArray events = new JsonArray();
        failover.events().forEach(event -> events.add(of(event)));
        return failover.cause()
                .putInto(new JsonObject(), "cause")
                .put("number", failover.number())
                .put("master", failover.master())
                .put("shard", failover.isOfShard())
                .put("oldMaster", failover.oldMaster())
                .put("newMaster", failover.newMaster())
                .put("leader", failover.leader())
                .put("phase", failover.phase().name().toLowerCase(Locale.ROOT))
                .put("running", failover.phase().isRunning())
                .put("milestones", milestones)
                .put("started", failover.startedMillis())
                .put("last", failover.lastMillis())
                .put("lostWrites", failover.lostWrites())
                .put("events", events);
    }

    public static JsonObject of(SeenEvent event) {
        return event.meaning()
                .putInto(new JsonObject(), "meaning")
                .put("seq", event.seq())
                .put("at", event.atMillis())
                .put("sent", event.sentMillis())
                .put("source", event.source())
                .put("level", event.level())
                .put("type", event.type())
                .put("text", event.text());
    }

    /**
     * Parses the output of {@link #of(Failover)}.
     *
     * @throws RuntimeException for any other shape
     */
    static FailoverRecord read(JsonObject json) {
        Map<FailoverRecord.Step, Long> milestones = new EnumMap<>(FailoverRecord.Step.class);
        JsonObject steps = json.getJsonObject("milestones", new JsonObject());
        steps.fieldNames()
                .forEach(name -> milestones.put(
                        FailoverRecord.Step.valueOf(name.toUpperCase(Locale.ROOT)), steps.getLong(name)));
        List<SeenEvent> events = new ArrayList<>();
        for (Object each : json.getJsonArray("events", new JsonArray())) {
            events.add(readEvent((JsonObject) each));
        }
        return new FailoverRecord(
                json.getLong("number"),
                json.getString("master", ""),
                json.getString("oldMaster", ""),
                json.getString("newMaster", ""),
                json.getString("leader", ""),
                FailoverRecord.Phase.valueOf(json.getString("phase").toUpperCase(Locale.ROOT)),
                milestones,
                json.getLong("started"),
                json.getLong("last"),
                Message.read(json, "cause"),
                json.getLong("lostWrites", 0L),
                List.copyOf(events));
    }

    /** Parses the output of {@link #of(SeenEvent)}; throws a runtime exception for any other shape. */
    public static SeenEvent readEvent(JsonObject event) {
        return new SeenEvent(
                event.getLong("seq"),
                event.getLong("at"),
                event.getLong("sent"),
                event.getString("source", ""),
                event.getString("level", ""),
                event.getString("type", ""),
                event.getString("text", ""),
                Message.read(event, "meaning"));
    }
}
