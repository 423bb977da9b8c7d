package dev.vedette.console.inspect;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandTable;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Reads a node's slow log and latency monitor. */
public final class Delays {

    private static final String SLOW_ENTRIES_MAX = "256";

    private final Nodes nodes;

    public Delays(Nodes nodes) {
        this.nodes = nodes;
    }

    /**
     * Returns the slow log, newest first. Viewers get only command names, because arguments contain keys and values.
     */
    public Future<JsonObject> slowLog(ApiRequest request) {
        boolean withArguments = request.may(Role.OPERATOR);
        return nodes.with(
                request,
                node -> node.ask("SLOWLOG", "GET", SLOW_ENTRIES_MAX)
                        .compose(log -> tableFor(node, log)
                                .map(table -> log.elements().stream()
                                        .map(entry -> slowEntry(entry, table, withArguments))
                                        .toList()))
                        .compose(entries -> setting(node, "slowlog-log-slower-than")
                                .map(threshold -> JsonObject.of("thresholdMicros", threshold, "entries", entries))));
    }

    /** Looks up the commands that have an argument which could be a password. */
    private static Future<CommandTable> tableFor(NodeSession node, Reply log) {
        List<String> names = log.elements().stream()
                .map(Delays::commandOf)
                .filter(CommandTable::needsRedaction)
                .map(List::getFirst)
                .distinct()
                .toList();
        return names.isEmpty()
                ? Future.succeededFuture(CommandTable.EMPTY)
                : node.call(Stream.concat(Stream.of("COMMAND", "INFO"), names.stream())
                                .toList())
                        .map(CommandTable::new);
    }

    private static List<String> commandOf(Reply entry) {
        return ReplyFields.strings(ReplyFields.at(entry, 3));
    }

    /** Returns the latency monitor's events and the round-trip time of one PING from the console. */
    public Future<JsonObject> latency(ApiRequest request) {
        return nodes.with(
                request,
                node -> node.ask("LATENCY", "LATEST")
                        .compose(latest -> setting(node, "latency-monitor-threshold")
                                .map(threshold -> JsonObject.of(
                                        "thresholdMillis",
                                        threshold,
                                        "events",
                                        latest.elements().stream()
                                                .map(Delays::latencyEvent)
                                                .toList())))
                        .compose(answer -> {
                            long startNanos = System.nanoTime();
                            return node.call(List.of("PING"))
                                    .map(pong -> answer.put("pingMicros", (System.nanoTime() - startNanos) / 1000));
                        }));
    }

    /** Returns a setting's value, or an empty string if the console may not use CONFIG. */
    private static Future<String> setting(NodeSession node, String name) {
        return node.call(List.of("CONFIG", "GET", name)).map(reply -> ReplyFields.bytes(ReplyFields.at(reply, 1)));
    }

    private static JsonObject slowEntry(Reply entry, CommandTable table, boolean withArguments) {
        List<String> command = table.redact(commandOf(entry));
        return new JsonObject()
                .put("id", ReplyFields.number(ReplyFields.at(entry, 0)))
                .put("at", ReplyFields.number(ReplyFields.at(entry, 1)) * 1000)
                .put("micros", ReplyFields.number(ReplyFields.at(entry, 2)))
                .put(
                        "command",
                        CommandText.of(
                                withArguments
                                        ? command
                                        : command.stream().limit(1).toList()))
                .put("addr", Escapes.line(ReplyFields.bytes(ReplyFields.at(entry, 4))))
                .put("name", Escapes.abbreviated(ReplyFields.bytes(ReplyFields.at(entry, 5)), 256));
    }

    private static JsonObject latencyEvent(Reply event) {
        return new JsonObject()
                .put("event", Escapes.line(ReplyFields.bytes(ReplyFields.at(event, 0))))
                .put("at", ReplyFields.number(ReplyFields.at(event, 1)) * 1000)
                .put("latestMillis", ReplyFields.number(ReplyFields.at(event, 2)))
                .put("maxMillis", ReplyFields.number(ReplyFields.at(event, 3)));
    }
}
