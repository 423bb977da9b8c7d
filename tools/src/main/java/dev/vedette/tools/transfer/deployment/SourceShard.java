package dev.vedette.tools.transfer.deployment;

import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.topology.SlotSet;

/** A master of the source and its slots, as last seen. */
public record SourceShard(NodeAddress master, SlotSet slots) {}
