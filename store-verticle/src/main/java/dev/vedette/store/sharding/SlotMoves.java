package dev.vedette.store.sharding;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.quorum.Role;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the CLUSTER SETSLOT commands of a resharding at once, and commits their net effect in the background.
 *
 * <p>Redis's tools send each step to every master that must know it, so routing need not wait for the voters. The marks of a
 * slot that moves quickly never reach the map. The target commits finished slots in batches; if it fails first, the source does.
 */
public final class SlotMoves {

    private static final long BATCH_MILLIS = 100;

    /** How long the other masters leave the commit to the target. */
    private static final long BACKUP_MILLIS = 1000;

    /** Backpressure: once a move has been pending for this long, commands wait for their commit. */
    private static final long OVERDUE_MILLIS = 3000;

    /** @param sourceVersion the version of the source shard when the command arrived */
    private record Pending(SlotMove move, long sinceMillis, long sourceVersion) {}

    private final Instance instance;
    private final Dataset dataset;
    private final ClusterState state;
    private final ControlAgent agent;
    private final Executor betweenCommands;
    private final SlotJournal journal;

    /** By slot, oldest first. */
    private final SequencedMap<Integer, Pending> pending = new LinkedHashMap<>();

    private final List<Runnable> waiters = new ArrayList<>();
    private boolean scheduled;
    private boolean committing;
    private boolean replaying = true;

    SlotMoves(Instance instance, Dataset dataset, ClusterState state, ControlAgent agent, Executor betweenCommands) {
        this.instance = instance;
        this.dataset = dataset;
        this.state = state;
        this.agent = agent;
        this.betweenCommands = betweenCommands;
        journal = new SlotJournal(instance);
        journal.read()
                .forEach(
                        line -> pending.putLast(line.move().slot(), new Pending(line.move(), 0, line.sourceVersion())));
    }

    /** Applies the move to this master's routing. Returns false if the caller must commit the change instead. */
    public boolean apply(SlotMove move) {
        SlotLayout layout = state.layout();
        Shard own = layout.map().shardOf(layout.nodeId());
        if (own == null
                || !acceptsMoves()
                || !isRoutine(move, own)
                || (move.involves(own.id()) && !journal.append(new SlotJournal.Line(move, sourceVersion(move))))) {
            return false;
        }
        pending.putLast(move.slot(), new Pending(move, instance.clock.nowMillis(), sourceVersion(move)));
        layout.apply(move);
        schedule();
        return true;
    }

    private boolean acceptsMoves() {
        ClusterMap map = state.layout().map();
        // Level 0 has no change that compares and sets the owner, so a delayed commit could undo a later move.
        return state.isUp()
                && map.featureLevel() >= FeatureLevel.COPY_SUCCESSION
                && waiters.isEmpty()
                && !map.writeQuorum().enabled()
                && map.migrations().isEmpty()
                && (pending.isEmpty() || ageMillis(pending.firstEntry().getValue()) < OVERDUE_MILLIS);
    }

    /** Returns whether the move is the next step of an ordinary resharding, as opposed to a repair. */
    private boolean isRoutine(SlotMove move, Shard own) {
        SlotLayout layout = state.layout();
        Pending earlier = pending.get(move.slot());
        if (!move.appliesTo(layout.map())
                || move.sourceShardId().equals(move.targetShardId())
                || (earlier != null && earlier.move.finished())) {
            return false;
        }
        SlotMark mark = layout.mark(move.slot());
        if (!move.involves(own.id())) {
            return move.finished() && mark == null;
        }
        if (!move.finished()) {
            // Only a committed mark stops the shard from hiding and deleting the keys of a leftover slot.
            return mark == null && !own.leftovers().contains(move.slot());
        }
        // A master that gives away its last slot may become a replica, which needs the committed map.
        return move.markOf(own.id()).equals(mark) && (!layout.owns(move.slot()) || layout.hasSettledSlots());
    }

    /** Runs the task once the map has all moves that this node has acknowledged. That may be at once. */
    public void afterCommit(Runnable task) {
        if (pending.isEmpty() && waiters.isEmpty()) {
            task.run();
        } else {
            waiters.add(task);
            betweenCommands.execute(this::commit);
        }
    }

    /** Indexes a new map, together with the moves that it does not settle. */
    SlotLayout layoutOf(ClusterMap map) {
        if (!(agent.state().role() instanceof Role.Waiting)) {
            Shard own = map.shardOf(agent.nodeId());
            if (replaying && own != null) {
                List.copyOf(pending.values()).forEach(each -> reopenIfOutdated(each, map, own));
            }
            replaying = false;
            pending.values()
                    .removeIf(each -> own == null || !own.ledBy(agent.nodeId()) || isSettled(each.move, map, own));
        }
        SlotLayout layout = new SlotLayout(map, agent.nodeId());
        for (Pending each : pending.values()) {
            if (each.move.appliesTo(map)) {
                layout.apply(each.move);
            }
        }
        if (pending.isEmpty()) {
            journal.delete();
        } else {
            schedule();
        }
        if (!waiters.isEmpty()) {
            betweenCommands.execute(this::commit);
        }
        return layout;
    }

