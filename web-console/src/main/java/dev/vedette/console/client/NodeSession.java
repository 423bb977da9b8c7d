package dev.vedette.console.client;

import dev.vedette.client.Connection;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends commands to one node, over a connection or the event bus. See {@link Nodes#with}. */
public final class NodeSession {

    /** Delivers commands and collects their replies. */
    interface Transport {
        Future<List<Reply>> send(List<List<String>> commands);
    }

    private final String id;
    private final Transport transport;
    private final @Nullable Connection link;

    NodeSession(String id, Transport transport, @Nullable Connection link) {
        this.id = id;
        this.transport = transport;
        this.link = link;
    }

    public String id() {
        return id;
    }

    /** Pipelines independent commands. Error replies are returned and do not fail the future. */
    public Future<List<Reply>> pipeline(List<List<String>> commands) {
        return transport.send(commands).recover(cause -> Future.failedFuture(unreachable(id, cause)));
    }

    /** Runs a command. An error reply is returned and does not fail the future. */
    public Future<Reply> call(List<String> command) {
        return pipeline(List.of(command)).map(List::getFirst);
    }

    /** Runs a command. An error reply fails the future. */
    public Future<Reply> ask(String... command) {
        return call(List.of(command)).map(this::unlessError);
    }

    /** Like {@link #ask}, but first writes the command to the audit log. */
    public Future<Reply> audited(ApiRequest request, List<String> command) {
        return request.audited(
                        id, CommandText.audited(command), () -> call(command).recover(NodeSession::unconfirmed))
                .map(this::unlessError);
    }

    /** Adds to the failure of a command that was sent that it may still take effect. */
    public static <T> Future<T> unconfirmed(Throwable cause) {
        return Future.failedFuture(new Refusal(502, Refusal.reasonOf(cause).and(Message.of("node.unconfirmed"))));
    }

    /** Queries the node for the default INFO sections. */
    public Future<InfoFields> info() {
        return ask("INFO").map(reply -> InfoFields.parse(ByteText.decode(ReplyFields.bytes(reply))));
    }

    /** Fails unless the node currently reports the master role. */
    public Future<Void> requireMaster() {
        return info().compose(info -> info.text("role").equals("master")
                ? Future.succeededFuture()
                : Future.failedFuture(new Refusal(409, Message.of("node.not-master", "node", id))));
    }

    /** Returns the reply, or throws a {@link Refusal} if it is an error. */
    public Reply unlessError(Reply reply) {
        if (!(reply instanceof Reply.Error(String error))) {
            return reply;
        }
        throw new Refusal(
                409,
                switch (error.split(" ", 2)[0]) {
                    case "NOAUTH" -> Message.of("node.needs-password", "node", id);
                    case "CROSSSLOT" -> Message.of("node.cross-slot");
                    default -> Message.of("node.replied", "node", id, "reply", error);
                });
    }

    /**
     * Returns the connection, for stateful commands such as SELECT. Throws a {@link Refusal} if the session uses the
     * event bus.
     */
    public Connection connection() {
        if (link == null) {
            throw new Refusal(502, Message.of("node.bus-only", "node", id));
        }
        return link;
    }

    boolean hasConnection() {
        return link != null;
    }

    public void close() {
        if (link != null) {
            link.close();
        }
    }

    public static Refusal unreachable(String id, Throwable cause) {
        // Netty prefixes the reason with the name of the system call.
        String reason = String.valueOf(cause.getMessage()).replaceFirst("^.*failed with error\\(-?\\d+\\): ", "");
        return new Refusal(502, Message.of("node.no-reply", "node", id, "error", reason));
    }
}
