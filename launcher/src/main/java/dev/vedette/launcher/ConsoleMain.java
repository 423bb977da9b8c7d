package dev.vedette.launcher;

import dev.vedette.client.Login;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.ConsoleTls;
import dev.vedette.console.ConsoleVerticle;
import dev.vedette.console.Logins;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.HostNode;
import dev.vedette.launcher.config.RawArguments;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.MemberKeyFile;
import dev.vedette.membership.MemberKeys;
import dev.vedette.membership.Membership;
import dev.vedette.net.ToolVariables;
import dev.vedette.process.MemoryWatch;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Signals;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.DeploymentOptions;
import dev.vedette.tools.connection.Environment;
import dev.vedette.wire.tls.TlsSettings;
import dev.vedette.wire.tls.TrustedCas;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code vedette-console}: runs the web console, which joins a Hazelcast cluster, polls nodes over RESP, or both.
 *
 * <p>Exit status: 0 after SIGTERM or SIGINT, 1 if the console cannot start, 2 for invalid arguments.
 */
@Command(
        name = "vedette-console",
        mixinStandardHelpOptions = true,
        versionProvider = VedetteMain.Versions.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        modelTransformer = ConsoleMain.OwnOptions.class,
        optionListHeading = "Nodes to poll:%n",
        description = {
            "Serves a live web view of servers and sentinels until Ctrl-C.",
            "",
            "The console polls nodes as a Redis client (--sentinel, --node), joins their Hazelcast cluster"
                    + " (--cluster-config), or both. Polling also works with Redis and Valkey.",
            ""
        })
public final class ConsoleMain implements Callable<Integer> {

    private static final String DEFAULT_NODE = "127.0.0.1:6379";

    static final class WebFlags {
        @Option(
                names = "--host",
                paramLabel = "ADDRESS",
                description =
                        "Address to listen on. Any address other than loopback requires a login. Default: ${DEFAULT-VALUE}")
        String host = ConsoleOptions.DEFAULT_HOST;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "Port to listen on; 0 picks a free port. Default: ${DEFAULT-VALUE}")
        int port = ConsoleOptions.DEFAULT_PORT;

        @Option(
                names = "--allowed-host",
                paramLabel = "NAME",
                description = "Host name that browsers may use, besides IP addresses and localhost. Repeatable.")
        List<String> allowedHosts = List.of();

        @Option(
                names = "--https-cert",
                paramLabel = "FILE",
                description = "Serve HTTPS with this certificate (PEM). Needs --https-key.")
        @Nullable
        Path certificate;

        @Option(
                names = "--https-key",
                paramLabel = "FILE",
                description = "Private key (PEM) for --https-cert. Its password, if any, is in VEDETTE_HTTPS_KEY_PASS.")
        @Nullable
        Path key;

        @Option(
                names = "--tls-auto-reload-interval",
                paramLabel = "SECONDS",
                description =
                        "How often to check --https-cert, --cert, their keys and --cacert for changes; 0 never checks. Default: ${DEFAULT-VALUE}")
        int tlsReloadSeconds = ConsoleCertificates.DEFAULT_RELOAD_SECONDS;

