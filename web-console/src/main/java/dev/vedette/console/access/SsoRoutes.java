package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Caller;
import dev.vedette.console.api.UserId;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.OpenIdSettings;
import dev.vedette.messages.Message;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Redirects the browser to the OpenID provider and handles the callback. A refused login is logged with its reason, and the browser
 * returns to the page with {@code ?sso=failed} or {@code ?sso=no-role}.
 */
record SsoRoutes(
        OpenIdProvider provider,
        OpenIdSettings openId,
        ConsoleSettings options,
        LoginRoutes logins,
        AuditLog audit,
        System.Logger log) {

    private static final String CALLBACK = "/sso/callback";
    private static final String COOKIE = "sso";
    private static final long ATTEMPT_MILLIS = 10 * 60_000;
    private static final int LOG_CHARS_MAX = 2000;

    void mount(Router router) {
        router.get("/sso/login").handler(this::login);
        logins.withSession(router.get(CALLBACK)).handler(this::callback);
    }

    private void login(RoutingContext context) {
        String rejectedHost = PublicAddress.of(context.request(), options).rejectedHost();
        if (!rejectedHost.isEmpty() && openId.redirectUrl().isEmpty()) {
            warn("Single sign-on ignores the forwarded host " + rejectedHost + "; allow it with --allowed-host");
        }
        OpenIdProvider.Attempt attempt = attempt(context, Tokens.random());
        setCookie(context, attempt.verifier(), ATTEMPT_MILLIS);
        provider.loginUrl(attempt)
                .onSuccess(url -> redirect(context, url))
                .onFailure(cause -> fail(context, reason(cause)));
    }

    private void callback(RoutingContext context) {
        HttpServerRequest request = context.request();
        Cookie cookie = request.getCookie(BrowserLogins.cookieName(request, COOKIE));
        OpenIdProvider.Attempt attempt = attempt(context, cookie == null ? "" : cookie.getValue());
        setCookie(context, "", 0);
        String code = request.getParam("code", "");
        if (attempt.verifier().isEmpty()) {
            fail(
                    context,
                    "the browser sent no login cookie; the login took over 10 minutes or started on another host");
        } else if (!attempt.state().equals(request.getParam("state"))) {
            fail(context, "the callback's state does not match this browser's latest login");
        } else if (code.isBlank()) {
            String description = request.getParam("error_description");
            fail(
                    context,
                    "the provider returned " + request.getParam("error", "no authorization code")
                            + (description == null ? "" : " (" + description + ")"));
        } else {
            provider.redeem(attempt, code, request.getParam("iss"))
                    .onSuccess(claims -> admit(context, claims))
                    .onFailure(cause -> fail(context, reason(cause)));
        }
    }

    /** The attempt is kept in the browser, because a session would let anyone fill the console's memory. */
    private static void setCookie(RoutingContext context, String verifier, long lifetimeMillis) {
        context.response()
                .addCookie(Cookie.cookie(BrowserLogins.cookieName(context.request(), COOKIE), verifier)
                        .setPath("/")
                        .setMaxAge(lifetimeMillis / 1000)
                        .setHttpOnly(true)
                        .setSecure(PublicAddress.isHttps(context.request()))
                        .setSameSite(CookieSameSite.LAX));
    }

    private void admit(RoutingContext context, UserClaims claims) {
        UserId user = claims.user();
        String who = user.name() + " (subject " + user.subject() + ")";
        Optional<Caller> caller = claims.role(openId).map(role -> new Caller(user, role));
        if (caller.isPresent()) {
            if (!claims.userInfoProblem().isEmpty()) {
                warn("Single sign-on used only the ID token for " + who + ": " + claims.userInfoProblem());
            }
            logins.begin(context, user, () -> caller);
            redirect(context, "../");
            return;
        }
        audit.record(context, user, "", Message.of("audit.log-in"), "refused");
        if (claims.userInfoProblem().isEmpty()) {
            warn("Single sign-on refused " + who + ": " + claims.whyNoRole(openId));
            redirect(context, "../?sso=no-role");
        } else {
            fail(
                    context,
                    claims.userInfoProblem() + ". The ID token alone grants " + who + " no role: "
                            + claims.whyNoRole(openId));
        }
    }

    private OpenIdProvider.Attempt attempt(RoutingContext context, String verifier) {
        PublicAddress address = PublicAddress.of(context.request(), options);
        return new OpenIdProvider.Attempt(
                verifier,
                openId.redirectUrl().isEmpty() ? address.origin() + address.prefix() + CALLBACK : openId.redirectUrl());
    }

    private static String reason(Throwable cause) {
        return cause instanceof SsoException ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private void fail(RoutingContext context, String reason) {
        warn("Single sign-on failed: " + reason);
        redirect(context, "../?sso=failed");
    }

    /** Logs one line of bounded length, since the browser and the provider control parts of the message. */
    private void warn(String message) {
        String line = message.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
        log.log(System.Logger.Level.WARNING, line.substring(0, Math.min(line.length(), LOG_CHARS_MAX)));
    }

    private static void redirect(RoutingContext context, String url) {
        context.response()
                .setStatusCode(302)
                .putHeader("Location", url)
                .putHeader("Cache-Control", "no-store")
                .end();
    }
}
