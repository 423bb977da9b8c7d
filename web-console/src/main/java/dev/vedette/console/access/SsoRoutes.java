package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Caller;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** The way to the OpenID provider and back. A failure leads to the page with {@code ?sso=failed} or {@code ?sso=no-role}. */
record SsoRoutes(OpenIdProvider provider, String redirectUrl, LoginRoutes logins, AuditLog audit, System.Logger log) {

    private static final String CALLBACK = "/sso/callback";
    private static final String COOKIE = "sso";
    private static final long ATTEMPT_MILLIS = 10 * 60_000;

    void mount(Router router) {
        router.get("/sso/login").handler(this::leave);
        router.get(CALLBACK).handler(this::comeBack);
    }

    private void leave(RoutingContext context) {
        OpenIdProvider.Attempt attempt = attempt(context, Tokens.random());
        Cookies.write(context, COOKIE, attempt.verifier(), ATTEMPT_MILLIS);
        provider.loginUrl(attempt)
                .onSuccess(url -> redirect(context, url))
                .onFailure(cause -> failed(context, cause.toString()));
    }

    private void comeBack(RoutingContext context) {
        OpenIdProvider.Attempt attempt = attempt(context, Cookies.read(context, COOKIE));
        Cookies.write(context, COOKIE, "", 0);
        String code = context.request().getParam("code", "");
        if (attempt.verifier().isEmpty()
                || !attempt.state().equals(context.request().getParam("state"))) {
            failed(context, "this browser did not begin that login, or took too long");
        } else if (code.isEmpty()) {
            failed(context, "the provider says " + context.request().getParam("error", "nothing"));
        } else {
            provider.redeem(attempt, code)
                    .onSuccess(identity -> admit(context, identity))
                    .onFailure(cause -> failed(context, String.valueOf(cause.getMessage())));
        }
    }

    private void admit(RoutingContext context, OpenIdProvider.Identity identity) {
        Optional<Caller> caller = identity.role().map(role -> new Caller(identity.name(), role));
        if (caller.isPresent()) {
            logins.begin(context, identity.name(), () -> caller);
            redirect(context, "../");
        } else {
            audit.record(context, identity.name(), "", "log in", "refused");
            redirect(context, "../?sso=no-role");
        }
    }

    private OpenIdProvider.Attempt attempt(RoutingContext context, String verifier) {
        HttpServerRequest request = context.request();
        return new OpenIdProvider.Attempt(
                verifier,
                redirectUrl.isEmpty() ? request.scheme() + "://" + request.authority() + CALLBACK : redirectUrl);
    }

    private void failed(RoutingContext context, String reason) {
        log.log(
                System.Logger.Level.WARNING,
                "Console's single sign-on failed: " + reason.replaceAll("\\p{Cntrl}", " "));
        redirect(context, "../?sso=failed");
    }

    private static void redirect(RoutingContext context, String url) {
        context.response()
                .setStatusCode(302)
                .putHeader("Location", url)
                .putHeader("Cache-Control", "no-store")
                .end();
    }
}
