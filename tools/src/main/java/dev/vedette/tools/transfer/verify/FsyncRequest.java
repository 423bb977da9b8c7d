package dev.vedette.tools.transfer.verify;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A WAITAOF on a connection of its own, so that the waits for all masters and their replicas overlap. */
final class FsyncRequest implements AutoCloseable {

    private static final String WAIT_MILLIS = "2000";

    private final BlockingConnection connection;
    private final Member master;
    private final Set<Endpoint> replicas;
    private final boolean written;

    /** Writes and deletes an unused key, because WAITAOF covers the AOF only up to its own connection's last write. */
    FsyncRequest(ServerConnections nodes, Member master, Set<Endpoint> replicas) throws ToolException {
        this.master = master;
        this.replicas = replicas;
        connection = nodes.open(master.address());
        String key = CommandProbe.unusedKey(master);
        connection.send(List.of(ServerConnections.utf8("SET", key, "", "PX", "1"), ServerConnections.utf8("DEL", key)));
        written = !reply().isError();
        reply();
        send();
    }

    boolean hasWritten() {
        return written;
    }

    /** Returns the servers that have confirmed the fsync, or null if WAITAOF is unavailable. If none has, it may be called again. */
    @Nullable
    Set<Endpoint> confirmed() throws ToolException {
        List<Reply> counts = reply().elements();
        if (!written || counts.isEmpty()) {
            return null;
        }
        if (!counts.getFirst().equals(new Reply.Int(1))) {
            send();
            return Set.of();
        }
        Set<Endpoint> nodes =
                new HashSet<>(counts.getLast().equals(new Reply.Int(replicas.size())) ? replicas : Set.of());
        nodes.add(master.address());
        return nodes;
    }

    private void send() {
        connection.send("WAITAOF", "1", Integer.toString(replicas.size()), WAIT_MILLIS);
    }

    private Reply reply() throws ToolException {
        try {
            return connection.reply();
        } catch (IOException failure) {
            throw ToolException.failed(master.address().toString(), failure);
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
