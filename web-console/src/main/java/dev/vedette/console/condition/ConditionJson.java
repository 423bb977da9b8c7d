package dev.vedette.console.condition;

import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.FamilyGroup;
import dev.vedette.console.text.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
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

    /** Lists each replication group with its members and its most severe condition. */
    public static JsonArray families(DeploymentView view, List<Condition> conditions) {
        JsonArray families = new JsonArray();
        for (FamilyGroup family : FamilyGroup.of(view)) {
            Optional<Condition> worst = conditions.stream()
                    .filter(condition -> concerns(condition, family))
                    .findFirst();
            families.add(worst.map(Condition::title)
                    .orElse(Message.NONE)
                    .putInto(new JsonObject(), "title")
                    .put("name", family.name())
                    .put("master", family.master())
                    .put("guarded", family.guarded())
                    .put(
                            "level",
                            worst.map(condition -> condition.severity().level()).orElse("ok"))
                    .put("members", TextFormats.ids(family.servers()))
                    .put("sentinels", TextFormats.ids(family.sentinels())));
        }
        return families;
    }

    /**
     * A sentinel's condition affects every group that it monitors. A disagreement about the master affects only that
     * master's group.
     */
    private static boolean concerns(Condition condition, FamilyGroup family) {
        if (Conditions.OF_THE_CONSOLE.contains(condition.code())) {
            return true;
        }
        if (!condition.code().equals("sentinel-dissents")) {
            return condition.nodes().stream().anyMatch(family::has);
        }
        return family.sentinels().stream()
                .filter(sentinel -> condition.nodes().contains(sentinel.id()))
                .flatMap(sentinel -> sentinel.sentinelViews().stream())
                .anyMatch(sentinelView -> sentinelView.master().equals(family.name())
                        && !sentinelView.address().equals(family.master()));
    }
}
