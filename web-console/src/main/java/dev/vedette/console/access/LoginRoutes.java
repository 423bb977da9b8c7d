package dev.vedette.console.access;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.api.UserId;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates each request by session cookie or Basic credentials.
 *
 * <pre>
 *   GET  /api/session   the caller and the available login methods
 *   POST /api/login     {"name", "password"}; sets the cookie
 *   POST /api/logout
 * </pre>
 *
 * <p>Responses never include WWW-Authenticate, because a browser would keep sending Basic credentials after a logout.
 */
final class LoginRoutes {

    private static final String BASIC = "Basic ";
    private static final int BODY_BYTES_MAX = 4096;

    private final ConsoleSettings options;
    private final UsersFile users;
    private final PasswordCheck passwords;
    private final NodePassword nodePassword;
    private final BrowserLogins sessions;
    private final AuditLog audit;
    private final Optional<Caller> anonymous;

    LoginRoutes(
            ConsoleSettings options,
            UsersFile users,
            PasswordCheck passwords,
            NodePassword nodePassword,
            BrowserLogins sessions,
            AuditLog audit) {
        this.nodePassword = nodePassword;
        this.options = options;
        this.users = users;
        this.passwords = passwords;
        this.sessions = sessions;
        this.audit = audit;
        this.anonymous = Optional.ofNullable(
                        options.needsLogin() ? options.access().anonymous() : Role.ADMINISTRATOR)
                .map(role -> new Caller("", role));
    }

    void mount(Router router) {
        for (String path : List.of("/api/*", "/metrics")) {
            withSession(router.route(path)).handler(this::identify);
        }
        router.get("/api/session").handler(this::session);
        router.post("/api/login")
                .handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX))
                .handler(context -> Api.serve(context, () -> logIn(context)));
        router.post("/api/logout").handler(this::logOut);
    }

    /** Gives the route's later handlers a session, which {@link #begin} needs. */
    Route withSession(Route route) {
        return route.handler(sessions::attachSession).handler(sessions::discardIfUnused);
    }

    private void identify(RoutingContext context) {
        String[] basic = basicCredentials(context.request().getHeader("Authorization"));
        // Basic credentials from a browser are meant for a reverse proxy, so they are ignored.
        boolean browser = context.request().getHeader("Sec-Fetch-Site") != null;
        boolean hasCredentials = basic.length == 2 && !browser;
        Supplier<Optional<Caller>> loggedIn = sessions.caller(context);
        NodePassword guard = activeNodePassword();
        if (guard != null) {
            admitLater(
                    context,
                    () -> guard.anonymousRole(context)
                            .compose(role -> hasCredentials && role != Role.ADMINISTRATOR
                                    ? guard.check(context, basic[1])
                                    : Future.succeededFuture(
                                            () -> loggedIn.get().or(() -> Optional.of(new Caller("", role))))));
        } else if (hasCredentials && options.needsLogin()) {
            admitLater(
                    context, () -> passwords.check(context, basic[0], basic[1]).map(account -> () -> current(account)));
        } else {
            admit(context, () -> loggedIn.get().or(() -> anonymous));
        }
    }

    private @Nullable NodePassword activeNodePassword() {
        return !options.needsLogin() && nodePassword.isRequired() ? nodePassword : null;
    }

    private static void admitLater(RoutingContext context, Supplier<Future<Supplier<Optional<Caller>>>> check) {
        context.request().pause();
        check.get().onComplete(done -> {
            if (done.succeeded()) {
                admit(context, done.result());
            } else {
                Api.fail(context, done.cause());
            }
            if (!context.request().isEnded()) {
                context.request().resume();
            }
        });
    }

    private static String[] basicCredentials(@Nullable String header) {
        try {
            return header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())
                    ? new String[0]
                    : new String(
                                    Base64.getDecoder()
                                            .decode(header.substring(BASIC.length())
                                                    .strip()),
                                    StandardCharsets.UTF_8)
                            .split(":", 2);
        } catch (IllegalArgumentException notBase64) {
            return new String[0];
        }
    }

    private static void admit(RoutingContext context, Supplier<Optional<Caller>> lookup) {
        Caller.attach(context, lookup);
        context.next();
    }

    /** Returns the user with their current role; empty if the user was removed or the password has changed. */
    private Optional<Caller> current(Account checked) {
        return users.find(checked.name())
                .filter(now -> now.hash().equals(checked.hash()))
                .map(Account::caller);
    }

    private void session(RoutingContext context) {
        Caller caller = Caller.of(context);
        Api.send(
                context,
                200,
                new JsonObject()
                        .put("name", caller == null ? "" : caller.name())
                        .put("role", caller == null ? "" : caller.role().label())
                        .put(
                                "hasPassword",
                                caller != null && users.find(caller.name()).isPresent())
                        .put("logins", options.needsLogin())
                        .put("nodePassword", activeNodePassword() != null)
                        .put("sso", options.access().openId() != null)
                        .put("readOnly", options.readOnly()));
    }

    private Future<JsonObject> logIn(RoutingContext context) {
        JsonObject body = Api.body(context);
        if (!(body.getValue("name") instanceof String name)
                || !(body.getValue("password") instanceof String password)) {
            throw new Refusal(400, Message.of("login.incomplete"));
        }
        NodePassword guard = activeNodePassword();
        if (guard != null) {
            return guard.check(context, password).map(lookup -> {
                begin(context, NodePassword.USER.user(), lookup);
                return JsonObject.of(
                        "name",
                        NodePassword.USER.name(),
                        "role",
                        NodePassword.USER.role().label());
            });
        }
        return passwords.check(context, name, password).map(account -> {
            begin(context, account);
            return new JsonObject().put("name", name).put("role", account.role().label());
        });
    }

    void begin(RoutingContext context, Account account) {
        begin(context, UserId.local(account.name()), () -> current(account));
    }

    /** Starts a session. Does not wait for the audit log, so that users can still log in when the disk is full. */
    void begin(RoutingContext context, UserId user, Supplier<Optional<Caller>> caller) {
        sessions.begin(context, user, caller);
        audit.record(context, user, "", Message.of("audit.log-in"), "done");
    }

    private void logOut(RoutingContext context) {
        sessions.caller(context)
                .get()
                .ifPresent(caller -> audit.record(context, caller.user(), "", Message.of("audit.log-out"), "done"));
        context.session().destroy();
        Api.send(context, 200, new JsonObject());
    }
}
