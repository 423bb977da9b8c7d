package dev.vedette.tools.transfer.verify;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Comparison;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.Scope;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.compare.Traffic;
import dev.vedette.tools.transfer.copy.ChangedKeys;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the two sides of a live copy while the source accepts writes. Invariant: after a {@link #round}, and while {@link #gap}
 * is null, each key was found equal after its last change on either side, or is among the {@link ChangedKeys}. One thread at a
 * time; only {@link #gap} is thread-safe.
 */
final class RunningComparison implements Traffic, AutoCloseable {

    private final LiveCopy copy;
    private final TransferTarget target;
    private final Scope scope;
    private final ChangedKeys changes;
    private final List<Number> epoch;
    private final Repairs repairs;
    private final List<TargetTracking> trackers = new ArrayList<>();
    private @Nullable ServerKeys originals;
    private @Nullable ServerKeys copies;
    private Differences found;
    private boolean equal;
    private long scanUntilNanos = System.nanoTime();

    RunningComparison(LiveCopy copy, TransferTarget target, Scope scope, PrintWriter out) {
        this.copy = copy;
        this.target = target;
        this.scope = scope;
        changes = copy.changes();
        epoch = copy.epoch();
        found = new Differences(out);
        repairs = new Repairs(
                key -> {
                    copy.repair(key);
                    changes.add(key.name());
                },
                out);
        changes.restart();
    }

    /** Compares all keys in the first round, and the changed ones afterwards. Repairs those that differ, and throws if that persists. */
    void round(Side source) throws ToolException {
        equal = false;
        found = repairs.next(key -> changes.add(key.name()));
        if (originals == null) {
            for (Member master : target.masters()) {
                trackers.add(new TargetTracking(target.side().nodes(), master.address(), changes));
            }
            originals = ReadAccess.keysOf(source, copy.shards());
            copies = ReadAccess.keysOf(target);
            originals.abandon(this::defers);
            copies.abandon(this::defers);
            comparison().allKeys();
        }
        comparison().keys(takeChanges());
        equal = repairs.conclude(found, copy::awaitWrites);
    }

    /** Returns whether the last round has found no difference. */
    boolean foundEqual() {
        return equal;
    }

    private Comparison comparison() {
        return new Comparison(
                new IncludedKeys(Objects.requireNonNull(originals), target.exclusions()),
                new IncludedKeys(Objects.requireNonNull(copies), target.exclusions()),
                scope,
                this,
                found);
    }

    /** Returns the keys that the caller must compare. Call {@link #gap} afterwards. */
    List<String> takeChanges() {
        trackers.forEach(TargetTracking::receive);
        return changes.take();
    }

    /** Returns why all keys must be compared again, or null. */
    @Nullable
    String gap() {
        if (!epoch.equals(copy.epoch())) {
            changes.invalidate("a master has changed, or the data was copied again");
        }
        return changes.gap();
    }

    @Override
    public boolean awaitCopy() throws ToolException {
        copy.awaitWrites();
        return false;
    }

    @Override
    public boolean defers(String key) {
        return gap() != null || changes.mayContain(key);
    }

    @Override
    public void afterBatch() throws ToolException {
        long startNanos = System.nanoTime();
        if (changes.isFillingUp() && startNanos - scanUntilNanos >= 0) {
            comparison().keys(takeChanges());
            // The scan keeps a share of the time, so that it ends under any load.
            scanUntilNanos = System.nanoTime() + (System.nanoTime() - startNanos) / 4;
        }
    }

    @Override
    public void close() {
        changes.invalidate("the earlier comparison has ended");
        trackers.forEach(TargetTracking::close);
        Stream.of(originals, copies).filter(Objects::nonNull).forEach(ServerKeys::close);
    }
}
