package dev.vedette.console.access;

import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.net.HostPort;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The console's address as the browser sees it, taken from {@code Forwarded} (RFC 7239), {@code X-Forwarded-*} and {@code Host}.
 *
 * <p>Any client can send these headers, so a forwarded host is used only if it is an allowed host. {@code Router.allowForward} does
 * not fit: it would also replace the Host that the DNS rebinding check needs and the peer address in the audit log.
 *
 * @param origin scheme, host and port in the form of the Origin header, without a default port
 * @param prefix the path under which a proxy serves the console, without a trailing slash; usually empty
 * @param rejectedHost a forwarded host that was ignored because it is not allowed; usually empty
 */
public record PublicAddress(String origin, String prefix, String rejectedHost) {

    /** Returns the public address of a request that has a Host header. */
    public static PublicAddress of(HttpServerRequest request, ConsoleSettings options) {
        String scheme = isHttps(request) ? "https" : "http";
        String forwardedHost = forwarded(request, "host", "X-Forwarded-Host");
        HostAndPort forwarded = allowedAuthority(forwardedHost, options);
        HostAndPort authority = Objects.requireNonNullElse(forwarded, request.authority());
        int port = authority.port() > 0 ? authority.port() : forwardedPort(request);
        boolean defaultPort = port <= 0 || port == (scheme.equals("https") ? 443 : 80);
        String prefix = first(request, "X-Forwarded-Prefix");
        return new PublicAddress(
                scheme + "://" + authority.host() + (defaultPort ? "" : ":" + port),
                prefix.matches("/[\\w~/.-]*") && !prefix.contains("..") ? prefix.replaceAll("/+$", "") : "",
                forwarded == null ? forwardedHost : "");
    }

    /** Returns whether the browser uses HTTPS, either to the console or to a proxy in front of it. */
    public static boolean isHttps(HttpServerRequest request) {
        return request.isSSL()
                || forwarded(request, "proto", "X-Forwarded-Proto").equalsIgnoreCase("https");
    }

    /** Returns whether the host is an IP address, {@code localhost} or a configured name. DNS rebinding needs some other name. */
    public static boolean isAllowedHost(String host, ConsoleSettings options) {
        String name = host.toLowerCase(Locale.ROOT);
        return HostPort.isIp(name)
                || Stream.concat(Stream.of("localhost", options.host()), options.allowedHosts().stream())
                        .anyMatch(name::equalsIgnoreCase);
    }

    private static @Nullable HostAndPort allowedAuthority(String text, ConsoleSettings options) {
        HostAndPort authority = HostAndPort.parseAuthority(text, -1);
        return authority != null && isAllowedHost(authority.host(), options) ? authority : null;
    }

    /** Returns -1 for 80 and 443: a proxy behind a TLS load balancer reports its own port 80 for an HTTPS request. */
    private static int forwardedPort(HttpServerRequest request) {
        String text = first(request, "X-Forwarded-Port");
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : -1;
        return port == 80 || port == 443 || port > 65535 ? -1 : port;
    }

    /** Returns a parameter of the Forwarded header, or else the value of the equivalent older header. */
    private static String forwarded(HttpServerRequest request, String parameter, String header) {
        for (String pair : first(request, "Forwarded").split(";")) {
            String[] parts = pair.strip().split("=", 2);
            if (parts.length == 2 && parts[0].equalsIgnoreCase(parameter)) {
                return parts[1].replace("\"", "");
            }
        }
        return first(request, header);
    }

    /** Returns the first element of a list header, which the proxy nearest to the browser added; empty if it is absent. */
    private static String first(HttpServerRequest request, String header) {
        String value = request.getHeader(header);
        return value == null ? "" : value.split(",", 2)[0].strip();
    }
}
