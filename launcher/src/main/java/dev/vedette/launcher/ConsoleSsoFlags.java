package dev.vedette.launcher;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.api.Role;
import dev.vedette.file.FileErrors;
import dev.vedette.syntax.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The single sign-on flags of {@code vedette-console}. */
final class ConsoleSsoFlags {

    @Option(
            names = "--oidc-issuer",
            paramLabel = "URL",
            description = "The provider's issuer URL. Needs --oidc-client-id and --oidc-role.")
    private String issuer = "";

    @Option(names = "--oidc-client-id", paramLabel = "ID", description = "Client ID registered for the console.")
    private String clientId = "";

    @Option(
            names = "--oidc-client-secret-file",
            paramLabel = "FILE",
            description = "File with the client secret. Omit it for a public client.")
    private @Nullable Path secretFile;

    @Option(
            names = "--oidc-role",
            paramLabel = "VALUE=ROLE",
            description = "Grant ROLE to users whose role claim contains VALUE; * matches every user. Repeatable.")
    private List<String> grants = List.of();

    @Option(
            names = "--oidc-role-claim",
            paramLabel = "CLAIM",
            description = "Claim in the ID token or UserInfo that --oidc-role matches. Default: ${DEFAULT-VALUE}")
    private String roleClaim = "groups";

    @Option(
            names = "--oidc-scopes",
            paramLabel = "A,B",
            description = "Scopes to request besides openid. Default: ${DEFAULT-VALUE}")
    private String scopes = "profile,email";

    @Option(
            names = "--oidc-redirect-url",
            paramLabel = "URL",
            description = "Public URL of /sso/callback. Default: built from the request's Host and forwarding headers")
    private String redirectUrl = "";

    /** Returns null if single sign-on is off; throws an {@link IllegalArgumentException} for invalid flags. */
    AccessOptions.@Nullable OpenId options() {
        if (issuer.isEmpty() && clientId.isEmpty() && grants.isEmpty() && secretFile == null) {
            return null;
        }
        if (issuer.isEmpty() || clientId.isEmpty() || grants.isEmpty()) {
            throw new IllegalArgumentException(
                    "--oidc-issuer, --oidc-client-id and --oidc-role must be given together");
        }
        Map<String, Role> roles = new HashMap<>();
        for (String grant : grants) {
            int equals = grant.lastIndexOf('='); // The value may be an LDAP name, which contains '='.
            if (equals < 1) {
                throw new IllegalArgumentException("--oidc-role takes VALUE=ROLE, not '" + grant + "'");
            }
            roles.put(grant.substring(0, equals), Role.of(grant.substring(equals + 1)));
        }
        try {
            String secret =
                    secretFile == null ? "" : SecretFile.text(secretFile).strip();
            return new AccessOptions.OpenId(
                    issuer, clientId, secret, redirectUrl, List.of(scopes.split(",")), roleClaim, roles);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot use --oidc-client-secret-file: " + FileErrors.describe(e), e);
        }
    }
}
