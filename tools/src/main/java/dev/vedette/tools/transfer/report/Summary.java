package dev.vedette.tools.transfer.report;

import dev.vedette.tools.command.Table;
import java.util.List;

/** The lines that report the success of a live transfer. Scripts match them whole, so their wording must not change. */
public enum Summary {
    IMPORT,
    CLUSTER_IMPORT,
    EXPORT;

    public List<String> lines(int sourceMasters, long targetKeys, boolean targetIsCluster) {
        String start = (this == EXPORT ? "Exported" : "Imported") + " from " + Table.count(sourceMasters, "master");
        String end = " has " + Table.count(targetKeys, "key") + ".";
        // This command has been released with each of the two wordings.
        return this == CLUSTER_IMPORT && targetIsCluster
                ? List.of(start + ". The cluster" + end, start + ". The target" + end)
                : List.of(start + ". The target" + end);
    }
}
