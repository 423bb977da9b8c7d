package dev.vedette.console.traffic;

import dev.vedette.client.Connection;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandTable;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs MONITOR and subscriptions on behalf of a browser. Each stream ends at its time or size limit, when the
 * browser or the node disconnects, or when the user's login or role changes.
 */
public final class Traffic {

    private static final int SECONDS_MAX = 60;
    private static final int LISTENERS_MAX = 4;
    private static final int ADMISSION_CHECK_MILLIS = 500;
    private static final int MESSAGE_BYTES_MAX = 2048;
    private static final String HELLO_CHANNEL = "__sentinel__:hello";

    private final Vertx vertx;
    private final Nodes nodes;
    private final Predicate<String> isProbe;
    private int listeners;

    /** {@code isProbe} recognizes the client addresses of the console's own probes, which count as heartbeats. */
    public Traffic(Vertx vertx, Nodes nodes, Predicate<String> isProbe) {
        this.isProbe = isProbe;
        this.vertx = vertx;
        this.nodes = nodes;
    }

    /** Streams the commands whose client or untruncated text contains {@code filter}. */
    public Future<JsonObject> monitor(ApiRequest request) {
        String filter = request.text("filter").toLowerCase(Locale.ROOT);
        return nodes.with(
                request,
                node -> node.call(List.of("COMMAND"))
                        .map(CommandTable::new)
                        .compose(table -> stream(
                                request,
                                node,
                                List.of("MONITOR"),
                                reply -> MonitorLine.parse(ReplyFields.bytes(reply))
                                        .filter(line -> withHeartbeats(request)
                                                || !isHeartbeat(line.command()) && !isProbe.test(line.client()))
                                        .flatMap(line -> matching(line, table.redact(line.command()), filter)))));
    }

    /** The filter sees only the redacted command, so that it cannot be used to guess a password. */
    private static Optional<JsonObject> matching(MonitorLine line, List<String> command, String filter) {
        String source = Escapes.line(line.client());
        String shown = CommandText.of(command);
        boolean matches = Stream.<Supplier<String>>of(() -> shown, () -> Escapes.line(String.join(" ", command)))
                .anyMatch(text ->
                        (source + " " + text.get()).toLowerCase(Locale.ROOT).contains(filter));
        return matches
                ? Optional.of(
                        JsonObject.of("at", line.millis(), "db", line.database(), "source", source, "text", shown))
                : Optional.empty();
    }

    /** Streams the messages of the channels that match {@code pattern}. */
    public Future<JsonObject> subscribe(ApiRequest request) {
        return nodes.with(
                request,
                node -> stream(
                        request,
                        node,
                        List.of("PSUBSCRIBE", Escapes.bytes(request.text("pattern"))),
                        message -> Optional.of(new JsonObject()
                                        .put("at", System.currentTimeMillis())
                                        .put(
                                                "source",
                                                Escapes.abbreviated(
                                                        ReplyFields.bytes(ReplyFields.at(message, 2)),
                                                        MESSAGE_BYTES_MAX))
                                        .put(
                                                "text",
                                                Escapes.abbreviated(
                                                        ReplyFields.bytes(ReplyFields.at(message, 3)),
                                                        MESSAGE_BYTES_MAX)))
                                .filter(line -> withHeartbeats(request)
                                        || !line.getString("source").equals(HELLO_CHANNEL))));
    }

    public Future<JsonObject> publish(ApiRequest request) {
        String channel = Escapes.bytes(request.text("channel"));
        if (channel.equals(HELLO_CHANNEL)) {
            request.require(Role.ADMINISTRATOR); // A hello message can redirect the sentinels to another master.
        }
        List<String> command = List.of("PUBLISH", channel, Escapes.bytes(request.text("message")));
        return nodes.with(request, node -> node.audited(request, command))
                .map(reply -> JsonObject.of("sent", CommandText.of(command), "receivers", ReplyFields.number(reply)));
    }

