package dev.vedette.launcher;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.access.Account;
import dev.vedette.console.access.Users;
import dev.vedette.console.api.Role;
import dev.vedette.wire.file.ConfigurationFile;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code vedette-console} that say who gets in. */
final class ConsoleAccessFlags {

    @Option(
            names = "--users",
            paramLabel = "FILE",
            description =
                    "The console's users; requires a login on loopback, too. Made with a first administrator if it is missing. Default: "
                            + AccessOptions.DEFAULT_USERS_FILE + " in --dir")
    private @Nullable Path users;

    @Option(
            names = "--set-user",
            paramLabel = "NAME:ROLE",
            description =
                    "Add or replace a viewer, operator or administrator in the users file, and exit. Asks for the password, or reads it from standard input.")
    private String userToSet = "";

    @Option(
            names = "--anonymous",
            paramLabel = "ROLE",
            description = "The role of those who have not logged in, such as viewer for a wall display.")
    private @Nullable String anonymous;

    @Option(names = "--protect-metrics", description = "Require a login for /metrics, too.")
    private boolean protectMetrics;

    @Option(names = "--oidc-issuer", paramLabel = "URL", description = "An OpenID Connect provider for single sign-on.")
    private String issuer = "";

    @Option(names = "--oidc-client-id", paramLabel = "ID", description = "The console's client id there.")
    private String clientId = "";

    @Option(
            names = "--oidc-client-secret-file",
            paramLabel = "FILE",
            description = "Its secret, unless it is a public client.")
    private @Nullable Path secretFile;

    @Option(
            names = "--oidc-role",
            paramLabel = "VALUE=ROLE",
            description = "Grant a role to those whose role claim has this value; * is anybody. May be repeated")
    private List<String> grants = List.of();

    @Option(
            names = "--oidc-role-claim",
            paramLabel = "CLAIM",
            description = "That claim of the ID token. Default: ${DEFAULT-VALUE}")
    private String roleClaim = "groups";

    @Option(
            names = "--oidc-scopes",
            paramLabel = "A,B",
            description = "Scopes besides openid. Default: ${DEFAULT-VALUE}")
    private String scopes = "profile,email";

    @Option(
            names = "--oidc-redirect-url",
            paramLabel = "URL",
            description = "The console's /sso/callback as browsers reach it, if that is through a proxy.")
    private String redirectUrl = "";

    /** Throws an {@link IllegalArgumentException} that says what is wrong with the flags. */
    AccessOptions options() {
        return new AccessOptions(users, openId(), anonymous == null ? null : Role.of(anonymous), protectMetrics);
    }

    private AccessOptions.@Nullable OpenId openId() {
        if (issuer.isEmpty() && clientId.isEmpty() && grants.isEmpty() && secretFile == null) {
            return null;
        }
        if (issuer.isEmpty() || clientId.isEmpty() || grants.isEmpty()) {
            throw new IllegalArgumentException("--oidc-issuer, --oidc-client-id and --oidc-role belong together");
        }
        Map<String, Role> roles = new HashMap<>();
        for (String grant : grants) {
            int equals = grant.lastIndexOf('='); // The value may be an LDAP name.
            if (equals < 1) {
                throw new IllegalArgumentException("--oidc-role takes VALUE=ROLE, not '" + grant + "'");
            }
            roles.put(grant.substring(0, equals), Role.of(grant.substring(equals + 1)));
        }
        try {
            String secret =
                    secretFile == null ? "" : Files.readString(secretFile).strip();
            return new AccessOptions.OpenId(
                    issuer, clientId, secret, redirectUrl, List.of(scopes.split(",")), roleClaim, roles);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + secretFile + ": " + ConfigurationFile.reason(e), e);
        }
    }

    boolean setsUser() {
        return !userToSet.isEmpty();
    }

    /** Carries out {@code --set-user} and says what was done. */
    String setUser(ConsoleOptions options) throws IOException {
        String[] parts = userToSet.split(":", 2);
        Path file = options.usersFile();
        if (parts.length != 2 || file == null) {
            throw new IllegalArgumentException("--set-user takes NAME:ROLE and needs a users file");
        }
        Account account = Account.create(parts[0], Role.of(parts[1]), readPassword());
        new Users(file).put(account);
        return "Saved " + account + " in " + file;
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static String readPassword() throws IOException {
        Console terminal = System.console();
        if (terminal == null || !terminal.isTerminal()) {
            return Objects.requireNonNullElse(
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(), "");
        }
        char[] password = terminal.readPassword("Password: ");
        if (password == null || !Arrays.equals(password, terminal.readPassword("Again: "))) {
            throw new IllegalArgumentException("The passwords differ.");
        }
        return new String(password);
    }
}
