package dev.vedette.console.access;

import dev.vedette.console.api.Caller;
import dev.vedette.console.api.UserId;
import io.vertx.core.Vertx;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a browser's login in its vertx-web session. The session handler knows only an idle timeout, so this adds a fixed lifetime and a
 * limit per user.
 */
final class BrowserLogins {

    static final long LIFETIME_MILLIS = 12 * 3600_000L;
    static final int PER_USER_MAX = 50;

    private static final String KEY = "login";
    private static final int ID_BYTES = 32;
    private static final long REAPER_MILLIS = 3600_000;

    private record Login(Session session, UserId user, long endMillis, Supplier<Optional<Caller>> caller) {}

    /** Oldest first. */
    private final List<Login> logins = new ArrayList<>();

    private final SessionStore store;
    private final LongSupplier clock;

    BrowserLogins(Vertx vertx, LongSupplier clock) {
        // Consoles on one Vert.x instance must not accept each other's sessions.
        this.store = LocalSessionStore.create(vertx, "vedette.sessions." + Tokens.random(), REAPER_MILLIS);
        this.clock = clock;
    }

    /** Includes the port, because browsers share cookies among all ports of a host. */
    static String cookieName(HttpServerRequest request, String purpose) {
        return "vedette-" + purpose + "-" + Math.max(0, request.authority().port());
    }

    /** Gives the request its session. The handler is per request, because a proxy decides the cookie's name and Secure flag. */
    void attachSession(RoutingContext context) {
        SessionHandler.create(store)
                .setSessionCookieName(cookieName(context.request(), "session"))
                .setCookieHttpOnlyFlag(true)
                .setCookieSecureFlag(PublicAddress.isHttps(context.request()))
                // Strict would drop the cookie on the cross-site redirect back from the OpenID provider.
                .setCookieSameSite(CookieSameSite.LAX)
                .setCookieMaxAge(LIFETIME_MILLIS / 1000)
                .setSessionTimeout(LIFETIME_MILLIS)
                .setMinLength(ID_BYTES)
                .handle(context);
    }

    /** Stores no session without a login, so that anonymous requests take no memory. Must follow {@link #attachSession}. */
    void discardIfUnused(RoutingContext context) {
        context.addHeadersEndHandler(_ -> {
            if (context.session().isEmpty()) {
                context.session().destroy();
            }
        });
        context.next();
    }

    /**
     * Logs the browser in, under a new session ID.
     *
     * @param caller evaluated on every request, so that changes to the user apply immediately
     */
    void begin(RoutingContext context, UserId user, Supplier<Optional<Caller>> caller) {
        Session session = context.session();
        Login login = new Login(session, user, clock.getAsLong() + LIFETIME_MILLIS, caller);
        session.put(KEY, login).regenerateId();
        logins.removeIf(other -> !isValid(other));
        List<Login> own =
                logins.stream().filter(other -> other.user().isSameUser(user)).toList();
        if (own.size() >= PER_USER_MAX) {
            store.delete(own.getFirst().session().id());
            own.getFirst().session().destroy();
        }
        logins.add(login);
    }

    /** Returns a lookup of the request's logged-in user, which is empty once that login has ended. */
    Supplier<Optional<Caller>> caller(RoutingContext context) {
        Optional<Login> login = Optional.ofNullable(context.session().get(KEY));
        return () -> login.filter(this::isValid).flatMap(valid -> valid.caller().get());
    }

    private boolean isValid(Login login) {
        return clock.getAsLong() < login.endMillis()
                && login.equals(login.session().get(KEY));
    }

    /** Ends all sessions. */
    void close() {
        store.close();
    }
}
