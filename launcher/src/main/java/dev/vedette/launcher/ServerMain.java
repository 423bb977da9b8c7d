package dev.vedette.launcher;

import static dev.vedette.launcher.ProcessEnd.exit;
import static dev.vedette.launcher.ProcessEnd.standardError;

import dev.vedette.assembly.BundledExtensions;
import dev.vedette.file.BuildCommit;
import dev.vedette.launcher.config.CommandLine;
import dev.vedette.machine.Jars;
import dev.vedette.machine.OperatingSystem;
import dev.vedette.machine.OtherParts;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.MemberKeys;
import dev.vedette.membership.Membership;
import dev.vedette.process.Daemon;
import dev.vedette.process.MemoryWatch;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Version;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.process.log.Syslog;
import dev.vedette.process.system.StateFileLock;
import dev.vedette.sentinel.clusterport.ClusterPortException;
import dev.vedette.server.Banner;
import dev.vedette.server.HostedServer;
import dev.vedette.store.DataNotLoadedException;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.TerminalText;
import dev.vedette.training.jit.WarmUpSwitch;
import dev.vedette.wire.resp.RedisVersion;
import dev.vedette.wire.tls.JdkPolicy;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of {@code vedette-server}. Runs a server, or a sentinel with {@code --sentinel}, with the command
 * line, exit codes, signals and log lines of redis-server.
 *
 * <p>Exit status: 0 after a requested shutdown, 1 if the start failed or the shutdown was interrupted.
 */
public final class ServerMain {

    private final ServerLog log;
    private final boolean repeatsRefusals;

    /** @param repeatsRefusals whether the cause of a failed start also goes to standard error if the log is a file. Redis's does not */
    ServerMain(ServerLog log, boolean repeatsRefusals) {
        this.log = log;
        this.repeatsRefusals = repeatsRefusals;
    }

    /** Starts a node asynchronously. It keeps running until the process exits. */
    public static void main(String[] arguments) {
        JdkPolicy.applyToProcess();
        new ServerMain(new ServerLog("main"), false).run(arguments);
    }

    private void run(String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        if (first.equals("-v") || first.equals("--version")) {
            log.raw("Redis server v=" + RedisVersion.TEXT + " sha=" + BuildCommit.CURRENT.id() + ":"
                    + (BuildCommit.CURRENT.modified() ? 1 : 0) + " malloc=jvm bits=64 build=vedette-" + Version.VEDETTE
                    + "\n");
            exit(0);
        }
        if (first.equals("-h") || first.equals("--help")) {
            standardError(CommandLine.of(arguments).sentinel() ? Usage.SENTINEL : Usage.SERVER);
            exit(1);
        }
        CommandLine commandLine = CommandLine.of(arguments);
        if (commandLine.clusterConfig() != null) {
            // Hazelcast and the event bus may load the JDK's TLS classes first.
            JdkPolicy.beforeTlsUse();
        }
        if (commandLine.sentinel()) {
            new SentinelMain(log).run(commandLine);
            return;
        }
        ProcessLog.install(log);
        // The container image changes this default, as Redis's does.
        boolean unprotected = "no".equals(System.getenv("VEDETTE_PROTECTED_MODE"));
        start(prepare(commandLine, arguments.length > 0, unprotected), clusterFile(commandLine, log));
    }

    /**
     * Reads the configuration, and sets the process up for it. Exits if it is invalid.
     *
     * @param unprotected whether protected mode is off by default
     */
    ServerConfig prepare(CommandLine commandLine, boolean hasArguments, boolean unprotected) {
        if (OperatingSystem.LINUX.isCurrent()) {
            // Names the JDK's default, to skip a service lookup that opens every jar.
            System.getProperties()
                    .putIfAbsent("java.nio.channels.spi.SelectorProvider", "sun.nio.ch.EPollSelectorProvider");
        }
        BundledExtensions.install();
        ServerConfig config = parse(commandLine, unprotected);
        if (!storesPasswords()) {
            config.withhold("requirepass", _ -> true);
            config.withhold("masterauth", _ -> true);
        }
        if (config.getBool("daemonize") && !Daemon.isRunning()) {
            exit(Daemon.start(log));
        }
        configure(log, config);
        MemoryWatch.begin(log, ProcessEnd::exit);
        Banner.starting(log, hasArguments);
        return config;
    }

    /** Returns false if the supervisor supplies the passwords at each start, as the container image's scripts do. */
    static boolean storesPasswords() {
        return !"no".equals(System.getenv("VEDETTE_STORE_PASSWORDS"));
    }

    static void configure(ServerLog log, ServerConfig config) {
        log.configure(config::getString);
        log.writeTo(config.getString("logfile").isEmpty() ? null : config.getPath("logfile"));
        if (config.getBool("syslog-enabled")) {
            log.sendTo(new Syslog(config.getString("syslog-ident"), config.getString("syslog-facility")));
        }
    }

