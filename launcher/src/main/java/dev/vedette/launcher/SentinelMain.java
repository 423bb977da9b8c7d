package dev.vedette.launcher;

import static dev.vedette.launcher.ProcessEnd.exit;
import static dev.vedette.launcher.ProcessEnd.standardError;

import dev.vedette.launcher.config.CommandLine;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.Membership;
import dev.vedette.process.Daemon;
import dev.vedette.process.MemoryWatch;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.process.log.Syslog;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.server.Banner;
import dev.vedette.server.HostedSentinel;
import dev.vedette.syntax.BytePath;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of {@code vedette-sentinel} ({@code vedette-server --sentinel}), with the command line, exit codes,
 * signals and log lines of redis-sentinel. Separate from {@link ServerMain} so that neither mode loads the other's
 * classes.
 */
final class SentinelMain {

    private final ServerLog log;

    SentinelMain(ServerLog log) {
        this.log = log;
    }

    /** Starts a sentinel asynchronously. It keeps running until the process exits. */
    void run(CommandLine commandLine) {
        log.setRole('X');
        Path file = file(commandLine);
        SentinelConfig config = read(file, commandLine);
        if (config.daemonize() && !Daemon.isRunning()) {
            exit(Daemon.start(log));
        }
        log.configure(config::show);
        log.writeTo(config.logfile().isEmpty() ? null : config.resolve(config.logfile()));
        if (config.isOn("syslog-enabled")) {
            log.sendTo(new Syslog(config.syslogIdent(), config.syslogFacility()));
        }
        ProcessLog.install(log);
        MemoryWatch.begin(log, ProcessEnd::exit);
        Banner.starting(log, true);
        start(file, config, ServerMain.clusterFile(commandLine, log));
    }

    private Path file(CommandLine commandLine) {
        if (commandLine.file() == null) {
            log.log(Level.WARNING, "Sentinel needs config file on disk to save state. Exiting...");
            throw exit(1);
        }
        return BytePath.of(commandLine.file()).normalize();
    }

    private SentinelConfig read(Path file, CommandLine commandLine) {
        try {
            switch (SentinelConfigReader.read(
                    new ConfigFile(file).read(), commandLine.directives(log), BytePath.workingDirectory())) {
                case SentinelConfigReader.Outcome.Read read -> {
                    return ServerMain.storesPasswords()
                            ? read.config()
                            : read.config()
                                    .withholding(
                                            List.of("requirepass", "sentinel auth-pass", "sentinel sentinel-pass"));
                }
                case SentinelConfigReader.Outcome.Refused refused ->
                    standardError(refused.error().message());
            }
        } catch (IOException e) {
            String reason = Files.exists(file) ? e.getMessage() : "No such file or directory";
            log.log(Level.WARNING, "Fatal error, can't open config file '" + BytePath.text(file) + "': " + reason);
        }
        throw exit(1);
    }

    private void start(Path file, SentinelConfig config, @Nullable HazelcastFile cluster) {
        Vertx vertx = ProcessVertx.start(1, log);
        HostedSentinel sentinel = new HostedSentinel(vertx, config, file, log, ProcessEnd::exit);
        sentinel.start()
                .onSuccess(watching -> {
                    if (cluster != null) {
                        Membership.begin(cluster, ProcessVertx.options(1), "", log, sentinel::joined);
                    }
                })
                .onFailure(cause -> {
                    log.log(Level.WARNING, String.valueOf(cause.getMessage()));
                    exit(1);
                });
        ShutdownSignals.handle(log, signal -> sentinel.shutdown());
    }
}
