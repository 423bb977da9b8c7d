package dev.vedette.tools.nodes;

import dev.vedette.tools.backup.ToolException;
import java.util.List;

/**
 * The masters that a backup reads from. A snapshot has all keys of the slots that its master owned both before
 * and after it was taken, so the result is complete if {@link #requireUnchanged} passes at the end.
 */
public record SourceMasters(NodeConnections nodes, List<Member> masters) {

    public static SourceMasters of(NodeConnections nodes, NodeAddress seed) throws ToolException {
        List<Member> masters = StableCluster.require(nodes, nodes.layout(seed));
        if (!BackupManifest.partition(masters.stream().map(Member::slots).toList())) {
            throw ToolException.refused(
                    "the masters disagree about the owners of slots; wait until resharding has ended");
        }
        return new SourceMasters(nodes, masters);
    }

    public void requireUnchanged() throws ToolException {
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
}
