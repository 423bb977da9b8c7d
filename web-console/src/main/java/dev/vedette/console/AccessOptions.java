package dev.vedette.console;

import dev.vedette.console.api.Role;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who gets into the console. A login is required with a users file or a provider, and on any address but loopback.
 *
 * @param usersFile null for {@code console-users.conf} beside the history file
 * @param openId null for no single sign-on
 * @param anonymous the role of those who have not logged in; null to admit none of them
 * @param protectMetrics true demands a login of monitoring, too; health probes never need one
 */
public record AccessOptions(
        @Nullable Path usersFile,
        @Nullable OpenId openId,
        @Nullable Role anonymous,
        boolean protectMetrics) {

    public static final AccessOptions DEFAULT = new AccessOptions(null, null, null, false);
    public static final String DEFAULT_USERS_FILE = "console-users.conf";

    /**
     * An OpenID Connect provider.
     *
     * @param issuer its URL, without {@code /.well-known/openid-configuration}
     * @param clientSecret empty for a public client
     * @param redirectUrl the console's {@code /sso/callback} as browsers reach it; empty to derive it from the request
     * @param scopes asked for besides {@code openid}
     * @param roleClaim claim of the ID token that decides the role; a dot descends into an object
     * @param roles the role for each value of that claim; {@code *} stands for anybody
     */
    public record OpenId(
            String issuer,
            String clientId,
            String clientSecret,
            String redirectUrl,
            List<String> scopes,
            String roleClaim,
            Map<String, Role> roles) {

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

        /** Leaves the secret out. */
        @Override
        public String toString() {
            return "OpenId[" + clientId + " at " + issuer + "]";
        }
    }
}