        @Option(names = "--read-only", description = "Disable the shell and every other way to run commands.")
        boolean readOnly;
    }

    /** The console shows every master, has its own time limits, and prompts for a {@code --password} without a value. */
    static final class OwnOptions implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec console) {
            OptionSpec password = console.findOption("--password");
            Stream.of("--timeout", "--master-name", "--password")
                    .map(console::findOption)
                    .toList()
                    .forEach(console::remove);
            return console.addOption(
                    password.toBuilder().arity("0..1").interactive(true).build());
        }
    }

    static final class ClusterFlags {
        @Option(
                names = "--cluster-config",
                paramLabel = "FILE",
                description = "Join the Hazelcast cluster. Pass the same file as to the servers and sentinels.")
        @Nullable
        Path config;

        @Option(
                names = "--cluster-secret-file",
                paramLabel = "FILE",
                description = "Secret shared by all Hazelcast members.")
        @Nullable
        Path secret;

        @Option(
                names = "--cluster-cert-file",
                paramLabel = "FILE",
                description = "Certificate (PEM) for TLS between Hazelcast members.")
        @Nullable
        Path certificate;

        @Option(
                names = "--cluster-key-file",
                paramLabel = "FILE",
                description =
                        "Private key (PEM) for --cluster-cert-file. Its password, if any, is in VEDETTE_CLUSTER_KEY_FILE_PASS.")
        @Nullable
        Path key;

        @Option(
                names = "--cluster-ca-cert-file",
                paramLabel = "FILE",
                description = "CA certificates (PEM) for verifying Hazelcast members.")
        @Nullable
        Path ca;
    }

    static final class OutboundFlags {
        @Option(
                names = "--webhook",
                paramLabel = "URL",
                description = "POST each alert to this URL as JSON. Repeatable.")
        List<String> webhooks = List.of();

        @Option(
                names = "--outbound-cacert",
                paramLabel = "FILE",
                description =
                        "Additional CA certificates (PEM) for verifying webhooks and the OpenID provider. Repeatable. SSL_CERT_FILE and SSL_CERT_DIR also work.")
        List<Path> caFiles = List.of();
    }

    static final class FileFlags {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                description = "Directory for users, the audit log and history. Default: the working directory")
        Path directory = Path.of("");

        @Option(
                names = "--history",
                paramLabel = "FILE",
                description =
                        "Failover history, relative to --dir. The console's other files are stored in the same directory. Default: ${DEFAULT-VALUE}")
        String history = "console-failovers.json";
    }

    @ArgGroup(validate = false, heading = "%nWeb server:%n")
    WebFlags web = new WebFlags();

    @Mixin
    DeploymentOptions nodes = new DeploymentOptions();

    @Option(
            names = "--logins",
            paramLabel = "FILE",
            description =
                    "Credentials per node, instead of --user and --password. Each line is 'TARGET [USER] PASSWORD', where TARGET is servers, sentinels or HOST:PORT.")
    private @Nullable Path logins;

    @ArgGroup(validate = false, heading = "%nHazelcast cluster:%n")
    ClusterFlags cluster = new ClusterFlags();

    @ArgGroup(validate = false, heading = "%nLogins:%n")
    ConsoleAccessFlags access = new ConsoleAccessFlags();

    @ArgGroup(validate = false, heading = "%nSingle sign-on (OpenID Connect):%n")
    ConsoleSsoFlags sso = new ConsoleSsoFlags();

    @ArgGroup(validate = false, heading = "%nWebhooks and outgoing HTTPS:%n")
    OutboundFlags outbound = new OutboundFlags();

    @ArgGroup(validate = false, heading = "%nFiles:%n")
    FileFlags files = new FileFlags();

    @Spec
    private @Nullable CommandSpec spec;

    private final ServerLog log = new ServerLog("console");

    /** The passwords of encrypted keys, by the names of their environment variables. */
    final Map<String, String> keyPasswords = new HashMap<>(System.getenv());

    ConsoleMain() {}

    /** Runs the console until SIGTERM or SIGINT. */
    public static void main(String[] arguments) {
        ProcessEnd.exit(RawArguments.execute(new ConsoleMain(), arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        ConsoleOptions options = options(Environment.ofProcess());
        if (access.setsUser()) {
            return setUser(options);
        }
        ConsoleTls encryption = encryption();
        log.setRole('W');
        ProcessLog.install(log);
        MemoryWatch.begin(log, ProcessEnd::exit);
        Signals.handle(
                signal -> {
                    log.log(Level.INFO, "Received SIG" + signal + ", bye bye...");
                    ProcessEnd.exit(0);
                },
                "TERM",
                "INT");
        Path clusterConfig = cluster.config;
        if (clusterConfig == null) {
            deploy(ProcessVertx.start(1, log), options, encryption);
        } else {
            HazelcastFile file;
            try {
                file = HazelcastFile.read(clusterConfig).with(MemberKeys.read(clusterKeys(), System.getenv()));
            } catch (IOException e) {
                log.log(Level.WARNING, String.valueOf(e.getMessage()));
                return 1;
            }
            log.log(Level.INFO, "Joining the Hazelcast cluster configured in " + file);
            joinAndDeploy(file, options, encryption);
        }
        Thread.currentThread().join(); // Blocks until a signal or a failed deployment exits the process.
        return 0;
    }

    /**
     * Deploys the console in the Hazelcast cluster. If the cluster rejects it, as members of another Hazelcast version do during an
     * upgrade, a polling-only console runs until a later attempt succeeds. Blocks until then.
     */
    private void joinAndDeploy(HazelcastFile file, ConsoleOptions options, ConsoleTls encryption) {
        CompletableFuture<HazelcastMember> joined = new CompletableFuture<>();
        if (!Membership.begin(file, ProcessVertx.options(1), "", log, joined::complete)
                .awaitFirstAttempt()) {
            log.log(
                    Level.WARNING,
                    "Until it can join, the console shows only the nodes given by --sentinel and --node.");
            Vertx standalone = ProcessVertx.start(1, log);
            deploy(standalone, options, encryption).otherwiseEmpty().await();
            joined.join();
            standalone.close().otherwiseEmpty().await();
        }
        deploy(joined.join().vertx(), options, encryption);
    }

    /** Returns the console of the parsed flags for {@code vedette node}, which supplies the defaults. */
    ConsoleVerticle verticle(Environment defaults, HostNode node, ServerLog ownLog) {
        return verticle(options(defaults), encryption(), node, ownLog);
    }

    private ConsoleVerticle verticle(
            ConsoleOptions options, ConsoleTls tls, @Nullable HostNode node, ServerLog ownLog) {
        return new ConsoleVerticle(
                options, tls, web.tlsReloadSeconds, nodes.trustedHosts(), keyPasswords, node, ownLog);
    }

    private int setUser(ConsoleOptions options) {
        try {
            System.out.println(access.setUser(options));
            return 0;
        } catch (IllegalArgumentException | IOException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private Map<MemberKeyFile, String> clusterKeys() {
        Map<MemberKeyFile, String> given = new EnumMap<>(MemberKeyFile.class);
        put(given, MemberKeyFile.SECRET, cluster.secret);
        put(given, MemberKeyFile.CERTIFICATE, cluster.certificate);
        put(given, MemberKeyFile.KEY, cluster.key);
        put(given, MemberKeyFile.AUTHORITIES, cluster.ca);
        return given;
    }

    private static void put(Map<MemberKeyFile, String> given, MemberKeyFile which, @Nullable Path file) {
        if (file != null) {
            given.put(which, BytePath.text(file));
        }
    }

    private ConsoleOptions options(Environment environment) {
        try {
            nodes.resolve(environment, List.of());
            ConsoleOptions options = new ConsoleOptions()
                    .withHost(web.host)
                    .withPort(web.port)
                    .withReadOnly(web.readOnly)
                    .withAllowedHosts(web.allowedHosts)
                    .withNodes(
                            !nodes.isGiven() && cluster.config == null
                                    ? List.of(DEFAULT_NODE)
                                    : withPort(nodes.nodeAddresses(), DeploymentOptions.DEFAULT_PORT))
                    .withSentinels(withPort(nodes.sentinelAddresses(), DeploymentOptions.DEFAULT_SENTINEL_PORT))
                    .withHistoryFile(
                            files.history.isEmpty()
                                    ? ""
                                    : files.directory.resolve(files.history).toString())
                    .withAccess(access.options(sso.options()))
                    .withWebhooks(outbound.webhooks)
                    .withOutboundCaFiles(outbound.caFiles);
            for (Path file : outbound.caFiles) {
                TrustedCas.read(file);
            }
            options = withLogin(options);
            return logins == null ? options : options.withLogins(Logins.read(logins));
        } catch (IllegalArgumentException | IOException | ToolException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> withPort(List<String> addresses, int port) {
        return addresses.stream()
                .map(address -> address.matches("\\[.*]|[^:]+") ? address + ":" + port : address)
                .toList();
    }

    private ConsoleOptions withLogin(ConsoleOptions options) throws ToolException {
        Login given = nodes.access.serverLogin();
        Logins.Login servers = ofConsole(given);
        Path file = nodes.access.passwordFile();
        if (file != null && servers.password().isEmpty()) {
            throw usageError("--password-file " + file + " has no password on its first line");
        }
        Logins.Login sentinels =
                nodes.ownSentinelLogin().equals(Login.NONE) ? servers : ofConsole(nodes.sentinelLogin(given));
        return options.withNodeLogin(ByteText.decode(servers.user()), ByteText.decode(servers.password()))
                .withLogins(new Logins(servers, sentinels, Map.of()));
    }

    static Logins.Login ofConsole(Login login) {
        return new Logins.Login(
                Objects.requireNonNullElse(login.user(), ""), Objects.requireNonNullElse(login.password(), ""));
    }

    private ConsoleTls encryption() {
        ConsoleTls.Identity own = identity("--https-cert", web.certificate, "--https-key", web.key);
        if (web.tlsReloadSeconds < 0) {
            throw usageError("--tls-auto-reload-interval must not be negative");
        }
        if (!nodes.access.usesTls()) {
            return new ConsoleTls(own, null);
        }
        Path ca = nodes.access.caFile();
        return new ConsoleTls(
                own,
                new ConsoleTls.Nodes(
                        ca != null ? readable(ca) : TrustedCas.replacementForJavaTrustStore(), clientIdentity()));
    }

    private ConsoleTls.@Nullable Identity clientIdentity() {
        try {
            TlsSettings.Identity client = nodes.access.identity();
            if (client == null) {
                return null;
            } else if (client.password() != null) {
                keyPasswords.put(ToolVariables.KEY_PASSWORD, ByteText.decode(client.password()));
            }
            return identity("--cert", client.certificate(), "--key", client.key());
        } catch (ToolException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private ConsoleTls.@Nullable Identity identity(
            String nameOfCertificate, @Nullable Path itsCertificate, String nameOfKey, @Nullable Path itsKey) {
        if (itsCertificate == null && itsKey == null) {
            return null;
        }
        if (itsCertificate == null || itsKey == null) {
            throw usageError(nameOfCertificate + " and " + nameOfKey + " must be given together");
        }
        readable(itsCertificate);
        readable(itsKey);
        return new ConsoleTls.Identity(itsCertificate, itsKey);
    }

    private @Nullable Path readable(@Nullable Path file) {
        if (file != null && !Files.isReadable(file)) {
            throw usageError("cannot read " + file);
        }
        return file;
    }

    private ParameterException usageError(String message) {
        CommandSpec known = spec;
        return new ParameterException(known == null ? new CommandLine(this) : known.commandLine(), message);
    }

    private Future<?> deploy(Vertx vertx, ConsoleOptions options, ConsoleTls encryption) {
        NotifySocket supervisor = NotifySocket.of("auto", System.getenv(), log);
        return vertx.deployVerticle(verticle(options, encryption, null, log))
                .onSuccess(serving -> supervisor.ready())
                .onFailure(failure -> {
                    log.log(Level.WARNING, String.valueOf(failure.getMessage()));
                    ProcessEnd.exit(1);
                });
    }
}
