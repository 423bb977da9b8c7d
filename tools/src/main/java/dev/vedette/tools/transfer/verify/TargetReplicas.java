package dev.vedette.tools.transfer.verify;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Waits until the target's replicas have the data. */
public final class TargetReplicas {

    private final TransferTarget target;
    private final ServerConnections nodes;
    private final List<String> unreachable = new ArrayList<>();
    private ConnectedReplicas connected;

    public TargetReplicas(TransferTarget target) {
        this.target = target;
        this.nodes = target.side().nodes();
        this.connected = new ConnectedReplicas(nodes, Map.of());
    }

    public void check(Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            for (Endpoint replica : unlisted(master)) {
                if (failureOf(replica) != null || notFollowing(replica, master) != null) {
                    findings.warning(
                            "the replica " + replica + " is disconnected, and gets the data only after reconnecting.");
                }
            }
        }
    }

    /** Remembers the connected replicas, so that one that the writes disconnect is still awaited. */
    public void record() throws ToolException {
        connected = ConnectedReplicas.of(nodes, target.masters());
    }

    /** Waits for the connected replicas and, if requested, for known ones that are running but not connected. */
    public void await(boolean disconnectedToo) throws ToolException {
        if (disconnectedToo) {
            for (Member master : target.masters()) {
                awaitDisconnected(master);
            }
        }
        connected.awaitWrites();
    }

    /** Throws if {@link #await} has skipped a replica. */
    public void requireNoneUnreachable() throws ToolException {
        if (!unreachable.isEmpty()) {
            throw ToolException.failed(
                    String.join("\n", unreachable)
                            + "\nThe masters have the data. Start each such replica so that it synchronizes, or remove it from the deployment.");
        }
    }

    private void awaitDisconnected(Member master) throws ToolException {
        for (Endpoint replica : unlisted(master)) {
            String failure = failureOf(replica);
            if (failure == null) {
                nodes.await(() -> notFollowing(replica, master));
            } else {
                unreachable.add("the replica " + replica + " is unreachable and may lack the data: " + failure);
            }
        }
    }

    /** Returns the known replicas that the master's INFO does not list. Such a replica may be connected under another address. */
    private List<Endpoint> unlisted(Member master) throws ToolException {
        List<Endpoint> unlisted = new ArrayList<>(nodes.knownReplicas(master));
        unlisted.removeAll(
                ConnectedReplicas.offsets(nodes.info(master.address())).keySet());
        return unlisted;
    }

    /** Returns why the server cannot be queried, or null. */
    private @Nullable String failureOf(Endpoint server) {
        try {
            nodes.info(server);
            return null;
        } catch (ToolException down) {
            return String.valueOf(down.getMessage());
        }
    }

    /** Returns a reason to wait, or null once the replica is linked and has this master's replication ID. */
    private @Nullable String notFollowing(Endpoint replica, Member master) throws ToolException {
        InfoFields info = nodes.info(replica);
        boolean follows = info.text("master_link_status").equals("up")
                && info.text("master_replid")
                        .equals(nodes.info(master.address()).text("master_replid"));
        return follows
                ? null
                : "the replica " + replica + " is not synchronized" + ConnectedReplicas.syncProgress(info);
    }
}
