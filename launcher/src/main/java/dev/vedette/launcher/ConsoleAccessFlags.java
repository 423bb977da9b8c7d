package dev.vedette.launcher;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.access.Account;
import dev.vedette.console.access.UsersFile;
import dev.vedette.console.api.Role;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code vedette-console} for local users and anonymous access. */
final class ConsoleAccessFlags {

    @Option(
            names = "--users",
            paramLabel = "FILE",
            description =
                    "Users file; requires a login even on loopback. If it is missing, it is created with an initial administrator. Default: "
                            + AccessOptions.DEFAULT_USERS_FILE + " in --dir")
    private @Nullable Path users;

    @Option(
            names = "--set-user",
            paramLabel = "NAME:ROLE",
            description =
                    "Add or replace a user in the users file, then exit. ROLE is viewer, operator or administrator. Reads the password from the terminal or standard input.")
    private String userToSet = "";

    @Option(
            names = "--anonymous",
            paramLabel = "ROLE",
            description = "Role of users who are not logged in, such as viewer for a wall display.")
    private @Nullable String anonymous;

    @Option(
            names = "--protect-metrics",
            description = "Require a login for /metrics and the state, also on loopback and from this host.")
    private boolean protectMetrics;

    /** Builds the options; throws an {@link IllegalArgumentException} for an unknown role. */
    AccessOptions options(AccessOptions.@Nullable OpenId openId) {
        return new AccessOptions(users, openId, anonymous == null ? null : Role.of(anonymous), protectMetrics);
    }

    boolean setsUser() {
        return !userToSet.isEmpty();
    }

    /** Runs {@code --set-user} and returns the confirmation to print. */
    String setUser(ConsoleOptions options) throws IOException {
        String[] parts = userToSet.split(":", 2);
        Path file = options.usersFile();
        if (parts.length != 2 || file == null) {
            throw new IllegalArgumentException("--set-user takes NAME:ROLE and needs a users file");
        }
        Account account = Account.create(parts[0], Role.of(parts[1]), readPassword());
        new UsersFile(file).put(account);
        return "Saved " + account + " in " + file;
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25, System.console() returns null without a terminal.
    private static String readPassword() throws IOException {
        Console terminal = System.console();
        if (terminal == null || !terminal.isTerminal()) {
            return Objects.requireNonNullElse(
                            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(), "")
                    .replaceFirst("^\ufeff", "");
        }
        char[] password = terminal.readPassword("Password: ");
        if (password == null || !Arrays.equals(password, terminal.readPassword("Repeat password: "))) {
            throw new IllegalArgumentException("The passwords do not match.");
        }
        return new String(password);
    }
}
