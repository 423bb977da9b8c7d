package dev.vedette.tools.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
            for (NodeAddress replica : unlistedReplicas(master)) {
                if (failureOf(replica) != null || notFollowing(replica, master) != null) {
                    out.println("Warning: the replica " + replica
                            + " is disconnected, and gets the data only after reconnecting.");
                }
            }
        }
        table.print(out);
        out.println("The restore replaces all keys and function libraries with the source's "
                + Table.count(needs.keys(), "key") + ".");
        return hasData;
    }

    /** Returns the known replicas that the master's INFO does not list. Such a replica may be connected under another address. */
    private List<NodeAddress> unlistedReplicas(Member master) throws ToolException {
        List<NodeAddress> unlisted = new ArrayList<>(nodes.knownReplicas(master));
        unlisted.removeAll(
                ConnectedReplicas.offsets(nodes.info(master.address())).keySet());
        return unlisted;
    }

    /** Returns why the node cannot be queried, or null. */
    private @Nullable String failureOf(NodeAddress node) {
        try {
            nodes.info(node);
            return null;
        } catch (ToolException down) {
            return String.valueOf(down.getMessage());
        }
    }

    /** Returns a reason to wait, or null once the replica is linked and has this master's replication ID. */
    private @Nullable String notFollowing(NodeAddress replica, Member master) throws ToolException {
        InfoFields info = nodes.info(replica);
        boolean follows = info.text("master_link_status").equals("up")
                && info.text("master_replid")
                        .equals(nodes.info(master.address()).text("master_replid"));
        return follows
                ? null
                : "the replica " + replica + " is not synchronized" + ConnectedReplicas.syncProgress(info);
    }

    /** Waits for the replicas that are running but not connected. Returns one line for each that is unreachable. */
    private List<String> awaitAbsentReplicas(Member master) throws ToolException {
        List<String> unreachable = new ArrayList<>();
        for (NodeAddress replica : unlistedReplicas(master)) {
            String failure = failureOf(replica);
            if (failure == null) {
                nodes.await(() -> notFollowing(replica, master));
            } else {
                unreachable.add("the replica " + replica + " is unreachable and may lack the data: " + failure);
            }
        }
        return unreachable;
    }

    void perform() throws ToolException {
        // The confirmation may have taken long.
        for (Member master : masters) {
            needs.check(nodes, master);
        }
        ConnectedReplicas replicas = ConnectedReplicas.of(nodes, masters);
        List<String> unreachable = new ArrayList<>();
        try {
            write();
            for (Map.Entry<NodeAddress, InfoFields> master : replicas.before().entrySet()) {
                requireNoEviction(master.getKey(), master.getValue());
                save(master.getKey());
            }
            for (Member master : masters) {
                unreachable.addAll(awaitAbsentReplicas(master));
            }
            replicas.awaitWrites();
        } catch (ToolException failure) {
            throw ToolException.failed(failure.getMessage() + System.lineSeparator()
                    + "The restore is incomplete. Remove the cause and run the command again.");
        }
        out.println("Restored " + Table.count(keysSent, "key") + " to " + Table.count(masters.size(), "master")
                + " and " + Table.count(ConnectedReplicas.of(nodes, masters).count(), "replica") + ".");
        if (!unreachable.isEmpty()) {
            throw ToolException.failed(
                    String.join(System.lineSeparator(), unreachable) + System.lineSeparator()
                            + "The masters have the data. Start each such replica so that it synchronizes, or remove it from the deployment.");
        }
    }

    private void write() throws ToolException {
        ProgressBar bar = new ProgressBar(out);
        try (ClusterWriter writer = new ClusterWriter(nodes, masters)) {
            writer.sendToAll(ByteText.bytes("FLUSHALL"), ByteText.bytes("SYNC"));
            writer.sendToAll(ByteText.bytes("FUNCTION"), ByteText.bytes("FLUSH"));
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
                int slot = HashSlot.of(command[1]);
                if (!slots.contains(slot)) {
                    return;
                }
                if (database != selectedDatabase) {
                    selectedDatabase = database;
                    writer.sendToAll(ByteText.bytes("SELECT"), ByteText.bytes(Integer.toString(database)));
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
