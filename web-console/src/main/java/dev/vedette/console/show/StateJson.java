package dev.vedette.console.show;

import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.FailoverJson;
import dev.vedette.console.observe.MetricSamples;
import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.health.ConditionJson;
import dev.vedette.health.Headline;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.info.InfoFields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders the console's state as JSON, either in full or as a delta from the previous version.
 *
 * <p>A delta always has {@code version}, {@code base} (the version to which it applies) and {@code now}. Other fields
 * appear only if they changed: {@code health}, {@code headline}, {@code conditions}, {@code families}, {@code clusters}, {@code nodes} (without INFO),
 * {@code info} (by node, section and field; null means removed), {@code gone} (IDs of removed nodes), {@code samples}
 * (new samples by node), {@code failovers} and {@code events}.
 *
 * <p>Not thread-safe; owned by the console's event loop.
 */
final class StateJson {

    private final DeploymentState state;
    private final boolean readOnly;
    private long version;
    private @Nullable DeploymentView view;
    private JsonObject overview = new JsonObject();
    private Map<String, JsonObject> nodes = new LinkedHashMap<>();
    private Map<String, InfoFields> infos = new HashMap<>();
    private final Map<String, Long> samplesSent = new HashMap<>();
    private Map<Long, FailoverRecord> failovers = new HashMap<>();
    private long nextEvent;

    StateJson(DeploymentState state, boolean readOnly) {
        this.state = state;
        this.readOnly = readOnly;
    }

    long version() {
        return version;
    }

    /** Advances to the next view and returns the delta. */
    JsonObject advance(DeploymentView next) {
        JsonObject delta = new JsonObject()
                .put("version", version + 1)
                .put("base", version)
                .put("now", next.nowMillis());
        Assessment assessment = Assessment.of(next);
        JsonObject nextOverview = new JsonObject()
                .put("health", assessment.health().label())
                .put("headline", headline(Headline.of(assessment)))
                .put("clusters", ShardJson.of(next))
                .put("families", ConditionJson.families(assessment))
                .put(
                        "conditions",
                        new JsonArray(assessment.conditions().stream()
                                .map(ConditionJson::of)
                                .toList()));
        for (Map.Entry<String, Object> part : nextOverview) {
            if (!part.getValue().equals(overview.getValue(part.getKey(), new JsonArray()))) {
                delta.put(part.getKey(), part.getValue());
            }
        }
        Map<String, JsonObject> nextNodes = new LinkedHashMap<>();
        Map<String, InfoFields> nextInfos = new HashMap<>();
        JsonArray changed = new JsonArray();
        JsonObject changedInfo = new JsonObject();
        JsonObject samples = new JsonObject();
        for (NodeView node : next.nodes()) {
            JsonObject json = node(node);
            nextNodes.put(node.id(), json);
            nextInfos.put(node.id(), node.info());
            if (!json.equals(nodes.get(node.id()))) {
                changed.add(json);
            }
            JsonObject difference = difference(infos.getOrDefault(node.id(), InfoFields.EMPTY), node.info());
            if (!difference.isEmpty()) {
                changedInfo.put(node.id(), difference);
            }
            JsonArray fresh = newSamples(node.id());
            if (!fresh.isEmpty()) {
                samples.put(node.id(), fresh);
            }
        }
        JsonArray gone = new JsonArray();
        nodes.keySet().stream().filter(id -> !nextNodes.containsKey(id)).forEach(gone::add);
        gone.forEach(id -> samplesSent.remove(String.valueOf(id)));

        Map<Long, FailoverRecord> nextFailovers = new HashMap<>();
        JsonArray changedFailovers = new JsonArray();
        for (FailoverRecord failover : next.failovers()) {
            nextFailovers.put(failover.number(), failover);
            if (!failover.equals(failovers.get(failover.number()))) {
                changedFailovers.add(FailoverJson.of(failover));
            }
        }
        JsonArray events = new JsonArray();
        for (SeenEvent event : next.events()) {
            if (event.seq() >= nextEvent) {
                events.add(FailoverJson.of(event));
                nextEvent = event.seq() + 1;
            }
        }
        putIfAny(delta, "nodes", changed);
        if (!changedInfo.isEmpty()) {
            delta.put("info", changedInfo);
        }
        if (!samples.isEmpty()) {
            delta.put("samples", samples);
        }
        putIfAny(delta, "gone", gone);
        putIfAny(delta, "failovers", changedFailovers);
        putIfAny(delta, "events", events);
        nodes = nextNodes;
        infos = nextInfos;
        failovers = nextFailovers;
        view = next;
        overview = nextOverview;
        version++;
        return delta;
    }

