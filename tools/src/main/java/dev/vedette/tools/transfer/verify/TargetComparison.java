package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.CountComparison;
import dev.vedette.tools.backup.DataComparison;
import dev.vedette.tools.backup.Differences;
import dev.vedette.tools.backup.FileComparison;
import dev.vedette.tools.backup.Scope;
import dev.vedette.tools.backup.SnapshotComparison;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Table;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/** The ways to compare a target with RDB files, best first. The permissions of the target's user decide. */
enum TargetComparison {
    KEYS,
    SNAPSHOT,
    COUNTS;

    /** Takes the arguments of {@link FileComparison#run}. */
    Differences run(
            Map<Path, SlotSet> files,
            IntUnaryOperator databases,
            DataComparison.Masters target,
            Scope scope,
            PrintWriter out)
            throws ToolException {
        return switch (this) {
            case KEYS -> FileComparison.run(files, databases, target, scope, out);
            case SNAPSHOT -> SnapshotComparison.run(files, databases, target, scope, out);
            case COUNTS -> CountComparison.run(files, databases, target, scope, out);
        };
    }

    /** Describes a run that has found no difference. */
    String describeSuccess(Differences found) {
        String keys = Table.count(found.keys(), "key");
        return this == COUNTS
                ? "Counted " + keys + ", and the target has acknowledged every write." + caveat()
                : "Compared " + keys + " and found no difference.";
    }

    /** Returns a sentence with a leading space for the closing report, or an empty string. */
    String caveat() {
        return this == COUNTS ? " Its values were NOT COMPARED, because its user may not read them." : "";
    }
}
