package dev.vedette.launcher;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.Logins;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.status.Reading;
import dev.vedette.console.status.StatusReport;
import dev.vedette.health.Assessment;
import dev.vedette.net.HostNames;
import dev.vedette.net.TrustedHosts;
import dev.vedette.process.ProcessVertx;
import dev.vedette.tools.command.EscapingWriter;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code vedette status}: prints the {@link Assessment} of one {@link Reading} of a deployment. */
@Command(
        name = "status",
        preprocessor = ConnectionOptions.ShortHelp.class,
        versionProvider = VedetteMain.Versions.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        modelTransformer = DeploymentOptions.WithoutTimeout.class,
        header = "Shows whether a deployment is healthy, and a remedy for each problem.",
        description =
                "%nIt works with nodes, Sentinel, cluster mode and plain replication, also of Redis and Valkey.%n",
        exitCodeOnExecutionException = StatusCommand.UNKNOWN,
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Healthy",
            "1:Writes succeed, but there is a problem",
            "2:Invalid arguments",
            "3:Unknown: no address replies, no name resolves, or the deployment is starting",
            "4:Writes fail"
        })
final class StatusCommand implements Callable<Integer> {

    static final int UNKNOWN = 3;

    private static final long RETRY_MILLIS = 500;

    @Parameters(
            paramLabel = "HOST[:PORT]",
            split = ",",
            description =
                    "Any server, sentinel or master port. A host alone means its ports 26379 and 6379. Default: --node or --sentinel")
    private List<String> members = List.of();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = "60",
            paramLabel = "SECONDS",
            description =
                    "Repeat until the deployment is healthy, for at most this long. Without a value: ${FALLBACK-VALUE}")
    private int waitSeconds;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        picocli.CommandLine output = Objects.requireNonNull(spec).commandLine();
        PrintWriter out = new EscapingWriter(output.getOut());
        PrintWriter err = new EscapingWriter(output.getErr());
        try {
            StatusReport report = read();
            checkNames(report, err);
            if (json) {
                out.println(StatusOutput.json(report).encodePrettily());
            } else {
                StatusOutput.print(report, out);
            }
            return switch (report.assessment().health()) {
                case HEALTHY -> 0;
                case DEGRADED -> 1;
                case UNKNOWN -> UNKNOWN;
                case UNAVAILABLE -> 4;
            };
        } catch (ToolException failure) {
            if (json) {
                out.println(
                        StatusOutput.json(String.valueOf(failure.getMessage())).encodePrettily());
            }
            err.println("vedette status: " + failure.getMessage());
            return failure.status();
        }
    }

    /** A stopped container's name disappears, so one name proves no DNS failure. Without any name, the report says nothing about the group. */
    private static void checkNames(StatusReport report, PrintWriter err) throws ToolException {
        List<String> names = report.hostNames();
        List<String> unresolved =
                names.stream().filter(host -> !HostNames.SHARED.isKnown(host)).toList();
        if (unresolved.isEmpty()) {
            return;
        }
        String problem = "this host cannot resolve " + String.join(", ", unresolved)
                + ". The nodes there may be running: check the name server or /etc/hosts before you act.";
        if (unresolved.equals(names) && report.assessment().health() == Assessment.Health.UNAVAILABLE) {
            throw ToolException.failed(problem);
        }
        err.println("vedette status: " + problem);
    }

    private StatusReport read() throws ToolException, InterruptedException {
        connection.resolveWithNodes(members);
        connection.requireTcp();
        CredentialOptions.require(waitSeconds >= 0, "--wait must not be negative");
        List<String> addresses = addresses();
        Login servers = connection.access.serverLogin();
        ConsoleOptions options = new ConsoleOptions()
                .withLogins(new Logins(
                        ConsoleMain.ofConsole(servers),
                        ConsoleMain.ofConsole(connection.sentinelLogin(servers)),
                        Map.of()));
        ConsoleCertificates tls = new ConsoleCertificates(null, connection.access.encryption());
        Vertx vertx = ProcessVertx.start(1, Connector.logOnlyWarnings());
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        while (true) {
            Future<StatusReport> reading = Future.future(result -> vertx.runOnContext(_ -> Future.succeededFuture()
                    .compose(_ ->
                            Reading.take(vertx, options, tls, new TrustedHosts(connection.trustedHosts()), addresses))
                    .onComplete(result)));
            StatusReport report = reading.otherwiseEmpty().await();
            boolean late = System.nanoTime() - endNanos >= 0;
            if (reading.succeeded() && (late || report.assessment().health() == Assessment.Health.HEALTHY)) {
                return report;
            } else if (late) {
                throw ToolException.failed(
                        "cannot reach " + servers.explain(reading.cause().getMessage()));
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private List<String> addresses() throws ToolException {
        List<Endpoint> addresses = new ArrayList<>(connection.sentinels());
        if (addresses.isEmpty() || !connection.nodeAddresses().isEmpty()) {
            addresses.addAll(connection.endpoints(ConnectionOptions.DEFAULT_SENTINEL_PORT));
            addresses.addAll(connection.endpoints(ConnectionOptions.DEFAULT_PORT));
        }
        return addresses.stream()
                .map(address -> address.host() + ":" + address.port())
                .distinct()
                .toList();
    }
}
