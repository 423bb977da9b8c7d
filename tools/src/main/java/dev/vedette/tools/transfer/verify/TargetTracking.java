package dev.vedette.tools.transfer.verify;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.copy.ChangedKeys;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Collects the keys that any client changes on one master of the target, with CLIENT TRACKING in broadcast mode. A server loses
 * such messages only together with the connection. Thread-safe.
 */
final class TargetTracking implements AutoCloseable {

    private static final long POLL_MILLIS = 50;

    /** These commands change a stream's consumer groups or last ID without an invalidation message. */
    private static final Set<String> SILENT =
            Set.of("xreadgroup", "xack", "xackdel", "xnack", "xclaim", "xautoclaim", "xgroup", "xsetid");

    private final BlockingConnection connection;
    private final ChangedKeys changes;
    private final CommandCounts atStart;
    private final Background<Boolean> receiver;

    TargetTracking(ServerConnections nodes, Endpoint master, ChangedKeys changes) throws ToolException {
        this.changes = changes;
        connection = nodes.open(master);
        try {
            call("HELLO", "3");
            call("CLIENT", "TRACKING", "ON", "BCAST");
            atStart = CommandCounts.parse(call("INFO", "commandstats"));
        } catch (IOException failure) {
            connection.close();
            throw ToolException.failed("cannot track the changes on " + master, failure);
        }
        receiver = new Background<>(() -> {
            try (connection) {
                while (changes.gap() == null) {
                    receive();
                    nodes.pause(POLL_MILLIS);
                }
                return true;
            }
        });
    }

    /** Collects all changes so far. */
    synchronized void receive() {
        try {
            // A server sends its messages at the end of an event-loop iteration, so they may follow the first reply.
            call("PING");
            for (String command : CommandCounts.parse(call("INFO", "commandstats"))
                    .since(atStart)
                    .keySet()) {
                String name = command.replaceFirst("\\|.*", "");
                if (CommandCounts.FLUSHES.contains(command) || (SILENT.contains(name) && !changes.sourceRuns(name))) {
                    changes.invalidate("the target ran " + name.toUpperCase(Locale.ROOT));
                }
            }
        } catch (IOException failure) {
            changes.invalidate("the connection to " + connection.address() + " failed");
        }
    }

    private String call(String... command) throws IOException {
        Reply reply = connection.call(command);
        while (reply instanceof Reply.Push(List<Reply> message)) {
            if (message.getLast() instanceof Reply.Null) {
                changes.invalidate("the target was flushed");
            }
            message.getLast().elements().forEach(key -> changes.add(String.valueOf(key.byteText())));
            reply = connection.reply();
        }
        if (reply instanceof Reply.Error(String error)) {
            throw new IOException(error);
        }
        return String.valueOf(reply.text());
    }

    @Override
    public void close() {
        receiver.cancel();
    }
}
