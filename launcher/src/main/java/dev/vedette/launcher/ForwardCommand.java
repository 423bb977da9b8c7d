package dev.vedette.launcher;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.forward.Forwarder;
import dev.vedette.forward.ForwarderOptions;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.net.KeepAlive;
import dev.vedette.process.MemoryWatch;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.MonitoringPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.TerminalText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.DeploymentOptions;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vedette forward}: runs a {@link Forwarder} until SIGTERM or SIGINT. */
@Command(
        name = "forward",
        mixinStandardHelpOptions = true,
        versionProvider = VedetteMain.Versions.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        modelTransformer = DeploymentOptions.WithoutTimeout.class,
        header = "Gives an application one address for the current master.",
        description = {
            "",
            "Run it beside the application. It follows Vedette's or Redis's sentinels, and forwards each connection's bytes to their master. List all sentinels, so that a start does not depend on one host.",
            "",
            "The password and the TLS flags apply to its own queries, and their files are reread. Clients log in to the master themselves.",
            ""
        })
final class ForwardCommand implements Callable<Integer> {

    private static final int PASSWORD_RELOAD_SECONDS = 1;

    /** A client needs two. The rest is left to the JVM. */
    private static final int DESCRIPTORS_PER_CLIENT = 3;

    @Option(
            names = "--standby",
            split = ",",
            paramLabel = "HOST[:PORT]",
            description =
                    "The sentinels of the group's standby. The forwarder follows whichever of the two groups is active.")
    private List<String> standby = List.of();

    @Option(names = "--bind", paramLabel = "ADDRESS", description = "Address to listen on. Default: ${DEFAULT-VALUE}")
    private String host = "127.0.0.1";

    @Option(
            names = {"--port", "--master-port"},
            paramLabel = "PORT",
            description = "Port to listen on. Default: ${DEFAULT-VALUE}")
    private int port = ForwarderOptions.DEFAULT_PORT;

    @Option(
            names = "--master-wait-milliseconds",
            paramLabel = "MS",
            description = "How long a new connection waits for a master. Default: ${DEFAULT-VALUE}")
    private long waitMillis = ForwarderOptions.DEFAULT_WAIT_MILLIS;

    @Option(
            names = "--maxclients",
            paramLabel = "COUNT",
            description = "The most connections. Default: ${DEFAULT-VALUE}")
    private int maxClients = ForwarderOptions.DEFAULT_MAX_CLIENTS;

    @Option(
            names = "--tcp-keepalive",
            paramLabel = "SECONDS",
            description = "Probe a silent connection after this time; 0 never does. Default: ${DEFAULT-VALUE}")
    private int keepAliveSeconds = KeepAlive.DEFAULT_SECONDS;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "Serve /metrics and /health/ready on this port.")
    private int metricsPort;

    @Mixin
    private DeploymentOptions deployment = new DeploymentOptions();

    private final ServerLog log = new ServerLog("forward");
    private volatile Login ofServers = Login.NONE;
    private volatile Login ofSentinels = Login.NONE;
    private String passwordProblem = "";

    @Override
    public Integer call() throws InterruptedException {
        ProcessLog.install(log);
        ForwarderOptions options;
        try {
            options = options();
        } catch (ToolException invalid) {
            ProcessEnd.standardError(
                    ByteText.encode(TerminalText.escape("vedette forward: " + invalid.getMessage() + "\n")));
            return invalid.status();
        }
        MemoryWatch.begin(log, ProcessEnd::exit);
        Vertx vertx = ProcessVertx.start(1, log);
        Forwarder forwarder = new Forwarder(vertx, options, log);
        ShutdownSignals.handle(log, _ -> forwarder.close());
        MonitoringPort.open(
                        vertx,
                        host,
                        metricsPort,
                        () -> Future.succeededFuture(forwarder.info()),
                        () -> Future.succeededFuture(forwarder.notReadyReason()),
                        MonitoringPort.Extras.NONE)
                .compose(_ -> forwarder
                        .listen(host, port)
                        .recover(cause -> Future.failedFuture(
                                "Failed listening on port " + port + " of " + host + ": " + cause.getMessage())))
                .onSuccess(actual -> log.log(Level.INFO, "Ready to accept connections at " + Endpoint.of(host, actual)))
                .onFailure(cause -> {
                    log.log(Level.WARNING, String.valueOf(cause.getMessage()));
                    ProcessEnd.exit(1);
                });
        while (true) { // until a signal or a failure exits the process
            TimeUnit.SECONDS.sleep(PASSWORD_RELOAD_SECONDS);
            if (deployment.canRereadPasswords()) {
                rereadPasswords();
            }
        }
    }

    /** Keeps the last passwords while a file is unusable, as during its replacement. */
    private void rereadPasswords() {
        try {
            readPasswords();
            passwordProblem = "";
        } catch (ToolException unusable) {
            if (!passwordProblem.equals(unusable.getMessage())) {
                passwordProblem = String.valueOf(unusable.getMessage());
                log.log(Level.WARNING, "Keeping the last password: " + passwordProblem);
            }
        }
    }

    private void readPasswords() throws ToolException {
        ofServers = deployment.access.serverLogin();
        ofSentinels = deployment.sentinelLogin(ofServers);
    }

    private ForwarderOptions options() throws ToolException {
        deployment.resolve(List.of());
        CredentialOptions.require(deployment.isGiven(), "specify the sentinels with --sentinel or VEDETTE_SENTINEL");
        CredentialOptions.require(
                waitMillis > 0 && maxClients > 0, "--master-wait-milliseconds and --maxclients must be positive");
        CredentialOptions.require(port >= 0 && port <= 65_535, "--port must be a port number");
        CredentialOptions.require(metricsPort >= 0 && metricsPort <= 65_535, "--metrics-port must be a port number");
        CredentialOptions.require(keepAliveSeconds >= 0, "--tcp-keepalive must not be negative");
        List<Endpoint> addresses = deployment.sentinelsOrNodes();
        readPasswords();
        Encryption encryption = deployment.access.encryption();
        if (encryption != null) {
            CertificateWatch.logWarnings(encryption.reloadOnConnect(log), log);
        }
        int limit = (int) Math.min(maxClients, ProcessLimits.descriptors() / DESCRIPTORS_PER_CLIENT);
        return new ForwarderOptions(
                ByteText.encode(deployment.masterName()),
                addresses,
                ConnectionOptions.parse(standby, ConnectionOptions.DEFAULT_SENTINEL_PORT),
                () -> ofSentinels,
                () -> ofServers,
                () -> encryption,
                () -> keepAliveSeconds,
                limit,
                ForwarderOptions.DEFAULT_BUFFER_BYTES,
                waitMillis);
    }
}
