package dev.vedette.tools.transfer.verify;

import dev.vedette.socket.RawConnection;
import dev.vedette.tools.backup.Connector;
import dev.vedette.tools.backup.DataComparison;
import dev.vedette.tools.backup.Differences;
import dev.vedette.tools.backup.Scope;
import dev.vedette.tools.backup.SnapshotDownload;
import dev.vedette.tools.backup.Staging;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Background;
import dev.vedette.tools.transfer.copy.HeldFeeds;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.deployment.SourceShard;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/** The Verify step of an import or export. It compares the two deployments while the copy keeps running. */
public final class LiveVerification {

    /** Lets the deletion of an expired key or field reach the target. */
    private static final long FENCED_LAG_MILLIS = 20;

    private final Side source;
    private final LiveCopy copy;
    private final TransferTarget target;
    private final Scope scope;
    private final PrintWriter out;
    private boolean sourceIsReadable = true;
    private TargetComparison targetComparison = TargetComparison.KEYS;

    public LiveVerification(Side source, LiveCopy copy, TransferTarget target, boolean merge, PrintWriter out) {
        this.source = source;
        this.copy = copy;
        this.target = target;
        this.scope = merge ? Scope.MERGED : Scope.FIRST_DATABASE;
        this.out = out;
    }

    /** {@code compareValues} is true to refuse a target whose keys can only be counted. */
    public void check(boolean compareValues, Findings findings) throws ToolException {
        targetComparison = ReadAccess.check(target, !compareValues, findings);
        for (SourceShard shard : copy.shards()) {
            String refusal = ReadAccess.refusal(source.nodes(), shard.master(), true);
            if (refusal != null) {
                sourceIsReadable = false;
                findings.warning(refusal + ", so the comparison needs a second snapshot. " + ReadAccess.REMEDY
                        + " to avoid that.");
            }
        }
    }

    /** Returns a sentence with a leading space on what was not compared, or an empty string. */
    public String caveat() {
        return targetComparison.caveat();
    }

    /** Throws unless the comparison is complete and has found no difference. */
    public void run(boolean fenced) throws ToolException {
        HeldFeeds feeds = new HeldFeeds(copy.feeds(), source.nodes());
        Differences found;
        try (Connector toTarget = new Connector(target.side().access())) {
            DataComparison.Masters targets = ReadAccess.masters(target, toTarget);
            found = sourceIsReadable && targetComparison == TargetComparison.KEYS
                    ? compareServers(targets, feeds, fenced)
                    : null;
            if (found == null || (found.total() == 0 && found.uncompared() > 0)) {
                out.println("Comparing the target with a second snapshot of the source.");
                out.flush();
                found = copy.whilePolling(() -> compareSnapshots(targets, feeds));
                copy.catchUp();
            }
        }
        if (found.total() > 0) {
            throw ToolException.damaged("the target differs from the source as listed above: " + found);
        }
        out.println(targetComparison.describeSuccess(found));
    }

    private Differences compareServers(DataComparison.Masters targets, HeldFeeds feeds, boolean fenced)
            throws ToolException {
        // Only the command's thread may drive the copy, so the comparison waits at this barrier while it catches up.
        Phaser caughtUp = new Phaser(2);
        try (Connector toSource = new Connector(source.access())) {
            DataComparison.Masters sources = new DataComparison.Masters(
                    toSource,
                    copy.shards().stream()
                            .collect(Collectors.toMap(shard -> shard.master().endpoint(), shard -> shard.slots())));
            DataComparison.Lag lag =
                    fenced ? () -> source.nodes().pause(FENCED_LAG_MILLIS) : caughtUp::arriveAndAwaitAdvance;
            Background<Differences> comparison = new Background<>(() -> DataComparison.transfer(
                    sources, targets, new DataComparison.Conditions(lag, feeds, scope, fenced), out));
            try {
                while (!comparison.isDone()) {
                    copy.poll();
                    if (caughtUp.getArrivedParties() > 0) {
                        copy.catchUp();
                        caughtUp.arrive();
                    }
                }
                return comparison.result();
            } finally {
                caughtUp.forceTermination();
                comparison.cancel();
            }
        }
    }

    /** Stops the copy at each snapshot point, so the result is exact whatever clients write. */
    private Differences compareSnapshots(DataComparison.Masters targets, HeldFeeds feeds)
            throws ToolException, IOException {
        feeds.hold();
        try (Staging staging = Staging.temporary("compare")) {
            Map<Path, SlotSet> files = new LinkedHashMap<>();
            for (SourceShard shard : copy.shards()) {
                Path file = staging.file(files.size() + ".rdb");
                try (RawConnection master = source.nodes().openForSync(shard.master())) {
                    feeds.advance(
                            shard.slots().first(),
                            SnapshotDownload.to(file, master, source.nodes().saveWatch(shard.master()))
                                    .offset());
                }
                files.put(file, shard.slots());
            }
            return targetComparison.run(files, IntUnaryOperator.identity(), targets, scope, out);
        } finally {
            feeds.resume();
        }
    }
}
