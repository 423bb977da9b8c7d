package dev.vedette.console.shell;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandTable;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.operate.RecoveryPreview;
import dev.vedette.console.settings.Credentials;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs lines from the web shell, and formats the replies as redis-cli does.
 *
 * <pre>
 *   POST /api/shell/open      takes node, and optionally db, user and password; returns {"session": {id, db, transaction, queued, open}},
 *                             or no session if the node is reachable only over the event bus
 *   POST /api/command         takes node, line and optionally session; returns {"text": ...} and the session's state
 *   POST /api/shell/status    returns the session's state; status 410 if its connection is lost
 *   POST /api/shell/close
 *   POST /api/shell/commands  returns the node's commands with their syntax
 * </pre>
 *
 * Without a session each command runs on its own connection, so SELECT, MULTI and similar commands are refused.
 */
public final class Shell {
    /** Longer output is truncated to this many characters, followed by a notice. */
    static final int TEXT_LENGTH_MAX = 512 << 10;

    private static final int REPLY_BYTES_MAX = 64 << 20;
    private static final int SETTINGS_LOOKED_UP_MAX = 16;

    private final Nodes nodes;
    private final NodeCalls calls;
    private final ShellSessions sessions;
    private final BiConsumer<String, String> onFailover;
    private final System.Logger log;

    /** {@code onFailover} receives the master's ID or name, and the user's name, before a command that starts a failover. */
    public Shell(
            Nodes nodes,
            NodeCalls calls,
            LongSupplier clock,
            BiConsumer<String, String> onFailover,
            System.Logger log) {
        this.nodes = nodes;
        this.calls = calls;
        this.sessions = new ShellSessions(clock);
        this.onFailover = onFailover;
        this.log = log;
    }

    public void mount(Api api) {
        api.post("/api/command", Role.OPERATOR, this::run);
        api.post("/api/shell/open", Role.OPERATOR, this::open);
        api.post(
                "/api/shell/status",
                Role.OPERATOR,
                request -> Future.succeededFuture(
                        JsonObject.of("session", session(request).json())));
        api.post("/api/shell/close", Role.OPERATOR, request -> {
            sessions.find(request).ifPresent(session -> session.node.close());
            return Future.succeededFuture(new JsonObject());
        });
        api.post(
                "/api/shell/commands",
                Role.OPERATOR,
                request -> nodes.with(request.text("node"), node -> node.call(List.of("COMMAND", "DOCS")))
                        .map(docs -> JsonObject.of("commands", CommandHelp.of(docs)))
                        // The shell works without help, and reports an unreachable node itself.
                        .otherwise(JsonObject.of("commands", List.of())));
    }

    /** Closes abandoned sessions; call it periodically. */
    public void tick() {
        sessions.closeIdle();
    }

    /** On Hazelcast cluster members the shell has only the user's own credentials, as it has over the event bus. */
    private Future<JsonObject> open(ApiRequest request) {
        NodeView node = node(request);
        long database = Nodes.database(request);
        NodeLogin typed = typedLogin(request);
        boolean member = node.via() == NodeView.Via.BUS;
        return nodes.connect(node, member || !typed.password().isEmpty() ? typed : nodes.loginFor(node))
                .transform(connected -> {
                    if (connected.failed()) {
                        return member && database == 0
                                ? Future.succeededFuture(new JsonObject())
                                : Future.failedFuture(connected.cause());
                    }
                    ShellSessions.Session session =
                            sessions.add(request.caller().user(), connected.result());
                    Future<?> selected = database == 0
                            ? Future.succeededFuture()
                            : send(session, List.of("SELECT", Long.toString(database)))
                                    .map(session.node::unlessError);
                    return selected.map(done -> JsonObject.of("session", session.json()))
                            .onFailure(cause -> session.node.close());
                });
    }

