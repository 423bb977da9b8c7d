package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.net.HostPort;
import dev.vedette.net.ToolVariables;
import dev.vedette.net.TrustedHosts;
import dev.vedette.tools.command.EscapingWriter;
import dev.vedette.tools.command.ToolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The address, logins and TLS settings of every tool. A command calls {@link #resolve} before it reads them.
 *
 * <p>A flag wins over its variable, and any address on the command line replaces all of the environment's. If the environment has an
 * address, its login is meant for that deployment, and does not apply to another host on the command line.
 */
public class DeploymentOptions {

    public static final int DEFAULT_PORT = 6379;
    public static final int DEFAULT_SENTINEL_PORT = 26379;

    @Option(
            names = "--node",
            paramLabel = "HOST[:PORT]",
            split = ",",
            description = "A node or server. Default: 127.0.0.1. Variable: VEDETTE_NODE")
    List<String> nodes = List.of();

    @Option(
            names = "--sentinel",
            paramLabel = "HOST[:PORT]",
            split = ",",
            description = "The sentinels that know the master. Variable: VEDETTE_SENTINEL")
    List<String> sentinels = List.of();

    @Option(
            names = "--master-name",
            paramLabel = "NAME",
            description = "The name under which they monitor it. Default: mymaster. Variable: VEDETTE_MASTER_NAME")
    @Nullable
    String masterName;

    @Option(
            names = "--sentinel-user",
            paramLabel = "USER",
            description = "ACL user on the sentinels. Variable: VEDETTE_SENTINEL_USER")
    private @Nullable String sentinelUser;

    @Option(
            names = "--sentinel-password",
            paramLabel = "PASSWORD",
            description = "Password on the sentinels. Default: that of the servers")
    private @Nullable String sentinelPassword;

    @Option(
            names = "--sentinel-password-file",
            paramLabel = "FILE",
            description = "File with that password. Variable: VEDETTE_SENTINEL_PASSWORD_FILE")
    private @Nullable Path sentinelPasswordFile;

    @Option(
            names = "--trusted-host",
            paramLabel = "HOST",
            split = ",",
            description = "A further host, *.DOMAIN or network, such as 10.0.0.0/24, that may receive the password."
                    + " Variable: VEDETTE_TRUSTED_HOST")
    private List<String> trustedHosts = List.of();

    @Mixin
    public final CredentialOptions access;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private @Nullable Environment environment;
    private boolean hasOwnPassword;

    /** Creates the options for picocli to fill. */
    public DeploymentOptions() {
        this(new CredentialOptions());
    }

    DeploymentOptions(CredentialOptions access) {
        this.access = access;
    }

    /** For a command that stays connected, or has its own time limits. */
    public static final class WithoutTimeout implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            return spec.remove(spec.findOption("--timeout"));
        }
    }

    /** Sets {@code --sentinel}. */
    public final void useSentinels(List<String> addresses) {
        sentinels = addresses;
    }

    /** Returns whether an option selects the server. After {@link #resolve}, the environment counts too. */
    public boolean isGiven() {
        return !nodes.isEmpty() || !sentinels.isEmpty();
    }

    /** Like {@link #resolve(Environment, List)}, with the process's environment. */
    public final void resolve(List<String> operands) throws ToolException {
        resolve(Environment.ofProcess(), operands);
    }

    /**
     * Completes the options from the environment, and throws if they contradict each other.
     *
     * @param operands the servers that the command line names in another way than by these options
     */
    public void resolve(Environment variables, List<String> operands) throws ToolException {
        environment = variables;
        hasOwnPassword = access.hasPassword();
        trustedHosts = trustedHosts.isEmpty() ? variables.list(ToolVariables.TRUSTED_HOST) : trustedHosts;
        try {
            trustedHosts.forEach(TrustedHosts::check);
        } catch (IllegalArgumentException invalid) {
            throw ToolException.usage(String.valueOf(invalid.getMessage()));
        }
        List<String> typed =
                Stream.of(operands, nodes, sentinels).flatMap(List::stream).toList();
        if (typed.isEmpty() && !isGiven()) {
            nodes = variables.list(ToolVariables.NODE);
            sentinels = variables.list(ToolVariables.SENTINEL);
        }
        Environment applicable = mayInheritLogin(typed) ? variables : variables.withoutLogin();
        masterName = applicable.or(masterName, ToolVariables.MASTER_NAME);
        sentinelUser = applicable.or(sentinelUser, ToolVariables.SENTINEL_USER);
        if (sentinelPassword == null) {
            sentinelPasswordFile = applicable.orFile(sentinelPasswordFile, ToolVariables.SENTINEL_PASSWORD_FILE);
        }
        access.inherit(applicable, allowsTls());
        access.validate();
    }

    boolean allowsTls() {
        return true;
    }

    /** Returns whether the environment's login is meant for all of these addresses. Prints a note if it withholds a password. */
    public final boolean mayInheritLogin(List<String> addresses) {
        Environment variables = Objects.requireNonNull(environment, "resolved");
        List<String> own = Stream.of(ToolVariables.NODE, ToolVariables.SENTINEL)
                .flatMap(name -> variables.list(name).stream())
                .toList();
        TrustedHosts meant = new TrustedHosts(trustedHosts);
        own.forEach(address -> meant.add(withPort(address, DEFAULT_PORT)));
        List<String> others = addresses.stream()
                .filter(address -> !own.isEmpty() && !meant.includes(withPort(address, DEFAULT_PORT)))
                .toList();
        boolean withholds = variables.has(ToolVariables.PASSWORD) || variables.has(ToolVariables.PASSWORD_FILE);
        if (!others.isEmpty() && withholds && !hasOwnPassword && command != null) {
            new EscapingWriter(command.commandLine().getErr())
                    .println("Note: the environment's password is for " + String.join(", ", own)
                            + ", and is not sent to " + String.join(", ", others)
                            + ". To send it, pass that host as --trusted-host.");
        }
        return others.isEmpty();
    }

    /** Returns whether the servers' password was given by a flag. */
    public final boolean hasOwnPassword() {
        return hasOwnPassword;
    }

    /** Appends the port to an address that has none. An IPv6 address without a port needs brackets. */
    public static String withPort(String address, int port) {
        return HostPort.parseOrNull(address) == null ? address + ":" + port : address;
    }

    /** Returns the addresses of {@code --node}, as they were written. */
    public final List<String> nodeAddresses() {
        return nodes;
    }

    /** Returns the addresses of {@code --sentinel}, as they were written. */
    public final List<String> sentinelAddresses() {
        return sentinels;
    }

    public final List<Endpoint> sentinels() throws ToolException {
        return ConnectionOptions.parse(sentinels, DEFAULT_SENTINEL_PORT);
    }

    /** Returns the sentinels for a command that talks only to those. Without any, it returns those of the nodes. */
    public final List<Endpoint> sentinelsOrNodes() throws ToolException {
        return ConnectionOptions.parse(sentinels.isEmpty() ? nodes : sentinels, DEFAULT_SENTINEL_PORT);
    }

    public final String masterName() {
        return Objects.requireNonNullElse(masterName, "mymaster");
    }

    public final List<String> trustedHosts() {
        return trustedHosts;
    }

    /** Returns the login that is specified for the sentinels, which may be empty. Each call reads the password file again. */
    public final Login ownSentinelLogin() throws ToolException {
        return CredentialOptions.login(sentinelUser, sentinelPassword, sentinelPasswordFile);
    }

    /**
     * Returns the login for the sentinels. Its default is the servers' password, first for the default user and then for theirs.
     *
     * @param servers the servers' login
     */
    public final Login sentinelLogin(Login servers) throws ToolException {
        Login own = ownSentinelLogin();
        return own.password() != null
                ? own
                : new Login(
                        own.user(),
                        servers.password(),
                        true,
                        servers.doubt(),
                        own.user() == null ? servers.user() : null);
    }

    /** Returns false if a password comes from a pipe, which is empty after the first read. */
    public final boolean canRereadPasswords() {
        return Stream.concat(Stream.ofNullable(access.passwordFile()), Stream.ofNullable(sentinelPasswordFile))
                .allMatch(Files::isRegularFile);
    }
}
