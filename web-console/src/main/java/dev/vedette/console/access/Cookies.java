package dev.vedette.console.access;

import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.RoutingContext;

/**
 * Reads and writes the console's cookies. Cookie names include the port, because browsers share cookies among all ports
 * of a host.
 */
final class Cookies {

    private Cookies() {}

    /** Returns the cookie's value, or an empty string if it is absent. */
    static String read(RoutingContext context, String purpose) {
        Cookie cookie = context.request().getCookie(name(context, purpose));
        return cookie == null ? "" : cookie.getValue();
    }

    static void write(RoutingContext context, String purpose, String value, long lifetimeMillis) {
        // SameSite=Strict would drop the cookie on the cross-site redirect back from the OpenID provider.
        context.response()
                .addCookie(Cookie.cookie(name(context, purpose), value)
                        .setPath("/")
                        .setMaxAge(lifetimeMillis / 1000)
                        .setHttpOnly(true)
                        .setSecure(PublicAddress.isHttps(context.request()))
                        .setSameSite(CookieSameSite.LAX));
    }

    private static String name(RoutingContext context, String purpose) {
        return "vedette-" + purpose + "-"
                + Math.max(0, context.request().authority().port());
    }
}
