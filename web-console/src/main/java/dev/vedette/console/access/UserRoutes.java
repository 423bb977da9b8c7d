package dev.vedette.console.access;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Routes for managing local users.
 *
 * <pre>
 *   GET  /api/users
 *   POST /api/users         {"name", "role", "password"}; without a password, changes only the role
 *   POST /api/users/remove  {"name"}
 *   POST /api/password      {"old", "password"}; changes the caller's password
 * </pre>
 */
record UserRoutes(Vertx vertx, UsersFile users, PasswordCheck passwords, LoginRoutes logins, AuditLog audit) {

    void mount(Api api) {
        api.get("/api/users", Role.ADMINISTRATOR, request -> Future.succeededFuture(list()));
        api.post("/api/users", Role.ADMINISTRATOR, this::set);
        api.post("/api/users/remove", Role.ADMINISTRATOR, this::remove);
        api.post("/api/password", Role.VIEWER, this::changePassword);
    }

    private JsonObject list() {
        JsonArray list = new JsonArray();
        users.all()
                .forEach(account -> list.add(new JsonObject()
                        .put("name", account.name())
                        .put("role", account.role().label())));
        return new JsonObject().put("users", list);
    }

    private Future<JsonObject> set(ApiRequest request) {
        String name = request.text("name");
        String role = request.text("role");
        String password = request.text("password");
        return change(
                request,
                Message.of(
                        password.isEmpty() ? "audit.set-role" : "audit.set-user",
                        "name",
                        abbreviated(name),
                        "role",
                        abbreviated(role)),
                () -> {
                    if (password.isEmpty()) {
                        users.update(name, old -> new Account(name, Role.of(role), old.hash()));
                    } else {
                        users.put(Account.create(name, Role.of(role), password));
                    }
                    return list();
                });
    }

    private Future<JsonObject> remove(ApiRequest request) {
        String name = request.text("name");
        if (users.find(name).isEmpty()) {
            throw new Refusal(404, Message.of("users.unknown"));
        }
        return change(request, Message.of("audit.remove-user", "name", name), () -> {
            users.remove(name);
            return list();
        });
    }

    /** Changes the caller's password, which ends their other sessions. */
    private Future<JsonObject> changePassword(ApiRequest request) {
        String name = request.caller().name();
        String password = request.text("password");
        return passwords
                .check(request.context(), name, request.text("old"))
                .compose(checked -> change(
                        request,
                        Message.of("audit.own-password"),
                        () -> users.update(name, old -> Account.create(name, old.role(), password))))
                .map(account -> {
                    logins.begin(request.context(), account);
                    return new JsonObject();
                });
    }

    /**
     * Applies a change and audits it afterwards, so that access can be revoked even while the audit file is unwritable.
     */
    private <T> Future<T> change(ApiRequest request, Message action, Callable<T> change) {
        return vertx.executeBlocking(change)
                .onComplete(done ->
                        audit.record(request.context(), request.caller().user(), "", action, outcome(done.cause())))
                .recover(cause -> Future.failedFuture(
                        switch (cause) {
                            case InvalidAccount wrong -> new Refusal(400, wrong.reason());
                            case IllegalArgumentException wrong -> new Refusal(400, Refusal.reasonOf(wrong));
                            case IOException disk ->
                                new Refusal(503, Message.of("users.not-saved", "error", Refusal.reasonOf(disk)));
                            default -> cause;
                        }));
    }

    private static String outcome(@Nullable Throwable failure) {
        return failure == null ? "done" : failure instanceof IllegalArgumentException ? "refused" : "failed";
    }

    /** Limits text that is audited before it has been validated. */
    private static String abbreviated(String text) {
        return text.substring(0, Math.min(text.length(), 80));
    }
}
