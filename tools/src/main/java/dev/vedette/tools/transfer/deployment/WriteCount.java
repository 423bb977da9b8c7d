package dev.vedette.tools.transfer.deployment;

import dev.vedette.info.InfoFields;
import java.util.List;

/**
 * A node's count of changes, which includes flushes, SWAPDB and functions, but not expiry. Equal counts prove that no write
 * came between them.
 *
 * @param period identifies the process and its last save, which resets the count
 * @param changes -1 if the node hides it
 */
public record WriteCount(List<String> period, long changes) {

    public static WriteCount of(InfoFields info) {
        return new WriteCount(
                List.of(info.text("run_id"), info.text("rdb_saves"), info.text("rdb_last_save_time")),
                info.number("rdb_changes_since_last_save", -1));
    }

    /** Returns whether a write has provably followed the earlier count. */
    public boolean exceeds(WriteCount earlier) {
        return changes > earlier.changes;
    }
}