    /**
     * Returns the most used keys in a sample of {@code seconds}. Requires a master, because a replica does not see its
     * master's reads.
     */
    public Future<JsonObject> hottest(ApiRequest request) {
        return nodes.with(
                request,
                node -> node.requireMaster()
                        .compose(master -> node.ask("COMMAND"))
                        .compose(table -> {
                            KeyAccessCounts hot = new KeyAccessCounts(
                                    new CommandTable(table),
                                    Nodes.database(request),
                                    Escapes.bytes(request.text("prefix")));
                            long startNanos = System.nanoTime();
                            return listen(request, node, List.of("MONITOR"), () -> {}, reply -> {
                                        MonitorLine.parse(ReplyFields.bytes(reply))
                                                .ifPresent(hot::count);
                                        return !hot.isFull();
                                    })
                                    .map(end -> hot.toJson()
                                            .put("end", end)
                                            .put("millis", (System.nanoTime() - startNanos) / 1_000_000));
                        }));
    }

    private static boolean withHeartbeats(ApiRequest request) {
        return request.flag("heartbeats");
    }

    /** Returns whether this is one of the periodic commands that sentinels and consoles send. */
    private static boolean isHeartbeat(List<String> command) {
        return switch (ByteText.lower(command.getFirst())) {
            case "ping", "info" -> true;
            case "cluster" ->
                command.size() == 2
                        && ByteText.lower(command.getLast()).matches("info|shards|nodes|voters|getslotmigrations");
            case "publish" -> command.indexOf(HELLO_CHANNEL) == 1;
            default -> false;
        };
    }

    private Future<JsonObject> stream(
            ApiRequest request, NodeSession node, List<String> command, Function<Reply, Optional<JsonObject>> toLine) {
        JsonLineResponse lines = new JsonLineResponse(request.context().response());
        return listen(request, node, command, lines::begin, reply -> {
                    toLine.apply(reply).ifPresent(lines::add);
                    return !lines.isFull();
                })
                .map(end -> JsonObject.of("end", end))
                .onSuccess(lines::end);
    }

    /**
     * Sends a command and passes on the messages that follow its reply.
     *
     * @param wantsMore receives each message and returns false to stop
     * @return the reason why the stream ended: {@code time}, {@code full}, {@code closed} or {@code revoked}
     */
    private Future<String> listen(
            ApiRequest request, NodeSession node, List<String> command, Runnable begun, Predicate<Reply> wantsMore) {
        long seconds = request.number("seconds", 10, 1, SECONDS_MAX);
        Connection link = node.connection();
        if (listeners == LISTENERS_MAX) {
            throw new Refusal(429, Message.of("traffic.too-many"));
        }
        Promise<String> end = Promise.promise();
        link.onMessage(message -> {
            if (!request.isStillAdmitted()) {
                end.tryComplete("revoked");
            } else if (!end.future().isComplete() && !wantsMore.test(message)) {
                end.tryComplete("full");
            }
        });
        link.ended().onSuccess(gone -> end.tryComplete(link.isOverLimit() ? "full" : "closed"));
        if (request.context().response().closed()) {
            return Future.succeededFuture("closed");
        }
        request.context().addEndHandler(browserLeft -> end.tryComplete("closed"));
        listeners++;
        return node.audited(request, command)
                .compose(accepted -> {
                    begun.run();
                    long timer = vertx.setTimer(seconds * 1000, fired -> end.tryComplete("time"));
                    long check = vertx.setPeriodic(ADMISSION_CHECK_MILLIS, fired -> {
                        if (!request.isStillAdmitted()) {
                            end.tryComplete("revoked");
                        }
                    });
                    return end.future().andThen(over -> {
                        vertx.cancelTimer(timer);
                        vertx.cancelTimer(check);
                    });
                })
                .andThen(over -> listeners--);
    }
}
