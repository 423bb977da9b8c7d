package dev.vedette.tools.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks the master of one shard, or of a replication group, through failovers. Only {@link #master} is thread-safe. */
final class SourceShard {

    /** A point in a replication history. */
    record Position(String replicationId, long offset) {}

    final NodeConnections nodes;
    final SlotSet slots;
    private final boolean clustered;

    /** Every node that has been seen in the shard. */
    private final Set<NodeAddress> known = new LinkedHashSet<>();

    private volatile NodeAddress master;
    private @Nullable Patience failover;

    private SourceShard(NodeConnections nodes, Member first, boolean clustered) {
        this.nodes = nodes;
        this.slots = first.slots();
        this.master = first.address();
        this.clustered = clustered;
        known.add(master);
    }

    static List<SourceShard> all(NodeConnections nodes, NodeAddress seed) throws ToolException {
        boolean clustered = nodes.isInClusterMode(seed);
        List<String> others = NodeConnections.keysByDatabase(nodes.info(seed)).keySet().stream()
                .filter(name -> !name.equals("db0"))
                .toList();
        if (!others.isEmpty()) {
            throw ToolException.refused(
                    seed + " has keys in " + String.join(", ", others) + ", but a cluster has only database 0");
        }
        List<SourceShard> shards = new ArrayList<>();
        for (Member master :
                clustered ? SourceMasters.of(nodes, seed).masters() : StableCluster.mastersOf(nodes, seed)) {
            shards.add(new SourceShard(nodes, master, clustered));
            shards.getLast().locateMaster();
        }
        return shards;
    }

    NodeAddress master() {
        return master;
    }

    /** Updates {@link #master} and returns its INFO, or null while the shard has none. Throws if slots have moved. */
    @Nullable
    InfoFields locateMaster() throws ToolException {
        for (NodeAddress candidate :
                Stream.concat(Stream.of(master), known.stream()).distinct().toList()) {
            InfoFields info;
            Member self;
            try {
                info = nodes.info(candidate);
                self = clustered ? inspectCluster(candidate) : inspectGroup(candidate, info);
            } catch (ToolException unreachable) {
                continue;
            }
            if (!info.text("role").equals("master")
                    || !self.isMaster()
                    || self.slots().intersection(slots).isEmpty()) {
                continue;
            }
            if (!self.slots().equals(slots) || !self.openSlots().isEmpty()) {
                throw ToolException.failed(candidate + " was resharded meanwhile; try again when the source is stable");
            }
            master = candidate;
            return info;
        }
        return null;
    }

    private Member inspectCluster(NodeAddress node) throws ToolException {
        Layout layout = nodes.layout(node);
        layout.members().stream()
                .filter(member -> member.masterId().equals(layout.self().masterId()))
                .forEach(member -> known.add(member.address()));
        return layout.self();
    }

    private Member inspectGroup(NodeAddress node, InfoFields info) {
        known.addAll(ConnectedReplicas.offsets(info).keySet());
        if (node.equals(master) && info.number("master_port", 0) > 0) {
            known.add(new NodeAddress(info.text("master_host"), (int) info.number("master_port", 0)));
        }
        return Member.standalone(node);
    }

    /** Returns the position of the last accepted write, or null during a failover. Throws if that does not end. */
    @Nullable
    Position position() throws ToolException {
        InfoFields info = locateMaster();
        if (info != null && known.stream().noneMatch(other -> !other.equals(master) && isSuccessor(other, info))) {
            failover = null;
            return new Position(info.text("master_replid"), info.number("master_repl_offset", Long.MAX_VALUE));
        }
        if (failover == null) {
            failover = nodes.patience();
        } else if (failover.isExhausted()) {
            throw ToolException.failed(
                    info == null
                            ? "the slots of " + master + " have no master, or have moved"
                            : master + " and one of its former replicas are both masters");
        }
        return null;
    }

    /** A replaced master may accept writes for some seconds before it is demoted. */
    private boolean isSuccessor(NodeAddress node, InfoFields ofMaster) {
        try {
            if (ConnectedReplicas.offsets(ofMaster).containsKey(node)) {
                return false;
            }
            InfoFields info = nodes.info(node);
            return info.text("role").equals("master")
                    && info.text("master_replid2").equals(ofMaster.text("master_replid"));
        } catch (ToolException unreachable) {
            return false;
        }
    }

    /** Starts or extends a pause of writes. It ends automatically, also if the tool is killed. */
    void pause(long millis) throws ToolException {
        nodes.call(master, "CLIENT", "PAUSE", Long.toString(millis), "WRITE");
    }

    void unpause(PrintWriter out) {
        try {
            nodes.call(master, "CLIENT", "UNPAUSE");
        } catch (ToolException failure) {
            out.println("Warning: " + master + " may stay paused until the pause expires: " + failure.getMessage());
        }
    }
}
