package dev.vedette.server;

import dev.vedette.file.BuildCommit;
import dev.vedette.process.Version;
import dev.vedette.process.log.ServerLog;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.resp.RedisVersion;
import java.lang.System.Logger.Level;

/** The startup banner: a logo on a terminal, or one log line otherwise. Both include the process ID. */
public final class Banner {

    /** Set by the scripts in bin/ if standard output is a terminal. */
    private static final String TERMINAL_PROPERTY = "vedette.terminal";

    private Banner() {}

    /**
     * Logs the first lines of a start.
     *
     * @param configured whether any arguments were given
     */
    public static void starting(ServerLog log, boolean configured) {
        log.log(Level.WARNING, "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        log.log(
                Level.WARNING,
                "Redis version=" + RedisVersion.TEXT + ", bits=64, commit=" + BuildCommit.CURRENT.id() + ", modified="
                        + (BuildCommit.CURRENT.modified() ? 1 : 0) + ", pid="
                        + ProcessHandle.current().pid() + ", just started");
        log.log(
                Level.WARNING,
                configured
                        ? "Configuration loaded"
                        : "Warning: no config file specified, so the defaults apply. To use one, run"
                                + " vedette-server /path/to/redis.conf");
    }

    static void show(ServerConfig config, ServerLog log) {
        boolean quiet = !config.getString("logfile").isEmpty() || config.getBool("syslog-enabled");
        int port = config.getInt("port");
        show(
                config.getBool("cluster-enabled") ? "cluster" : "standalone",
                port == 0 ? config.getInt("tls-port") : port,
                config.getBool("always-show-logo"),
                quiet,
                log);
    }

    /**
     * Shows the logo or the log line.
     *
     * @param always show the logo even if standard output is not a terminal
     * @param quiet the log goes elsewhere, so omit the logo on a terminal too, unless {@code always} is set
     */
    static void show(String mode, int port, boolean always, boolean quiet, ServerLog log) {
        long pid = ProcessHandle.current().pid();
        if (!always && (quiet || !Boolean.getBoolean(TERMINAL_PROPERTY))) {
            log.log(Level.INFO, "Running mode=" + mode + ", port=" + port + ". PID: " + pid);
            return;
        }
        log.raw("""

                          _____
                         /     \\\\        Vedette %s, as Redis %s
                    ____/_______\\\\____
                     \\\\   o   o   /     Running in %s mode
                      \\\\    ^    /      Port: %d
                       |  ---  |       PID: %d
                    ____\\\\_____/____
                   /    |  V  |    \\\\

                """.replace("\\\\", "\\").formatted(Version.VEDETTE, RedisVersion.TEXT, mode, port, pid));
    }
}
