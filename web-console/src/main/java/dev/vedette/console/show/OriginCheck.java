package dev.vedette.console.show;

import dev.vedette.console.access.PublicAddress;
import dev.vedette.console.settings.ConsoleSettings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Protects against cross-site request forgery and DNS rebinding, so that other websites can neither read the state nor
 * run commands.
 *
 * <ul>
 *   <li>Host must be an IP address, {@code localhost} or an allowed name. With DNS rebinding it is the attacker's name.
 *   <li>Origin, if present, must match Host or an allowed forwarded host. Except for page navigations, Sec-Fetch-Site
 * must not be {@code cross-site} or {@code same-site}.
 *   <li>A POST must be JSON, which an HTML form cannot send.
 * </ul>
 */
final class OriginCheck {

    /** The hash is that of the import map in index.html, which can only be inline. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self' 'sha256-kABJYw33sX/G85k2fv/aKweYOvIillq4bAXcqd9tML4='; "
                    + "style-src 'self'; img-src 'self' data:; "
                    + "font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final ConsoleSettings options;

    OriginCheck(ConsoleSettings options) {
        this.options = options;
    }

    /** Returns the reason to reject the request, or null to accept it. */
    @Nullable
    String refusal(HttpServerRequest request) {
        HostAndPort authority = request.authority();
        if (authority == null || !PublicAddress.isAllowedHost(authority.host(), options)) {
            return "This console does not go by that name. Reach it by IP address, as localhost, or allow the name.";
        }
        String origin = request.getHeader("Origin");
        // Another site cannot make a browser send forwarding headers, so they can be trusted here.
        String direct = (PublicAddress.isHttps(request) ? "https://" : "http://") + text(authority);
        if (origin != null
                && !origin.equalsIgnoreCase(direct)
                && !origin.equalsIgnoreCase(PublicAddress.of(request, options).origin())) {
            return "Requests from other sites are refused.";
        }
        String site = request.getHeader("Sec-Fetch-Site");
        boolean navigates = "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
                && request.method().equals(HttpMethod.GET)
                && !request.path().startsWith("/api/");
        if (site != null && !site.equals("same-origin") && !site.equals("none") && !navigates) {
            return "Requests from other sites are refused.";
        }
        if (request.method().equals(HttpMethod.POST)) {
            String type = request.getHeader("Content-Type");
            if (type == null || !type.toLowerCase(Locale.ROOT).startsWith("application/json")) {
                return "The body must be application/json.";
            }
        }
        return null;
    }

    /** Adds the security headers, which allow only the console's own scripts and forbid framing. */
    static void harden(HttpServerResponse response) {
        response.putHeader("Content-Security-Policy", POLICY)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("X-Frame-Options", "DENY")
                .putHeader("Referrer-Policy", "no-referrer")
                .putHeader("Cross-Origin-Opener-Policy", "same-origin")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin");
    }

    /** Formats the authority as in an Origin header. */
    private static String text(HostAndPort authority) {
        return authority.port() > 0 ? authority.host() + ":" + authority.port() : authority.host();
    }
}
