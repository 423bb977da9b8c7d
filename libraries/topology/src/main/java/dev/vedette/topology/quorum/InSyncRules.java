package dev.vedette.topology.quorum;

import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a master commits, and how it maintains the in-sync set.
 *
 * <p>Invariant: the master waits for every copy that the newest map lists or that a future map can list. Those are the
 * members, the copies in its pending proposal, and the candidates that it may propose next.
 */
final class InSyncRules {

    /** A replica at most this far behind becomes a candidate. Replies then wait while it closes the gap. */
    private static final long NEARLY_CAUGHT_UP_BYTES = 1 << 20;

    private InSyncRules() {}

    static Leadership step(Leadership before, Deadlines deadlines, QuorumEvent event, long nowMs, Mark end) {
        Shard shard = deadlines.shard();
        MapChange.SetInSync proposal = before.proposal();
        if (proposal != null && proposal.shardVersion() != shard.version()) {
            proposal = null;
        }
        Map<Copy, Progress> replicas = new TreeMap<>(before.replicas());
        record(replicas, deadlines, event, nowMs, end);
        replicas.replaceAll((_, progress) -> progress.at(nowMs, end));
        long timeoutMs = deadlines.timeoutMs(replicas);
        Predicate<Progress> responsive = progress -> progress.responsive(nowMs, timeoutMs);
        int spare = responsiveMembers(replicas, shard, responsive) - deadlines.copies();
        // A slow replica is better than none, so its probation ends when the quorum needs it.
        review(
                replicas,
                shard,
                proposal,
                responsive.and(progress -> spare < 0 || !progress.latency().slow()),
                end.offset());
        if (proposal == null) {
            proposal = propose(
                    replicas,
                    shard,
                    (copy, progress) -> !progress.responsive(nowMs, deadlines.removeAfterMs(replicas, copy)),
                    spare);
        }

        long lowest = end.offset();
        long lowestConfirmation = end.confirmation();
        boolean late = false;
        for (Map.Entry<Copy, Progress> replica : replicas.entrySet()) {
            Progress progress = replica.getValue();
            if (progress.candidate() || listed(replica.getKey(), shard, proposal)) {
                lowest = Math.min(lowest, progress.acked());
                lowestConfirmation =
                        Math.min(lowestConfirmation, progress.reached().confirmation());
                late |= !responsive.test(progress);
            }
        }
        boolean tooFew =
                shard.phase() != Shard.Phase.ACTIVATING && shard.inSync().size() < shard.minInSync();
        Blocker blocker = tooFew
                ? Blocker.TOO_FEW_COPIES
                : !late ? null : proposal == null ? Blocker.REPLICAS_UNRESPONSIVE : Blocker.WAITING_FOR_VOTERS;
        long committed = tooFew ? before.committed() : Math.max(before.committed(), lowest);
        long confirmed = tooFew ? before.confirmed() : Math.max(before.confirmed(), lowestConfirmation);
        boolean stuck = before.blocker() != null && committed == before.committed();
        return new Leadership(
                replicas, proposal, committed, confirmed, blocker, stuck ? before.blockedSinceMs() : nowMs);
    }

    private static int responsiveMembers(Map<Copy, Progress> replicas, Shard shard, Predicate<Progress> responsive) {
        int count = 1; // the master
        for (Copy member : shard.inSync()) {
            Progress progress = replicas.get(member);
            count += progress != null && responsive.test(progress) ? 1 : 0;
        }
        return count;
    }

    private static void record(
            Map<Copy, Progress> replicas, Deadlines deadlines, QuorumEvent event, long nowMs, Mark end) {
        Shard shard = deadlines.shard();
        for (Copy member : shard.inSync()) {
            if (!member.equals(shard.leader().copy())) {
                replicas.computeIfAbsent(member, _ -> Progress.unknown(nowMs, end));
            }
        }
        if (event instanceof QuorumEvent.Acked(Copy copy, long epoch, Mark mark)) {
            if (epoch != shard.epoch()
                    || shard.ledBy(copy.nodeId())
                    || mark.offset() > end.offset()
                    || mark.confirmation() > end.confirmation()) {
                return;
            }
            // A node has one copy at a time, so its other copies no longer exist.
            replicas.replaceAll((other, progress) ->
                    other.nodeId().equals(copy.nodeId()) && !other.equals(copy) ? progress.disconnected() : progress);
            replicas.put(
                    copy,
                    replicas.getOrDefault(copy, Progress.unknown(nowMs, end))
                            .acknowledged(mark, nowMs, deadlines.slowAfterMs(replicas, copy, nowMs)));
        } else if (event instanceof QuorumEvent.LinkClosed(Copy copy)) {
            replicas.computeIfPresent(copy, (_, progress) -> progress.disconnected());
        }
    }

    /** Starts and stops waiting for candidates, and forgets unlisted replicas that have left. */
    private static void review(
            Map<Copy, Progress> replicas,
            Shard shard,
            MapChange.@Nullable SetInSync proposal,
            Predicate<Progress> eligible,
            long streamEnd) {
        replicas.entrySet()
                .removeIf(replica -> replica.getValue().closed() && !listed(replica.getKey(), shard, proposal));
        replicas.replaceAll((copy, progress) -> {
            if (listed(copy, shard, proposal) || !eligible.test(progress)) {
                return progress.candidate() ? progress.joiningAt(-1) : progress;
            }
            boolean near = streamEnd - progress.acked() <= NEARLY_CAUGHT_UP_BYTES;
            return near && !progress.candidate() ? progress.joiningAt(streamEnd) : progress;
        });
    }

    /**
     * Adds the candidates that have caught up. Removes the unresponsive members only if enough responsive copies remain,
     * because the master itself may be the one that is cut off. Removes at most {@code spare} slow members.
     */
    private static MapChange.@Nullable SetInSync propose(
            Map<Copy, Progress> replicas, Shard shard, BiPredicate<Copy, Progress> overdue, int spare) {
        List<Copy> added = new ArrayList<>(0);
        List<Copy> unresponsive = new ArrayList<>(0);
        List<Copy> slow = new ArrayList<>(0);
        replicas.forEach((copy, progress) -> {
            if (progress.candidate() && progress.acked() >= progress.joinOffset()) {
                added.add(copy);
            } else if (overdue.test(copy, progress) && shard.inSync().contains(copy)) {
                unresponsive.add(copy);
            } else if (progress.latency().slow()
                    && slow.size() < spare
                    && shard.inSync().contains(copy)) {
                slow.add(copy);
            }
        });
        if (added.isEmpty() && unresponsive.isEmpty() && slow.isEmpty()) {
            return null;
        }
        Set<Copy> next = new TreeSet<>(shard.inSync());
        for (Copy copy : added) {
            next.removeIf(former -> former.nodeId().equals(copy.nodeId()));
            next.add(copy);
        }
        slow.forEach(next::remove);
        unresponsive.retainAll(next);
        if (shard.phase() != Shard.Phase.ENFORCED || next.size() - unresponsive.size() >= shard.minInSync()) {
            unresponsive.forEach(next::remove);
        }
        List<Copy> inSync = List.copyOf(next);
        return inSync.equals(shard.inSync()) ? null : new MapChange.SetInSync(shard.id(), shard.version(), inSync);
    }

    private static boolean listed(Copy copy, Shard shard, MapChange.@Nullable SetInSync proposal) {
        return shard.inSync().contains(copy)
                || (proposal != null && proposal.inSync().contains(copy));
    }
}
