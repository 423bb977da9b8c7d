package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.keys.PositionGuard.ArrayPage;
import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Reads a JSON document one level at a time, so that its size does not matter.
 *
 * <p>A request without a {@code path} gets the root's row, and one with a path gets a page of that value's children. A
 * row's {@code name} is its JSONPath. Only small scalars have a {@code value}, which is the server's JSON text, so
 * numbers keep all digits. With {@code whole}, the only row has the full text of the value at the path.
 * Rows within an array have a {@link PositionGuard}.
 */
final class JsonTree {

    /** The reply to TYPE. */
    static final String TYPE = "ReJSON-RL";

    static final String ROOT = "$";

    private static final Set<String> CONTAINERS = Set.of("object", "array");

    /** The kind of a value, and its lengths. Only the command that suits the kind returns a number. */
    private static final List<String> DESCRIBING = List.of("JSON.TYPE", "JSON.OBJLEN", "JSON.ARRLEN", "JSON.STRLEN");

    /** @param label the member name or the array index */
    private record Location(String label, String path) {}

    private record Described(Location location, String kind, long length) {
        boolean showsValue() {
            return !CONTAINERS.contains(kind) && length <= Values.PIECE_BYTES;
        }
    }

    private final NodeSession node;
    private final String key;

    JsonTree(NodeSession node, String key) {
        this.node = node;
        this.key = key;
    }

    /** Returns the path of an object's member. */
    static String memberPath(String parent, String name) {
        return parent + "[\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"]";
    }

    /** Returns the {@code rows} and the {@code next} cursor. A path that no longer exists has no children. */
    Future<JsonObject> read(ApiRequest request, long first, int rows) {
        String path = Escapes.bytes(request.text("path"));
        if (request.flag("whole")) {
            String at = path.isEmpty() ? ROOT : path;
            return guards(List.of(at)).compose(guards -> whole(at, guards));
        } else if (path.isEmpty()) {
            return page(List.of(new Location(ROOT, ROOT)), "");
        }
        return node.pipeline(List.of(List.of("JSON.OBJKEYS", key, path), List.of("JSON.ARRLEN", key, path)))
                .compose(replies -> {
                    List<Reply> names = firstMatch(replies.getFirst()).elements();
                    long size = Math.max(names.size(), ReplyFields.number(firstMatch(replies.getLast())));
                    List<Location> children = LongStream.range(first, Math.min(size, first + rows))
                            .mapToObj(i -> names.isEmpty()
                                    ? new Location(Long.toString(i), path + "[" + i + "]")
                                    : member(path, ReplyFields.bytes(names.get((int) i))))
                            .toList();
                    return page(children, first + rows < size ? Long.toString(first + rows) : "");
                });
    }

    private static Location member(String parent, String name) {
        return new Location(name, memberPath(parent, name));
    }

    private Reply firstMatch(Reply matches) {
        return ReplyFields.at(node.unlessError(matches), 0);
    }

    private Future<JsonObject> whole(String path, Map<ArrayPage, String> guards) {
        return node.ask("JSON.GET", key, path).map(reply -> {
            JsonObject row = withValue(rowAt(path, guards), reply);
            if (!row.containsKey("value")) {
                throw new Refusal(409, Message.of("edit.missing"));
            }
            return JsonObject.of("rows", List.of(row), "next", "");
        });
    }

    private Future<JsonObject> page(List<Location> locations, String next) {
        return guards(locations.stream().map(Location::path).toList())
                .compose(guards -> describe(locations).compose(values -> rows(values, guards)))
                .map(rows -> JsonObject.of("rows", rows, "next", next));
    }

    private Future<Map<ArrayPage, String>> guards(List<String> paths) {
        Map<ArrayPage, String> guards = new HashMap<>();
        return Future.all(paths.stream()
                        .flatMap(path -> ArrayPage.around(path).stream())
                        .distinct()
                        .map(page -> page.readGuard(node, key).onSuccess(guard -> guards.put(page, guard)))
                        .toList())
                .map(guards);
    }

    private static JsonObject rowAt(String path, Map<ArrayPage, String> guards) {
        JsonObject row = JsonObject.of("name", Escapes.line(path));
        ArrayPage.around(path).ifPresent(page -> row.put("guard", guards.get(page)));
        return row;
    }

    /** Omits the locations that no longer exist. */
    private Future<List<Described>> describe(List<Location> locations) {
        List<List<String>> commands = locations.stream()
                .flatMap(location -> DESCRIBING.stream().map(command -> List.of(command, key, location.path)))
                .toList();
        return node.pipeline(commands).map(replies -> {
            List<Described> found = new ArrayList<>();
            for (int i = 0; i < locations.size(); i++) {
                List<Reply> own = replies.subList(i * DESCRIBING.size(), (i + 1) * DESCRIBING.size());
                String kind = ReplyFields.bytes(firstMatch(own.getFirst()));
                long length = own.stream()
                        .mapToLong(reply -> ReplyFields.number(firstMatch(reply)))
                        .max()
                        .orElseThrow();
                if (!kind.isEmpty()) {
                    found.add(new Described(locations.get(i), kind, length));
                }
            }
            return found;
        });
    }

    private Future<List<JsonObject>> rows(List<Described> values, Map<ArrayPage, String> guards) {
        List<List<String>> commands = values.stream()
                .filter(Described::showsValue)
                .map(value -> List.of("JSON.GET", key, value.location.path))
                .toList();
        return node.pipeline(commands).map(replies -> {
            List<JsonObject> rows = new ArrayList<>();
            int next = 0;
            for (Described value : values) {
                JsonObject row = rowAt(value.location.path, guards)
                        .put("label", Escapes.abbreviated(value.location.label, Values.PIECE_BYTES))
                        .put("kind", value.kind)
                        .put("length", value.length);
                rows.add(value.showsValue() ? withValue(row, node.unlessError(replies.get(next++))) : row);
            }
            return rows;
        });
    }

    /** Adds the value and its digest from a reply of JSON.GET, which is an array of the matches, unless that is empty. */
    private static JsonObject withValue(JsonObject row, Reply reply) {
        String matches = ReplyFields.bytes(reply);
        return matches.length() <= "[]".length()
                ? row
                : row.put("value", Escapes.json(matches.substring(1, matches.length() - 1)))
                        .put("digest", Values.sha1(matches));
    }
}