    /** Returns the full state at the current version. */
    JsonObject full() {
        JsonObject full = new JsonObject().put("version", version).put("readOnly", readOnly);
        DeploymentView present = view;
        if (present == null) {
            return full;
        }
        JsonObject info = new JsonObject();
        JsonObject samples = new JsonObject();
        JsonArray allNodes = new JsonArray();
        for (NodeView node : present.nodes()) {
            allNodes.add(nodes.get(node.id()));
            info.put(node.id(), difference(InfoFields.EMPTY, node.info()));
            samples.put(node.id(), samples(node.id(), 0, samplesSent.getOrDefault(node.id(), 0L)));
        }
        JsonArray allFailovers = new JsonArray();
        present.failovers().forEach(f -> allFailovers.add(FailoverJson.of(f)));
        JsonArray events = new JsonArray();
        present.events().forEach(e -> events.add(FailoverJson.of(e)));
        return full.put("now", present.nowMillis())
                .mergeIn(overview)
                .put("nodes", allNodes)
                .put("info", info)
                .put("samples", samples)
                .put("failovers", allFailovers)
                .put("events", events);
    }

    /** Returns only the headline and the view's time. */
    static JsonObject headline(DeploymentView view) {
        return new JsonObject()
                .put("now", view.nowMillis())
                .put("headline", headline(Headline.of(Assessment.of(view))));
    }

    /** Returns the headline, and each node's role, reachability and latest report time. */
    static JsonObject summary(DeploymentView view) {
        JsonArray nodes = new JsonArray();
        view.nodes()
                .forEach(node -> nodes.add(new JsonObject()
                        .put("id", node.id())
                        .put("role", node.role())
                        .put("seen", node.seenMillis())
                        .put("silent", node.silent())));
        return headline(view).put("nodes", nodes);
    }

    private JsonArray newSamples(String id) {
        MetricSamples history = state.history(id);
        if (history == null) {
            return new JsonArray();
        }
        long from = samplesSent.getOrDefault(id, 0L);
        samplesSent.put(id, history.count());
        return samples(id, from, history.count());
    }

    private JsonArray samples(String id, long from, long to) {
        JsonArray out = new JsonArray();
        MetricSamples history = state.history(id);
        if (history != null) {
            for (long i = Math.max(from, history.first()); i < to; i++) {
                MetricSamples.Sample sample = history.get(i);
                out.add(new JsonArray()
                        .add(sample.atMillis())
                        .add(sample.opsPerSecond())
                        .add(sample.memoryBytes())
                        .add(sample.offset()));
            }
        }
        return out;
    }

    private static void putIfAny(JsonObject target, String name, JsonArray values) {
        if (!values.isEmpty()) {
            target.put(name, values);
        }
    }

    private static JsonObject difference(InfoFields before, InfoFields after) {
        JsonObject out = new JsonObject();
        after.sections().forEach((section, fields) -> {
            Map<String, String> old = before.sections().getOrDefault(section, Map.of());
            JsonObject changed = new JsonObject();
            fields.forEach((field, value) -> {
                if (!value.equals(old.get(field))) {
                    changed.put(field, value);
                }
            });
            for (String field : old.keySet()) {
                if (!fields.containsKey(field)) {
                    changed.putNull(field);
                }
            }
            if (!changed.isEmpty()) {
                out.put(section, changed);
            }
        });
        for (String section : before.sections().keySet()) {
            if (!after.sections().containsKey(section)) {
                out.putNull(section);
            }
        }
        return out;
    }

    private static JsonObject headline(Headline headline) {
        JsonArray others = new JsonArray();
        for (Condition condition : headline.others()) {
            others.add(ConditionJson.of(condition));
        }
        // "news" is empty if the title already is the news.
        boolean healthy = headline.level().equals("info");
        JsonObject json = JsonObject.of(
                "level",
                headline.level(),
                "others",
                others,
                "news",
                headline.news()
                        .filter(news -> !healthy)
                        .map(news -> news.title() + ": " + news.detail())
                        .orElse(""),
                "recent",
                headline.news().map(ConditionJson::of).orElse(null));
        headline.title().putInto(json, "title");
        headline.detail().putInto(json, "detail");
        return headline.advice().putInto(json, "advice");
    }

    private static JsonObject node(NodeView node) {
        JsonArray sentinelViews = new JsonArray();
        for (NodeView.SentinelView sentinelView : node.sentinelViews()) {
            sentinelViews.add(new JsonObject()
                    .put("master", sentinelView.master())
                    .put("address", sentinelView.address())
                    .put("status", sentinelView.status())
                    .put("replicas", sentinelView.replicas())
                    .put("sentinels", sentinelView.sentinels()));
        }
        return new JsonObject()
                .put("id", node.id())
                .put("kind", node.kind())
                .put("via", node.via().name().toLowerCase(Locale.ROOT))
                .put("seen", node.seenMillis())
                .put("silent", node.silent())
                .put("problem", node.problem())
                .put("role", node.role())
                .put("replacedBy", node.replacedBy())
                .put("master", node.following().master())
                .put("link", node.following().link())
                .put("downSeconds", node.following().downSeconds())
                .put("lagBytes", node.following().lagBytes())
                .put("lagSeconds", node.following().lagSeconds())
                .put("offset", node.offset())
                .put("ops", node.opsPerSecond())
                .put("memory", node.memoryBytes())
                .put("keys", node.keys())
                .put("clients", node.clients())
                .put("runId", node.runId())
                .put("software", node.software())
                .put("zone", node.info().text("availability_zone"))
                .put("beliefs", sentinelViews)
                .put("vote", node.vote());
    }
}
