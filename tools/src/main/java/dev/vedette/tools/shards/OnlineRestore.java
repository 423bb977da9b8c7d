package dev.vedette.tools.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces the data of a running deployment with ordinary write commands. Replicas, AOFs and write quorums handle them like
 * any others, so no role changes and no node loses its place in an in-sync set.
 */
final class OnlineRestore {

    private static final int KEYS_PER_UPDATE = 4096;

    private final NodeConnections nodes;
    private final List<Member> masters;
    private final List<BackupManifest.Part> parts;
    private final RestoreNeeds needs;
    private final PrintWriter out;
    private int selectedDatabase;
    private long keysSent;

    OnlineRestore(NodeConnections nodes, NodeAddress target, List<BackupManifest.Part> parts, PrintWriter out)
            throws ToolException {
        this.nodes = nodes;
        this.parts = parts;
        this.out = out;
        needs = RestoreNeeds.of(parts);
        masters = StableCluster.mastersOf(nodes, target);
    }

    /** Checks and lists the masters. Returns whether any has keys or function libraries. */
    boolean plan() throws ToolException {
        Table table = new Table("MASTER", "KEYS", "LIBRARIES", "REPLICAS");
        boolean hasData = false;
        for (Member master : masters) {
            needs.check(nodes, master);
            InfoFields info = nodes.info(master.address());
            long keys = NodeConnections.keysByDatabase(info).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            int libraries = FunctionLibraries.of(nodes, master.address()).code().size();
            int connected = ConnectedReplicas.offsets(info).size();
            table.add(master, keys, libraries, connected);
            hasData |= keys > 0 || libraries > 0;
            int absent = nodes.knownReplicas(master).size() - connected;
            if (absent > 0) {
                out.println("Warning: " + master + " has " + Table.count(absent, "disconnected replica")
                        + ", which will get the data only after reconnecting.");
            }
        }
        table.print(out);
        out.println("The restore replaces all keys and function libraries with the source's "
                + Table.count(needs.keys(), "key") + ".");
        return hasData;
    }

    /** Waits for the replicas that are running but not connected. Warns of those that are down, which sync when they return. */
    private void awaitAbsentReplicas(Member master) throws ToolException {
        List<NodeAddress> absent = new ArrayList<>(nodes.knownReplicas(master));
        Set<NodeAddress> connected =
                ConnectedReplicas.offsets(nodes.info(master.address())).keySet();
        if (connected.size() >= absent.size()) {
            return;
        }
        absent.removeAll(connected);
        for (NodeAddress replica : absent) {
            try {
                nodes.info(replica);
            } catch (ToolException down) {
                out.println("Warning: the replica " + replica + " gets the data only when it returns: "
                        + down.getMessage());
                continue;
            }
            nodes.await(() -> {
                InfoFields info = nodes.info(replica);
                return info.text("master_link_status").equals("down")
                        ? "the replica " + replica + " is not synchronized" + ConnectedReplicas.syncProgress(info)
                        : null;
            });
        }
    }

    void perform() throws ToolException {
        // The confirmation may have taken long.
        for (Member master : masters) {
            needs.check(nodes, master);
        }
        ConnectedReplicas replicas = ConnectedReplicas.of(nodes, masters);
        try {
            write();
            for (Map.Entry<NodeAddress, InfoFields> master : replicas.before().entrySet()) {
                requireNoEviction(master.getKey(), master.getValue());
                save(master.getKey());
            }
            for (Member master : masters) {
                awaitAbsentReplicas(master);
            }
            replicas.awaitWrites();
        } catch (ToolException failure) {
            throw ToolException.failed(failure.getMessage() + System.lineSeparator()
                    + "The restore is incomplete. Remove the cause and run the command again.");
        }
        out.println("Restored " + Table.count(keysSent, "key") + " to " + Table.count(masters.size(), "master")
                + " and " + Table.count(ConnectedReplicas.of(nodes, masters).count(), "replica") + ".");
    }

    private void write() throws ToolException {
        ProgressBar bar = new ProgressBar(out);
        try (ClusterWriter writer = new ClusterWriter(nodes, masters)) {
            writer.sendToAll(ClusterWriter.ascii("FLUSHALL"), ClusterWriter.ascii("SYNC"));
            writer.sendToAll(ClusterWriter.ascii("FUNCTION"), ClusterWriter.ascii("FLUSH"));
            writer.flush();
            for (BackupManifest.Part part : parts) {
                RdbKeys.read(part.file(), receiver(part.slots(), writer, bar));
            }
            writer.flush();
        } finally {
            bar.end();
        }
    }

    private RdbKeys.Receiver receiver(SlotSet slots, ClusterWriter writer, ProgressBar bar) {
        return new RdbKeys.Receiver() {
            @Override
            public void key(int database, byte[][] command) throws ToolException {
                int slot = ClusterWriter.slotOf(command[1]);
                if (!slots.contains(slot)) {
                    return;
                }
                if (database != selectedDatabase) {
                    selectedDatabase = database;
                    writer.sendToAll(ClusterWriter.ascii("SELECT"), ClusterWriter.ascii(Integer.toString(database)));
                }
                writer.send(slot, command);
                if (++keysSent % KEYS_PER_UPDATE == 0 || keysSent == needs.keys()) {
                    bar.show(keysSent, needs.keys(), keysSent + "/" + needs.keys() + " keys");
                }
            }

            @Override
            public void library(byte[] code) throws ToolException {
                writer.loadLibrary(code);
            }
        };
    }

    private void requireNoEviction(NodeAddress master, InfoFields before) throws ToolException {
        long evicted = nodes.info(master).number("evicted_keys", 0) - before.number("evicted_keys", 0);
        if (evicted > 0) {
            throw ToolException.failed(
                    master + " has evicted " + Table.count(evicted, "key") + "; raise its maxmemory");
        }
    }

    /** With save points, FLUSHALL has written an empty RDB file. Without an AOF, a restart would load that. */
    private void save(NodeAddress master) throws ToolException {
        if (nodes.info(master).number("aof_enabled", 0) == 1
                || nodes.setting(master, "save").isEmpty()) {
            return;
        }
        awaitSnapshot(master);
        Reply started = nodes.send(master, "BGSAVE");
        if (!String.valueOf(started.text()).contains("already in progress")) {
            NodeConnections.checked(master, "BGSAVE", started);
        }
        awaitSnapshot(master);
        if (!nodes.info(master).text("rdb_last_bgsave_status").equals("ok")) {
            throw ToolException.failed(master + " could not save the restored data; its log has the cause");
        }
    }

    private void awaitSnapshot(NodeAddress master) throws ToolException {
        nodes.await(() -> {
            InfoFields info = nodes.info(master);
            return info.number("rdb_bgsave_in_progress", 0) == 0
                    ? null
                    : master + " is saving (" + info.number("current_save_keys_processed", 0) + " keys)";
        });
    }
}