    /**
     * Runs the command and returns {@code text} and {@code millis}, also for an error reply. If the command needs confirmation, returns a
     * {@code question} instead; the client then repeats the request with that text as {@code agreed}.
     */
    private Future<JsonObject> run(ApiRequest request) {
        NodeView node = node(request);
        List<String> command = ShellLine.parse(request.text("line"));
        return tableFor(request, node, command).compose(table -> {
            Optional<CommandTable.Entry> entry = table.find(command);
            String audited = CommandText.audited(
                    table.redact(command),
                    index -> entry.isPresent() && entry.get().isKey(index, command.size()));
            Optional<Role> needed = ShellPermissions.needed(command, table);
            if (!request.may(needed.orElse(Role.ADMINISTRATOR))) {
                request.audit(node.id(), audited, "refused");
                request.require(
                        needed.orElseThrow(() -> new Refusal(403, Message.of("shell.unlisted", "node", node.id()))));
            }
            return run(request, node, command, audited);
        });
    }

    /**
     * Queries the command's entry if the role or the audit text depends on it. Uses another connection, because the shell's may be
     * in a transaction.
     */
    private Future<CommandTable> tableFor(ApiRequest request, NodeView node, List<String> command) {
        boolean decidesRole = !request.may(Role.ADMINISTRATOR)
                && ShellPermissions.needed(command, CommandTable.EMPTY).isEmpty();
        if (!decidesRole
                && !CommandTable.needsRedaction(command)
                && command.stream().allMatch(word -> word.length() <= CommandText.AUDITED_BYTES_MAX)) {
            return Future.succeededFuture(CommandTable.EMPTY);
        }
        List<String> query = List.of("COMMAND", "INFO", command.getFirst());
        return calls.query(node, query, nodes.loginFor(node))
                .expecting(reply -> !reply.isError())
                .recover(_ -> calls.run(node, query, typedLogin(request)))
                .transform(done -> {
                    if (done.succeeded() && !done.result().isError()) {
                        return Future.succeededFuture(new CommandTable(done.result()));
                    } else if (!decidesRole) {
                        return Future.succeededFuture(CommandTable.EMPTY);
                    }
                    Message cause = done.failed()
                            ? Refusal.reasonOf(unreachable(node, done.cause()))
                            : Message.of("node.replied", "node", node.id(), "reply", ReplyFields.bytes(done.result()));
                    return Future.failedFuture(new Refusal(502, Message.of("shell.no-table", "cause", cause)));
                });
    }

    private Future<JsonObject> run(ApiRequest request, NodeView node, List<String> command, String audited) {
        ShellSessions.Session session = request.text("session").isEmpty() ? null : session(request);
        if (session == null ? ConnectionEffects.isStateful(command) : ConnectionEffects.isStreaming(command)) {
            throw new Refusal(
                    409,
                    Message.of(
                            session == null ? "shell.needs-session" : "shell.streaming",
                            "command",
                            Escapes.line(command.getFirst()).toUpperCase(Locale.ROOT)));
        }
        long database = session == null ? 0 : session.state.nextDatabase();
        // The prompt includes the node's role, so a role change requires a new confirmation.
        Future<JsonObject> prompt = request.flag("ask")
                ? prompt(request, node, command, database)
                : Future.succeededFuture(new JsonObject());
        return prompt.compose(asked -> {
            String question = asked.getString("question", "");
            return question.isEmpty() || question.equals(request.text("agreed"))
                    ? execute(request, node, session, command, audited, database)
                    : Future.succeededFuture(asked);
        });
    }

    /** Returns the {@code question}, which is empty for a harmless command, and the {@code candidates} of a recovery. */
    private Future<JsonObject> prompt(ApiRequest request, NodeView node, List<String> command, long database) {
        return settings(request, node, command).compose(settings -> {
            Message question = DangerousCommands.question(command, node, database, settings);
            if (!DangerousCommands.isRecovery(command)) {
                return Future.succeededFuture(question.putInto(new JsonObject(), "question"));
            }
            return calls.run(node, RecoveryPreview.dryRunOf(command), typedLogin(request))
                    .recover(cause -> Future.failedFuture(unreachable(node, cause)))
                    .map(RecoveryPreview::of)
                    .map(preview -> question.and(preview.outcome())
                            .putInto(JsonObject.of("candidates", preview.candidates()), "question"));
        });
    }

