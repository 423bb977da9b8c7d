package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.Table;
import dev.vedette.topology.WriteQuorum;

/** Compares the size of a shard with its write quorum. */
record QuorumMargin(Endpoint master, int nodes, WriteQuorum quorum) {

    /** @param setting the {@code write_quorum} field of INFO, which is empty without a write quorum */
    static QuorumMargin of(Endpoint master, int nodes, String setting) {
        return new QuorumMargin(master, nodes, setting.isEmpty() ? WriteQuorum.OFF : WriteQuorum.parse(setting));
    }

    boolean isUnattainable() {
        return nodes < quorum.minInSync(nodes);
    }

    boolean lacksSpareCopy() {
        return quorum.enabled() && nodes <= quorum.minInSync(nodes);
    }

    /** Returns the consequence and the remedy for a shard without a spare copy. */
    String describe() {
        int needed = quorum.minInSync(nodes);
        return "write-quorum " + quorum + " needs " + needed + " copies and the shard of " + master + " has "
                + Table.count(nodes, "node")
                + (isUnattainable() ? ", so the quorum cannot be reached" : ", so its writes stop when one node fails")
                + ". Use at least " + needed + " replicas per shard" + (needed > 2 ? ", or lower write-quorum." : ".");
    }
}
