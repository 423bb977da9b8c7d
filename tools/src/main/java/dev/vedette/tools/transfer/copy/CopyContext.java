package dev.vedette.tools.transfer.copy;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Changes;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;

/**
 * The state that the feeds of a {@link LiveCopy} share. Thread-safe.
 *
 * @param merge true if the target may have or get keys of its own
 * @param targetHadKeys true if the target has keys of its own, which cannot be distinguished from copied ones
 * @param keepCopy backs up the target
 * @param awaitTarget blocks until the feeds may write to the target
 * @param reloads counts the snapshots that have started to replace an earlier copy
 * @param waiters counts the threads that wait for the copy to catch up
 * @param omissions sentences for the closing report, each with a leading space
 */
record CopyContext(
        Side source,
        MasterWatch sourceMasters,
        TransferTarget target,
        boolean merge,
        boolean targetHadKeys,
        CopiedLibraries libraries,
        Findings.Check keepCopy,
        Runnable awaitTarget,
        AtomicLong reloads,
        AtomicInteger waiters,
        ChangedKeys changes,
        Set<String> omissions,
        PrintWriter out) {

    void report(String line) {
        out.println(line);
    }

    /** Records a sentence about data that is not copied. */
    void omit(String sentence) {
        omissions.add(" Warning: " + sentence);
    }

    /** Deletes the copied keys of these slots and databases. A flush would also drop the target's own search indexes. */
    void clear(SlotSet slots, IntPredicate databases, ClusterWriter writer) throws ToolException {
        for (int database : copiedDatabases()) {
            if (databases.test(database)) {
                writer.select(database);
                writer.clear(slots, keys -> keys);
            }
        }
    }

    List<Integer> copiedDatabases() {
        return target.changes().names(Changes.Kind.DATABASE).stream()
                .map(Integer::valueOf)
                .filter(target::takes)
                .toList();
    }

    boolean excludes(Key key) {
        return target.exclusions().matches(key.name());
    }

    /** Returns true if no repair may be postponed. */
    boolean isAwaited() {
        return waiters.get() > 0;
    }

    /** Throws if deleting the copied keys, which the cause requires, would delete the target's own. */
    void requireOnlyCopiedKeys(String cause) throws ToolException {
        if (targetHadKeys) {
            throw ToolException.failed(
                    cause + ", and with --merge the copied keys cannot be distinguished from the target's own");
        }
    }
}
