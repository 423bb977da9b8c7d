package dev.vedette.controller.voter;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.Lineage.Epoch;
import dev.vedette.topology.NodeReport;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ranks a shard's copies by how much of its history they hold.
 *
 * <p>An offset counts only if some node has recorded the data's replication ID for an epoch of the shard, and only up to the start of the next
 * epoch: a deposed master's later writes were never confirmed. So keys do not decide, and a copy that has applied a FLUSHALL outranks one that has
 * missed it.
 */
final class CopyRanking {

    /** The basis of a copy's rank. */
    enum Evidence {
        /** The data belongs to a known epoch. */
        HISTORY,
        /** The data has no recorded epoch, because an earlier version wrote it, its AOF was repaired, or a crash preceded the record. */
        ASSUMED,
        /** The data is missing, or is from another replication history. */
        NONE
    }

    private final PromotionRules rules;
    private final ToLongFunction<NodeReport> keys;
    private final List<NodeReport> ready;
    private final List<Epoch> epochs;

    CopyRanking(PromotionRules rules) {
        this(rules, NodeReport::keys);
    }

    CopyRanking(PromotionRules rules, ToLongFunction<NodeReport> keys) {
        this.rules = rules;
        this.keys = keys;
        ready = rules.reports().stream()
                .filter(copy -> rules.isRegistered(copy) && !copy.loading())
                .toList();
        epochs = recordedBy(ready).toList();
    }

    private static Stream<Epoch> recordedBy(List<NodeReport> copies) {
        return copies.stream().flatMap(copy -> copy.lineage().epochs().stream());
    }

    /** Returns the copies that can be promoted, best first. */
    List<NodeReport> bestFirst() {
        Comparator<NodeReport> order = criteria().stream()
                .map(Criterion::order)
                .reduce(Comparator::thenComparing)
                .orElseThrow();
        return ready.stream().sorted(order.reversed()).toList();
    }

    @Nullable
    NodeReport best() {
        return ready.isEmpty() ? null : bestFirst().getFirst();
    }

    /** Returns why the best copy outranks the second. */
    String reason() {
        List<NodeReport> copies = bestFirst();
        return criteria().stream()
                .filter(criterion -> copies.size() > 1 && criterion.order.compare(copies.get(0), copies.get(1)) != 0)
                .map(Criterion::reason)
                .findFirst()
                .orElse("It is the only available copy");
    }

    private record Criterion(Comparator<NodeReport> order, String reason) {}

    private List<Criterion> criteria() {
        boolean keysSurvive = ready.stream().anyMatch(copy -> evidence(copy) != Evidence.NONE && keys(copy) > 0);
        return List.of(
                new Criterion(Comparator.comparing(this::isInSync), "It is in sync"),
                keysSurvive
                        ? new Criterion(
                                Comparator.comparing(copy -> evidence(copy) != Evidence.NONE),
                                "No other copy has data of this shard")
                        : new Criterion(Comparator.comparing(copy -> keys(copy) > 0), "No other copy has keys"),
                new Criterion(
                        Comparator.comparingLong(this::rankedOffset),
                        "It holds the longest part of the shard's history"),
                new Criterion(Comparator.comparingLong(this::tieBreakingEpoch), "Its data is from a later epoch"),
                new Criterion(Comparator.comparing(this::wasInSync), "Its server was in the last in-sync set"),
                new Criterion(
                        Comparator.comparingLong(this::keys), "No copy proves a longer history, and it has more keys"),
                new Criterion(
                        Comparator.comparing(copy -> !copy.diskFailing()),
                        "The best copies are equal, and its disk works"),
                new Criterion(
                        Comparator.comparing(copy -> rules.shard().ledBy(copy.nodeId())),
                        "The best copies are equal, and it was the master"),
                new Criterion(
                        Comparator.comparing(copy -> copy.priority() != 0),
                        "The best copies are equal, and its priority is not 0"),
                new Criterion(Comparator.comparing(NodeReport::nodeId), "The best copies are equal"));
    }

    long keys(NodeReport copy) {
        return keys.applyAsLong(copy);
    }

    boolean isInSync(NodeReport copy) {
        return rules.isEnforced() && rules.shard().inSync().contains(copy.copy());
    }

    /** A set at its minimum size still lists a node that has left the shard. If that node returns, its data is no longer the member's. */
    boolean wasInSync(NodeReport copy) {
        return !copy.lineage().isNewToShard() && rules.shard().inSyncCopyOf(copy.nodeId()) != null;
    }

