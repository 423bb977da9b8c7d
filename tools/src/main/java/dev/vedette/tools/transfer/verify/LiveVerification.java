package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.Comparison;
import dev.vedette.tools.backup.Differences;
import dev.vedette.tools.backup.FileKeys;
import dev.vedette.tools.backup.Scope;
import dev.vedette.tools.backup.ServerKeys;
import dev.vedette.tools.backup.Staging;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.backup.Traffic;
import dev.vedette.tools.nodes.Background;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.Table;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.copy.ReplicationFeed;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Continuity;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Verifies an import or export: all keys while the source accepts writes, and in the outage only those that have changed since. */
public final class LiveVerification implements AutoCloseable {

    /** Lets the deletion of an expired key or field reach the target. */
    private static final long EXPIRY_LAG_MILLIS = 20;

    /** Few keys change during a round that is this short. */
    private static final Duration SHORT_ROUND = Duration.ofMillis(200);

    private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);
    private static final int ROUNDS_MAX = 8;
    private static final int FAILED_ROUNDS_MAX = 3;

    private final Side source;
    private final LiveCopy copy;
    private final TransferTarget target;
    private Scope scope;
    private final PrintWriter out;
    private final ReadAccess targetAccess;
    private final Continuity continuity;
    private boolean bothReadable;
    private boolean incremental;
    private @Nullable RunningComparison running;
    private int failedRounds;
    private long dueNanos = System.nanoTime();

    public LiveVerification(
            Side source, LiveCopy copy, TransferTarget target, Continuity continuity, boolean merge, PrintWriter out) {
        this.source = source;
        this.copy = copy;
        this.target = target;
        this.scope = merge ? Scope.MERGED : Scope.FIRST_DATABASE;
        this.out = out;
        targetAccess = new ReadAccess(target, out);
        this.continuity = continuity;
    }

    /** {@code compareValues} is true to refuse a target whose keys can only be counted. */
    public void check(boolean compareValues, Findings findings) throws ToolException {
        if (scope == Scope.FIRST_DATABASE && target.takesAllDatabases()) {
            scope = Scope.ALL_DATABASES;
        }
        boolean countable = !target.side()
                .nodes()
                .send(target.masters().getFirst().address(), "DBSIZE")
                .isError();
        bothReadable = targetAccess.check(!compareValues && countable, findings);
        for (Member shard : copy.shards()) {
            String refusal = ReadAccess.refusal(source.nodes(), shard.address(), true);
            if (copy.scans() && (refusal != null || !bothReadable)) {
                findings.problem("a copy with SCAN must read both sides, but "
                        + Objects.requireNonNullElse(refusal, "the target refuses that") + ". " + ReadAccess.REMEDY);
            } else if (refusal != null) {
                bothReadable = false;
                findings.warning(refusal + ", so the comparison needs a second snapshot. " + ReadAccess.REMEDY
                        + " to avoid that.");
            }
        }
        if (copy.scans()) {
            return;
        }
        incremental = bothReadable;
        try {
            for (Member master : target.masters()) {
                new TargetTracking(target.side().nodes(), master.address(), copy.changes()).close();
            }
        } catch (ToolException refused) {
            incremental = false;
            findings.warning(refused.getMessage() + ". Allow CLIENT TRACKING for a shorter outage.");
        }
        if (!incremental) {
            findings.warning("all keys are compared at the end, so a cut-over's outage grows with the data.");
        }
    }

    /** Returns a sentence with a leading space on what was not compared, or an empty string. */
    public String caveat() {
        return targetAccess.caveat();
    }

    /** Compares until few keys are left for {@link #run}, or until that proves impossible. Throws for a difference. */
    public void prepare() throws ToolException {
        failedRounds = 0;
        for (int i = 0; incremental && i < ROUNDS_MAX && failedRounds < FAILED_ROUNDS_MAX; i++) {
            long startNanos = System.nanoTime();
            copy.catchUp();
            if (round(true) && System.nanoTime() - startNanos < SHORT_ROUND.toNanos()) {
                return;
            }
        }
    }

    /** Compares the changed keys if that is due. Only warns of a difference, because the operator may still remove it. */
    public void keepUp() throws ToolException {
        boolean due = System.nanoTime() - dueNanos >= 0 || copy.changes().isFillingUp();
        if (incremental && due && copy.isStreaming()) {
            round(false);
        }
    }

    /** Returns false if the next round must start over. Each such failure doubles the pause before it. */
    private boolean round(boolean failOnDifference) throws ToolException {
        if (running == null) {
            out.println("Comparing all keys while the source accepts writes.");
            running = new RunningComparison(copy, target, scope, out);
        }
        RunningComparison current = running;
        ToolException failure = supervise(() -> current.round(source), () -> current.gap() != null);
        if (failure != null) {
            // An eviction or a failover may be the cause.
            target.watch().refresh();
            continuity.watchEviction();
        }
        String gap = current.gap();
        failure = gap == null ? failure : ToolException.failed(gap);
        failedRounds = failure == null ? 0 : Math.min(failedRounds + 1, ROUNDS_MAX);
        dueNanos = System.nanoTime() + (ROUND_INTERVAL.toNanos() << failedRounds);
        if (failure != null) {
            close();
            if (failOnDifference && failure.status() == ToolException.DAMAGED) {
                throw failure;
            }
            out.println("Warning: all keys must be compared again: " + failure.getMessage() + ".");
        }
        return failure == null;
    }

    /** Runs a comparison on another thread until it ends or is pointless, and returns its failure. Throws if the copy fails. */
    private @Nullable ToolException supervise(Findings.Check comparison, BooleanSupplier pointless)
            throws ToolException {
        AtomicReference<ToolException> failure = new AtomicReference<>();
        Background<Boolean> task = new Background<>(() -> {
            try {
                comparison.run();
            } catch (ToolException failed) {
                failure.set(failed);
            }
            return true;
        });
        try {
            while (!task.isDone() && !pointless.getAsBoolean()) {
                copy.poll();
                continuity.watchEviction();
            }
            return failure.get();
        } finally {
            task.cancel();
        }
    }

    /** The Verify step. Throws unless the comparison is complete and has found no difference. */
    public void run(boolean fenced, Staging spool) throws ToolException {
        Differences found = bothReadable ? compareServers(fenced, new Differences(out)) : null;
        if (found == null || (found.total() == 0 && found.uncompared() > 0)) {
            out.println("Comparing the target with a second snapshot of the source.");
            List<ReplicationFeed> feeds = copy.feeds(ReplicationFeed.class);
            found = copy.whilePolling(() -> compareSnapshots(feeds, spool));
            copy.catchUp();
        }
        requireEqual(found);
        out.println(targetAccess.describeSuccess(found));
    }

    static void requireEqual(Differences found) throws ToolException {
        if (found.total() > 0) {
            throw ToolException.damaged("the target differs from the source as listed above: " + found);
        }
    }

    /** Compares the keys that earlier rounds have not covered, or all without such rounds. Records the result in {@code found}. */
    public Differences compareServers(boolean writersStopped, Differences found) throws ToolException {
        Traffic traffic = () -> {
            copy.awaitWrites();
            source.nodes().pause(EXPIRY_LAG_MILLIS);
            return writersStopped;
        };
        try (ServerKeys originals = ReadAccess.keysOf(source, copy.shards());
                ServerKeys copies = ReadAccess.keysOf(target)) {
            Comparison comparison = new Comparison(originals, copies, scope, traffic, found);
            List<String> changed = takeLastChanges();
            Findings.Check task = () -> {
                if (changed != null) {
                    comparison.keys(changed);
                }
                if (changed == null || (writersStopped && found.total() == 0 && !countsAgree(originals, copies))) {
                    comparison.allKeys();
                } else {
                    found.countKeys(originals.keyCount(_ -> true));
                }
                if (originals.hidesLibraries()) {
                    out.println("NOT COMPARED: function libraries, because the source refuses FUNCTION LIST.");
                } else {
                    comparison.libraries();
                }
            };
            // The stopped writers wait for the result.
            ToolException failure = supervise(task, () -> writersStopped && found.isSaturated());
            if (failure != null) {
                throw failure;
            }
            return found;
        }
    }

    /** Ends the running comparison. Returns the keys that it has left, or null for all. */
    private @Nullable List<String> takeLastChanges() {
        if (running == null) {
            return null;
        }
        List<String> changed = running.takeChanges();
        String gap = running.gap();
        close();
        out.println(
                gap == null
                        ? "Comparing " + Table.count(changed.size(), "recently changed key") + "."
                        : "Comparing all keys again: " + gap + ".");
        return gap == null ? changed : null;
    }

    /** Detects keys that the source has gained or lost outside its replication stream, by the number of those without a TTL. */
    private boolean countsAgree(ServerKeys originals, ServerKeys copies) throws ToolException {
        return scope == Scope.MERGED
                || copies.persistentKeys()
                        .entrySet()
                        .containsAll(originals.persistentKeys().entrySet());
    }

    /** Stops the copy at each snapshot point, so the result is exact whatever clients write. */
    private Differences compareSnapshots(List<ReplicationFeed> feeds, Staging spool) throws ToolException, IOException {
        feeds.forEach(feed -> feed.setHeld(true));
        try {
            List<FileKeys.Part> files = new ArrayList<>();
            for (Member shard : copy.shards()) {
                Path file = spool.file("compared-" + files.size() + ".rdb");
                long offset = source.nodes().download(shard.address(), file).offset();
                feeds.stream()
                        .filter(feed -> feed.copies(shard.slots().first()))
                        .findAny()
                        .orElseThrow()
                        .advanceTo(offset);
                files.add(new FileKeys.Part(file, shard.slots(), shard.address().toString()));
            }
            return targetAccess.compare(new FileKeys(files, IntUnaryOperator.identity()), scope);
        } finally {
            feeds.forEach(feed -> feed.setHeld(false));
        }
    }

    /** Discards the running comparison. */
    @Override
    public void close() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
