package dev.vedette.console.condition;

import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.FamilyGroup;
import dev.vedette.console.observe.NodeView;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Conditions as JSON, for browsers and webhooks. */
public final class ConditionJson {

    private ConditionJson() {}

    public static JsonObject of(Condition condition) {
        return new JsonObject()
                .put("level", level(condition))
                .put("code", condition.code())
                .put("title", condition.title())
                .put("detail", condition.text())
                .put("advice", condition.advice())
                .put("nodes", new JsonArray(condition.nodes()));
    }

    /** Each family with its members and the worst condition that concerns it. */
    public static JsonArray families(ClusterView view) {
        List<Condition> conditions = Conditions.of(view);
        JsonArray families = new JsonArray();
        for (FamilyGroup family : FamilyGroup.of(view)) {
            Optional<Condition> worst = conditions.stream()
                    .filter(condition -> condition.nodes().stream().anyMatch(family::has))
                    .findFirst();
            families.add(new JsonObject()
                    .put("name", family.name())
                    .put("master", family.master())
                    .put("guarded", family.guarded())
                    .put("level", worst.map(ConditionJson::level).orElse("ok"))
                    .put("title", worst.map(Condition::title).orElse(""))
                    .put("members", ids(family.servers()))
                    .put("sentinels", ids(family.sentinels())));
        }
        return families;
    }

    private static String level(Condition condition) {
        return condition.severity().name().toLowerCase(Locale.ROOT);
    }

    private static JsonArray ids(List<NodeView> nodes) {
        return new JsonArray(nodes.stream().map(NodeView::id).toList());
    }
}