    private ServerConfig parse(CommandLine commandLine, boolean unprotected) {
        try {
            String more = commandLine.directives(log);
            Path file = commandLine.file() == null ? null : BytePath.of(commandLine.file());
            return unprotected
                    ? ServerConfig.parseUnprotected(file, more, BytePath.workingDirectory())
                    : ServerConfig.parse(file, more, BytePath.workingDirectory(), false);
        } catch (FatalConfigException e) {
            report(e);
        } catch (IOException e) {
            log.log(Level.WARNING, "Fatal error, can't read config from stdin: " + e.getMessage());
        }
        throw exit(1);
    }

    private void report(FatalConfigException fatal) {
        if (fatal.isLogged()) {
            refuse(fatal.text(), null);
        } else {
            standardError(fatal.text());
        }
    }

    /**
     * Reads the {@code --cluster-config} file, or returns null if the option is absent. Exits if the file is unusable.
     */
    static @Nullable HazelcastFile clusterFile(CommandLine commandLine, ServerLog log) {
        String given = commandLine.clusterConfig();
        if (given == null) {
            return null;
        }
        try {
            return HazelcastFile.read(BytePath.of(given))
                    .with(MemberKeys.read(commandLine.clusterKeys(), System.getenv()));
        } catch (IOException e) {
            log.log(Level.WARNING, String.valueOf(e.getMessage()));
            throw exit(1);
        }
    }

    private void lockStateFile(Path file) {
        try {
            if (StateFileLock.acquire(file)) {
                return;
            }
            log.log(
                    Level.WARNING,
                    "The cluster configuration file " + file + " is already used by another node."
                            + " Give each node its own dir or cluster-config-file. Exiting.");
        } catch (IOException e) {
            log.log(
                    Level.WARNING,
                    "Can't lock the cluster configuration file " + file + ": " + e
                            + ". Its directory must exist and be writable. Exiting.");
        }
        exit(1);
    }

    private void start(ServerConfig config, @Nullable HazelcastFile cluster) {
        boolean hasPort = config.getInt("port") != 0 || config.getInt("tls-port") != 0;
        if ((!hasPort || config.bindAddresses().isEmpty())
                && config.getString("unixsocket").isEmpty()) {
            log.log(Level.WARNING, "Configured to not listen anywhere, exiting.");
            exit(1);
        }
        if (config.getBool("cluster-enabled")) {
            lockStateFile(config.getPath("cluster-config-file"));
        }
        if (cluster != null) {
            OtherParts.HAZELCAST_MEMBER.declare();
        }
        Vertx vertx = ProcessVertx.start(1, log);
        HostedServer node = HostedServer.of(vertx, config, log, ProcessEnd::exit);
        node.start().onFailure(cause -> fail(config, cause)).onSuccess(serving -> {
            WarmUpSwitch.install(config, node, log);
            if (cluster != null) {
                Membership.begin(cluster, ProcessVertx.options(1), node.memberAttribute(), log, node::joined);
            }
        });
        ShutdownSignals.handle(log, node::shutdown);
        Jars.openOwn();
    }

    /** Reports why the server has not started, and exits. */
    void fail(ServerConfig config, Throwable cause) {
        for (Throwable reason = cause; reason != null; reason = reason.getCause()) {
            if (reason instanceof FatalConfigException fatal) {
                report(fatal);
                exit(1);
            }
            if (reason instanceof ClusterPortException) {
                refuse(String.valueOf(reason.getMessage()), null);
            }
            if (reason instanceof DataNotLoadedException) {
                repeat("The data cannot be loaded.");
                exit(1);
            }
            String message = String.valueOf(reason.getMessage());
            if (message.startsWith("Could not create server TCP listening socket")) {
                String encrypted = config.getInt("tls-port") + ": bind";
                boolean tls = message.contains(":" + encrypted);
                int port = config.getInt(tls ? "tls-port" : "port");
                log.log(Level.WARNING, "Warning: " + message);
                refuse("Failed listening on port " + port + (tls ? " (TLS)" : " (TCP)") + ", aborting.", null);
            }
            if (reason instanceof BindException || message.contains("bind")) {
                refuse("Failed listening: " + message, null);
            }
        }
        refuse("The server cannot start", cause);
    }

    /** Logs why the start has failed, and exits. */
    void refuse(String message, @Nullable Throwable cause) {
        log.log(Level.WARNING, message, cause);
        repeat(cause == null ? message : message + ": " + cause);
        exit(1);
    }

    private void repeat(String message) {
        Path file = log.file();
        if (repeatsRefusals && file != null) {
            String text = ByteText.decode(message) + "\nThe node has not started. Its log is " + file + "\n";
            standardError(ByteText.encode(TerminalText.escape(text)));
        }
    }
}
