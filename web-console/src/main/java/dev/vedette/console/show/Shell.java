package dev.vedette.console.show;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodeView;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Words;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a line from the web shell on the selected node, and formats the reply as redis-cli does. */
public final class Shell {

    /** Longer output is truncated to this many characters, followed by a notice. */
    static final int TEXT_LENGTH_MAX = 512 << 10;

    /** The credentials that the user entered for this command. */
    private record TypedLogin(String user, String password) implements NodeLogin {}

    private final NodeCalls calls;
    private final System.Logger log;

    public Shell(NodeCalls calls, System.Logger log) {
        this.calls = calls;
        this.log = log;
    }

    /**
     * Runs the command and returns {@code text} and {@code millis}, also for an error reply. If the command needs
     * confirmation, returns a {@code question} instead; the client then repeats the request with that text as {@code
     * agreed}.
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
        Role needed = ShellPermissions.needed(arguments);
        if (!request.may(needed)) {
            request.audit(id, arguments, "refused");
        }
        request.require(needed);
        if (request.body().getValue("ask") instanceof Boolean ask && ask) {
            // The prompt includes the node's role, so a role change requires a new confirmation.
            String question = DangerousCommands.question(arguments, node.get());
            if (!question.isEmpty() && !question.equals(request.text("agreed"))) {
                return Future.succeededFuture(new JsonObject().put("question", question));
            }
        }
        // Log only the command name, because arguments may be secret.
        log.log(
                System.Logger.Level.INFO,
                "Console shell: running " + arguments.get(0).toUpperCase(Locale.ROOT) + " on " + id);
        AtomicLong startedNanos = new AtomicLong();
        NodeLogin login =
                new TypedLogin(ByteText.encode(request.text("user")), ByteText.encode(request.text("password")));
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
