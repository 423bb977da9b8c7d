package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.CommandLog;
import dev.vedette.store.state.stats.CommandLogs;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.HotKeys;
import dev.vedette.store.state.stats.LatencyMonitor;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.syntax.Quoting;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Records executed commands in the statistics, the command logs, HOTKEYS and the latency monitor, and sends all non-admin commands
 * to MONITOR clients.
 */
@ApiStatus.Internal
public final class CommandRecorder {

    /** A longer MONITOR line is written in pieces, so that the limits on output apply while it grows. */
    private static final int MONITOR_PIECE_BYTES = 16 * 1024;

    private final Instance instance;
    private final Set<Session> monitors;
    private final ServerStats stats;
    private final CommandLogs commandLogs;
    private final LatencyMonitor latency;

    public CommandRecorder(
            Instance instance,
            Set<Session> monitors,
            ServerStats stats,
            CommandLogs commandLogs,
            LatencyMonitor latency) {
        this.instance = instance;
        this.monitors = monitors;
        this.stats = stats;
        this.commandLogs = commandLogs;
        this.latency = latency;
    }

    /** Sends a script to monitors before the commands that it calls. Other commands are sent after they run. */
    void starting(Session session, Command command, Args args) {
        if (!monitors.isEmpty() && command.has(CommandFlag.SKIP_MONITOR)) {
            feedMonitors(session, command, args);
        }
    }

    /** Called after the handler returns, even if it blocked the client. */
    void ran(Session session, Command command, Args args, long nanos) {
        command.stats.called();
        stats.increment(Counter.COMMANDS_PROCESSED);
        session.client().traffic.countCommand();
        if (!monitors.isEmpty() && !command.has(CommandFlag.ADMIN) && !command.has(CommandFlag.SKIP_MONITOR)) {
            feedMonitors(session, command, args);
        }
        if (session.waiting() == null || session.waiting() instanceof DeferredCall call && call.args == null) {
            recordDuration(session, command, args, nanos);
        }
    }

    /** Records the cost of a command that a client sent, including any commands nested in it. */
    void answered(Session session, Command command, Args args, long nanos, long requestBytes) {
        long replyBytes = session.replies().stream().lastReplyEnd()
                - session.replies().stream().lastReplyStart();
        stats.add(Counter.COMMAND_NANOS, nanos);
        log(commandLogs.largeRequests(), session, command, args, requestBytes);
        log(commandLogs.largeReplies(), session, command, args, replyBytes);
        HotKeys hotKeys = stats.hotKeys();
        if (hotKeys != null) {
            hotKeys.count(nanos, requestBytes + replyBytes);
            attribute(hotKeys, command, args, nanos, requestBytes + replyBytes);
        }
    }

    /** Records the cost of a command inside EXEC, which has no keys of its own. */
    void answeredInTransaction(Command command, Args args, long nanos, long replyBytes) {
        HotKeys hotKeys = stats.hotKeys();
        if (hotKeys != null) {
            attribute(hotKeys, command, args, nanos, args.encodedLength() + replyBytes);
        }
    }

    private static void attribute(HotKeys hotKeys, Command command, Args args, long nanos, long bytes) {
        List<KeyPositions.Key> keys = hotKeys.samples() ? command.keysIn(args) : null;
        if (keys != null) {
            hotKeys.attribute(
                    keys.stream().map(key -> new ByteKey(args.bytes(key.arg()))).toList(), nanos, bytes);
        }
    }

    /** Called when a blocked command completes. Records {@code nanos} as its duration, unless {@code args} is null. */
    void served(Session session, Command command, @Nullable Args args, long nanos, long errorsBefore) {
        if (session.replies().errors() != errorsBefore) {
            failed(session, command);
        }
        if (args != null) {
            recordDuration(session, command, args, nanos);
        }
    }

    /** Counts the error that the command has just replied with. */
    void failed(Session session, Command command) {
        command.stats.failed();
        if (!session.replies().isLastErrorCounted()) {
            stats.countError(session.replies().lastError());
        }
    }

    /** Writes an error reply outside a handler, and counts it. */
    void replyError(Session session, String error) {
        session.replies().error(error);
        stats.countError(error);
    }

    private void recordDuration(Session session, Command command, Args args, long nanos) {
        command.stats.took(nanos, instance.settings().latencyTracking);
        log(commandLogs.slow(), session, command, args, nanos / 1000);
        long threshold = instance.settings().latencyThresholdMillis;
        if (threshold > 0 && nanos >= TimeUnit.MILLISECONDS.toNanos(threshold)) {
            String event = command.has(CommandFlag.FAST) ? "fast-command" : "command";
            latency.add(event, TimeUnit.NANOSECONDS.toMillis(nanos), instance.clock.tick());
        }
    }

    private void log(CommandLog log, Session session, Command command, Args args, long value) {
        if (log.accepts(value) && !command.has(CommandFlag.SKIP_SLOWLOG)) {
            log.add(session, args, i -> command.isSecret(args, i), value, instance.clock.nowMillis());
        }
    }

    private void feedMonitors(Session session, Command command, Args args) {
        Instant now = Instant.now();
        StringBuilder line = new StringBuilder("+").append(now.getEpochSecond()).append('.');
        String micros = Integer.toString(now.getNano() / 1000);
        line.append("0".repeat(6 - micros.length())).append(micros);
        line.append(" [").append(session.database()).append(' ');
        if (session.isUnixSocket()) {
            line.append("unix:");
        }
        line.append(session.connection().remoteAddress()).append(']');
        for (int i = 0; i < args.count(); i++) {
            line.append(" \"");
            if (command.isSecret(args, i)) {
                line.append("(redacted)");
            } else {
                args.forEachPiece(i, (_, piece, length) -> {
                    Quoting.escape(line, piece, 0, length);
                    if (line.length() >= MONITOR_PIECE_BYTES) {
                        moveToMonitors(line);
                    }
                });
            }
            line.append('"');
        }
        moveToMonitors(line.append("\r\n"));
        monitors.forEach(Session::push);
    }

    private void moveToMonitors(StringBuilder text) {
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        text.setLength(0);
        for (Session monitor : monitors) {
            monitor.replies().notice(bytes);
        }
    }
}