    Evidence evidence(NodeReport copy) {
        if (epoch(copy) > 0) {
            return Evidence.HISTORY;
        }
        boolean plausible = predatesEpochs(copy)
                || rules.hasClaim(copy)
                || (wasInSync(copy) && (copy.offset() == 0 || continuesLastEpoch(copy)));
        return plausible && (keys(copy) > 0 || copy.offset() > 0) ? Evidence.ASSUMED : Evidence.NONE;
    }

    /** Returns true for data from a promotion that followed the last recorded epoch. */
    private boolean continuesLastEpoch(NodeReport copy) {
        Lineage lineage = copy.lineage();
        return epochs.stream()
                .max(Comparator.comparingLong(Epoch::number).thenComparingLong(Epoch::startOffset))
                .filter(last -> last.number() < rules.shard().epoch() && last.startOffset() <= copy.offset())
                .filter(lineage::isRelatedTo)
                .isPresent();
    }

    private boolean predatesEpochs(NodeReport copy) {
        Lineage lineage = copy.lineage();
        return epochs.isEmpty() || (lineage.epochs().isEmpty() && wasInSync(copy));
    }

    /** Returns the epoch of the copy's data, or 0. An in-sync node's record prevails, because other replicas may have had outdated maps. */
    long epoch(NodeReport copy) {
        Lineage lineage = copy.lineage();
        return epochs.stream()
                .filter(epoch -> epoch.replid().equals(lineage.replid()))
                .max(Comparator.comparing(Epoch::hasStart).thenComparingLong(Epoch::number))
                .map(Epoch::number)
                .orElse(0L);
    }

    /**
     * Returns true for an epoch that replaced voters started, if the shard has continued without its nodes. Its start does not contain the writes that
     * the previous master has confirmed since.
     */
    private boolean isAbandoned(long number) {
        long current = rules.shard().epoch();
        boolean ofReplacedVoters =
                number > current || ClusterMap.generationOfEpoch(number) < ClusterMap.generationOfEpoch(current);
        if (!ofReplacedVoters || !rules.isEnforced()) {
            return false;
        }
        List<NodeReport> members = ready.stream().filter(this::wasInSync).toList();
        return recordedBy(members).noneMatch(epoch -> epoch.number() == number)
                && members.stream().anyMatch(member -> hasPassedStartOf(number, member));
    }

    private boolean hasPassedStartOf(long number, NodeReport copy) {
        long own = epoch(copy);
        return own > 0
                && own < number
                && epochs.stream()
                        .anyMatch(epoch ->
                                epoch.number() == number && epoch.hasStart() && epoch.startOffset() < copy.offset());
    }

    private long tieBreakingEpoch(NodeReport copy) {
        if (isAbandoned(epoch(copy))) {
            return 0;
        }
        return evidence(copy) == Evidence.ASSUMED && wasInSync(copy)
                ? rules.shard().epoch()
                : epoch(copy);
    }

    /** Returns the offset up to which the copy follows the shard's history. */
    long provenOffset(NodeReport copy) {
        long own = epoch(copy);
        return switch (evidence(copy)) {
            case HISTORY ->
                epochs.stream()
                        .filter(Epoch::hasStart)
                        .filter(other -> isAbandoned(other.number()) ? isAbandoned(own) : other.number() > own)
                        .mapToLong(Epoch::startOffset)
                        .reduce(copy.offset(), Math::min);
            case ASSUMED -> copy.offset();
            case NONE -> 0;
        };
    }

    /** Returns the offset by which a recovery ranks the copy. Without an epoch, an empty copy cannot prove a FLUSHALL. */
    long rankedOffset(NodeReport copy) {
        if (evidence(copy) != Evidence.ASSUMED) {
            return provenOffset(copy);
        }
        if (keys(copy) == 0) {
            return 0;
        }
        return copy.offset() > 0 || !wasInSync(copy)
                ? copy.offset()
                : ready.stream()
                        .filter(other -> isAssumedToContain(copy, other))
                        .mapToLong(this::provenOffset)
                        .reduce(0, Math::max);
    }

    /**
     * Compares a former in-sync copy that has no offset. From an earlier version, that is a truncated AOF. Otherwise it is a repaired AOF or a restored
     * backup, which needs both signs in its favour.
     */
    private boolean isAssumedToContain(NodeReport copy, NodeReport other) {
        boolean fewerKeys = keys(other) < keys(copy);
        return predatesEpochs(copy) ? !wasInSync(other) || fewerKeys : !wasInSync(other) && fewerKeys;
    }

    /** Returns true if both copies belong to known epochs, and the first holds more of the history. */
    boolean provesAhead(NodeReport copy, NodeReport other) {
        return epoch(copy) > 0 && epoch(other) > 0 && provenOffset(copy) > provenOffset(other);
    }
}
