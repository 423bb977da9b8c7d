package dev.vedette.tools.transfer.report;

import dev.vedette.tools.command.Table;

/** The line that reports the success of a live transfer. Scripts match it whole, so its wording must not change. */
public enum Summary {
    IMPORT,
    EXPORT;

    public String line(int sourceMasters, long targetKeys) {
        return (this == EXPORT ? "Exported" : "Imported") + " from " + Table.count(sourceMasters, "master")
                + ". The target has " + Table.count(targetKeys, "key") + ".";
    }
}