    /**
     * The journal may be a restored one, and a source that has changed since may have got the slot back. The target then does not
     * take the slot. It marks the slot if it has keys of it, so that clients reach the keys of both shards.
     */
    private void reopenIfOutdated(Pending each, ClusterMap map, Shard own) {
        SlotMove move = each.move;
        Shard source = map.shards().get(move.sourceShardId());
        if (move.finished()
                && source != null
                && !source.id().equals(own.id())
                && source.version() != each.sourceVersion) {
            SlotMove open = new SlotMove(move.slot(), source.id(), own.id(), false);
            pending.compute(move.slot(), (_, _) -> hasKeys(move) ? new Pending(open, 0, source.version()) : null);
        }
    }

    private boolean isSettled(SlotMove move, ClusterMap map, Shard own) {
        if (!move.appliesTo(map)) {
            return true;
        }
        // A source that has restarted from older data has keys of the slot again, and must not give it away.
        return move.finished()
                ? move.sourceShardId().equals(own.id()) && hasKeys(move)
                : missingMark(move, map, own) == null;
    }

    /** A target that has keys also commits the source's mark, so that a successor of the source redirects to them. */
    private @Nullable SlotMark missingMark(SlotMove move, ClusterMap map, Shard own) {
        if (!map.marks().contains(move.markOf(own.id()))) {
            return move.markOf(own.id());
        }
        boolean sourceMarked = map.marks().stream().anyMatch(mark -> mark.slot() == move.slot() && !mark.importing());
        return sourceMarked || !hasKeys(move) ? null : move.markOf(move.sourceShardId());
    }

    private boolean hasKeys(SlotMove move) {
        return dataset.keyspace.database(0).slotSize(move.slot()) > 0;
    }

    /** Aborts atomic migrations that began before the voters knew of a move. They would copy only a part of the slot. */
    void abortOverlappingMigrations() {
        for (Migration migration : state.layout().map().migrations()) {
            if (pending.keySet().stream().anyMatch(migration.slots()::contains)) {
                agent.submit(new MapChange.AbortMigration(migration.id()), refusal -> {});
            }
        }
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            instance.clock.after(
                    BATCH_MILLIS,
                    () -> betweenCommands.execute(() -> {
                        scheduled = false;
                        commit();
                    }));
        }
    }

    /** Submits the oldest change that is due, unless one is in flight. */
    private void commit() {
        instance.clock.tick();
        if (pending.isEmpty()) {
            List<Runnable> released = List.copyOf(waiters);
            waiters.clear();
            released.forEach(Runnable::run);
            return;
        }
        schedule();
        Shard own = state.layout().map().shardOf(agent.nodeId());
        if (!committing && own != null && agent.state().role() instanceof Role.Leading) {
            pending.values().stream()
                    .filter(each -> isDue(each, own))
                    .findFirst()
                    .ifPresent(due -> submit(due, own));
        }
    }

    private boolean isDue(Pending each, Shard own) {
        SlotMove move = each.move;
        if (state.layout().map().migrations().stream()
                .anyMatch(migration -> migration.slots().contains(move.slot()))) {
            return false;
        }
        if (!move.involves(own.id())) {
            return ageMillis(each) >= OVERDUE_MILLIS;
        }
        boolean backup = move.finished() && move.sourceShardId().equals(own.id());
        return !waiters.isEmpty() || ageMillis(each) >= (backup ? BACKUP_MILLIS : BATCH_MILLIS);
    }

    private void submit(Pending due, Shard own) {
        ClusterMap map = state.layout().map();
        SlotMove move = due.move;
        // A third master has no evidence of where the keys are, so it yields to any other change of the source.
        Predicate<Pending> obsolete = each -> isSettled(each.move, map, own)
                || (!each.move.involves(own.id()) && each.sourceVersion != sourceVersion(each.move));
        if (obsolete.test(due)) {
            drop(obsolete);
            return;
        }
        MapChange change = move.finished()
                ? transfer(move)
                : new MapChange.MarkSlot(Objects.requireNonNull(missingMark(move, map, own)));
        String refusal = MapRules.apply(map, change).refusal();
        if (refusal != null) {
            instance.log.log(
                    Level.WARNING,
                    "Could not commit the move of slot " + move.slot() + ": " + refusal
                            + ". Run 'redis-cli --cluster fix' with --cluster-search-multiple-owners.");
            drop(due::equals);
            return;
        }
        committing = true;
        // The voters refuse a change only if their map is newer. The next attempt starts from that map.
        agent.submit(change, outdated -> {
            committing = false;
            betweenCommands.execute(this::commit);
        });
    }

    private void drop(Predicate<Pending> unwanted) {
        pending.values().removeIf(unwanted);
        state.setLayout(layoutOf(state.layout().map()));
    }

    /** Returns one change for all finished moves between the same two shards. */
    private MapChange transfer(SlotMove first) {
        BitSet slots = new BitSet();
        pending.forEach((slot, each) -> slots.set(
                slot, each.move.equals(new SlotMove(slot, first.sourceShardId(), first.targetShardId(), true))));
        state.layout()
                .map()
                .migrations()
                .forEach(migration -> slots.andNot(migration.slots().bits()));
        return new MapChange.TransferSlots(
                SlotSet.of(slots), first.sourceShardId(), sourceVersion(first), first.targetShardId());
    }

    private long sourceVersion(SlotMove move) {
        return Objects.requireNonNull(state.layout().map().shards().get(move.sourceShardId()))
                .version();
    }

    /** A step of the wall clock in either direction makes a move due. */
    private long ageMillis(Pending each) {
        return Math.abs(instance.clock.nowMillis() - each.sinceMillis);
    }
}
