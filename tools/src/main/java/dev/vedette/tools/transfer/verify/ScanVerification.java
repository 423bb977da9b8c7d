package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.transfer.copy.Key;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.copy.ScanFeed;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Exclusions;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.verify.SourceActivity.Writes;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes and verifies a copy with SCAN, whatever notifications were lost. It compares all keys and repairs those that differ,
 * until a comparison finds no difference. The source must take no writes meanwhile, except to excluded keys.
 */
public final class ScanVerification {

    private static final int ROUNDS_MAX = 4;
    private static final long POLL_MILLIS = 10;
    private static final Duration OBSERVATION = Duration.ofSeconds(2);

    private final Side source;
    private final LiveCopy copy;
    private final LiveVerification verification;
    private final boolean merge;
    private final PrintWriter out;
    private final Exclusions exclusions;
    private @Nullable SourceActivity activity;
    private long comparedNanos;

    public ScanVerification(
            Side source,
            LiveCopy copy,
            LiveVerification verification,
            Exclusions exclusions,
            boolean merge,
            PrintWriter out) {
        this.exclusions = exclusions;
        this.source = source;
        this.copy = copy;
        this.verification = verification;
        this.merge = merge;
        this.out = out;
    }

    /** States when the writers must stop. */
    public void check(boolean follows, boolean fences, Findings findings) throws ToolException {
        activity = new SourceActivity(source.nodes(), copy);
        String duty = follows ? "Stop the source's writers before you press Ctrl-C." : "Stop the source's writers now.";
        findings.warning(
                "the copy uses SCAN, and keyspace notifications can be lost. The Verify step therefore compares and"
                        + " repairs all keys without writes, so the outage grows with the data. "
                        + (fences && !merge ? "The fence stops the writes." : duty));
        boolean hidden = activity.isCountHidden();
        if (merge && (follows || hidden)) {
            findings.problem(
                    "with --merge, a copy with SCAN must prove that the source takes no writes; omit --follow, or use --replace");
        } else if (hidden) {
            findings.warning(
                    "the source hides rdb_changes_since_last_save, so a writer that is still running may go unnoticed.");
        }
    }

    /** Repairs the keys that differ while the source still accepts writes, which leaves less to copy after the fence. */
    public void prepare() throws ToolException {
        if (!merge) {
            Repairs repairs = new Repairs(repairAfterPurge(), out);
            verification.compareEarly(() -> {
                // Reading a busy key until it matches would gain nothing, so the writers count as stopped.
                Differences found = verification.compareServers(true, null, repairs.next(_ -> {}));
                if (repairs.hasRepaired()) {
                    repairs.conclude(found, copy::catchUp);
                }
            });
        }
    }

    /** Throws unless the target has every write that preceded this call. */
    public void run(boolean fenced) throws ToolException {
        if (merge && Objects.requireNonNull(activity).writes() != Writes.NONE) {
            if (exclusions.isEmpty()) {
                throw ToolException.failed(
                        "the source has taken writes or saved during the copy, and with --merge its deleted keys cannot be"
                                + " distinguished from the target's own. Put the previous data back, and stop the writers first");
            }
            // The writes may all be to excluded keys. The feeds have kept the copied names for this case.
            copy.whilePolling(() -> {
                purge();
                return true;
            });
        }
        activity = new SourceActivity(source.nodes(), copy);
        Consumer<Key> repair = repairAfterPurge();
        copyStreams(repair);
        Repairs repairs = new Repairs(repair, out);
        for (int round = 1; ; round++) {
            copy.feeds(ScanFeed.class).forEach(ScanFeed::repairLibraries);
            copy.catchUp();
            comparedNanos = System.nanoTime();
            Differences found = verification.compareServers(true, null, repairs.next(repair));
            // The first notifications may be those of earlier writes.
            List<Key> notified = takeWrittenKeys();
            boolean equal = found.total() + found.uncompared() == 0;
            Writes writes = activity.writes();
            if (round > 1 && writes != Writes.NONE && !notified.isEmpty()) {
                throw stillWritten(notified);
            } else if (equal) {
                out.println("Compared " + Table.count(found.keys(), "key") + " and found no difference.");
                return;
            } else if (writes != Writes.NONE && (round >= ROUNDS_MAX - 1 || (round > 1 && isProof(writes, fenced)))) {
                throw stillWritten(repairs.keys());
            } else if (round == ROUNDS_MAX) {
                throw repairs.failure(found);
            }
            // The libraries are copied again in each round.
            if (repairs.hasRepaired()) {
                repairs.conclude(found, copy::catchUp);
            }
        }
    }

    /** The comparison ignores a stream's delivery counts, idle consumers and idempotent IDs, so it cannot repair them. */
    private void copyStreams(Consumer<Key> repair) throws ToolException {
        try (ServerKeys keys = ReadAccess.keysOf(source, copy.shards())) {
            copy.whilePolling(() -> {
                keys.forEachOfType("stream", (name, database) -> repair.accept(new Key(database, name)));
                return true;
            });
        }
    }

    /** Returns a repair that first frees the memory of the deleted keys, which a comparison would find last. */
    private Consumer<Key> repairAfterPurge() {
        AtomicBoolean purged = new AtomicBoolean();
        return key -> {
            if (!purged.getAndSet(true)) {
                purge();
            }
            copy.repair(key);
        };
    }

    /** Waits for all feeds, because a master of the target may hold the keys of several. */
    private void purge() {
        List<ScanFeed> feeds = copy.feeds(ScanFeed.class);
        feeds.forEach(ScanFeed::purge);
        while (copy.feeds(ScanFeed.class).stream().anyMatch(ScanFeed::isPurging)) {
            source.nodes().pause(POLL_MILLIS);
        }
    }

    /** Throws if the source has taken a write to a copied key since {@link #run} began. The copy must still be running. */
    public void requireNoWrites(boolean fenced) throws ToolException {
        Writes writes = Objects.requireNonNull(activity).writes();
        if (writes == Writes.NONE) {
            return;
        }
        // The statistics name no key, so the data decides. Without a fence, a periodic writer gets time to show itself.
        List<Key> written = takeWrittenKeys();
        while (!fenced && written.isEmpty() && System.nanoTime() - comparedNanos < OBSERVATION.toNanos()) {
            copy.poll();
            written = takeWrittenKeys();
        }
        if (written.isEmpty()) {
            out.println("Comparing all keys again, because the source may have taken writes.");
            Repairs unrepaired = new Repairs(_ -> {}, out);
            Differences found = verification.compareServers(true, null, unrepaired.next(_ -> {}));
            written = Stream.concat(unrepaired.keys().stream(), takeWrittenKeys().stream())
                    .distinct()
                    .toList();
            if (written.isEmpty() && found.total() == 0 && !isProof(writes, fenced)) {
                return;
            }
        }
        throw stillWritten(written);
    }

    /** Writes that cancel each other, as in a queue, leave no difference. They count unless their keys may be excluded. */
    private boolean isProof(Writes writes, boolean fenced) {
        return writes == Writes.CERTAIN && exclusions.isEmpty() && !fenced;
    }

    private List<Key> takeWrittenKeys() {
        return copy.feeds(ScanFeed.class).stream()
                .flatMap(feed -> feed.takeWrittenKeys().stream())
                .toList();
    }

    private static ToolException stillWritten(Collection<Key> keys) {
        return ToolException.failed(
                "the source still takes writes, which a copy with SCAN can miss; stop all its writers"
                        + (keys.isEmpty() ? "" : ", or pass --exclude for " + Repairs.names(keys)));
    }
}
