package dev.vedette.console.api;

import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** The request that an {@link Api.Endpoint} receives. */
@ApiStatus.Internal
public final class ApiRequest {

    private final RoutingContext context;
    private final JsonObject body;
    private final Caller caller;
    private final AuditLog audit;
    private final boolean readOnly;

    ApiRequest(RoutingContext context, JsonObject body, Caller caller, AuditLog audit, boolean readOnly) {
        this.context = context;
        this.body = body;
        this.caller = caller;
        this.audit = audit;
        this.readOnly = readOnly;
    }

    public RoutingContext context() {
        return context;
    }

    /** Returns the JSON body, which is empty for a GET request. */
    public JsonObject body() {
        return body;
    }

    public Caller caller() {
        return caller;
    }

    /** Returns a string from the body, or else the query parameter, or else an empty string. */
    public String text(String name) {
        return body.getValue(name) instanceof String text
                ? text
                : context.request().getParam(name, "");
    }

    /**
     * Returns an integer parameter, or {@code fallback} if it is absent. Throws a {@link Refusal} if it is invalid or
     * out of range.
     */
    public long number(String name, long fallback, long min, long max) {
        Object field = body.getValue(name);
        String text = field == null ? text(name) : field.toString();
        if (text.isEmpty()) {
            return fallback;
        }
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a number out of range.
        }
        throw new Refusal(400, Message.of("request.number", "name", name, "min", min, "max", max));
    }

    /** Returns whether the body has this field with the value true. */
    public boolean flag(String name) {
        return body.getValue(name) instanceof Boolean set && set;
    }

    public boolean may(Role role) {
        return (readOnly ? Role.VIEWER : caller.role()).includes(role);
    }

    /** Throws a {@link Refusal} unless the caller has at least this role. */
    public void require(Role role) {
        if (!may(role)) {
            throw new Refusal(
                    403,
                    readOnly
                            ? Message.of("request.read-only")
                            : Message.of("request.role", "role", Message.of("role." + role.label())));
        }
    }

    /** Returns whether the caller's login and role are unchanged. A stream must end once they are not. */
    public boolean isStillAdmitted() {
        return Caller.isStillAdmitted(context);
    }

    /**
     * Audits a command that is about to run. If the future fails, the command must not run.
     *
     * @param command one line without passwords
     */
    public Future<Void> audit(String node, String command) {
        return audit(node, command, "sent");
    }

    /** Audits a command with the given outcome. */
    public Future<Void> audit(String node, String command, String outcome) {
        return audit.record(context, caller.user(), node, Message.verbatim(command), outcome);
    }

    /** Audits a command and then runs it. A failure adds a second audit entry. */
    public Future<Reply> audited(String node, String command, Supplier<Future<Reply>> run) {
        return audit(node, command)
                .compose(recorded -> run.get().andThen(done -> {
                    if (done.failed()) {
                        audit(node, command, "no answer");
                    } else if (done.result() instanceof Reply.Error error) {
                        // Record only the error code, because the message may quote a password.
                        audit(node, command, "failed: " + error.value().split(" ", 2)[0]);
                    }
                }));
    }
}