    private Future<JsonObject> execute(
            ApiRequest request,
            NodeView node,
            ShellSessions.@Nullable Session session,
            List<String> command,
            String audited,
            long database) {
        String name = command.getFirst().toUpperCase(Locale.ROOT);
        // Log only the command name, because arguments may be secret.
        log.log(System.Logger.Level.INFO, "Console shell: running " + name + " on " + node.id());
        if (name.equals("FAILOVER")
                || name.equals("SENTINEL")
                        && command.size() > 2
                        && command.get(1).equalsIgnoreCase("FAILOVER")) {
            onFailover.accept(
                    name.equals("FAILOVER") ? node.id() : ByteText.decode(command.get(2)),
                    request.caller().name());
        } else if (name.equals("CLUSTER")
                && command.size() > 1
                && command.get(1).equalsIgnoreCase("FAILOVER")) {
            onFailover.accept(node.following().master(), request.caller().name());
        }
        AtomicLong startedNanos = new AtomicLong();
        return request.audited(database == 0 ? node.id() : node.id() + "/" + database, audited, () -> {
                    startedNanos.set(System.nanoTime());
                    return session == null
                            ? calls.run(node, command, typedLogin(request))
                                    .recover(cause -> wasNotSent(cause)
                                            ? Future.failedFuture(unreachable(node, cause))
                                            : NodeSession.unconfirmed(unreachable(node, cause)))
                            : send(session, command);
                })
                .map(reply -> {
                    String text = CliText.of(command, reply);
                    if (text.length() > TEXT_LENGTH_MAX) {
                        text = text.substring(0, TEXT_LENGTH_MAX) + "\n(truncated: the reply has " + text.length()
                                + " characters)";
                    }
                    JsonObject answer = JsonObject.of(
                            "text",
                            text,
                            "isError",
                            reply.isError(),
                            "millis",
                            (System.nanoTime() - startedNanos.get()) / 1_000_000);
                    return session == null ? answer : answer.put("session", session.json());
                });
    }

    /** Closes the session after a timeout, because a late reply would be taken for that of the next command. */
    private static Future<Reply> send(ShellSessions.Session session, List<String> command) {
        session.node.connection().limitInput(REPLY_BYTES_MAX);
        return session.node
                .call(command)
                .onSuccess(reply -> session.state.update(command, reply))
                .recover(cause -> {
                    session.node.close();
                    return Future.failedFuture(
                            new Refusal(410, Message.of("shell.lost-during", "cause", Refusal.reasonOf(cause))));
                });
    }

    /** Reads the settings that a CONFIG SET would change. Uses another connection, because the shell's may be in a transaction. */
    private Future<Map<String, String>> settings(ApiRequest request, NodeView node, List<String> command) {
        Map<String, String> settings = new HashMap<>();
        return Future.all(DangerousCommands.changedSettings(command).stream()
                        .limit(SETTINGS_LOOKED_UP_MAX)
                        .map(name -> calls.run(node, List.of("CONFIG", "GET", name), typedLogin(request))
                                .onSuccess(reply -> settings.putAll(ReplyFields.pairs(reply)))
                                .otherwiseEmpty())
                        .toList())
                .map(settings);
    }

    private ShellSessions.Session session(ApiRequest request) {
        return sessions.find(request)
                .orElseThrow(() -> new Refusal(410, Message.of("shell.lost", "node", request.text("node"))));
    }

    private NodeView node(ApiRequest request) {
        NodeView node = nodes.get(request.text("node"));
        if (node.via() == NodeView.Via.MENTION) {
            throw new Refusal(409, Message.of("node.not-polled", "node", node.id()));
        }
        return node;
    }

    private static NodeLogin typedLogin(ApiRequest request) {
        return new Credentials(ByteText.encode(request.text("user")), ByteText.encode(request.text("password")));
    }

    private static boolean wasNotSent(Throwable cause) {
        return cause instanceof ConnectException || hasNoHandler(cause);
    }

    private static boolean hasNoHandler(Throwable cause) {
        return cause instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    }

    private static Refusal unreachable(NodeView node, Throwable cause) {
        return hasNoHandler(cause)
                ? new Refusal(502, Message.of("shell.no-handler", "node", node.id()))
                : NodeSession.unreachable(node.id(), cause);
    }
}
