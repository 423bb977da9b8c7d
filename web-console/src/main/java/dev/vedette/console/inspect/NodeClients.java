package dev.vedette.console.inspect;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lists a node's clients and disconnects one. */
public final class NodeClients {

    private static final int SHOWN_MAX = 200;
    private static final List<String> TEXTS = List.of("id", "addr", "name", "user", "flags", "cmd", "lib-name");
    private static final List<String> NUMBERS = List.of("db", "age", "idle", "tot-mem", "omem");

    private final Nodes nodes;

    public NodeClients(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Lists the clients that match {@code filter}, in descending order of the CLIENT LIST field {@code sort}. */
    public Future<JsonObject> list(ApiRequest request) {
        String filter = request.text("filter").toLowerCase(Locale.ROOT);
        String sort = NUMBERS.contains(request.text("sort")) ? request.text("sort") : "tot-mem";
        return nodes.with(request, node -> node.ask("CLIENT", "LIST")).map(reply -> {
            List<JsonObject> matching = ReplyFields.bytes(reply)
                    .lines()
                    .map(NodeClients::parse)
                    .filter(client -> TEXTS.stream()
                            .anyMatch(field -> client.getString(field)
                                    .toLowerCase(Locale.ROOT)
                                    .contains(filter)))
                    .sorted(Comparator.comparingLong(client -> -client.getLong(sort)))
                    .toList();
            return JsonObject.of(
                    "total",
                    matching.size(),
                    "clients",
                    matching.stream().limit(SHOWN_MAX).toList());
        });
    }

    /** Disconnects a client. Matches both {@code id} and {@code addr}, because a restarted node reuses client IDs. */
    public Future<JsonObject> kill(ApiRequest request) {
        List<String> command = List.of(
                "CLIENT",
                "KILL",
                "ID",
                Long.toString(request.number("id", 0, 1, Long.MAX_VALUE)),
                "ADDR",
                Escapes.bytes(request.text("addr")));
        return nodes.with(request, node -> node.audited(request, command)).map(killed -> {
            if (ReplyFields.number(killed) == 0) {
                request.audit(request.text("node"), CommandText.audited(command), "refused: missing");
                throw new Refusal(404, Message.of("client.gone"));
            }
            return JsonObject.of("sent", CommandText.of(command));
        });
    }

    private static JsonObject parse(String line) {
        Map<String, String> fields = new HashMap<>();
        for (String field : line.split(" ", -1)) {
            String[] pair = field.split("=", 2);
            fields.putIfAbsent(pair[0], pair[pair.length - 1]);
        }
        JsonObject client = new JsonObject();
        TEXTS.forEach(name -> client.put(name, Escapes.abbreviated(fields.getOrDefault(name, ""), 256)));
        NUMBERS.forEach(name -> client.put(name, ReplyFields.number(fields.get(name))));
        return client;
    }
}
