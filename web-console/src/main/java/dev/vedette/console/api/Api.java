package dev.vedette.console.api;

import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Mounts JSON routes, each with a minimum role. */
@ApiStatus.Internal
public final class Api {

    private static final int BODY_BYTES_MAX = 256 << 10;

    /**
     * Handles a request. A thrown or returned {@link Refusal} becomes an error response; any other failure is a bug.
     */
    @FunctionalInterface
    public interface Endpoint {
        Future<JsonObject> answer(ApiRequest request);
    }

    private final Router router;
    private final AuditLog audit;
    private final boolean readOnly;

    /**
     * Creates an API on a router whose earlier handlers attach the {@link Caller}.
     *
     * @param readOnly true limits every user to the viewer role
     */
    public Api(Router router, AuditLog audit, boolean readOnly) {
        this.router = router;
        this.audit = audit;
        this.readOnly = readOnly;
    }

    public void get(String path, Role role, Endpoint endpoint) {
        router.get(path)
                .handler(demand(role))
                .handler(context -> serve(context, () -> endpoint.answer(request(context, new JsonObject()))));
    }

    public void post(String path, Role role, Endpoint endpoint) {
        post(path, role, BODY_BYTES_MAX, endpoint);
    }

    public void post(String path, Role role, int bodyBytesMax, Endpoint endpoint) {
        // Check the role in a separate route, so that the body of a rejected request is not buffered.
        router.post(path).handler(demand(role));
        router.post(path)
                .handler(BodyHandler.create(false).setBodyLimit(bodyBytesMax))
                .handler(context -> serve(context, () -> endpoint.answer(request(context, body(context)))));
    }

    /** Like {@link #post}, for a route that changes a node. An attempt by a logged-in user without the role is audited. */
    public void change(String path, Role role, int bodyBytesMax, Endpoint endpoint) {
        router.post(path).handler(context -> {
            Caller caller = Caller.of(context);
            if (caller != null
                    && !caller.name().isEmpty()
                    && !request(context, new JsonObject()).may(role)) {
                audit.record(context, caller.user(), "", Message.verbatim("POST " + path), "refused: forbidden");
            }
            context.next();
        });
        post(path, role, bodyBytesMax, endpoint);
    }

    public void change(String path, Role role, Endpoint endpoint) {
        change(path, role, BODY_BYTES_MAX, endpoint);
    }

    /** Returns a handler that rejects requests below this role. */
    public Handler<RoutingContext> demand(Role role) {
        return context -> {
            try {
                request(context, new JsonObject()).require(role);
            } catch (Refusal refusal) {
                fail(context, refusal);
                return;
            }
            context.next();
        };
    }

    private ApiRequest request(RoutingContext context, JsonObject body) {
        Caller caller = Caller.of(context);
        if (caller == null) {
            throw new Refusal(401, Message.of("request.log-in"));
        }
        return new ApiRequest(context, body, caller, audit, readOnly);
    }

    /** Returns the request body; throws a {@link Refusal} if it is not a JSON object. */
    public static JsonObject body(RoutingContext context) {
        JsonObject body;
        try {
            body = context.body().asJsonObject();
        } catch (RuntimeException notJson) {
            body = null;
        }
        if (body == null) {
            throw new Refusal(400, Message.of("request.not-json"));
        }
        return body;
    }

    /** Sends the result of {@code answer} as JSON, or its failure as an error. Does not check roles. */
    public static void serve(RoutingContext context, Supplier<Future<JsonObject>> answer) {
        Future.succeededFuture()
                .compose(now -> answer.get())
                .onSuccess(body -> send(context, 200, body))
                .onFailure(cause -> fail(context, cause));
    }

    public static void fail(RoutingContext context, Throwable cause) {
        if (cause instanceof Refusal refusal) {
            refuse(context, refusal.status(), Refusal.reasonOf(refusal));
        } else {
            context.fail(cause);
        }
    }

    public static void refuse(RoutingContext context, int status, Message reason) {
        send(context, status, reason.putInto(new JsonObject(), "error"));
    }

    public static void send(RoutingContext context, int status, JsonObject body) {
        HttpServerResponse response = context.response();
        if (!response.closed() && !response.headWritten()) {
            response.setStatusCode(status)
                    .putHeader("Content-Type", "application/json; charset=utf-8")
                    .putHeader("Cache-Control", "no-store")
                    .end(body.toBuffer());
        }
    }
}
