package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.Differences;
import dev.vedette.tools.backup.ServerKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Table;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.copy.ScanFeed;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.deployment.WriteCount;
import dev.vedette.tools.transfer.report.Findings;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Completes and verifies a copy with SCAN, whatever notifications were lost. It compares all keys and repairs those that differ,
 * until a comparison finds no difference. The source must take no writes meanwhile.
 */
public final class ScanVerification {

    private static final int ROUNDS_MAX = 4;

    private final Side source;
    private final LiveCopy copy;
    private final LiveVerification verification;
    private final boolean merge;
    private final PrintWriter out;
    private List<WriteCount> quietSince = List.of();

    public ScanVerification(Side source, LiveCopy copy, LiveVerification verification, boolean merge, PrintWriter out) {
        this.source = source;
        this.copy = copy;
        this.verification = verification;
        this.merge = merge;
        this.out = out;
    }

    /** States when the writers must stop. */
    public void check(boolean follows, boolean fences, Findings findings) throws ToolException {
        quietSince = copy.writeCounts();
        String duty = follows ? "Stop the source's writers before you press Ctrl-C." : "Stop the source's writers now.";
        findings.warning(
                "the copy uses SCAN, and keyspace notifications can be lost. The Verify step therefore compares and"
                        + " repairs all keys without writes, so the outage grows with the data. "
                        + (fences && !merge ? "The fence stops the writes." : duty));
        boolean hidden = quietSince.stream().anyMatch(count -> count.changes() < 0);
        if (merge && (follows || hidden)) {
            findings.problem(
                    "with --merge, a copy with SCAN must prove that the source takes no writes; omit --follow, or use --replace");
        } else if (hidden) {
            findings.warning(
                    "the source hides rdb_changes_since_last_save, so a writer that is still running may go unnoticed.");
        }
    }

    /** Throws unless the target has every write that preceded this call. */
    public void run() throws ToolException {
        if (merge && !quietSince.equals(copy.writeCounts())) {
            throw ToolException.failed(
                    "the source has taken writes or saved during the copy, and with --merge its deleted keys cannot be"
                            + " distinguished from the target's own. Put the previous data back, and stop the writers first");
        }
        for (int round = 1; ; round++) {
            quietSince = copy.writeCounts();
            if (round == 1) {
                copyStreams();
            }
            Differences found = compareAndRepair(round == ROUNDS_MAX ? out : new PrintWriter(Writer.nullWriter()));
            boolean quiet = requireNoWrites();
            long unequal = found.total() + found.uncompared();
            if (quiet && unequal == 0) {
                out.println("Compared " + Table.count(found.keys(), "key") + " and found no difference.");
                return;
            } else if (round == ROUNDS_MAX) {
                LiveVerification.requireEqual(found);
                throw ToolException.failed("the source keeps changing; stop its writers");
            }
            out.println("Repaired " + Table.count(unequal, "key") + ". Comparing again.");
        }
    }

    /** The comparison ignores a stream's delivery counts, idle consumers and idempotent IDs, so it cannot repair them. */
    private void copyStreams() throws ToolException {
        ObjIntConsumer<String> repair = repair();
        try (ServerKeys keys = ReadAccess.keysOf(source, copy.shards())) {
            copy.whilePolling(() -> {
                keys.forEachOfType("stream", repair);
                return true;
            });
        }
    }

    private ObjIntConsumer<String> repair() {
        List<ScanFeed> feeds = copy.feeds(ScanFeed.class);
        return (key, database) -> feeds.forEach(feed -> feed.repair(key, database));
    }

    private Differences compareAndRepair(PrintWriter listing) throws ToolException {
        copy.feeds(ScanFeed.class).forEach(ScanFeed::repairLibraries);
        copy.catchUp();
        return verification.compareServers(true, new Differences(listing, repair()));
    }

    /** Throws if the source has taken a write since the last comparison began. Returns false if a save may have hidden one. */
    public boolean requireNoWrites() throws ToolException {
        List<WriteCount> now = copy.writeCounts();
        if (now.size() != quietSince.size()
                || IntStream.range(0, now.size()).anyMatch(i -> now.get(i).exceeds(quietSince.get(i)))) {
            throw ToolException.failed(
                    "the source still takes writes, which a copy with SCAN can miss; stop all its writers");
        }
        return now.equals(quietSince);
    }
}
