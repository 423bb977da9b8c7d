package dev.vedette.server;

import dev.vedette.assembly.SentinelAssembly;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.process.Installation;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.Version;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.serve.HostProcess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One sentinel: its verticle, plus the log lines and PID file that a redis-sentinel has. */
public final class HostedSentinel {

    /** The default PID file of a daemon, as in Redis. */
    private static final Path PID_FILE_OF_DAEMON = Path.of("/var/run/redis.pid");

    private final Vertx vertx;
    private final SentinelConfig config;
    private final ServerLog log;
    private final IntConsumer end;
    private final SentinelAssembly sentinel;
    private volatile @Nullable NotifySocket manager;

    /**
     * Creates a sentinel without starting it.
     *
     * @param vertx the Vert.x instance, which other nodes may share
     * @param configFile the absolute path of sentinel.conf, which the sentinel rewrites
     * @param end called on an event loop with the exit status when the sentinel stops on its own: 0 after SHUTDOWN, 99
     *     after a simulated failure
     */
    public HostedSentinel(Vertx vertx, SentinelConfig config, Path configFile, ServerLog log, IntConsumer end) {
        this.vertx = vertx;
        this.config = config;
        this.log = log;
        this.end = end;
        String executable = Installation.program("vedette-sentinel").toString();
        sentinel = new SentinelAssembly(
                new SentinelOptions(config, configFile, executable, Version.VEDETTE, this::listening, this::exit),
                log,
                HostProcess.NONE);
    }

    private void exit(int status) {
        if (status == 0) {
            shutdown().onComplete(done -> end.accept(status));
        } else {
            end.accept(status);
        }
    }

    /** Starts listening and monitoring. Fails if the port is in use or sentinel.conf is missing. */
    public Future<Void> start() {
        log.setRole('X');
        return sentinel.start(vertx);
    }

    private void listening() {
        PidFile.create(pidFile(), log);
        boolean quiet = !config.logfile().isEmpty() || config.isOn("syslog-enabled");
        Banner.show("sentinel", config.anyPort(), config.isOn("always-show-logo"), quiet, log);
        NotifySocket supervisor = NotifySocket.of(config.supervised(), System.getenv(), log);
        manager = supervisor;
        supervisor.ready();
    }

    private @Nullable Path pidFile() {
        return config.pidfile().map(config::resolve).orElse(config.daemonize() ? PID_FILE_OF_DAEMON : null);
    }

    /** Starts exchanging votes and status over the Hazelcast cluster. Call once, after {@link #start}. */
    public void joined(HazelcastMember member) {
        sentinel.join(member.vertx(), member.hazelcast());
    }

    /** Shuts down gracefully. */
    public Future<Void> shutdown() {
        log.log(Level.WARNING, "User requested shutdown...");
        NotifySocket supervisor = manager;
        if (supervisor != null) {
            supervisor.stopping();
        }
        return sentinel.stop().onComplete(done -> {
            PidFile.remove(pidFile(), log);
            log.log(Level.WARNING, "Sentinel is now ready to exit, bye bye...");
        });
    }
}
