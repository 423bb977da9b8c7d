package dev.vedette.tools.connection;

import dev.vedette.client.Login;
import dev.vedette.syntax.SecretFile;
import dev.vedette.syntax.UnreadableTextException;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The credentials, TLS settings and timeout for connecting to a server. Names follow redis-cli. */
public final class CredentialOptions {

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "ACL user. A backup needs SYNC or PSYNC, and REPLCONF.")
    private @Nullable String user;

    @Option(
            names = {"-a", "--password", "--pass"},
            paramLabel = "PASSWORD",
            description = "Password. Other users can see arguments, so prefer --password-file or the environment"
                    + " variable REDISCLI_AUTH.")
    private @Nullable String password;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password.")
    private @Nullable Path passwordFile;

    @Option(names = "--tls", description = "Connect over TLS, and check that the certificate names the host.")
    boolean tls;

    @Option(names = "--cacert", paramLabel = "FILE", description = "CA certificates (PEM). Default: the system's")
    private @Nullable Path caFile;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Private key of the client certificate (PEM).")
    private @Nullable Path key;

    @Option(names = "--key-password-file", paramLabel = "FILE", description = "File with the password of that key.")
    private @Nullable Path keyPasswordFile;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Give up when no data arrives for this long. Default: ${DEFAULT-VALUE}")
    int timeoutSeconds = 60;

    private boolean inheritsPassword = true;
    private @Nullable Encryption loadedEncryption;

    /** Returns options for a program that has loaded its credentials and TLS files. An empty string means none. */
    public static CredentialOptions of(String user, String password, @Nullable Encryption encryption) {
        CredentialOptions options = new CredentialOptions();
        options.user = user.isEmpty() ? null : user;
        options.password = password.isEmpty() ? null : password;
        options.inheritsPassword = false;
        options.tls = encryption != null;
        options.loadedEncryption = encryption;
        return options;
    }

    /** Returns options with the same timeout but other credentials and TLS settings. They ignore REDISCLI_AUTH. */
    public CredentialOptions with(
            @Nullable String otherUser,
            @Nullable Path otherPasswordFile,
            boolean otherTls,
            @Nullable Path otherCaFile,
            @Nullable Path otherCertificate,
            @Nullable Path otherKey) {
        CredentialOptions other = new CredentialOptions();
        other.user = otherUser;
        other.passwordFile = otherPasswordFile;
        other.inheritsPassword = false;
        other.tls = otherTls;
        other.caFile = otherCaFile;
        other.certificate = otherCertificate;
        other.key = otherKey;
        other.timeoutSeconds = timeoutSeconds;
        return other;
    }

    /** Returns the credentials and TLS settings as command-line arguments, with absolute paths and without a password. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        if (user != null) {
            arguments.addAll(List.of("--user", user));
        }
        if (tls) {
            arguments.add("--tls");
        }
        absolute(caFile).ifPresent(file -> arguments.addAll(List.of("--cacert", file.toString())));
        absolute(certificate).ifPresent(file -> arguments.addAll(List.of("--cert", file.toString())));
        absolute(key).ifPresent(file -> arguments.addAll(List.of("--key", file.toString())));
        absolute(passwordFile).ifPresent(file -> arguments.addAll(List.of("--password-file", file.toString())));
        absolute(keyPasswordFile).ifPresent(file -> arguments.addAll(List.of("--key-password-file", file.toString())));
        return arguments;
    }

    /** Returns whether a command with these {@link #arguments} would send a REDISCLI_AUTH that is meant for another server. */
    public boolean wouldInheritForeignPassword() {
        return !inheritsPassword && passwordFile == null && System.getenv().containsKey("REDISCLI_AUTH");
    }

    private static Optional<Path> absolute(@Nullable Path file) {
        return Optional.ofNullable(file).map(Path::toAbsolutePath);
    }

    public boolean usesTls() {
        return tls;
    }

    public int timeoutSeconds() {
        return timeoutSeconds;
    }

    /** Throws if the options contradict each other. */
    public void validate() throws ToolException {
        require(timeoutSeconds > 0, "--timeout must be positive");
        require(tls || (caFile == null && certificate == null), "--cacert and --cert need --tls");
        require((certificate == null) == (key == null), "--cert and --key must be used together");
    }

    public static void require(boolean condition, String message) throws ToolException {
        if (!condition) {
            throw ToolException.usage(message);
        }
    }

    public @Nullable Path passwordFile() {
        return passwordFile;
    }

    public Login serverLogin() throws ToolException {
        Login given = login(user, password, passwordFile);
        String inherited = inheritsPassword ? System.getenv().getOrDefault("REDISCLI_AUTH", "") : "";
        return given.password() != null || inherited.isEmpty() ? given : Login.ofText(user, inherited);
    }

    /** Returns the credentials with the password from the argument or the file. A rejection then names any flaw of the file. */
    public static Login login(@Nullable String user, @Nullable String argument, @Nullable Path file)
            throws ToolException {
        String secret = secret(argument, file);
        return Login.ofText(user, secret)
                .withDoubt(file == null || secret == null ? null : SecretFile.flaw(secret, file));
    }

    /** Appends any flaw of the key's password file to the message about a failed TLS setup. */
    public String explainTls(String failure) {
        try {
            return login(null, null, keyPasswordFile).explain(failure);
        } catch (ToolException unreadable) {
            return failure;
        }
    }

    /** Returns the first line of the file, or the argument if there is no file. */
    public static @Nullable String secret(@Nullable String argument, @Nullable Path file) throws ToolException {
        if (file == null) {
            return argument;
        }
        require(argument == null, "specify a password or a password file, not both");
        try {
            return SecretFile.password(file);
        } catch (UnreadableTextException invalid) {
            throw ToolException.usage("the password file " + invalid.getMessage());
        } catch (IOException failure) {
            throw ToolException.failed("cannot read the password file " + file, failure);
        }
    }

    public @Nullable Path caFile() {
        return caFile;
    }

    /** Returns the client certificate, or null. The password applies to its key unless a file specifies another. */
    public TlsSettings.@Nullable Identity identity(@Nullable String defaultKeyPassword) throws ToolException {
        if (certificate == null) {
            return null;
        }
        return new TlsSettings.Identity(
                certificate, key, keyPasswordFile == null ? defaultKeyPassword : secret(null, keyPasswordFile));
    }

    /** Returns null without {@code --tls}. */
    public @Nullable Encryption encryption() throws ToolException {
        if (!tls || loadedEncryption != null) {
            return loadedEncryption;
        }
        try {
            return Encryption.ofClient(caFile, identity(null)).reloadOnConnect(null);
        } catch (TlsException invalid) {
            ToolException failure = ToolException.failed("cannot set up TLS", invalid);
            throw failure.withMessage(explainTls(String.valueOf(failure.getMessage())));
        }
    }
}
