package dev.vedette.launcher;

import dev.vedette.console.ConsoleVerticle;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.launcher.config.CommandLine;
import dev.vedette.launcher.config.RawArguments;
import dev.vedette.machine.Jars;
import dev.vedette.machine.OtherParts;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.MemberKeys;
import dev.vedette.membership.Membership;
import dev.vedette.node.GroupNode;
import dev.vedette.node.NodeOptions;
import dev.vedette.node.NodeTls;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.connection.Environment;
import dev.vedette.wire.tls.JdkPolicy;
import dev.vedette.wire.tls.TlsSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.ParameterException;

/**
 * The entry point of {@code vedette node}.
 *
 * <p>Exit status: 0 after a requested shutdown, 1 if the start failed, 2 for an invalid flag.
 */
@ApiStatus.Internal
public final class NodeMain {

    private final ServerLog log = new ServerLog("main");
    private final ServerMain server = new ServerMain(log, true);

    private NodeMain() {}

    /** Returns once the node has started. It keeps running until the process exits. */
    public static void main(String[] arguments) {
        JdkPolicy.applyToProcess();
        JdkPolicy.beforeTlsUse();
        OtherParts.NODE.declare();
        new NodeMain().run(RawArguments.of(arguments));
    }

    private void run(List<String> given) {
        try {
            ProcessLog.install(log);
            NodeArguments arguments = new NodeArguments(given);
            if (picocli.CommandLine.printHelpIfRequested(arguments.nodeParser.getParseResult())) {
                ProcessEnd.exit(0);
            }
            start(arguments);
            return;
        } catch (ParameterException invalid) {
            ProcessEnd.standardError(ByteText.encode(invalid.getMessage() + "\nSee 'vedette node --help'.\n"));
            ProcessEnd.exit(2);
        } catch (FileSystemException failure) {
            server.refuse("Cannot use " + failure.getFile() + ": " + ConfigurationFile.reason(failure), null);
        } catch (IOException | FatalConfigException failure) {
            server.refuse(String.valueOf(failure.getMessage()), null);
        } catch (InterruptedException | RuntimeException failure) {
            server.refuse("The node cannot start", failure);
        }
    }

    private void start(NodeArguments arguments) throws IOException, FatalConfigException, InterruptedException {
        int directory = arguments.ofServer.lastIndexOf("--dir") + 1;
        if (directory > 0 && directory < arguments.ofServer.size()) {
            // A relative path would apply on top of the file's dir, which CONFIG REWRITE sets.
            Path absolute = BytePath.resolve(BytePath.workingDirectory(), arguments.ofServer.get(directory));
            arguments.ofServer.set(directory, BytePath.text(Files.createDirectories(absolute)));
        }
        String password = arguments.flags.password(log);
        CommandLine commandLine = CommandLine.ofBytes(arguments.ofServer);
        ServerConfig config = server.prepare(commandLine, true, false);
        if (password != null) {
            config.assign("requirepass", password);
            config.withhold("requirepass", password::equals);
        }
        NodeTls.apply(config);
        NodeOptions options = arguments.flags.options(config.bindAddresses(), arguments.flagged());
        HazelcastFile cluster = clusterFile(commandLine, options);
        // The server's CA may also sign the clients' certificates, so it does not replace the cluster secret.
        boolean protectedBus = cluster.isProtected();
        TlsSettings tls = config.tls();
        Path authorities = tls.caFile();
        // The bus has one certificate for both directions, and a cluster.xml may have members that are not nodes.
        if (NodeTls.isAutomatic(config)
                && authorities != null
                && tls.asClient() == null
                && commandLine.clusterConfig() == null) {
            cluster = cluster.orTls(tls.own(), authorities);
        }
        Consumer<List<String>> onHosts = commandLine.clusterConfig() == null ? cluster::setHosts : _ -> {};
        GroupNode node = new GroupNode(
                config,
                options,
                cluster.deriveFromSecret("member login"),
                protectedBus,
                onHosts,
                log,
                logOf('X', config),
                ProcessEnd::exit);
        Promise<HazelcastMember> member = Promise.promise();
        boolean hasMetricsPort = config.getInt("metrics-port") != 0;
        if (!arguments.flags.noConsole || hasMetricsPort) {
            Environment defaults = arguments.completeConsole(config, options);
            ConsoleVerticle console = arguments.console.verticle(
                    defaults, node.forConsole(arguments.hasConsoleLogin()), logOf('W', config));
            member.future()
                    .onSuccess(joined -> deploy(joined.vertx(), console, !arguments.flags.noConsole, hasMetricsPort));
        }
        ShutdownSignals.handle(log, node::shutdown);
        Membership.begin(cluster, ProcessVertx.options(1), node.memberAttribute(), log, member::complete);
        node.start(member.future()).onFailure(cause -> server.fail(config, cause));
        Jars.openOwn();
    }

    /** The metrics port presents the console's assessment, so that part runs even if the page does not. */
    private void deploy(Vertx vertx, ConsoleVerticle console, boolean withPage, boolean hasMetricsPort) {
        Future<Boolean> running = !withPage
                ? Future.succeededFuture(false)
                : vertx.deployVerticle(console)
                        .onFailure(failure -> log.log(
                                Level.WARNING,
                                "The node continues without its console, whose flags start with --console-: "
                                        + failure.getMessage()))
                        .map(true)
                        .otherwise(false);
        running.compose(started -> started || !hasMetricsPort
                        ? Future.succeededFuture()
                        : vertx.deployVerticle(console.withoutPage()))
                .onFailure(failure ->
                        log.log(Level.WARNING, "The metrics port cannot assess the group: " + failure.getMessage()));
    }

    private HazelcastFile clusterFile(CommandLine commandLine, NodeOptions options) throws IOException {
        MemberKeys keys = MemberKeys.read(commandLine.clusterKeys(), System.getenv());
        String given = commandLine.clusterConfig();
        if (given != null) {
            return HazelcastFile.read(BytePath.of(given)).with(keys);
        }
        // The port separates groups that share hosts.
        return HazelcastFile.ofHosts(
                        "vedette-" + options.sentinelPort(),
                        options.peers().hosts(),
                        options.peers().ownAddress())
                .with(keys);
    }

    private static ServerLog logOf(char role, ServerConfig config) {
        ServerLog part = new ServerLog("node");
        part.setRole(role);
        ServerMain.configure(part, config);
        return part;
    }
}
