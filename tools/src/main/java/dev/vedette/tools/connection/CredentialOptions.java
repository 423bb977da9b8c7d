package dev.vedette.tools.connection;

import dev.vedette.client.Login;
import dev.vedette.client.TlsOption;
import dev.vedette.net.ToolVariables;
import dev.vedette.syntax.ByteText;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The credentials, TLS settings and timeout for connecting to a server. Names follow redis-cli. {@link DeploymentOptions} adds the environment. */
public final class CredentialOptions {

    @Option(names = "--user", paramLabel = "USER", description = "ACL user. Variable: VEDETTE_USER")
    private @Nullable String user;

    @Option(
            names = {"-a", "--password", "--pass"},
            paramLabel = "PASSWORD",
            description = "Password. Other users can see arguments, so prefer --password-file or the environment"
                    + " variable REDISCLI_AUTH.")
    private @Nullable String password;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the password. Variable: VEDETTE_PASSWORD_FILE")
    private @Nullable Path passwordFile;

    @Option(
            names = "--tls",
            description = "Connect over TLS, and check that the certificate names the host. Variable: VEDETTE_TLS")
    boolean tls;

    @Option(names = "--no-tls", description = "Do not use TLS, whatever the environment says.")
    private boolean noTls;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "CA certificates (PEM). Default: the system's. Variable: VEDETTE_CACERT")
    private @Nullable Path caFile;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate (PEM). Variable: VEDETTE_CERT")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key of the client certificate (PEM). Variable: VEDETTE_KEY")
    private @Nullable Path key;

    @Option(
            names = "--key-password-file",
            paramLabel = "FILE",
            description =
                    "File with the password of that key. Variable: VEDETTE_KEY_PASSWORD_FILE, or VEDETTE_KEY_PASS with the password")
    private @Nullable Path keyPasswordFile;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Give up when no data arrives for this long. Default: ${DEFAULT-VALUE}")
    int timeoutSeconds = 60;

    /** The variables that apply to this deployment. */
    private Environment inherited = Environment.NONE;

    private @Nullable String inheritedPassword;
    private @Nullable String keyPassword;
    private TlsOption tlsOption = TlsOption.MAIN;
    private @Nullable Encryption loadedEncryption;

    /** Returns options for a program that has loaded its credentials and TLS files. An empty string means none. */
    public static CredentialOptions of(String user, String password, @Nullable Encryption encryption) {
        CredentialOptions options = new CredentialOptions();
        options.user = user.isEmpty() ? null : user;
        options.password = password.isEmpty() ? null : password;
        options.tls = encryption != null;
        options.loadedEncryption = encryption;
        return options;
    }

    /** Takes the values that no flag gives from the environment. */
    void inherit(Environment environment, boolean allowsTls) throws ToolException {
        inherited = environment;
        user = environment.or(user, ToolVariables.USER);
        if (password == null) {
            passwordFile = environment.orFile(passwordFile, ToolVariables.PASSWORD_FILE);
            inheritedPassword = passwordFile == null ? environment.text(ToolVariables.PASSWORD) : null;
        }
        require(!tls || !noTls, "use only one of --tls and --no-tls");
        tls = tls || (allowsTls && !noTls && environment.usesTls());
        if (tls) {
            caFile = environment.orFile(caFile, ToolVariables.CACERT);
            certificate = environment.orFile(certificate, ToolVariables.CERT);
            key = environment.orFile(key, ToolVariables.KEY);
            keyPasswordFile = environment.orFile(keyPasswordFile, ToolVariables.KEY_PASSWORD_FILE);
            keyPassword = environment.text(ToolVariables.KEY_PASSWORD);
        }
    }

    /** Sets {@code --tls} and its files, but not the key's password. */
    public void useTls(@Nullable Path authorities, TlsSettings.Identity client) {
        tls = true;
        caFile = authorities;
        certificate = client.certificate();
        key = client.key();
    }

    boolean hasPassword() {
        return password != null || passwordFile != null;
    }

    /**
     * Returns options for a second deployment, with the same timeout. They take nothing from the environment.
     *
     * @param prefix the start of its flags, such as {@code --from-}
     */
    public CredentialOptions with(
            String prefix,
            @Nullable String otherUser,
            @Nullable Path otherPasswordFile,
            boolean otherTls,
            @Nullable Path otherCaFile,
            @Nullable Path otherCertificate,
            @Nullable Path otherKey) {
        CredentialOptions other = new CredentialOptions();
        other.user = otherUser;
        other.passwordFile = otherPasswordFile;
        other.tlsOption = new TlsOption(prefix + "tls", "omit " + prefix + "tls");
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

    /** Returns the assignments that keep a shell command with these {@link #arguments} from inheriting the settings of another deployment. */
    public String shellAssignments(Environment environment) {
        // The arguments cannot express the passwords that these supply. After --password, the operator sets
        // REDISCLI_AUTH.
        Stream<String> unmeant = Stream.of(
                        ToolVariables.PASSWORD, ToolVariables.SENTINEL_USER, ToolVariables.SENTINEL_PASSWORD_FILE)
                .filter(name -> !inherited.has(name) && !(name.equals(ToolVariables.PASSWORD) && hasPassword()));
        return Stream.concat(Environment.IN_ARGUMENTS.stream(), unmeant)
                .filter(environment::has)
                .map(name -> name + "= ")
                .collect(Collectors.joining());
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
        require(
                tls || (caFile == null && certificate == null),
                "CA and client certificates need " + tlsOption.enable());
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
        return login(user, password != null ? password : inheritedPassword, passwordFile);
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

    /** Returns the client certificate, or null. Its password has one byte per char. */
    public TlsSettings.@Nullable Identity identity() throws ToolException {
        if (certificate == null) {
            return null;
        }
        String secret = keyPasswordFile == null ? keyPassword : secret(null, keyPasswordFile);
        return new TlsSettings.Identity(certificate, key, secret == null ? null : ByteText.encode(secret));
    }

    TlsOption tlsOption() {
        return tlsOption;
    }

    /** Returns null without {@code --tls}. */
    public @Nullable Encryption encryption() throws ToolException {
        if (!tls || loadedEncryption != null) {
            return loadedEncryption;
        }
        try {
            return Encryption.ofClient(caFile, identity()).reloadOnConnect(null);
        } catch (TlsException invalid) {
            ToolException failure = ToolException.failed("cannot set up TLS", invalid);
            throw failure.withMessage(explainTls(String.valueOf(failure.getMessage())));
        }
    }
}
