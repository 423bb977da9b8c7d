package dev.vedette.tools.shards;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeAddress;
import picocli.CommandLine.Parameters;

/** A cluster command whose first parameter is the seed node, through which it finds the others. */
abstract class SeededTool extends ClusterTool {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = "Any node of the cluster.")
    private String seed = "";

    final NodeAddress seed() throws ToolException {
        return NodeAddress.parse(seed);
    }
}
