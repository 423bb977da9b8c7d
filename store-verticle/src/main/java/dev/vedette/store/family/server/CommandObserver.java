package dev.vedette.store.family.server;

import dev.vedette.store.command.Command;
import dev.vedette.store.command.CommandFlag;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.session.Args;
import dev.vedette.store.session.Session;
import dev.vedette.syntax.Quoting;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Observes every executed command. Records slow commands in the slow log and the latency monitor, and sends all
 * non-admin commands to MONITOR clients. Costs only a few comparisons when there is nothing to record.
 */
public final class CommandObserver implements Dispatcher.Observer {

    private final ServerState server;

    public CommandObserver(ServerState server) {
        this.server = server;
    }

    /** Sends a script to monitors before the commands that it calls. Other commands are sent after they run. */
    @Override
    public void before(Session session, Command command, Args args) {
        if (!server.monitors.isEmpty() && command.has(CommandFlag.SKIP_MONITOR)) {
            feedMonitors(session, command, args);
        }
    }

    @Override
    public void after(Session session, Command command, Args args, long nanos) {
        if (!server.monitors.isEmpty() && !command.has(CommandFlag.ADMIN) && !command.has(CommandFlag.SKIP_MONITOR)) {
            feedMonitors(session, command, args);
        }
        if (session.waiting == null) {
            recordDuration(session, command, args, nanos);
        }
    }

    @Override
    public void served(Session session, Command command, Args args, long nanos) {
        recordDuration(session, command, args, nanos);
    }

    private void recordDuration(Session session, Command command, Args args, long nanos) {
        long slower = server.settings.slowlogSlowerThanMicros;
        if (slower >= 0
                && nanos / 1000 >= slower
                && server.settings.slowlogMaxLen > 0
                && !command.has(CommandFlag.SKIP_SLOWLOG)) {
            server.slowLog.add(session, command, args, nanos / 1000, server.nowMillis(), server.settings.slowlogMaxLen);
        }
        long threshold = server.settings.latencyThresholdMillis;
        if (threshold > 0 && nanos >= TimeUnit.MILLISECONDS.toNanos(threshold)) {
            String event = command.has(CommandFlag.FAST) ? "fast-command" : "command";
            server.latency.add(event, TimeUnit.NANOSECONDS.toMillis(nanos), server.tick());
        }
    }

    // ------------------------------------------------------------------ MONITOR

    private void feedMonitors(Session session, Command command, Args args) {
        Instant now = Instant.now();
        StringBuilder line = new StringBuilder("+").append(now.getEpochSecond()).append('.');
        String micros = Integer.toString(now.getNano() / 1000);
        line.append("0".repeat(6 - micros.length())).append(micros);
        line.append(" [").append(session.database).append(' ');
        if (session.unixSocket) {
            line.append("unix:");
        }
        line.append(session.connection().remoteAddress()).append(']');
        for (int i = 0; i < args.count(); i++) {
            line.append(' ');
            if (command.isSecret(args, i)) {
                line.append("\"(redacted)\"");
            } else {
                Quoting.append(line, args.array(i), args.offset(i), args.length(i));
            }
        }
        byte[] bytes = line.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII);
        for (Session monitor : server.monitors) {
            monitor.replies().notice(bytes);
            monitor.push();
        }
    }
}
