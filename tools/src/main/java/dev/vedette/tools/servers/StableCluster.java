package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that every slot has a reachable master and that no slot is moving key by key. */
public final class StableCluster {

    /** The states of CLUSTER MIGRATION STATUS in which a migration has ended. */
    public static final Set<String> ENDED = Set.of("completed", "failed", "canceled");

    private StableCluster() {}

    /** Returns each master that owns slots as it reports itself, which is authoritative for the keys that it holds. */
    public static List<Member> require(ServerConnections nodes, Layout layout) throws ToolException {
        List<Member> masters = new ArrayList<>();
        for (Member master : layout.masters()) {
            if (master.isFailed() && master.slots().isEmpty()) {
                continue;
            }
            if (master.isFailed()) {
                throw ToolException.refused("the master " + master + " is down");
            }
            Member own = nodes.layout(master.address()).self();
            if (!own.id().equals(master.id())) {
                throw ToolException.refused(master + " is node " + own.shortId() + ", but the cluster expects node "
                        + master.shortId() + " there");
            }
            if (!own.openSlots().isEmpty()) {
                throw ToolException.refused(
                        master + " is moving slot " + own.openSlots().first()
                                + " key by key; wait for that, or run: redis-cli --cluster fix " + master);
            }
            if (!own.slots().isEmpty()) {
                masters.add(own);
            }
        }
        if (!layout.unassigned().isEmpty()) {
            throw ToolException.refused("no node owns the slots " + Table.slots(layout.unassigned())
                    + "; run 'vedette cluster create' or 'redis-cli --cluster fix'");
        }
        return masters;
    }

    /**
     * Returns the masters that a backup or a copy reads from. A snapshot has all keys of the slots that its master owned both
     * before and after it was taken, so a backup is complete if {@link #requireUnchanged} passes at the end.
     */
    public static List<Member> mastersOf(ServerConnections nodes, Endpoint seed) throws ToolException {
        List<Member> masters = require(nodes, nodes.layout(seed));
        if (!BackupManifest.partition(masters.stream().map(Member::slots).toList())) {
            throw ToolException.refused(
                    "the masters disagree about the owners of slots; wait until resharding has ended");
        }
        return masters;
    }

    public static void requireUnchanged(ServerConnections nodes, List<Member> masters) throws ToolException {
        for (Member before : masters) {
            Member now = nodes.layout(before.address()).self();
            if (!now.id().equals(before.id())
                    || !now.slots().equals(before.slots())
                    || now.epoch() != before.epoch()
                    || !now.openSlots().isEmpty()) {
                throw ToolException.failed(
                        before + " was resharded or failed over meanwhile; try again when the cluster is stable");
            }
        }
    }

    /** Returns the fields of the server's migrations in progress. Empty for a server without CLUSTER MIGRATION. */
    public static List<Map<String, String>> migrations(ServerConnections nodes, Endpoint server) throws ToolException {
        return nodes.queryIfAllowed(server, "CLUSTER", "MIGRATION", "STATUS", "ALL").elements().stream()
                .map(Reply::fields)
                .filter(task -> !ENDED.contains(task.getOrDefault("state", "")))
                .toList();
    }
}
