package dev.vedette.console.keys;

import dev.vedette.client.Redirect;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists and measures the keys under a prefix. Each request performs one step of a scan. */
public final class KeyScans {

    private static final int LISTED_PER_STEP = 200;
    private static final int MEASURED_PER_STEP = 1500;
    private static final int LARGEST_MAX = 20;

    private final Nodes nodes;

    public KeyScans(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Returns the keys directly under the prefix, and the number of keys under each longer prefix. */
    public Future<JsonObject> browse(ApiRequest request) {
        KeyScan scan = new KeyScan(request);
        Set<String> seenGroups = new HashSet<>();
        Predicate<String> ungrouped = key -> scan.group(key).isEmpty();
        Predicate<String> addsRow = ungrouped.or(key -> seenGroups.add(scan.group(key)));
        return nodes.with(
                request,
                node -> scan.run(node, LISTED_PER_STEP, addsRow).compose(keys -> {
                    JsonArray groups = new JsonArray();
                    keys.stream()
                            .filter(ungrouped.negate())
                            .collect(Collectors.groupingBy(scan::group, TreeMap::new, Collectors.counting()))
                            .forEach((group, count) ->
                                    groups.add(JsonObject.of("name", Escapes.line(group), "keys", count)));
                    return KeyFacts.ofScanned(
                                    node, keys.stream().filter(ungrouped).toList())
                            .map(facts -> new JsonObject()
                                    .put("next", scan.next())
                                    .put("prefixes", groups)
                                    .put(
                                            "keys",
                                            facts.stream().map(KeyFacts::toJson).toList()));
                }));
    }

    /** Returns memory usage by type. Operators also get usage by prefix and the largest keys. */
    public Future<JsonObject> measure(ApiRequest request) {
        if (!request.text("prefix").isEmpty()) {
            request.require(Role.OPERATOR); // Probing prefixes would reveal key names.
        }
        KeyScan scan = new KeyScan(request);
        return nodes.with(
                        request,
                        node -> requireMemoryUsage(node, Escapes.bytes(request.text("prefix")))
                                .compose(allowed -> scan.run(node, MEASURED_PER_STEP, key -> true))
                                .compose(keys -> KeyFacts.ofScanned(node, keys)))
                .map(facts -> {
                    List<KeyFacts> named = request.may(Role.OPERATOR) ? facts : List.of();
                    return new JsonObject()
                            .put("next", scan.next())
                            .put("types", sums(facts, KeyFacts::type))
                            .put("prefixes", sums(named, key -> scan.group(key.name())))
                            .put(
                                    "largest",
                                    named.stream()
                                            .sorted(Comparator.comparingLong(KeyFacts::bytes)
                                                    .reversed())
                                            .limit(LARGEST_MAX)
                                            .map(KeyFacts::toJson)
                                            .toList());
                });
    }

    /** Fails if MEMORY USAGE is disabled or forbidden. A cluster checks that before it routes the key, whose slot may be elsewhere or down. */
    private static Future<Reply> requireMemoryUsage(NodeSession node, String key) {
        return node.call(List.of("MEMORY", "USAGE", key))
                .map(reply -> Redirect.of(reply).isPresent()
                                || ReplyFields.bytes(reply).startsWith("CLUSTERDOWN")
                        ? reply
                        : node.unlessError(reply));
    }

    /** Returns the master that serves the request's {@code key} in the cluster of its {@code node}. */
    public Future<JsonObject> owner(ApiRequest request) {
        String id = request.text("node");
        return nodes.with(id, node -> node.ask("CLUSTER", "KEYSLOT", Escapes.bytes(request.text("key"))))
                .map(ReplyFields::number)
                .map(slot -> nodes.shardMapOf(id)
                        .flatMap(map -> map.masterOf(slot))
                        .map(master -> JsonObject.of("node", master.id(), "slot", slot))
                        .orElseThrow(() -> new Refusal(409, Message.of("shards.no-owner", "slot", slot))));
    }

    private static JsonArray sums(List<KeyFacts> facts, Function<KeyFacts, String> by) {
        JsonArray sums = new JsonArray();
        facts.stream()
                .collect(Collectors.groupingBy(by))
                .forEach((name, keys) -> sums.add(new JsonObject()
                        .put("name", Escapes.line(name))
                        .put("keys", keys.size())
                        .put(
                                "expiring",
                                keys.stream()
                                        .filter(key -> key.ttlMillis() >= 0)
                                        .count())
                        .put(
                                "bytes",
                                keys.stream()
                                        .mapToLong(key -> Math.max(0, key.bytes()))
                                        .sum())));
        return sums;
    }
}
