package dev.vedette.console.keys;

import dev.vedette.client.Redirect;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Key metadata that can be queried without reading the value or updating the key's access time.
 *
 * @param name one byte per char
 * @param type the reply to TYPE
 * @param ttlMillis -1 if the key does not expire
 * @param bytes the reply to MEMORY USAGE, or -1 if the node rejects that command
 */
record KeyFacts(String name, String type, long ttlMillis, long bytes) {

    /** Queries the keys. Omits keys that do not exist or that the console's ACL user may not read. */
    static Future<List<KeyFacts>> of(NodeSession node, List<String> keys) {
        return query(node, keys, KeyFacts::isForbiddenKey);
    }

    /** Like {@link #of}, but also omits the keys of slots that are migrating, which SCAN lists on a node that does not serve them. */
    static Future<List<KeyFacts>> ofScanned(NodeSession node, List<String> keys) {
        return query(
                node, keys, type -> isForbiddenKey(type) || Redirect.of(type).isPresent());
    }

    private static Future<List<KeyFacts>> query(NodeSession node, List<String> keys, Predicate<Reply> omitted) {
        List<List<String>> commands = keys.stream()
                .flatMap(key -> Stream.of(List.of("TYPE", key), List.of("PTTL", key), List.of("MEMORY", "USAGE", key)))
                .toList();
        return node.pipeline(commands)
                .map(replies -> IntStream.range(0, keys.size())
                        .filter(i -> !omitted.test(replies.get(3 * i)))
                        .mapToObj(i -> new KeyFacts(
                                keys.get(i),
                                ReplyFields.bytes(node.unlessError(replies.get(3 * i))),
                                ReplyFields.number(replies.get(3 * i + 1)),
                                ReplyFields.number(replies.get(3 * i + 2))))
                        .filter(facts -> !facts.type.equals("none"))
                        .toList());
    }

    private static boolean isForbiddenKey(Reply reply) {
        return reply instanceof Reply.Error(String error) && error.startsWith("NOPERM") && error.contains("to access");
    }

    JsonObject toJson() {
        return JsonObject.of("key", Escapes.line(name), "type", type, "ttl", ttlMillis, "bytes", bytes);
    }
}
