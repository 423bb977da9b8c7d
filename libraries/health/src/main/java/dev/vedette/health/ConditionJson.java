package dev.vedette.health;

import dev.vedette.health.view.FamilyGroup;
import dev.vedette.messages.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Converts conditions to and from JSON, for browsers and webhooks. */
public final class ConditionJson {

    private ConditionJson() {}

    public static JsonObject of(Condition condition) {
        JsonObject json = JsonObject.of(
                "level",
                condition.severity().level(),
                "code",
                condition.code(),
                "nodes",
                new JsonArray(condition.nodes()));
        condition.title().putInto(json, "title");
        condition.detail().putInto(json, "detail");
        return condition.advice().putInto(json, "advice");
    }

    /** Parses the output of {@link #of}; throws a runtime exception for any other shape. */
    public static Condition read(JsonObject json) {
        return new Condition(
                Condition.Severity.valueOf(json.getString("level").toUpperCase(Locale.ROOT)),
                Objects.requireNonNull(json.getString("code")),
                Message.read(json, "title"),
                Message.read(json, "detail"),
                Message.read(json, "advice"),
                json.getJsonArray("nodes").stream().map(String::valueOf).toList());
    }

    /** Lists each replication group with its members, its conditions and its health. A spare server's {@code writes} is unknown. */
    public static JsonArray families(Assessment assessment) {
        Map<String, ShardHealth> shards = new HashMap<>();
        assessment.shards().forEach(shard -> shards.put(shard.group().name(), shard));
        JsonArray families = new JsonArray();
        for (FamilyGroup family : FamilyGroup.of(assessment.view())) {
            List<Condition> conditions = assessment.conditions().stream()
                    .filter(condition -> condition.concerns(family))
                    .toList();
            Optional<Condition> worst = conditions.stream().findFirst();
            ShardHealth shard =
                    shards.getOrDefault(family.name(), new ShardHealth(family, ShardHealth.Writes.UNKNOWN, List.of()));
            families.add(worst.map(Condition::title)
                    .orElse(Message.NONE)
                    .putInto(new JsonObject(), "title")
                    .put("name", family.name())
                    .put("master", family.master())
                    .put("guarded", family.guarded())
                    .put(
                            "level",
                            worst.map(condition -> condition.severity().level()).orElse("ok"))
                    .put(
                            "codes",
                            conditions.stream().map(Condition::code).distinct().toList())
                    .put("writes", shard.writes().label())
                    .put("criticalHosts", shard.criticalHosts())
                    .put("hosts", family.hosts())
                    .put("members", TextFormats.ids(family.servers()))
                    .put("sentinels", TextFormats.ids(family.sentinels())));
        }
        return families;
    }
}
