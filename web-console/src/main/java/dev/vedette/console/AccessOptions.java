package dev.vedette.console;

import dev.vedette.console.api.Role;
import dev.vedette.console.settings.AccessSettings;
import dev.vedette.console.settings.OpenIdSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Access control for the console. A login is required on any non-loopback address, and whenever these options differ
 * from {@link #DEFAULT}.
 *
 * @param usersFile null to use {@code console-users.conf} in the history file's directory
 * @param openId null to disable single sign-on
 * @param anonymous the role of users who are not logged in; null to deny them access
 * @param protectMetrics true to require a login also on loopback, and for the summary that the console's own host may read
 */
public record AccessOptions(
        @Nullable Path usersFile,
        @Nullable OpenId openId,
        @Nullable Role anonymous,
        boolean protectMetrics) implements AccessSettings {

    public static final AccessOptions DEFAULT = new AccessOptions(null, null, null, false);
    public static final String DEFAULT_USERS_FILE = "console-users.conf";

    /**
     * The settings for an OpenID Connect provider.
     *
     * @param issuer the issuer URL, without {@code /.well-known/openid-configuration}
     * @param clientSecret empty for a public client
     * @param redirectUrl the public URL of {@code /sso/callback}; empty to derive it from the request
     * @param scopes the scopes to request besides {@code openid}
     * @param roleClaim the claim in the ID token or UserInfo that determines the role; dots select nested fields
     * @param roles the role for each value of that claim; {@code *} matches every user
     */
    public record OpenId(
            String issuer,
            String clientId,
            String clientSecret,
            String redirectUrl,
            List<String> scopes,
            String roleClaim,
            Map<String, Role> roles)
            implements OpenIdSettings {

        public OpenId {
            URI url = ConsoleOptions.webUrl("the OpenID issuer", issuer);
            if (url.getScheme().equals("http") && !ConsoleOptions.isLoopback(url.getHost())) {
                throw new IllegalArgumentException("the OpenID issuer must use https unless it is on loopback");
            }
            if (!redirectUrl.isEmpty()) {
                ConsoleOptions.webUrl("the OpenID redirect URL", redirectUrl);
            }
            scopes = List.copyOf(scopes);
            roles = Map.copyOf(roles);
        }

        /** Omits the secret. */
        @Override
        public String toString() {
            return "OpenId[" + clientId + " at " + issuer + "]";
        }
    }
}
