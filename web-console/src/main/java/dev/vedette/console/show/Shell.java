package dev.vedette.console.show;

import dev.vedette.console.Logins;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodeView;
import dev.vedette.wire.syntax.ByteText;
import dev.vedette.wire.syntax.Words;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a line typed into the shell at the chosen node and renders the answer as redis-cli would. */
public final class Shell {

    /** Longest text sent to a browser, in characters; a longer one is cut, with a line that says so. */
    static final int TEXT_LENGTH_MAX = 512 << 10;

    private final NodeCalls calls;
    private final System.Logger log;

    /** A shell whose commands go this way. */
    public Shell(NodeCalls calls, System.Logger log) {
        this.calls = calls;
        this.log = log;
    }

    /**
     * Answers {@code text} and {@code millis}, also where the node replies with an error. Or answers a {@code question}:
     * then nothing has run, and will when the same request comes again with the question as {@code agreed}.
     */
    Future<JsonObject> run(ClusterView view, ApiRequest request) {
        String id = request.text("node");
        Optional<NodeView> node =
                view.nodes().stream().filter(n -> n.id().equals(id)).findFirst();
        if (node.isEmpty()) {
            return refused(404, "No such node: " + id);
        }
        if (node.get().via() == NodeView.Via.MENTION) {
            return refused(
                    409, "This node is known from others only; point the console at it (option nodes) to reach it.");
        }
        List<String> arguments = Words.split(ByteText.encode(request.text("line")));
        if (arguments == null) {
            return refused(400, "Invalid argument(s): a quote is not closed, or goes on right after closing.");
        }
        if (arguments.isEmpty()) {
            return refused(400, "No command.");
        }
        Role needed = ShellRights.needed(arguments);
        if (!request.may(needed)) {
            request.audit(id, arguments, "refused");
        }
        request.require(needed);
        if (request.body().getValue("ask") instanceof Boolean ask && ask) {
            // Asked anew if the node has another role than the operator was told of.
            String question = Caution.question(arguments, node.get());
            if (!question.isEmpty() && !question.equals(request.text("agreed"))) {
                return Future.succeededFuture(new JsonObject().put("question", question));
            }
        }
        // The name only: arguments may be secrets.
        log.log(
                System.Logger.Level.INFO,
                "Console shell runs " + arguments.get(0).toUpperCase(Locale.ROOT) + " at " + id);
        AtomicLong startedNanos = new AtomicLong();
        Logins.Login login =
                new Logins.Login(ByteText.encode(request.text("user")), ByteText.encode(request.text("password")));
        return request.audited(id, arguments, () -> {
                    startedNanos.set(System.nanoTime());
                    return calls.run(node.get(), arguments, login);
                })
                .map(reply -> {
                    String text = CliText.of(arguments, reply);
                    if (text.length() > TEXT_LENGTH_MAX) {
                        text = text.substring(0, TEXT_LENGTH_MAX) + "\n(cut: the answer has " + text.length()
                                + " characters)";
                    }
                    return new JsonObject()
                            .put("text", text)
                            .put("isError", reply.isError())
                            .put("millis", (System.nanoTime() - startedNanos.get()) / 1_000_000);
                })
                .recover(cause -> cause instanceof Refusal
                        ? Future.failedFuture(cause)
                        : refused(502, "No answer from " + id + ": " + reason(cause)));
    }

    private static String reason(Throwable cause) {
        if (cause instanceof ReplyException reply) {
            return switch (reply.failureType()) {
                case TIMEOUT -> "it did not reply in time.";
                case NO_HANDLERS -> "it takes no commands (it may be down).";
                default -> String.valueOf(reply.getMessage());
            };
        }
        return String.valueOf(cause.getMessage());
    }

    private static Future<JsonObject> refused(int status, String reason) {
        return Future.failedFuture(new Refusal(status, reason));
    }
}
