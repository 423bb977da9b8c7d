package dev.vedette.tools.transfer.verify;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Comparison;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.FileKeys;
import dev.vedette.tools.compare.Scope;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.compare.Traffic;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.copy.ReplicationFeed;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Continuity;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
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

    /** A round reads each changed key whole. A pause in proportion to its duration limits the load of large keys. */
    private static final int PAUSE_FACTOR = 9;

    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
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
    private volatile boolean librariesHidden;
    private @Nullable RunningComparison running;
    private int failedRounds;
    private long reloadsWhenCompared;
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
        if (bothReadable) {
            try (ServerKeys originals = ReadAccess.keysOf(source, copy.shards())) {
                if (originals.hidesLibraries()) {
                    findings.omission("the source refuses FUNCTION LIST and hides the number of its function libraries,"
                            + " so any that it has are not " + (copy.scans() ? "copied." : "compared."));
                }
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
        return targetAccess.caveat() + (librariesHidden ? " Its function libraries were NOT COMPARED." : "");
    }

    /** Without a running comparison, compares and repairs all keys once more before the fence. Throws if a difference persists. */
    public void prepareFence(Staging spool) throws ToolException {
        if (incremental) {
            prepare();
        } else if (targetAccess.comparesValues()) {
            compareEarly(() -> {
                if (bothReadable) {
                    settleServers(false, null);
                } else {
                    settleSnapshots(spool);
                }
            });
        }
    }

    /** Runs a comparison before the fence. An outage of either side only causes a warning, because the Verify step compares again. */
    void compareEarly(Findings.Check comparison) throws ToolException {
        out.println("Comparing all keys while the source accepts writes.");
        copy.catchUp();
        try {
            comparison.run();
        } catch (ToolException failure) {
            if (failure.status() == ToolException.DAMAGED) {
                throw failure;
            }
            // Throws if the copy itself has failed.
            copy.poll();
            continuity.watchEviction();
            out.println("Warning: all keys must be compared again: " + failure.getMessage() + ".");
        }
    }

    /** Compares and repairs until few keys are left for {@link #run}, or until that proves impossible. Throws if a difference persists. */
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

    /** Compares the changed keys if that is due. Only warns of a persistent difference, because the operator may still remove it. */
    public void keepUp() throws ToolException {
        // A round would force the postponed repair of a large key.
        boolean due = (System.nanoTime() - dueNanos >= 0 && !copy.hasStaleKeys())
                || copy.changes().isFillingUp();
        if (incremental && due && copy.isStreaming()) {
            round(false);
        }
    }

    /** Returns false if keys were repaired, or if the next round must start over. Each such failure doubles the pause before it. */
    private boolean round(boolean failOnDifference) throws ToolException {
        long startNanos = System.nanoTime();
        boolean comparesAll = running == null;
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
        long pauseNanos =
                comparesAll ? 0 : Math.min(PAUSE_FACTOR * (System.nanoTime() - startNanos), PAUSE_MAX.toNanos());
        dueNanos = System.nanoTime() + Math.max(pauseNanos, ROUND_INTERVAL.toNanos() << failedRounds);
        if (failure != null) {
            close();
            if (failOnDifference && failure.status() == ToolException.DAMAGED) {
                throw failure;
            }
            out.println("Warning: all keys must be compared again: " + failure.getMessage() + ".");
        }
        return failure == null && current.foundEqual();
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

    /** The Verify step. Copies the keys that differ again, and throws unless a comparison then finds no difference. */
    public void run(boolean fenced, Staging spool) throws ToolException {
        Differences found = bothReadable ? settleServers(fenced, takeLastChanges()) : null;
        if (found == null || found.uncompared() > 0) {
            out.println("Comparing the target with a second snapshot of the source.");
            found = settleSnapshots(spool);
        }
        out.println(targetAccess.describeSuccess(found));
    }

    /** Returns false if a full sync has started since the last comparison did. */
    public boolean isCurrent() {
        return reloadsWhenCompared == copy.reloads();
    }

    /** Compares these keys, or all for null, and then the repaired ones, until none differs. */
    private Differences settleServers(boolean writersStopped, @Nullable List<String> first) throws ToolException {
        Repairs repairs = new Repairs(copy::repair, out);
        List<String> names = first;
        for (int round = 1; ; round++) {
            Differences found = compareServers(writersStopped, names, repairs.next(_ -> {}));
            if (repairs.conclude(found, copy::catchUp)) {
                repairs.printListing();
                return found;
            } else if (round == ROUNDS_MAX) {
                throw repairs.failure(found);
            }
            // A source that refuses a repair's commands causes a full sync instead.
            names = isCurrent() ? repairs.allNames() : null;
        }
    }

    /** Compares these keys, or all for null, and the libraries. Records the result in {@code found}. */
    Differences compareServers(boolean writersStopped, @Nullable List<String> names, Differences found)
            throws ToolException {
        reloadsWhenCompared = copy.reloads();
        Traffic traffic = () -> {
            copy.awaitWrites();
            source.nodes().pause(EXPIRY_LAG_MILLIS);
            return writersStopped;
        };
        try (ServerKeys originals = ReadAccess.keysOf(source, copy.shards());
                ServerKeys copies = ReadAccess.keysOf(target)) {
            Comparison comparison = new Comparison(
                    new IncludedKeys(originals, target.exclusions()),
                    new IncludedKeys(copies, target.exclusions()),
                    scope,
                    traffic,
                    found);
            Findings.Check task = () -> {
                if (names != null) {
                    comparison.keys(names);
                }
                if (names == null || !countKeys(originals, copies, writersStopped && found.total() == 0, found)) {
                    comparison.allKeys();
                }
                librariesHidden = originals.hidesLibraries();
                if (librariesHidden) {
                    out.println("NOT COMPARED: function libraries, because the source refuses FUNCTION LIST.");
                } else {
                    comparison.libraries();
                }
            };
            ToolException failure = supervise(task, () -> false);
            if (failure != null) {
                throw failure;
            }
            return found;
        }
    }

    /** Records the number of keys that the comparisons have covered. Returns false instead if the sides' counts prove a difference. */
    private boolean countKeys(ServerKeys originals, ServerKeys copies, boolean mustAgree, Differences found)
            throws ToolException {
        List<String> excluded = target.exclusions().matchedNames();
        if (excluded == null) {
            // Only a scan could count that many excluded keys, and it would prolong the outage.
            found.countKeys(copies.keyCount(target::takes));
            return true;
        }
        KeyTally tally = KeyTally.of(originals, excluded);
        if (mustAgree && scope != Scope.MERGED && !tally.isMatchedBy(KeyTally.of(copies, excluded))) {
            return false;
        }
        found.countKeys(tally.keys());
        return true;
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

    private Differences settleSnapshots(Staging spool) throws ToolException {
        reloadsWhenCompared = copy.reloads();
        List<ReplicationFeed> feeds = copy.feeds(ReplicationFeed.class);
        Differences found = copy.whilePolling(() -> compareSnapshots(feeds, spool));
        copy.catchUp();
        return found;
    }

    /** Stops the copy at each snapshot point, so the result is exact whatever clients write. */
    private Differences compareSnapshots(List<ReplicationFeed> feeds, Staging spool) throws ToolException, IOException {
        feeds.forEach(feed -> feed.setHeld(true));
        try {
            List<FileKeys.Part> files = new ArrayList<>();
            for (Member shard : copy.shards()) {
                Path file = spool.file("compared-" + files.size() + ".rdb");
                Files.deleteIfExists(file);
                long offset = source.nodes().download(shard.address(), file).offset();
                target.exclusions().removeFrom(file);
                feeds.stream()
                        .filter(feed -> feed.copies(shard.slots().first()))
                        .findAny()
                        .orElseThrow()
                        .advanceTo(offset, file);
                files.add(new FileKeys.Part(file, shard.slots(), shard.address().toString()));
            }
            Repairs repairs = new Repairs(copy::repair, out);
            for (int round = 1; ; round++) {
                Differences found = targetAccess.compare(
                        new FileKeys(files, IntUnaryOperator.identity()), scope, repairs.next(_ -> {}));
                if (repairs.conclude(found, () -> awaitRepairs(feeds))) {
                    return found;
                } else if (round == ROUNDS_MAX) {
                    throw repairs.failure(found);
                }
            }
        } finally {
            feeds.forEach(feed -> feed.setHeld(false));
        }
    }

    private void awaitRepairs(List<ReplicationFeed> feeds) throws ToolException {
        while (feeds.stream().anyMatch(ReplicationFeed::hasRequestedRepairs)) {
            if (!isCurrent() || !copy.feeds(ReplicationFeed.class).containsAll(feeds)) {
                throw ToolException.failed("the data had to be copied again during the comparison; try again");
            }
            source.nodes().pause(EXPIRY_LAG_MILLIS);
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
