package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import picocli.CommandLine.Parameters;

/** A cluster command whose first parameter is the seed node, through which it finds the others. */
abstract class SeededTool extends ClusterTool {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = "Any node of the cluster.")
    private String seed = "";

    final Endpoint seed() throws ToolException {
        return ConnectionOptions.parse(seed);
    }
}
